//go:build unix

package main

import (
	"bufio"
	"encoding/binary"
	"io"
	"net"
	"slices"
	"sync"

	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/kgen-go/kgen/examples/proxy"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kwire"
)

// The subjects, as the table names them.
const (
	bound        = "bound"
	kmsgLoop     = "kmsg"
	plainLoop    = "plain loop"
	tunedLoop    = "tuned loop"
	kapiServer   = "`kapi.Server`"
	lockedServer = "with `Lock`"
	copyProxy    = "`io.Copy`"
	exampleProxy = "proxy"
)

var subjectNames = []string{bound, kmsgLoop, plainLoop, tunedLoop, kapiServer, lockedServer, copyProxy, exampleProxy}

// The loops ignore errors of writes, because the next read fails too.
var loops = map[string]func(net.Conn, *store){
	bound:     serveCanned,
	kmsgLoop:  serveKmsg,
	plainLoop: serveLoop,
	tunedLoop: serveTuned,
}

const maxFrame = 16 << 20

// listenAs starts a subject in the background. Proxies use the broker, and servers have a store.
func listenAs(name, broker string, storeSize int) net.Addr {
	switch name {
	case exampleProxy:
		return must(new(proxy.Proxy).Listen(broker))
	case copyProxy:
		return listen(func(conn net.Conn) { relay(conn, broker) })
	case kapiServer:
		return startServer(nil, newStore(storeSize))
	case lockedServer:
		return startServer(new(sync.Mutex), newStore(storeSize))
	default:
		records := newStore(storeSize)
		return listen(func(conn net.Conn) { loops[name](conn, records) })
	}
}

func listen(serve func(net.Conn)) net.Addr {
	l := must(net.Listen("tcp", "127.0.0.1:0"))
	go func() {
		for {
			conn := must(l.Accept())
			go func() { serve(conn); conn.Close() }()
		}
	}()
	return l.Addr()
}

func startServer(lock sync.Locker, records *store) net.Addr {
	s := &kapi.Server{Lenient: true, Lock: lock}
	kapi.Handle(s, func(*kapi.RequestHeader, *kafka.ProduceRequest, *kafka.ProduceResponse) error { return nil })
	kapi.Handle(s, func(_ *kapi.RequestHeader, req *kafka.FetchRequest, resp *kafka.FetchResponse) error {
		for i := range req.Topics[0].Partitions {
			p := &resp.Responses[0].Partitions[i]
			p.Records, p.AbortedTransactions = records.read(req.Topics[0].Partitions[i].PartitionMaxBytes), nil
		}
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

// serveCanned is the lower bound for a server: it neither decodes nor encodes.
func serveCanned(conn net.Conn, records *store) {
	r := bufio.NewReader(conn)
	var frame []byte
	var parts, unsent net.Buffers
	for {
		var err error
		if frame, err = kwire.ReadFrame(r, frame, maxFrame); err != nil {
			return
		}
		l := &loads[binary.BigEndian.Uint32(frame[4:])]
		if l.recordsSize == 0 {
			conn.Write(l.response)
			continue
		}

		parts = append(parts[:0], l.aroundRecords[0])
		for _, after := range l.aroundRecords[1:] {
			parts = append(parts, records.read(l.recordsSize), after)
		}
		unsent = parts // WriteTo consumes its receiver
		unsent.WriteTo(conn)
	}
}

// serveLoop is the first loop in docs/porting-server.md.
func serveLoop(conn net.Conn, records *store) {
	for {
		frame, err := kwire.ReadFrame(conn, nil, maxFrame)
		if err != nil {
			return
		}
		id, resp := handle(frame, records)
		conn.Write(must(kafka.AppendResponse(nil, id, resp, version)))
	}
}

// serveTuned is the second loop in docs/porting-server.md.
func serveTuned(conn net.Conn, records *store) {
	r := bufio.NewReader(conn)
	var vector kwire.Vector
	var frame []byte
	for {
		var err error
		if frame, err = kwire.ReadFrame(r, frame, maxFrame); err != nil {
			return
		}
		id, resp := handle(frame, records)
		parts := net.Buffers(must(kafka.ResponseBuffers(&vector, id, resp, version)))
		parts.WriteTo(conn)
	}
}

func handle(frame []byte, records *store) (correlationID int32, _ kwire.Message) {
	header, req, err := kafka.DecodeRequestWith(frame, kwire.Lenient)
	check(err)

	if req, isFetch := req.(*kafka.FetchRequest); isFetch {
		resp := kafka.NewFetchResponse()
		topic := kwire.Add(&resp.Responses)
		topic.Topic = req.Topics[0].Topic
		topic.Partitions = slices.Grow(topic.Partitions, len(req.Topics[0].Partitions))
		for _, wanted := range req.Topics[0].Partitions {
			p := kwire.Add(&topic.Partitions)
			p.PartitionIndex, p.Records, p.AbortedTransactions = wanted.Partition, records.read(wanted.PartitionMaxBytes), nil
		}
		return header.CorrelationId, resp
	}

	resp := kafka.NewProduceResponse()
	topic := kwire.Add(&resp.Responses)
	topic.Name = req.(*kafka.ProduceRequest).TopicData[0].Name
	kwire.Add(&topic.PartitionResponses)
	return header.CorrelationId, resp
}

// serveKmsg allocates each request at once, trusting its size, and reuses the memory of responses.
func serveKmsg(conn net.Conn, records *store) {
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
		out = handleKmsg(req, records).AppendTo(append(out, 0))
		binary.BigEndian.PutUint32(out, uint32(len(out)-4))
		conn.Write(out)
	}
}

func handleKmsg(req kmsg.Request, records *store) kmsg.Response {
	if req, isFetch := req.(*kmsg.FetchRequest); isFetch {
		topic := kmsg.FetchResponseTopic{Topic: req.Topics[0].Topic}
		topic.Partitions = slices.Grow(topic.Partitions, len(req.Topics[0].Partitions))
		for _, wanted := range req.Topics[0].Partitions {
			p := kmsg.NewFetchResponseTopicPartition()
			p.Partition, p.RecordBatches = wanted.Partition, records.read(wanted.PartitionMaxBytes)
			topic.Partitions = append(topic.Partitions, p)
		}
		return &kmsg.FetchResponse{Version: version, Topics: []kmsg.FetchResponseTopic{topic}}
	}

	topic := kmsg.ProduceResponseTopic{Topic: req.(*kmsg.ProduceRequest).Topics[0].Topic}
	topic.Partitions = append(topic.Partitions, kmsg.NewProduceResponseTopicPartition())
	return &kmsg.ProduceResponse{Version: version, Topics: []kmsg.ProduceResponseTopic{topic}}
}
