package server_test

import (
	"context"
	"io"
	"net"
	"os"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// franz-go fails the records of a topic with that code, and a topic that is only prefilled would look empty.
func TestOldMetadataHasNoRebootstrapInItsTopics(t *testing.T) {
	const code = kerror.RebootstrapRequired
	listBroker := func(resp *kafka.MetadataResponse) { kwire.Add(&resp.Brokers).Host = "h" }
	describe := func(resp *kafka.MetadataResponse) {
		listBroker(resp)
		kwire.Add(&resp.Topics[0].Partitions)
	}
	for name, test := range map[string]struct {
		req      *kafka.MetadataRequest
		fill     func(*kafka.MetadataResponse)
		returned error
		closes   bool
	}{
		"complete":             {req: metadataOfOneTopic(), fill: describe},
		"only brokers wanted":  {req: &kafka.MetadataRequest{Topics: []kafka.MetadataRequestTopic{}}, fill: listBroker},
		"no brokers":           {req: &kafka.MetadataRequest{Topics: []kafka.MetadataRequestTopic{}}, fill: func(*kafka.MetadataResponse) {}, closes: true},
		"topic only prefilled": {req: metadataOfOneTopic(), fill: listBroker, closes: true},
		"none of all topics":   {req: new(kafka.MetadataRequest), fill: listBroker, closes: true},
		"returned":             {req: metadataOfOneTopic(), fill: describe, returned: code.Err(), closes: true},
	} {
		t.Run(name, func(t *testing.T) {
			s, old, current := new(kapi.Server), kafka.NewMetadataResponse(), kafka.NewMetadataResponse()
			kapi.Handle(s, func(_ *Header, _ *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
				test.fill(resp)
				resp.ErrorCode = code
				return test.returned
			})

			err := answerInto(s, test.req, old, 12)
			WantError(t, answerInto(s, test.req, current, 13), nil)

			if closes := err != nil; closes != test.closes || !closes && (len(old.Brokers) != 1 || kapi.Err(old) != nil) {
				t.Errorf("v12: got %v and %v, want a closed connection = %t, and no code", kapi.Log(old), err, test.closes)
			}
			if current.ErrorCode != code {
				t.Errorf("v13: got %v, want %v", kapi.Log(current), code)
			}
		})
	}
}

// Java sends both requests on one connection. With Acks 0, it would not notice that a batch is lost.
func TestRebootstrapLosesNoBatchOfAnOldProducer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		stored := 0
		s := &kapi.Server{Log: func(error) {}}
		kapi.Handle(s, func(*Header, *kafka.MetadataRequest, *kafka.MetadataResponse) error {
			return kerror.RebootstrapRequired.Err()
		})
		kapi.Handle(s, func(_ *Header, _ *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
			stored++
			resp.Responses[0].PartitionResponses[0].BaseOffset = 0
			return nil
		})
		c, resp := NewPipeClient(t, s), kafka.NewMetadataResponse()
		batch := func(sequence int32) []byte { return RequestFrameOf(SequencedRequest(0, sequence, 1), 9) }

		c.Post(batch(0), RequestFrameOf(metadataOfOneTopic(), 12), batch(1))
		isServed := c.Receive(resp, 12)
		synctest.Wait()

		if stored != 2 || !isServed || len(resp.Brokers) > 0 {
			t.Errorf("stored %d batches and got %v, want 2 and a response without brokers", stored, kapi.Log(resp))
		}
		WantError(t, kapi.Err(resp), kerror.LeaderNotAvailable.Err())
	})
}

// A topic that has failed needs no partitions, so one unknown topic must not end the connection.
func TestOldMetadataWithAFailedTopicIsComplete(t *testing.T) {
	s, req, resp := new(kapi.Server), metadataOfOneTopic(), kafka.NewMetadataResponse()
	kwire.Add(&req.Topics).Name = kwire.StringOf("unknown")
	kapi.Handle(s, func(_ *Header, _ *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
		kwire.Add(&resp.Brokers).Host = "h"
		kwire.Add(&resp.Topics[0].Partitions)
		resp.Topics[1].ErrorCode = kerror.UnknownTopicOrPartition
		resp.ErrorCode = kerror.RebootstrapRequired
		return nil
	})

	WantError(t, answerInto(s, req, resp, 12), nil)

	WantError(t, kapi.Err(resp), kerror.UnknownTopicOrPartition.Err())
}

