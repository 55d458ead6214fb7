package server_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"testing"
	"testing/iotest"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

var errNoAccess = errors.New("no access")

func refuseProduce(_ context.Context, key kafka.Key, _ int16, _ int) error {
	if key == kafka.KeyProduce {
		return errNoAccess
	}
	return nil
}

func TestCheckPrecedesEachRequestAndFollowsThePrevious(t *testing.T) {
	type nameKey struct{}
	var got []string
	s := &kapi.Server{
		ConnContext: func(ctx context.Context, _ net.Conn) context.Context {
			return context.WithValue(ctx, nameKey{}, "client")
		},
		CheckRequest: func(ctx context.Context, key kafka.Key, version int16, size int) error {
			got = append(got, fmt.Sprintf("%v sends %v v%d of %d bytes", ctx.Value(nameKey{}), key, version, size))
			return nil
		},
		Observe:  func(_ context.Context, stats kapi.RequestStats) { got = append(got, stats.API+" ends") },
		MaxFrame: 22, // the size of the last request
	}
	input := Must(kafka.AppendRequest(nil, 1, "", new(kafka.ApiVersionsRequest), 0))
	input = Must(kafka.AppendRequest(input, 2, "", new(kafka.ListGroupsRequest), 1))
	input = append(input, produceWithoutAcks()...)
	_, socket := socketPair(t)

	countProduced(s, replayConn{socket, iotest.OneByteReader(bytes.NewReader(input))})

	want := []string{
		"client sends ApiVersions v0 of 10 bytes", "ApiVersions ends",
		"client sends ListGroups v1 of 10 bytes", "ListGroups ends",
		"client sends Produce v7 of 22 bytes", "Produce ends",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("events (-want +got):\n%s", diff)
	}
}

func TestCheckDecidesOnProduceAfterDisconnect(t *testing.T) {
	for name, test := range map[string]struct {
		verdict      func() error
		wantProduced int
		wantReports  int
	}{
		"admitted":    {verdict: func() error { return nil }, wantProduced: 2},
		"own error":   {verdict: func() error { return errNoAccess }, wantReports: 1},
		"Kafka error": {verdict: func() error { return kerror.InvalidRequest.Err() }, wantReports: 1},
		"EOF":         {verdict: func() error { return io.EOF }, wantReports: 1},
		"canceled":    {verdict: func() error { return context.Canceled }, wantReports: 1},
		"panic":       {verdict: func() error { panic("bug") }, wantReports: 1},
	} {
		t.Run(name, func(t *testing.T) {
			var checked, logged, observed int
			s, _ := NewObservedServer()
			s.Log = func(error) { logged++ }
			s.Observe = func(_ context.Context, stats kapi.RequestStats) {
				if stats.API == "Produce" && stats.Err != nil {
					observed++
				}
			}
			s.CheckRequest = func(context.Context, kafka.Key, int16, int) error {
				if checked++; checked == 2 {
					return test.verdict()
				}
				return nil
			}
			produce := &kafka.ProduceRequest{Acks: 0}

			produced := countProduced(s, sendAndHangUp(&kafka.HeartbeatRequest{GroupId: "wait"}, produce, produce))

			want := []int{test.wantProduced, test.wantReports, test.wantReports}
			if diff := cmp.Diff(want, []int{produced, logged, observed}); diff != "" {
				t.Errorf("requests handled, logged and observed (-want +got):\n%s", diff)
			}
		})
	}
}

func TestCheckNeedsOnlyStartOfValidFrame(t *testing.T) {
	for name, test := range map[string]struct {
		input []byte // the size, the key and the version
		want  string
	}{
		"no body":       {input: []byte{0, 0, 0, 100, 0, 3, 0, 1}, want: "Metadata request refused: no access"},
		"unknown key":   {input: []byte{0, 0, 0, 100, 'a', 'b', 0, 1}, want: "unknown request refused: no access"},
		"over MaxFrame": {input: []byte{0, 0, 0, 101}, want: "invalid frame size 101"},
		"negative size": {input: []byte{255, 255, 255, 255}, want: "invalid frame size -1"},
		"no version":    {input: []byte{0, 0, 0, 2, 0, 3}, want: "at byte 0"},
	} {
		t.Run(name, func(t *testing.T) {
			var logged error
			s := &kapi.Server{MaxFrame: 100, Log: func(err error) { logged = err }}
			s.CheckRequest = func(context.Context, kafka.Key, int16, int) error { return errNoAccess }

			s.ServeConn(replayConn{nil, bytes.NewReader(test.input)})

			WantErrorText(t, logged, test.want)
		})
	}
}

