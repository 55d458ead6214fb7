package rules

import (
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

type join = kafka.JoinGroupResponse // ProtocolName can be null from version 7 on

func nullInOldVersion() {
	failed := join{ErrorCode: 25, GenerationId: -1} // want JoinGroupResponse.ProtocolName is left null, which version 5 does not allow (only 7-9), so Encode fails [default] no fix
	failed.Encode(nil, 5)

	new(kafka.OffsetFetchRequest).Encode(nil, 1) // want OffsetFetchRequest.Topics is left null

	metadata := kafka.NewMetadataResponse()
	metadata.Topics = []kafka.MetadataResponseTopic{{ErrorCode: 3, TopicAuthorizedOperations: 0}} // want MetadataResponseTopic.Name is left null
	kafka.AppendResponse(nil, 1, metadata, 9)
}

func nullIsAllowedOrReplaced(req *kafka.JoinGroupRequest, change func(*join)) {
	(&join{ErrorCode: 25, GenerationId: -1}).Encode(nil, 7)
	(&join{ErrorCode: 25, GenerationId: -1}).Encode(nil, negotiated)
	kafka.NewJoinGroupResponse().Encode(nil, 5)

	set := join{GenerationId: 1}
	set.ProtocolName = kwire.StringOf("range")
	set.Encode(nil, 5)

	trimmed := join{GenerationId: 1}
	kreflect.Trim(&trimmed, 5)
	trimmed.Encode(nil, 5)

	changed := join{GenerationId: 1}
	change(&changed)
	changed.Encode(nil, 5)

	var failed join
	kreflect.ErrorResponse(&failed, req, 5, 25)
	failed.Encode(nil, 5)
}

func nullRecords() {
	resp := kafka.NewFetchResponse()
	topic := kwire.Add(&resp.Responses)
	kwire.Add(&topic.Partitions).ErrorCode = 3 // want FetchResponsePartitionData.Records is never set
	send(resp)
}

func recordsAreSetOrNotSent(batch []byte, results chan *kafka.FetchResponsePartitionData) {
	resp := kafka.NewFetchResponse()
	topic := kwire.Add(&resp.Responses)
	p := kwire.Add(&topic.Partitions)
	if batch != nil {
		p.Records = batch
	}
	resp.Encode(nil, 12)

	// Nil is encoded as empty here.
	shared := kafka.NewShareFetchResponse()
	kwire.Add(&kwire.Add(&shared.Responses).Partitions).ErrorCode = 3
	shared.Encode(nil, 1)

	// A client reports a timeout to its caller.
	local := kafka.NewFetchResponsePartitionData()
	local.ErrorCode = 7
	results <- local
}

func nullStringIsSetInParts() {
	assigned := join{GenerationId: 1}
	assigned.ProtocolName.Value, assigned.ProtocolName.Valid = "range", true
	assigned.Encode(nil, 5)

	parsed := join{GenerationId: 1}
	parsed.ProtocolName.UnmarshalText([]byte("range"))
	parsed.Encode(nil, 5)

	read := join{GenerationId: 1} // want ProtocolName is left null
	println(read.ProtocolName.Valid, read.ProtocolName.Or("none"))
	read.Encode(nil, 5)
}

// A server subtracts the size of the response without records from the client's limit.
func recordsAreOnlyMeasured() (int, error) {
	resp := kafka.NewFetchResponse()
	kwire.Add(&kwire.Add(&resp.Responses).Partitions).PartitionIndex = 1
	return resp.EncodedSize(12)
}
