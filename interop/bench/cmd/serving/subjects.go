//go:build linux

package main

import (
	"bufio"
	"encoding/binary"
	"io"
	"net"
	"sync"

	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/kgen-go/kgen/examples/proxy"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kwire"
)

var subjectNames = []string{"canned", "kmsg", "loop", "tuned loop", "kapi.Server", "with Lock", "io.Copy", "examples/proxy"}

const maxFrame = 16 << 20

// listenAs starts a subject in the background. Only proxies use the broker.
func listenAs(name, broker string) net.Addr {
	switch name {
	case "kapi.Server":
		return startServer(nil)
	case "with Lock":
		return startServer(new(sync.Mutex))
	case "examples/proxy":
		return must(new(proxy.Proxy).Listen(broker))
	}

	// These ignore errors of writes, because the next read fails too.
	serve := map[string]func(net.Conn){
		"canned":     serveCanned,
		"kmsg":       serveKmsg,
		"loop":       serveLoop,
		"tuned loop": serveTuned,
		"io.Copy":    func(conn net.Conn) { relay(conn, broker) },
	}[name]
	l := must(net.Listen("tcp", "127.0.0.1:0"))
	go func() {
		for {
			conn := must(l.Accept())
			go func() { serve(conn); conn.Close() }()
		}
	}()
	return l.Addr()
}

func startServer(lock sync.Locker) net.Addr {
	s := &kapi.Server{Lenient: true, Lock: lock}
	kapi.Handle(s, func(*kapi.RequestHeader, *kafka.ProduceRequest, *kafka.ProduceResponse) error { return nil })
	kapi.Handle(s, func(_ *kapi.RequestHeader, req *kafka.FetchRequest, resp *kafka.FetchResponse) error {
		p := &resp.Responses[0].Partitions[0]
		p.Records, p.AbortedTransactions = stored[:req.MaxBytes], nil
		return nil
	})
	check(s.Start("127.0.0.1:0"))
	return s.Addr()
}

func relay(client net.Conn, addr string) {
	broker := must(net.Dial("tcp", addr))
	defer broker.Close()
	go io.Copy(client, broker)
	io.Copy(broker, client)
}

// serveCanned is the lower bound for a server.
func serveCanned(conn net.Conn) {
	r := bufio.NewReader(conn)
	for frame, err := kwire.ReadFrame(r, nil, maxFrame); err == nil; frame, err = kwire.ReadFrame(r, frame, maxFrame) {
		conn.Write(loads[binary.BigEndian.Uint32(frame[4:])].response)
	}
}

// serveLoop is the loop of docs/porting-server.md.
func serveLoop(conn net.Conn) {
	for {
		frame, err := kwire.ReadFrame(conn, nil, maxFrame)
		if err != nil {
			return
		}
		id, resp := handle(frame)
		conn.Write(must(kafka.AppendResponse(nil, id, resp, version)))
	}
}

// serveTuned reuses the memory of requests, and does not copy the records of responses.
func serveTuned(conn net.Conn) {
	r := bufio.NewReader(conn)
	var vector kwire.Vector
	for frame, err := kwire.ReadFrame(r, nil, maxFrame); err == nil; frame, err = kwire.ReadFrame(r, frame, maxFrame) {
		id, resp := handle(frame)
		parts := net.Buffers(must(kafka.ResponseBuffers(&vector, id, resp, version)))
		parts.WriteTo(conn)
	}
}

func handle(frame []byte) (correlationID int32, _ kwire.Message) {
	header, req, err := kafka.DecodeRequestWith(frame, kwire.Lenient)
	check(err)

	if req, isFetch := req.(*kafka.FetchRequest); isFetch {
		resp := kafka.NewFetchResponse()
		topic := kwire.Add(&resp.Responses)
		topic.Topic = req.Topics[0].Topic
		p := kwire.Add(&topic.Partitions)
		p.Records, p.AbortedTransactions = stored[:req.MaxBytes], nil
		return header.CorrelationId, resp
	}

	resp := kafka.NewProduceResponse()
	topic := kwire.Add(&resp.Responses)
	topic.Name = req.(*kafka.ProduceRequest).TopicData[0].Name
	kwire.Add(&topic.PartitionResponses)
	return header.CorrelationId, resp
}

// serveKmsg allocates each request at once, trusting its size, and reuses the memory of responses.
func serveKmsg(conn net.Conn) {
	r := bufio.NewReader(conn)
	var size [4]byte
	var out []byte
	for {
		if _, err := io.ReadFull(r, size[:]); err != nil {
			return
		}
		frame := make([]byte, binary.BigEndian.Uint32(size[:]))
		must(io.ReadFull(r, frame))

		req := kmsg.RequestForKey(int16(binary.BigEndian.Uint16(frame)))
		req.SetVersion(version)
		headerSize := 10 + binary.BigEndian.Uint16(frame[8:]) + 1 // with the client ID and no tags
		check(req.ReadFrom(frame[headerSize:]))

		out = append(append(out[:0], size[:]...), frame[4:8]...)
		out = handleKmsg(req).AppendTo(append(out, 0))
		binary.BigEndian.PutUint32(out, uint32(len(out)-4))
		conn.Write(out)
	}
}

func handleKmsg(req kmsg.Request) kmsg.Response {
	if req, isFetch := req.(*kmsg.FetchRequest); isFetch {
		p := kmsg.NewFetchResponseTopicPartition()
		p.RecordBatches = stored[:req.MaxBytes]
		topic := kmsg.FetchResponseTopic{Topic: req.Topics[0].Topic, Partitions: []kmsg.FetchResponseTopicPartition{p}}
		return &kmsg.FetchResponse{Version: version, Topics: []kmsg.FetchResponseTopic{topic}}
	}

	topic := kmsg.ProduceResponseTopic{Topic: req.(*kmsg.ProduceRequest).Topics[0].Topic}
	topic.Partitions = append(topic.Partitions, kmsg.NewProduceResponseTopicPartition())
	return &kmsg.ProduceResponse{Version: version, Topics: []kmsg.ProduceResponseTopic{topic}}
}