func TestRebootstrapKeepsAnOldProducerWithAcks(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &kapi.Server{Log: func(error) {}}
		kapi.Handle(s, AcknowledgeAll)
		kapi.Handle(s, func(*Header, *kafka.MetadataRequest, *kafka.MetadataResponse) error {
			return kerror.RebootstrapRequired.Err()
		})
		c := NewPipeClient(t, s)
		c.Exchange(SequencedRequest(-1, 0, 1), 9)

		resp, isServed := c.Exchange(metadataOfOneTopic(), 12)

		if !isServed {
			t.Fatal("the connection has been closed")
		}
		WantError(t, kapi.Err(resp), kerror.LeaderNotAvailable.Err())
	})
}

func TestRebootstrapClosesAnOldProducerThatNamesNoTopic(t *testing.T) {
	for name, topics := range map[string][]kafka.MetadataRequestTopic{"all topics": nil, "only brokers": {}} {
		RunInBubble(t, name, func(t *testing.T) {
			s := new(kapi.Server)
			log := LogOf(s)
			kapi.Handle(s, AcknowledgeAll)
			kapi.Handle(s, func(*Header, *kafka.MetadataRequest, *kafka.MetadataResponse) error {
				return kerror.RebootstrapRequired.Err()
			})
			c := NewPipeClient(t, s)
			c.Exchange(SequencedRequest(-1, 0, 1), 9)

			resp, isServed := c.Exchange(&kafka.MetadataRequest{Topics: topics}, 12)

			if isServed {
				t.Errorf("got %v, want a closed connection", kapi.Log(resp))
			}
			log.Want(t, "no place for REBOOTSTRAP_REQUIRED")
		})
	}
}

// A halfClosingConn is a connection whose write side closes on its own, like that of TCP.
type halfClosingConn struct {
	net.Conn
	isWriteClosed chan struct{}
}

func (c halfClosingConn) CloseWrite() error {
	close(c.isWriteClosed)
	return nil
}

// On a new connection, Java sends its first batches behind Metadata, and further ones until it sees the end.
func TestRebootstrapLosesNoFirstBatchOfAnOldProducer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var stored []int32
		s := &kapi.Server{Log: func(error) {}}
		kapi.Handle(s, func(*Header, *kafka.MetadataRequest, *kafka.MetadataResponse) error {
			return kerror.RebootstrapRequired.Err()
		})
		kapi.Handle(s, func(h *Header, req *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
			stored = append(stored, sequenceIn(req))
			return AcknowledgeAll(h, req, resp)
		})
		batch := func(acks int16, sequence int32) []byte { return RequestFrameOf(SequencedRequest(acks, sequence, 1), 9) }
		client, pipe := net.Pipe()
		conn := halfClosingConn{pipe, make(chan struct{})}
		go func() {
			defer pipe.Close()
			s.ServeConn(conn)
		}()

		client.Write(slices.Concat(RequestFrameOf(metadataOfOneTopic(), 12), batch(0, 0)))
		select {
		case <-conn.isWriteClosed:
		case <-time.After(time.Millisecond):
			t.Error("the client has not been told that its connection ends")
		}
		client.Write(slices.Concat(batch(0, 1), batch(1, 2))) // it will resend the second, which gets no response
		responses, _ := io.ReadAll(client)

		if !slices.Equal(stored, []int32{0, 1}) || len(responses) > 0 {
			t.Errorf("stored %v and sent %d bytes, want the two batches with Acks 0, and no response", stored, len(responses))
		}
	})
}

