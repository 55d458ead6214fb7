package limits

import (
	"math/big"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kwire"
)

const listLength = megabyte / 16

// emptyGroupIDs returns a request in which each byte gets a large result in the server's refusal.
func emptyGroupIDs(testing.TB) []byte {
	return frameOf(&kafka.StreamsGroupDescribeRequest{GroupIds: make([]string, listLength)}, 0)[4:]
}

// shortGroupIDs names each of the shortest IDs as often as a server allows.
func shortGroupIDs(testing.TB) []byte {
	const mentions = 10
	req := kafka.NewStreamsGroupDescribeRequest()
	for i := range int64(listLength) {
		req.GroupIds = append(req.GroupIds, string(big.NewInt(i/mentions).Bytes()))
	}
	return frameOf(req, 0)[4:]
}

func emptyCoordinatorKeys(testing.TB) []byte {
	return frameOf(&kafka.FindCoordinatorRequest{CoordinatorKeys: make([]string, listLength)}, 6)[4:]
}

// answerWith returns a function that passes a frame to a server with the handlers from setUp.
func answerWith(setUp func(*kapi.Server, scale)) func([]byte) error {
	server := &kapi.Server{Log: func(error) {}}
	setUp(server, small)
	return func(frame []byte) error {
		_, err := server.Answer(frame)
		return err
	}
}

func acceptGroups(s *kapi.Server, _ scale) {
	kapi.Handle(s, func(*kapi.RequestHeader, *kafka.StreamsGroupDescribeRequest, *kafka.StreamsGroupDescribeResponse) error {
		return nil
	})
}

// describeStreamsGroups sets two fields that version 0 lacks.
func describeStreamsGroups(_ *kapi.RequestHeader, _ *kafka.StreamsGroupDescribeRequest, resp *kafka.StreamsGroupDescribeResponse) error {
	for i := range resp.Groups {
		resp.Groups[i].AssignorName = kwire.StringOf("sticky")
		resp.Groups[i].TopologyDescriptionStatus = 1
	}
	return nil
}
