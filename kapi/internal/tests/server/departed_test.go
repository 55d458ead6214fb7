package server_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
)

// These tests cover the requests that are still unserved when their client has left.

func TestAcks0IsServedBehindAResponseThatCannotBeWritten(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var served []string
		hasLeft := make(chan struct{})
		s := new(kapi.Server)
		kapi.Handle(s, func(*Header, *kafka.HeartbeatRequest, *kafka.HeartbeatResponse) error {
			served = append(served, "Heartbeat")
			<-hasLeft
			return nil
		})
		kapi.Handle(s, func(_ *Header, req *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
			served = append(served, fmt.Sprint("Acks ", req.Acks))
			resp.Responses[0].PartitionResponses[0].BaseOffset = 0
			return nil
		})
		c := NewPipeClient(t, s)
		heartbeat := RequestFrameOf(kafka.NewHeartbeatRequest(), 0)
		c.Post(slices.Concat(heartbeat, heartbeat, RequestFrameOf(SequencedRequest(0, 0, 1), 9)))
		synctest.Wait()

		c.Close()
		close(hasLeft)
		<-c.Ended

		if want := []string{"Heartbeat", "Acks 0"}; !slices.Equal(served, want) {
			t.Errorf("served %q, want %q", served, want)
		}
	})
}

func TestLaterKeepsAcks0BehindAResponseThatCannotBeWritten(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var stored []int32
		hasLeft := make(chan struct{})
		s := new(kapi.Server)
		handleLater(s, func(_ context.Context, sequence int32, earlier error) error {
			if <-hasLeft; earlier == nil {
				stored = append(stored, sequence)
			}
			return earlier
		})
		c := NewPipeClient(t, s)
		for sequence, acks := range []int16{1, 0, 0} {
			c.Post(RequestFrameOf(SequencedRequest(acks, int32(sequence), 1), 9))
		}
		synctest.Wait()

		c.Close()
		close(hasLeft)
		<-c.Ended

		if want := []int32{0, 1, 2}; !slices.Equal(stored, want) {
			t.Errorf("stored %v, want %v", stored, want)
		}
	})
}

func TestFailureOfAcks0IsLoggedAfterItsClientHasLeft(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var logged []error
		errStorage, hasLeft := fmt.Errorf("storage: %w", io.EOF), make(chan struct{})
		s := &kapi.Server{Log: func(err error) { logged = append(logged, err) }}
		kapi.Handle(s, func(h *Header, req *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
			if <-hasLeft; sequenceIn(req) == 1 {
				return errStorage
			}
			return AcknowledgeAll(h, req, resp)
		})
		c := NewPipeClient(t, s)
		c.Post(slices.Concat(sequencedFrame(0), RequestFrameOf(SequencedRequest(0, 1, 1), 9)))
		synctest.Wait()

		c.Close()
		close(hasLeft)
		<-c.Ended

		if !errors.Is(errors.Join(logged...), errStorage) {
			t.Errorf("logged %q, want %q among them", logged, errStorage)
		}
	})
}

// A brokenWriter claims that the client has left, although its reads go on.
type brokenWriter struct{ net.Conn }

func (brokenWriter) Write([]byte) (int, error) { return 0, io.ErrClosedPipe }

func TestConnectionThatCannotBeWrittenEndsOnceItsRequestsAreServed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var stored []int32
		s := new(kapi.Server)
		handleLater(s, func(_ context.Context, sequence int32, earlier error) error {
			if time.Sleep(time.Minute); earlier == nil {
				stored = append(stored, sequence)
			}
			return earlier
		})
		client, conn := net.Pipe()
		defer client.Close()
		var want []int32
		var frames []byte
		for sequence := range int32(40) { // more than can overlap
			acks := int16(0)
			if sequence == 0 {
				acks = 1
			}
			want = append(want, sequence)
			frames = append(frames, RequestFrameOf(SequencedRequest(acks, sequence, 1000), 9)...)
		}
		go client.Write(frames)

		s.ServeConn(brokenWriter{conn})

		if !slices.Equal(stored, want) {
			t.Errorf("stored %v, want %v", stored, want)
		}
	})
}

func TestConnectionThatCannotBeWrittenOutlastsAWaitBeforeARequestIsRead(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var stored []int32
		s := &kapi.Server{CheckRequest: func(context.Context, kafka.Key, int16, int) error {
			time.Sleep(time.Minute)
			return nil
		}}
		kapi.Handle(s, func(h *Header, req *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
			stored = append(stored, sequenceIn(req))
			return AcknowledgeAll(h, req, resp)
		})
		client, conn := net.Pipe()
		defer client.Close()
		unbuffered := RequestFrameOf(SequencedRequest(0, 1, 20_000), 9)
		go client.Write(slices.Concat(sequencedFrame(0), unbuffered))

		s.ServeConn(brokenWriter{conn})

		if want := []int32{0, 1}; !slices.Equal(stored, want) {
			t.Errorf("stored %v, want %v", stored, want)
		}
	})
}