// After CloseWrite, the server need not close to tell the client, and a first batch may still be on its way.
func TestRebootstrapLosesNoBatchBehindAFurtherRequest(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		stored := 0
		s := &kapi.Server{Log: func(error) {}}
		kapi.Handle(s, func(*Header, *kafka.MetadataRequest, *kafka.MetadataResponse) error {
			return kerror.RebootstrapRequired.Err()
		})
		kapi.Handle(s, func(*Header, *kafka.ProduceRequest, *kafka.ProduceResponse) error {
			stored++
			return nil
		})
		metadata, batch := RequestFrameOf(metadataOfOneTopic(), 12), RequestFrameOf(SequencedRequest(0, 0, 1), 9)
		client, pipe := net.Pipe()
		go func() {
			defer client.Close()
			for _, frame := range [][]byte{metadata, metadata, batch} {
				client.Write(frame)
			}
		}()

		s.ServeConn(halfClosingConn{pipe, make(chan struct{})})
		pipe.Close()

		if stored != 1 {
			t.Errorf("stored %d batches, want 1", stored)
		}
	})
}

// A pipe has no CloseWrite, so only its end can tell the client.
func TestOldClientThatIsSentAwayIsDisconnectedSoon(t *testing.T) {
	metadata := RequestFrameOf(metadataOfOneTopic(), 12)
	for name, test := range map[string]struct {
		next   []byte
		within time.Duration
	}{
		"it asks again":             {next: metadata},
		"its last request overlaps": {next: RequestFrameOf(SequencedRequest(0, 0, 1), 9), within: 3 * time.Second},
	} {
		RunInBubble(t, name, func(t *testing.T) {
			s := &kapi.Server{IdleTimeout: time.Hour, Log: func(error) {}}
			kapi.Handle(s, func(*Header, *kafka.MetadataRequest, *kafka.MetadataResponse) error {
				return kerror.RebootstrapRequired.Err()
			})
			handleLater(s, func(context.Context, int32, error) error {
				time.Sleep(100 * time.Millisecond)
				return nil
			})
			c := NewPipeClient(t, s)

			c.Post(metadata, test.next)
			time.Sleep(test.within)

			if !c.HasEnded() {
				t.Errorf("the connection is still open after %v", test.within)
			}
		})
	}
}

// A connWithoutDeadlines cannot be interrupted.
type connWithoutDeadlines struct{ net.Conn }

func (connWithoutDeadlines) SetDeadline(time.Time) error { return os.ErrNoDeadline }

// Without CloseWrite, the producer does not learn that it has been sent away.
func TestOldProducerThatCannotBeToldLosesNoBatch(t *testing.T) {
	metadata, batch := RequestFrameOf(metadataOfOneTopic(), 12), RequestFrameOf(SequencedRequest(0, 0, 1), 9)
	for name, test := range map[string]struct {
		writes [][]byte
		pause  time.Duration // after each
		want   int
	}{
		"behind two requests":      {writes: [][]byte{slices.Concat(metadata, metadata, batch)}, want: 1},
		"around a further request": {writes: [][]byte{metadata, batch, metadata, batch}, want: 2},
		"after a silence":          {writes: [][]byte{metadata, batch}, pause: time.Minute, want: 1},
	} {
		RunInBubble(t, name, func(t *testing.T) {
			stored := 0
			s := &kapi.Server{Log: func(error) {}}
			kapi.Handle(s, func(*Header, *kafka.MetadataRequest, *kafka.MetadataResponse) error {
				return kerror.RebootstrapRequired.Err()
			})
			kapi.Handle(s, func(*Header, *kafka.ProduceRequest, *kafka.ProduceResponse) error {
				stored++
				return nil
			})
			client, conn := net.Pipe()
			go func() {
				defer client.Close()
				for _, data := range test.writes {
					client.Write(data)
					time.Sleep(test.pause)
				}
			}()

			s.ServeConn(connWithoutDeadlines{conn})
			conn.Close()
			time.Sleep(time.Hour)

			if stored != test.want {
				t.Errorf("stored %d batches, want %d", stored, test.want)
			}
		})
	}
}
