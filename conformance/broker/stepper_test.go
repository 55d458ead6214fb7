package broker_test

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/kgen-go/kgen/conformance/internal/cluster"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// A stepper runs a program behind a relay that stops each Fetch and EndTxn until the test
// decides its fate. The test thus sees all these requests in order, whatever their timing.
type stepper struct {
	t      *testing.T
	broker string
	steps  chan step

	kill   context.CancelFunc
	ended  context.Context // canceled when the program has exited
	output strings.Builder // complete once it has
}

// A step is a request that the relay has stopped.
type step struct {
	name string // "fetch 51", "commit", "abort" or "response"
	fate chan fate
}

type fate int

const (
	deliver      fate = iota
	loseResponse      // the broker executes the request, and then the relay hangs up
	holdResponse      // the broker executes the request, and its response is another step
)

// startStepper starts a program, with the relay's address as its first argument.
func (b broker) startStepper(t *testing.T, program string, args ...string) *stepper {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, "starting the relay", err)
	t.Cleanup(func() { l.Close() })

	running, kill := context.WithCancel(t.Context())
	ended, markEnded := context.WithCancel(context.Background())
	s := &stepper{
		t:      t,
		broker: b.Addr,
		steps:  make(chan step),
		kill:   kill,
		ended:  ended,
	}
	go func() {
		for client, err := l.Accept(); err == nil; client, err = l.Accept() {
			go s.relay(client)
		}
	}()

	cmd := exec.CommandContext(running, program, append([]string{l.Addr().String()}, args...)...)
	cmd.Stdout, cmd.Stderr = &s.output, &s.output
	must(t, "starting the program", cmd.Start())
	go func() {
		cmd.Wait()
		markEnded()
	}()
	t.Cleanup(s.stop)
	return s
}

// await returns the program's next step, which must have the given name.
func (s *stepper) await(name string) step {
	s.t.Helper()
	select {
	case next := <-s.steps:
		if next.name != name {
			s.t.Fatalf("the next request is %q, want %q", next.name, name)
		}
		return next
	case <-s.ended.Done():
		s.t.Fatalf("the program exited before %q:\n%s", name, &s.output)
	case <-time.After(cluster.Patience):
		s.t.Fatalf("the program did not send %q", name)
	}
	return step{}
}

// pass delivers the program's next steps, which must have the given names.
func (s *stepper) pass(names ...string) {
	s.t.Helper()
	for _, name := range names {
		s.await(name).fate <- deliver
	}
}

// awaitExit returns the output of the program, which must exit without another step.
func (s *stepper) awaitExit() string {
	s.t.Helper()
	select {
	case next := <-s.steps:
		s.t.Fatalf("the next request is %q, want the program to exit", next.name)
	case <-time.After(cluster.Patience):
		s.t.Fatal("the program did not exit")
	case <-s.ended.Done():
	}
	return s.output.String()
}

// stop kills the program. A step that is waiting never reaches the broker.
func (s *stepper) stop() {
	s.kill()
	<-s.ended.Done()
}

// relay serves one connection of the program.
func (s *stepper) relay(client net.Conn) {
	defer client.Close()
	broker, err := net.Dial("tcp", s.broker)
	if err != nil {
		return
	}
	defer broker.Close()

	for {
		request, err := kwire.ReadFrame(client, nil, maxRelayed)
		if err != nil {
			return
		}
		fate, decided := s.decide(stepName(request))
		if !decided {
			return
		}

		response, err := exchange(broker, request)
		if err == nil && fate == holdResponse {
			fate, _ = s.decide("response")
		}
		if err != nil || fate == loseResponse || kwire.WriteFrame(client, response) != nil {
			return
		}
	}
}

const maxRelayed = 16 << 20

// decide waits for the fate of a step, unless its name is empty. It returns false if the program exits first.
func (s *stepper) decide(name string) (fate, bool) {
	next := step{name: name, fate: make(chan fate, 1)}
	if next.name == "" {
		return deliver, true
	}

	select {
	case s.steps <- next:
	case <-s.ended.Done():
	}
	select {
	case fate := <-next.fate:
		return fate, true
	case <-s.ended.Done():
		return 0, false
	}
}

// stepName returns "" for a request that is not a step.
func stepName(request []byte) string {
	_, body, _ := kafka.DecodeRequest(request)
	switch req := body.(type) {
	case *kafka.FetchRequest:
		return fmt.Sprint("fetch ", req.Topics[0].Partitions[0].FetchOffset)
	case *kafka.EndTxnRequest:
		if req.Committed {
			return "commit"
		}
		return "abort"
	}
	return ""
}

// exchange sends a request and returns the response. While the coordinator is busy, it
// resends EndTxn as the program would, so that the number of steps is predictable.
func exchange(broker net.Conn, request []byte) (response []byte, err error) {
	busy := cluster.Within(func() error {
		if err = kwire.WriteFrame(broker, request); err == nil {
			response, err = kwire.ReadFrame(broker, nil, maxRelayed)
		}
		if err == nil && endTxnCode(request, response) == kerror.ConcurrentTransactions {
			return kerror.ConcurrentTransactions.Err()
		}
		return nil
	})
	return response, errors.Join(err, busy)
}

// endTxnCode returns the error code of a response, or None unless it answers EndTxn.
func endTxnCode(request, response []byte) kerror.Code {
	resp := kafka.NewEndTxnResponse()
	if key, version, _ := kwire.PeekRequest(request); kafka.Key(key) == kafka.KeyEndTxn {
		kafka.DecodeResponse(response, resp, version) // the program reports a malformed one
	}
	return resp.ErrorCode
}
