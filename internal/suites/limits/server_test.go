package limits

import (
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// emptyGroupIDs returns a request in which each byte gets a large result in the response.
func emptyGroupIDs(t testing.TB) []byte {
	req := &kafka.StreamsGroupDescribeRequest{GroupIds: make([]string, megabyte/16)}
	frame, err := kafka.AppendRequest(nil, 0, "", req, 0)
	if err != nil {
		t.Fatal(err)
	}
	return frame[4:]
}

// answerWith returns a function that passes a frame to a server with one handler.
func answerWith(handler func(*kapi.RequestHeader, *kafka.StreamsGroupDescribeRequest, *kafka.StreamsGroupDescribeResponse) error) func([]byte) error {
	server := &kapi.Server{Log: func(error) {}}
	kapi.Handle(server, handler)
	return func(frame []byte) error {
		_, err := server.Answer(frame)
		return err
	}
}

func acceptGroups(*kapi.RequestHeader, *kafka.StreamsGroupDescribeRequest, *kafka.StreamsGroupDescribeResponse) error {
	return nil
}

func refuseGroups(*kapi.RequestHeader, *kafka.StreamsGroupDescribeRequest, *kafka.StreamsGroupDescribeResponse) error {
	return kerror.GroupAuthorizationFailed.Err()
}

// describeStreamsGroups sets two fields that version 0 lacks.
func describeStreamsGroups(_ *kapi.RequestHeader, _ *kafka.StreamsGroupDescribeRequest, resp *kafka.StreamsGroupDescribeResponse) error {
	for i := range resp.Groups {
		resp.Groups[i].AssignorName = kwire.StringOf("sticky")
		resp.Groups[i].TopologyDescriptionStatus = 1
	}
	return nil
}
