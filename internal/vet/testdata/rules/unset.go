package rules

import (
	"context"
	"fmt"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kwire"
)

func harmfulDefaults() {
	send(kafka.NewListOffsetsRequest())                // want ListOffsetsRequest.ReplicaId is never set
	send(&kafka.ListOffsetsRequest{IsolationLevel: 1}) // want clients send -1 [unset] no fix
	send(kafka.NewInitProducerIdRequest())             // want TransactionalId is never set

	var topic kafka.CreatePartitionsRequestTopic // want Assignments is never set
	topic.SetDefaults()
	topic.Count = 3
}

func incompleteFilters(null kwire.NullString) {
	a := kafka.NewDescribeAclsRequest() // want ResourceNameFilter is never set
	a.PrincipalFilter, a.HostFilter = null, null
	b := kafka.NewDescribeAclsRequest() // want PrincipalFilter is never set
	b.ResourceNameFilter, b.HostFilter = null, null
	c := kafka.NewDescribeAclsRequest() // want HostFilter is never set
	c.ResourceNameFilter, c.PrincipalFilter = null, null
	d := kafka.NewDeleteAclsRequestFilter() // want ResourceNameFilter is never set
	d.PrincipalFilter, d.HostFilter = null, null
	e := kafka.NewDeleteAclsRequestFilter() // want PrincipalFilter is never set
	e.ResourceNameFilter, e.HostFilter = null, null
	f := kafka.NewDeleteAclsRequestFilter() // want HostFilter is never set
	f.ResourceNameFilter, f.PrincipalFilter = null, null
}

func harmlessDefaults() {
	send(&kafka.ListOffsetsRequest{ReplicaId: 0})
	send(&kafka.InitProducerIdRequest{ProducerId: -1, ProducerEpoch: -1})
	_ = kafka.CreatePartitionsRequestTopic{Count: 3}
	_ = kafka.NewListOffsetsRequest().Info()

	set := kafka.NewListOffsetsRequest()
	set.ReplicaId = -1
	send(set)

	filter := kafka.NewDescribeAclsRequest()
	filter.ResourceNameFilter.Value, filter.PrincipalFilter.Valid = "orders", false
	fmt.Sscan("localhost", &filter.HostFilter.Value)
	send(filter)

	forwarded := kafka.NewDescribeAclsRequest()
	forwarded.Decode(nil, negotiated)
	send(forwarded)
}

func softwareNames(ctx context.Context, c *kapi.Conn) {
	unnamed := kafka.NewApiVersionsRequest() // want ApiVersionsRequest.ClientSoftwareName is never set
	unnamed.ClientSoftwareVersion = "1"
	kapi.DoContext(ctx, c, unnamed)

	named := kafka.NewApiVersionsRequest() // want ApiVersionsRequest.ClientSoftwareVersion is never set
	named.ClientSoftwareName = "app"
	named.Encode(nil, 3)

	complete := kafka.NewApiVersionsRequest()
	complete.ClientSoftwareName, complete.ClientSoftwareVersion = "app", "1"
	kapi.DoContext(ctx, c, complete)

	kafka.NewApiVersionsRequest().Encode(nil, 2)
	kafka.NewApiVersionsRequest().EncodedSize(3)
	kafka.NewApiVersionsRequest().Encode(nil, negotiated)
}

func repairedByAsk(ctx context.Context, c *kapi.Cluster, conn *kapi.Conn) {
	kapi.Ask(ctx, c, kafka.NewListOffsetsRequest())
	kapi.AskAll(ctx, c, kafka.NewApiVersionsRequest())
	askAndLog(ctx, c, kafka.NewListOffsetsRequest())

	grow := kafka.NewCreatePartitionsRequest()
	kwire.Add(&grow.Topics).Count = 3
	kapi.Ask(ctx, c, grow)

	kapi.DoContext(ctx, conn, kafka.NewListOffsetsRequest()) // want ReplicaId is never set
	kapi.Ask(ctx, c, kafka.NewInitProducerIdRequest())       // want TransactionalId is never set

	both := kafka.NewListOffsetsRequest() // want ReplicaId is never set
	kapi.Ask(ctx, c, both)
	both.Encode(nil, 7)
}

func askAndLog[R kwire.Message](ctx context.Context, c *kapi.Cluster, req kapi.Request[R]) {
	fmt.Println(kapi.Ask(ctx, c, req))
}
