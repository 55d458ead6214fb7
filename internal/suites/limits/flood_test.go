package limits

import (
	"encoding/binary"
	"fmt"
	"io"
	"net"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

const maxElements, maxFrame = 500_000, 64 * megabyte // the defaults of kapi.Server

// fullGroupIDs fills both limits.
func fullGroupIDs() kwire.Message {
	id := strings.Repeat("x", maxFrame/maxElements-2)
	return &kafka.StreamsGroupDescribeRequest{GroupIds: slices.Repeat([]string{id}, maxElements)}
}

func manyPartitions() kwire.Message {
	req := kafka.NewFetchRequest()
	kwire.Add(&req.Topics).Partitions = slices.Repeat([]kafka.FetchRequestPartition{*kafka.NewFetchRequestPartition()}, maxElements-1)
	return req
}

func fullTopicNames() kwire.Message {
	req, topic := kafka.NewCreateTopicsRequest(), kafka.NewCreateTopicsRequestCreatableTopic()
	topic.Name = strings.Repeat("x", maxFrame/maxElements-11)
	req.Topics = slices.Repeat([]kafka.CreateTopicsRequestCreatableTopic{*topic}, maxElements)
	return req
}

func refuse[Req, Resp any](*kapi.RequestHeader, Req, Resp) error { return kerror.NotController.Err() }

// BenchmarkFlood sends the costliest requests to a server with default settings, while another client
// sends small ones. The memory is that of the whole process, so run one case at a time.
func BenchmarkFlood(b *testing.B) {
	floods := []struct {
		name    string
		req     func() kwire.Message
		version int16
		handle  func(*kapi.Server)
	}{
		{"groups", fullGroupIDs, 0, func(s *kapi.Server) { kapi.Handle(s, refuseGroups) }},
		{"trimmed", fullGroupIDs, 0, func(s *kapi.Server) { kapi.Handle(s, describeStreamsGroups) }},
		{"partitions", manyPartitions, 18, func(s *kapi.Server) { kapi.Handle(s, refuse[*kafka.FetchRequest, *kafka.FetchResponse]) }},
		{"topics", fullTopicNames, 7, func(s *kapi.Server) { kapi.Handle(s, refuse[*kafka.CreateTopicsRequest, *kafka.CreateTopicsResponse]) }},
	}
	for _, f := range floods {
		for _, clients := range []int{1, 50} {
			b.Run(fmt.Sprint(f.name, "-", clients), func(b *testing.B) {
				frame, err := kafka.AppendRequest(nil, 0, "", f.req(), f.version)
				if err != nil {
					b.Fatal(err)
				}
				server := &kapi.Server{Log: func(err error) { b.Error(err) }}
				f.handle(server)
				kapi.Handle(server, func(*kapi.RequestHeader, *kafka.MetadataRequest, *kafka.MetadataResponse) error { return nil })
				if err := server.Start("127.0.0.1:0"); err != nil {
					b.Fatal(err)
				}
				defer server.Close()

				b.ReportAllocs()
				for b.Loop() {
					flood(b, server.Addr().String(), frame, clients)
				}
			})
		}
	}
}

func flood(b *testing.B, addr string, frame []byte, clients int) {
	bystander, err := kapi.Dial(b.Context(), addr, "bystander")
	if err != nil {
		b.Fatal(err)
	}
	defer bystander.Close()

	var senders sync.WaitGroup
	for range clients {
		senders.Go(func() {
			if err := sendAndDiscard(addr, frame); err != nil {
				b.Error(err)
			}
		})
	}
	done := make(chan struct{})
	go func() { senders.Wait(); close(done) }()

	var slowest time.Duration
	for isDone := false; !isDone; {
		start := time.Now()
		if _, err := kapi.DoContext(b.Context(), bystander, kafka.NewMetadataRequest()); err != nil {
			b.Error(err)
		}
		slowest = max(slowest, time.Since(start))
		select {
		case <-done:
			isDone = true
		case <-time.After(50 * time.Millisecond):
		}
	}

	var stats runtime.MemStats
	runtime.ReadMemStats(&stats)
	b.ReportMetric(float64(stats.Sys)/megabyte, "peak-MiB")
	b.ReportMetric(float64(slowest.Milliseconds()), "bystander-ms")
}

func sendAndDiscard(addr string, frame []byte) error {
	conn, err := net.Dial("tcp", addr)
	if err != nil {
		return err
	}
	defer conn.Close()
	if _, err := conn.Write(frame); err != nil {
		return err
	}

	var size int32
	if err := binary.Read(conn, binary.BigEndian, &size); err != nil {
		return err
	}
	_, err = io.CopyN(io.Discard, conn, int64(size))
	return err
}
