package generate

// In these tests, each field has a different value, so the bytes also show that the fields are in the right order.
// The expected frames are derived from the protocol's rules, not from the generated code.

import (
	"testing"

	"github.com/kgen-go/kgen/kerror"
)

const (
	correlationID = 7
	clientID      = "app"
)

func TestDeleteRecordsRequest(t *testing.T) {
	req := &DeleteRecordsRequest{
		Topics: []DeleteRecordsRequestTopic{{
			Name:       "logs",
			Partitions: []DeleteRecordsRequestPartition{{PartitionIndex: 3, Offset: 1000}},
		}},
		TimeoutMs: 5000,
	}

	checkRequest(t, correlationID, clientID, req, 0, `
		0000002b                        # size: 43
		0015 0000 00000007 0003 617070  # header v1: API key 21, version, correlation ID, "app"
		00000001 0004 6c6f6773          # Topics: one element, with the Name "logs"
		00000001                        #   Partitions: one element
		00000003 00000000000003e8       #     PartitionIndex, Offset
		00001388                        # TimeoutMs`)

	checkRequest(t, correlationID, clientID, req, 2, `
		00000028                           # size: 40
		0015 0002 00000007 0003 617070 00  # header v2: the same fields, and no tagged fields
		02 05 6c6f6773                     # Topics: one element, with the Name "logs"; lengths are plus one
		02                                 #   Partitions: one element
		00000003 00000000000003e8          #     PartitionIndex, Offset
		00 00                              # no tagged fields in the partition or the topic
		00001388 00                        # TimeoutMs, no tagged fields`)
}

func TestDeleteRecordsResponse(t *testing.T) {
	resp := &DeleteRecordsResponse{
		ThrottleTimeMs: 100,
		Topics: []DeleteRecordsResponseTopicResult{{
			Name: "logs",
			Partitions: []DeleteRecordsResponsePartitionResult{{
				PartitionIndex: 3,
				LowWatermark:   -1,
				ErrorCode:      kerror.NotLeaderOrFollower,
			}},
		}},
	}

	checkResponse(t, correlationID, resp, 0, `
		00000024                        # size: 36
		00000007                        # header v0: correlation ID
		00000064                        # ThrottleTimeMs
		00000001 0004 6c6f6773          # Topics: one element, with the Name "logs"
		00000001                        #   Partitions: one element
		00000003 ffffffffffffffff 0006  #     PartitionIndex, LowWatermark, ErrorCode`)

	checkResponse(t, correlationID, resp, 2, `
		00000021                        # size: 33
		00000007 00                     # header v1: correlation ID, no tagged fields
		00000064                        # ThrottleTimeMs
		02 05 6c6f6773                  # Topics: one element, with the Name "logs"; lengths are plus one
		02                              #   Partitions: one element
		00000003 ffffffffffffffff 0006  #     PartitionIndex, LowWatermark, ErrorCode
		00 00 00                        # no tagged fields in the partition, the topic or the message`)
}

func TestOffsetDeleteRequest(t *testing.T) {
	req := &OffsetDeleteRequest{
		GroupId: "etl",
		Topics: []OffsetDeleteRequestTopic{{
			Name:       "logs",
			Partitions: []OffsetDeleteRequestPartition{{PartitionIndex: 3}},
		}},
	}

	checkRequest(t, correlationID, clientID, req, 0, `
		00000024                        # size: 36
		002f 0000 00000007 0003 617070  # header v1: API key 47, version, correlation ID, "app"
		0003 65746c                     # GroupId
		00000001 0004 6c6f6773          # Topics: one element, with the Name "logs"
		00000001                        #   Partitions: one element
		00000003                        #     PartitionIndex`)
}

func TestOffsetDeleteResponse(t *testing.T) {
	resp := &OffsetDeleteResponse{
		ErrorCode:      kerror.NotCoordinator,
		ThrottleTimeMs: 100,
		Topics: []OffsetDeleteResponseTopic{{
			Name:       "logs",
			Partitions: []OffsetDeleteResponsePartition{{PartitionIndex: 3, ErrorCode: kerror.GroupSubscribedToTopic}},
		}},
	}

	checkResponse(t, correlationID, resp, 0, `
		0000001e                # size: 30
		00000007                # header v0: correlation ID
		0010 00000064           # ErrorCode, ThrottleTimeMs
		00000001 0004 6c6f6773  # Topics: one element, with the Name "logs"
		00000001                #   Partitions: one element
		00000003 0056           #     PartitionIndex, ErrorCode`)
}
