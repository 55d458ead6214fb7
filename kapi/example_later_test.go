package kapi_test

import (
	"cmp"
	"context"
	"fmt"
	"log"
	"sync"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kapi/internal/tests/records" // in a program, kwire/records
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// An objectStore has one partition. Its records become visible only when they are committed.
type objectStore struct {
	mu  sync.Mutex // the functions passed to Later run without Server.Lock
	log records.Log
}

type objectUpload struct {
	req  *kafka.ProduceRequest
	done chan error
}

func (s *objectStore) startUpload(req *kafka.ProduceRequest) objectUpload {
	u := objectUpload{req, make(chan error, 1)}
	time.AfterFunc(10*time.Millisecond, func() { u.done <- nil }) // or kerror.NotLeaderOrFollower.Err()
	return u
}

func (s *objectStore) commit(u objectUpload, resp *kafka.ProduceResponse) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for i, topic := range u.req.TopicData {
		for j, partition := range topic.PartitionData {
			result := &resp.Responses[i].PartitionResponses[j]
			if offset, err := s.log.Append(partition.Records); err != nil {
				result.ErrorCode = kerror.CorruptMessage
			} else {
				result.BaseOffset = offset
			}
		}
	}
}

func ExampleLater() {
	server, store := new(kapi.Server), new(objectStore)
	kapi.Handle(server, func(_ *kapi.RequestHeader, req *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
		upload := store.startUpload(req)
		return kapi.Later(func(earlier error) error { // called in the order of the requests
			if err := cmp.Or(<-upload.done, earlier); err != nil {
				return err // the producer will send the records again
			}
			store.commit(upload, resp) // sets each BaseOffset
			return nil
		})
	})
	if err := server.Start("127.0.0.1:0"); err != nil {
		log.Fatal(err)
	}
	defer server.Close()

	ctx := context.Background()
	conn, err := kapi.Dial(ctx, server.Addr().String(), "my-client")
	if err != nil {
		log.Fatal(err)
	}
	defer conn.Close()

	batch, err := records.Build(nil, records.Record{Timestamp: time.Now().UnixMilli(), Value: []byte("a pear")})
	if err != nil {
		log.Fatal(err)
	}
	req := kafka.NewProduceRequest()
	req.Acks = -1
	topic := kwire.Add(&req.TopicData)
	topic.Name = "orders"
	kwire.Add(&topic.PartitionData).Records = batch

	for range 2 {
		resp, err := kapi.DoContext(ctx, conn, req)
		if err != nil {
			log.Fatal(err)
		}
		fmt.Println("offset", resp.Responses[0].PartitionResponses[0].BaseOffset)
	}
	// Output:
	// offset 0
	// offset 1
}
