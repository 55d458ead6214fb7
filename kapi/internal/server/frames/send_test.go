package frames

import (
	"bytes"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"runtime"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
)

func TestOnlySocketSendsTheHandlersBytes(t *testing.T) {
	for name, test := range map[string]struct {
		conn     net.Conn
		mustCopy bool
		aliases  bool
	}{
		"TCP":       {conn: new(net.TCPConn), aliases: usesWritev},
		"TLS":       {conn: new(tls.Conn), aliases: usesWritev},
		"must_copy": {conn: new(net.TCPConn), mustCopy: true},
		"wrapped":   {conn: struct{ *net.TCPConn }{}},
		"none":      {},
	} {
		t.Run(name, func(t *testing.T) {
			e := NewEncoder(test.conn, test.mustCopy)
			resp := &kafka.SaslAuthenticateResponse{AuthBytes: make([]byte, 64<<10)}
			f, err := e.Response(1, resp, 1)
			if err != nil {
				t.Fatal(err)
			}
			size, aliased := f.Size(), f.Aliased()

			var sent bytes.Buffer
			resp.AuthBytes[0] = 0xab
			err = f.Send(&sent)

			if isAlias := bytes.IndexByte(sent.Bytes(), 0xab) >= 0; err != nil || isAlias != test.aliases || e.Copies() == isAlias {
				t.Errorf("the frame aliases the data: %t (%v), and Copies() = %t; want %t", isAlias, err, e.Copies(), test.aliases)
			}
			if size != sent.Len() || (aliased == len(resp.AuthBytes)) != test.aliases {
				t.Errorf("Size() = %d and Aliased() = %d, but Send wrote %d bytes", size, aliased, sent.Len())
			}
		})
	}
}

func TestSmallPartsAreCopiedUnlessThatNeedsAShareOfTheBudget(t *testing.T) {
	for name, test := range map[string]struct {
		partitions int
		aliases    bool
	}{
		"few":  {10, false},
		"many": {1000, usesWritev},
	} {
		t.Run(name, func(t *testing.T) {
			e, resp, records := NewEncoder(new(net.TCPConn), false), kafka.NewFetchResponse(), make([]byte, minPart*3/2)
			topic := kwire.Add(&resp.Responses)
			for range test.partitions {
				kwire.Add(&topic.Partitions).Records = records
			}

			f, err := e.Response(1, resp, 12)

			if err != nil || (f.Aliased() > 0) != test.aliases {
				t.Errorf("the frame aliases %d bytes (%v), want some: %t", f.Aliased(), err, test.aliases)
			}
		})
	}
}

func TestRequestHasTheBytesOfAppendRequest(t *testing.T) {
	for name, size := range map[string]int{"small": 1, "large": 64 << 10} {
		t.Run(name, func(t *testing.T) {
			req := &kafka.SaslAuthenticateRequest{AuthBytes: bytes.Repeat([]byte{7}, size)}
			h := &kafka.RequestHeader{RequestApiKey: 36, RequestApiVersion: 1, CorrelationId: 5, ClientId: kwire.StringOf("c")}
			want, _ := kafka.AppendRequest(nil, 5, "c", req, 1)

			var sent bytes.Buffer
			f, err := Request(h, 1, req, 1)
			err = errors.Join(err, f.Send(&sent))

			if err != nil || !bytes.Equal(sent.Bytes(), want) {
				t.Errorf("sent %d bytes (%v), which differ from the %d of AppendRequest", sent.Len(), err, len(want))
			}
		})
	}
}

func TestFailedWriteOfPartsIsReported(t *testing.T) {
	r, w := io.Pipe()
	r.Close()

	if err := (Frame{parts: net.Buffers{{1}, {2}}}).Send(w); !errors.Is(err, io.ErrClosedPipe) {
		t.Errorf("Send() = %v, want %v", err, io.ErrClosedPipe)
	}
}

func TestCopyIsReusedUnlessItIsHuge(t *testing.T) {
	for name, test := range map[string]struct {
		size     int
		isReused bool
	}{
		"largest": {maxReused, true},
		"huge":    {maxReused + 1, false},
	} {
		t.Run(name, func(t *testing.T) {
			data, e := make([]byte, test.size), new(Encoder)
			var kept *[]byte
			for kept == nil { // unless the collector was faster
				e.join([][]byte{data[:1], data[1:]}, test.size)
				kept = e.lastCopy.Value()
			}

			small := e.join([][]byte{{1}, {2}}, 2)

			if isReused := cap(small) >= test.size; isReused != test.isReused || !bytes.Equal(small, []byte{1, 2}) {
				t.Errorf("the next copy is %v, with room for %d bytes", small, cap(small))
			}
			runtime.KeepAlive(kept)
		})
	}
}
