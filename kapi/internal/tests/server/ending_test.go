package server_test

import (
	"bytes"
	"context"
	"errors"
	"net"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire/records"
)

func TestLookupIsCanceledWithItsConnection(t *testing.T) {
	for name, end := range map[string]func(*PipeClient){
		"disconnect": func(c *PipeClient) { c.Close() },
		"time limit": func(*PipeClient) { time.Sleep(30 * time.Second) },
	} {
		RunInBubble(t, name, func(t *testing.T) {
			s := AuthenticatingServer()
			s.SASL.Lookup = func(ctx context.Context, _ string) (kapi.Credential, error) {
				select {
				case <-ctx.Done():
				case <-time.After(time.Hour):
				}
				return "", ctx.Err()
			}
			c := NewPipeClient(t, s)
			c.Exchange(ChooseMechanism("PLAIN"), 1)
			c.Post(RequestFrameOf(&kafka.SaslAuthenticateRequest{AuthBytes: []byte("\x00alice\x00pear")}, 2))
			synctest.Wait()

			end(c)

			if !c.HasEnded() {
				t.Error("the lookup is still running")
			}
		})
	}
}

// The second batch does not overlap, because its producer has yet to catch up.
func TestWaitingBatchReachesNoHandlerAfterAFailureInLater(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		results := []error{kerror.KafkaStorageError.Err(), errNoStorage, nil}
		s := &kapi.Server{Log: func(error) {}}
		started := handleLater(s, func(context.Context, int32, error) (err error) {
			time.Sleep(time.Second)
			err, results = results[0], results[1:]
			return err
		})
		c := NewPipeClient(t, s)
		c.Post(sequencedFrame(0))
		WantCodes(t, c.ProduceCodes(1), kerror.KafkaStorageError)

		c.Post(sequencedFrame(0), sequencedFrame(0))

		if <-c.Ended; started.Load() != 2 {
			t.Errorf("the handler has got %d requests, want 2", started.Load())
		}
	})
}

func TestLaterLearnsThatAnEarlierRequestIsAbandoned(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var warned []int32
		s := new(kapi.Server)
		handleLater(s, func(ctx context.Context, sequence int32, earlier error) error {
			if <-ctx.Done(); errors.Is(earlier, context.Canceled) {
				warned = append(warned, sequence)
			}
			return ctx.Err()
		})
		c := NewPipeClient(t, s)
		postSequences(c, 0, 2)
		synctest.Wait()

		c.Close()

		if <-c.Ended; !slices.Equal(warned, []int32{1}) {
			t.Errorf("the batches %v got earlier, want 1", warned)
		}
	})
}

func TestCloseCancelsProduceWithoutAcksThatOutlivesItsClient(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		contexts := make(chan context.Context, 1)
		s := &kapi.Server{Log: func(error) {}}
		kapi.HandleContext(s, func(ctx context.Context, _ *Header, _ *kafka.HeartbeatRequest, _ *kafka.HeartbeatResponse) error {
			<-ctx.Done()
			return ctx.Err()
		})
		handleLater(s, func(ctx context.Context, _ int32, _ error) error {
			contexts <- ctx
			<-t.Context().Done()
			return nil
		})
		l := serveScripted(s)
		defer l.fail(net.ErrClosed)
		conn := l.dial()
		Must(conn.Write(slices.Concat(RequestFrameOf(Heartbeat, 0), RequestFrameOf(SequencedRequest(0, 0, 1), 9))))
		conn.Close()
		ctx := <-contexts
		WantError(t, ctx.Err(), nil)

		s.Close()

		synctest.Wait()
		WantError(t, ctx.Err(), context.Canceled)
	})
}

func TestPanicInConnContextReachesTheStandardLogger(t *testing.T) {
	logged := captureLog(t)
	s := &kapi.Server{ConnContext: func(context.Context, net.Conn) context.Context { panic("no certificate") }}

	<-NewPipeClient(t, s).Ended

	if !strings.Contains(logged.String(), "no certificate") {
		t.Errorf("the log has %q, want the panic", logged)
	}
}

func TestShutdownChecksNoRequestThatAwaitsItsTurn(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var checked []kafka.Key
		s := &kapi.Server{CheckRequest: func(_ context.Context, key kafka.Key, _ int16, _ int) error {
			checked = append(checked, key)
			return nil
		}}
		handleLater(s, func(context.Context, int32, error) error { time.Sleep(time.Second); return nil })
		l := serveScripted(s)
		defer l.fail(net.ErrClosed)
		c := &PipeClient{Conn: l.dial()}
		c.DiscardResponses()
		Must(c.Write(slices.Concat(sequencedFrame(0), RequestFrameOf(kafka.NewApiVersionsRequest(), 0))))
		synctest.Wait()

		WantError(t, s.Shutdown(t.Context()), nil)

		if want := []kafka.Key{kafka.KeyProduce}; !slices.Equal(checked, want) {
			t.Errorf("CheckRequest has got %v, want %v", checked, want)
		}
	})
}

func TestRequestIsNotServedAfterCloseDuringItsCheck(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := new(kapi.Server)
		s.CheckRequest = func(context.Context, kafka.Key, int16, int) error { return s.Close() }
		started := handleLater(s, func(context.Context, int32, error) error { return nil })
		l := serveScripted(s)
		defer l.fail(net.ErrClosed)

		l.dial().Write(sequencedFrame(0))

		if synctest.Wait(); started.Load() != 0 {
			t.Error("the handler has got the request")
		}
	})
}

// A write that went on would keep Server.Lock from other clients. If its batch has no sequence
// numbers, it would also land behind the resend, and behind the producer's later batches.
func TestDisconnectCancelsProduceAtOnce(t *testing.T) {
	unnumbered := SequencedRequest(-1, 0, 1)
	unnumbered.TopicData[0].PartitionData[0].Records = Must(records.Build(nil, records.Record{}))

	for name, req := range map[string]*kafka.ProduceRequest{"numbered": SequencedRequest(-1, 0, 1), "unnumbered": unnumbered} {
		RunInBubble(t, name, func(t *testing.T) {
			s, isCanceled := new(kapi.Server), false
			kapi.HandleContext(s, func(ctx context.Context, _ *Header, _ *kafka.ProduceRequest, _ *kafka.ProduceResponse) error {
				<-ctx.Done()
				isCanceled = true
				return ctx.Err()
			})
			c := NewPipeClient(t, s)
			c.Post(RequestFrameOf(req, 9))
			synctest.Wait()

			c.Close()

			if synctest.Wait(); !isCanceled {
				t.Error("the handler is still running")
			}
		})
	}
}

// The client has closed only its side, and would take the response for that of the first request.
func TestNoResponseFollowsAnAbandonedRequest(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := new(kapi.Server)
		handleLater(s, func(ctx context.Context, sequence int32, _ error) error {
			if time.Sleep(time.Second); sequence == 0 {
				return ctx.Err()
			}
			return nil
		})
		ours, _ := net.Pipe()
		conn := &finishedClient{Conn: ours, requests: bytes.NewReader(slices.Concat(sequencedFrame(0), sequencedFrame(1)))}

		s.ServeConn(conn)

		if conn.responses > 0 {
			t.Error("the server has written a response")
		}
	})
}

// A finishedClient has sent all its requests, and counts the writes to it.
type finishedClient struct {
	net.Conn
	requests  *bytes.Reader
	responses int
}

func (c *finishedClient) Read(b []byte) (int, error) { return c.requests.Read(b) }

func (c *finishedClient) Write(b []byte) (int, error) {
	c.responses++
	return len(b), nil
}
