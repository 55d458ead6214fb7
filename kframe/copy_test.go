package kframe_test

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kframe"
	"github.com/kgen-go/kgen/kwire"
)

// fetchResponse returns a response with 1 MB of records, followed by the address of a
// broker.
func fetchResponse(t testing.TB) kframe.Frame {
	m := kafka.NewFetchResponse()
	m.Responses = []kafka.FetchResponseFetchableTopicResponse{{
		Partitions: []kafka.FetchResponsePartitionData{{Records: make([]byte, 1<<20)}},
	}}
	m.NodeEndpoints = []kafka.FetchResponseNodeEndpoint{{NodeId: 1, Host: "broker-1", Port: 9092}}
	return response(t, m, 16)
}

type largest struct {
	bytes.Buffer
	write int
}

func (w *largest) Write(b []byte) (int, error) {
	w.write = max(w.write, len(b))
	return w.Buffer.Write(b)
}

// A large frame must pass through a small buffer. Values after the records can change
// as long as their length stays the same.
func TestCopyLarge(t *testing.T) {
	type endpoint struct {
		Host string
		Port int32
	}
	endpoints := kframe.Must(kframe.Fields[endpoint](&kafka.FetchResponse{}, "NodeEndpoints"))
	f := fetchResponse(t)
	var in bytes.Buffer
	if err := kwire.WriteFrame(&in, f.Content); err != nil {
		t.Fatal(err)
	}
	frame := in.Bytes()

	r := bufio.NewReaderSize(bytes.NewReader(frame), 4096)
	var out largest
	if err := endpoints.Copy(&out, r, f.Message, f.Version,
		func(e *endpoint) { *e = endpoint{"proxy-01", 9001} }); err != nil {
		t.Fatal(err)
	}

	m := decode(t, kafka.NewFetchResponse(), 16, out.Bytes()[4:], nil)
	if m.NodeEndpoints[0].Host != "proxy-01" || out.Len() != len(frame) || out.write > 5000 {
		t.Errorf("got %+v, %d bytes, up to %d in one call", m.NodeEndpoints, out.Len(), out.write)
	}

	r.Reset(bytes.NewReader(frame))
	err := endpoints.Copy(io.Discard, r, f.Message, f.Version, func(e *endpoint) { e.Host += "longer" })
	if err == nil || !strings.Contains(err.Error(), "the frame size was already sent") {
		t.Errorf("got error %v", err)
	}

	r.Reset(bytes.NewReader(frame[:1000]))
	if err := endpoints.Copy(io.Discard, r, f.Message, f.Version,
		func(*endpoint) {}); !errors.Is(err, io.ErrUnexpectedEOF) {
		t.Errorf("truncated: got error %v", err)
	}
}

// Copy must not wait for the rest of a frame if nothing in it can change.
func TestCopyDoesNotWait(t *testing.T) {
	f := response(t, metadata(), 12)
	brokers := kframe.Must(kframe.Fields[broker](f.Message, "Brokers"))
	var in bytes.Buffer
	if err := kwire.WriteFrame(&in, f.Content); err != nil {
		t.Fatal(err)
	}

	from, toProxy := io.Pipe()
	fromProxy, to := io.Pipe()
	go func() {
		err := brokers.Copy(to, bufio.NewReader(from), f.Message, f.Version, func(b *broker) { b.Host = "proxy" })
		to.CloseWithError(errors.Join(err, io.EOF))
	}()

	// The addresses are in the first 50 bytes.
	if _, err := toProxy.Write(in.Next(50)); err != nil {
		t.Fatal(err)
	}
	start := make([]byte, 50)
	if _, err := io.ReadFull(fromProxy, start); err != nil || !bytes.Contains(start, []byte("proxy")) {
		t.Fatalf("got %q, %v", start, err)
	}

	go toProxy.Write(in.Bytes())
	content, err := kwire.ReadFrame(io.MultiReader(bytes.NewReader(start), fromProxy), nil, 1000)
	if err != nil {
		t.Fatal(err)
	}
	if m := decode(t, kafka.NewMetadataResponse(), 12, content, nil); m.Brokers[1].Host != "proxy" ||
		len(m.Topics) != 2 {
		t.Errorf("got %+v", m)
	}
}

// A change in a tagged field is only complete at its end, which can be the end of the
// frame, after bytes that Copy has skipped.
func TestCopySkipsEnd(t *testing.T) {
	m := kafka.NewFetchRequest()
	m.ReplicaState = &kafka.FetchRequestReplicaState{ReplicaId: 5}
	m.ReplicaState.UnknownTags.Set(9, make([]byte, 100))
	content := encode(t, m, 15)
	var in, out bytes.Buffer
	if err := kwire.WriteFrame(&in, content); err != nil {
		t.Fatal(err)
	}

	replica := kframe.Must(kframe.Fields[int32](m, "ReplicaState.ReplicaId"))
	if err := replica.Copy(&out, bufio.NewReaderSize(&in, 70), m, 15, func(id *int32) { *id++ }); err != nil {
		t.Fatal(err)
	}

	m.ReplicaState.ReplicaId++
	if want := encode(t, m, 15); !bytes.Equal(out.Bytes()[4:], want) {
		t.Errorf("got %x, want %x", out.Bytes(), want)
	}
}
