package gateway_test

import (
	"bytes"
	"context"
	"slices"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire/records"
)

func TestGatewayHandlerRefusesSomeItems(t *testing.T) {
	r := newGatewayRig(t)
	kapi.HandleContext(r.server, func(ctx context.Context, h *Header, req *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
		allowed, refused := *req, resp.Responses[1]
		allowed.TopicData, refused.PartitionResponses[0].ErrorCode = req.TopicData[:1], kerror.TopicAuthorizationFailed
		err := kapi.Forward(ctx, h, &allowed, resp)
		resp.Responses = append(resp.Responses, refused)
		return err
	})
	req := orderRequest(-1, "a")
	req.TopicData = append(req.TopicData, req.TopicData[0])
	req.TopicData[1].Name = "payments"

	var codes []kerror.Code
	for _, topic := range Must(kapi.Do(r.start().dial(), req)).Responses {
		codes = append(codes, topic.PartitionResponses[0].ErrorCode)
	}

	WantCodes(t, codes, kerror.None, kerror.TopicAuthorizationFailed)
	r.log.Want(t)
}

func TestGatewayHandlerChangesRequestAndResponse(t *testing.T) {
	r := newGatewayRig(t)
	kapi.HandleContext(r.server, func(ctx context.Context, h *Header, req *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
		batch := &req.TopicData[0].PartitionData[0].Records
		if bytes.Contains(*batch, []byte("secret")) {
			return kerror.InvalidRecord.Err()
		}
		*batch = Must(records.Build(nil, records.Record{Value: []byte("changed")}))
		err := kapi.Forward(ctx, h, req, resp)
		resp.Responses[0].PartitionResponses[0].BaseOffset += 100
		return err
	})
	conn := r.start().dial()

	refused := Must(kapi.Do(conn, orderRequest(-1, "secret"))).Responses[0].PartitionResponses
	stored := Must(kapi.Do(conn, orderRequest(-1, strings.Repeat("large", 120<<10)))).Responses[0].PartitionResponses

	WantCodes(t, []kerror.Code{refused[0].ErrorCode, stored[0].ErrorCode}, kerror.InvalidRecord, kerror.None)
	if len(stored) != 1 || stored[0].BaseOffset != 100 {
		t.Errorf("got %+v, want one result with the offset 100", stored)
	}
	if got := r.stored(); !slices.Equal(got, []string{"changed"}) {
		t.Errorf("the log has %.20q, want only the changed record", got)
	}
}