func TestCheckIsNotSkippedAfterFailedRead(t *testing.T) {
	for name, failAt := range map[string]int{"in the size": 2, "in the key": 5} {
		t.Run(name, func(t *testing.T) {
			var logged error
			s := &kapi.Server{CheckRequest: refuseProduce, Log: func(err error) { logged = err }}
			frame := produceWithoutAcks()
			input := io.MultiReader(bytes.NewReader(frame[:failAt]), bytes.NewReader(frame[failAt:]))

			got := countProduced(s, replayConn{nil, iotest.TimeoutReader(input)}) // only the second read fails

			if got != 0 {
				t.Errorf("%d requests were handled, want 0", got)
			}
			WantError(t, logged, iotest.ErrTimeout)
		})
	}
}

func TestCheckIsNotCalledForRejectedConnection(t *testing.T) {
	withEachVerdict(t, "TCP", func(t *testing.T, s *kapi.Server) (checked int) {
		s.CheckRequest = func(context.Context, kafka.Key, int16, int) error {
			checked++
			return nil
		}
		_, socket := socketPair(t)

		countProduced(s, replayConn{socket, bytes.NewReader(produceWithoutAcks())})
		return checked
	})
}

func TestCheckAppliesToAnswer(t *testing.T) {
	s, seen := NewObservedServer()
	s.CheckRequest = refuseProduce

	WantError(t, ErrOf(s.Answer(heartbeatFrame(""))), nil)
	WantError(t, ErrOf(s.Answer(frameWithoutBody(kafka.KeyProduce, 9))), errNoAccess)
	WantError(t, ErrOf(s.Answer([]byte{0})), kwire.ErrShortBuffer)

	stats := seen.Stats()
	if len(stats) != 3 || !errors.Is(stats[1].Err, errNoAccess) {
		t.Fatalf("observed %v, want three requests, of which the second is refused", stats)
	}
	if refused := stats[1]; refused.API != "Produce" || refused.Version != 9 {
		t.Errorf("the refused request is observed as %s v%d, want Produce v9", refused.API, refused.Version)
	}
}

func TestAnswerChecksFrameOverMaxFrameAndLogsNothing(t *testing.T) {
	var gotSize int
	s := &kapi.Server{MaxFrame: 10, Log: func(err error) { t.Errorf("logged %v", err) }}
	s.CheckRequest = func(_ context.Context, _ kafka.Key, _ int16, size int) error {
		gotSize = size
		return errNoAccess
	}

	_, err := s.Answer(make([]byte, 11))

	WantError(t, err, errNoAccess)
	if gotSize != 11 {
		t.Errorf("CheckRequest got the size %d, want 11", gotSize)
	}
}

func TestRefusalClosesConnectionAtOnce(t *testing.T) {
	s := &kapi.Server{CheckRequest: refuseProduce}
	LogToTest(t, s)
	defer s.Close()
	client, server := net.Pipe()
	defer client.Close()
	conn := &halfClosable{Conn: server}
	go s.Serve(&singleListener{conn: conn, closed: make(chan struct{})})
	Must(kapi.NewConn(client, "test"))

	Must(client.Write(produceWithoutAcks()))

	Eventually(t, "the server closes the connection", conn.closed.Load)
	if conn.lingered.Load() {
		t.Error("the server waited for the client to close its side")
	}
}

func TestLargeRequestWithoutHandlerGetsACodeIfItsAPIMayBeAdvertised(t *testing.T) {
	fetch := kafka.NewFetchRequest()
	fetch.UnknownTags.Set(100, make([]byte, 100<<10))
	for name, req := range map[string]kwire.Message{"Produce": SequencedRequest(-1, 0, 100<<10), "Fetch": fetch} {
		t.Run(name, func(t *testing.T) {
			if _, isServed := NewPipeClient(t, new(kapi.Server)).Exchange(req, 12); !isServed {
				t.Error("the server has closed the connection")
			}
		})
	}
}
