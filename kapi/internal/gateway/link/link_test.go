package link

import (
	"encoding/binary"
	"errors"
	"io"
	"net"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi/internal/server/stall"
	"github.com/kgen-go/kgen/kwire"
)

type fakeConn struct {
	net.Conn
	writeErr  error
	isClosed  bool
	isStalled atomic.Bool
}

func (c *fakeConn) Write(b []byte) (int, error) { return len(b), c.writeErr }

func (c *fakeConn) Close() error {
	c.isClosed = true
	return nil
}

func (c *fakeConn) SetDeadline(time.Time) error {
	c.isStalled.Store(true)
	return nil
}

type linkState struct {
	Requests                                 string // for each: answered, due, failed or refused
	IsClosed, IsStalled, IsQuiet, HasHistory bool
}

// run takes a script in which a word is a pause, a request, the correlation ID of a response, or "broken" for
// writes that fail. It stands in for the link's reader. Requests have the IDs 0, 1 and so on.
func run(script string) (state linkState) {
	conn := new(fakeConn)
	l := &Link{conn: conn, stall: stall.New(conn)}
	defer l.Retire()
	requests := map[string]kwire.Message{
		"versions": kafka.NewApiVersionsRequest(),
		"metadata": BrokersRequest(),
		"poll":     &kafka.FetchRequest{MaxWaitMs: 60_000},
	}

	var sent []*Due
	for word := range strings.FieldsSeq(script) {
		switch pause, err := time.ParseDuration(word); {
		case word[0] == '#':
			if err := l.match(binary.BigEndian.AppendUint32(nil, uint32(word[1]-'0')), nil); err != nil {
				l.End(err)
			}
		case err == nil:
			time.Sleep(pause)
			synctest.Wait()
		case word == "broken":
			conn.writeErr = io.ErrClosedPipe
		default:
			due, _ := l.Send(kafka.RequestHeader{RequestApiVersion: 4, CorrelationId: int32(len(sent))}, requests[word], Fresh)
			sent = append(sent, due)
		}
	}

	var states []string
	for _, due := range sent {
		states = append(states, stateOf(due))
	}
	return linkState{strings.Join(states, " "), conn.isClosed, conn.isStalled.Load(), l.IsQuiet(time.Hour), l.HasHistory()}
}

func stateOf(due *Due) string {
	if due == nil {
		return "refused"
	}
	select {
	case <-due.done:
	default:
		return "due"
	}
	if due.err != nil {
		return "failed"
	}
	return "answered"
}

func TestLink(t *testing.T) {
	for name, test := range map[string]struct {
		script string
		want   linkState
	}{
		"oldest first":                 {"versions versions #0", linkState{Requests: "answered due"}},
		"out of order":                 {"versions versions #1", linkState{Requests: "failed failed", IsClosed: true}},
		"a response without a request": {"versions #0 #0 versions 1h", linkState{Requests: "answered refused", IsClosed: true}},
		"a failed write":               {"versions broken versions", linkState{Requests: "failed failed", IsClosed: true}},
		"history is never lost":        {"metadata versions", linkState{Requests: "due due", HasHistory: true}},
		"almost quiet":                 {"1h versions #0 3599s", linkState{Requests: "answered"}},
		"quiet":                        {"versions #0 1h", linkState{Requests: "answered", IsQuiet: true}},
		"almost overdue":               {"versions 599s", linkState{Requests: "due"}},
		"overdue":                      {"versions 10m", linkState{Requests: "due", IsStalled: true}},
		"a request excuses no other":   {"versions 5m versions 5m", linkState{Requests: "due due", IsStalled: true}},
		"time counts from the last":    {"versions versions 5m #0 599s", linkState{Requests: "answered due"}},
		"and then runs out":            {"versions versions 5m #0 10m", linkState{Requests: "answered due", IsStalled: true}},
		"a long poll adds its wait":    {"versions poll #0 659s", linkState{Requests: "answered due", HasHistory: true}},
		"and no more":                  {"poll 11m", linkState{Requests: "due", IsStalled: true, HasHistory: true}},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				if diff := cmp.Diff(test.want, run(test.script)); diff != "" {
					t.Errorf("(-want +got):\n%s", diff)
				}
			})
		})
	}
}

func TestOnlyTheFirstEndCounts(t *testing.T) {
	conn := new(fakeConn)
	l := &Link{conn: conn, stall: stall.New(conn)}

	l.Retire()
	l.End(net.ErrClosed)

	if !errors.Is(l.cause, errRetired) {
		t.Errorf("the cause is %v", l.cause)
	}
}

// linkTo returns a link to a broker that answers the first request with the given body, under correlation ID 0.
func linkTo(t *testing.T, body string) *Link {
	near, far := net.Pipe()
	go func() {
		kwire.ReadFrame(far, nil, 1<<20)
		frame := "\x00\x00\x00\x00" + body
		far.Write(append(binary.BigEndian.AppendUint32(nil, uint32(len(frame))), frame...))
	}()
	return New(t.Context(), near, "memory:0", func() {})
}

func TestBrokersFailsWithoutAListOfBrokers(t *testing.T) {
	const throttle, none, null, controller = "\x00\x00\x00\x00", "\x00\x00\x00\x00", "\xff\xff", "\xff\xff\xff\xff"
	for name, test := range map[string]struct{ body, want string }{
		"empty":     {throttle + none + null + controller + none, "lists no brokers"},
		"truncated": {throttle, "the broker's response"},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := linkTo(t, test.body).Brokers(t.Context())

			if err == nil || !strings.Contains(err.Error(), test.want) {
				t.Errorf("got %v, want an error with %q", err, test.want)
			}
		})
	}
}

// A broker sends it in version 0, whatever the request has (KIP-511).
func TestRejectionOfApiVersionsIsDecoded(t *testing.T) {
	const unsupportedVersion, oneAPI = "\x00\x23", "\x00\x00\x00\x01" + "\x00\x12" + "\x00\x00" + "\x00\x02"
	var resp kafka.ApiVersionsResponse

	err := linkTo(t, unsupportedVersion+oneAPI).RoundTrip(t.Context(), kwire.NullString{}, 3, kafka.NewApiVersionsRequest(), &resp)

	if err != nil || len(resp.ApiKeys) != 1 || resp.ApiKeys[0].MaxVersion != 2 {
		t.Errorf("got %v and %v, want ApiVersions up to 2", resp.ApiKeys, err)
	}
}

func TestOldResponseGetsTheCurrentFields(t *testing.T) {
	const noError, node, host, port = "\x00\x00", "\x00\x00\x00\x02", "\x00\x01h", "\x00\x00\x23\x84"
	req := &kafka.FindCoordinatorRequest{CoordinatorKeys: []string{"g"}}
	var resp kafka.FindCoordinatorResponse

	err := linkTo(t, noError+node+host+port).RoundTrip(t.Context(), kwire.NullString{}, 0, req, &resp)

	if err != nil || len(resp.Coordinators) != 1 || resp.Coordinators[0].Host != "h" {
		t.Errorf("got %v and %v, want one coordinator on the host h", resp.Coordinators, err)
	}
}

func TestRequestThatFailsToEncodeLeavesTheLinkUnused(t *testing.T) {
	conn := new(fakeConn)
	l := &Link{conn: conn, stall: stall.New(conn)}
	defer l.Retire()

	err := l.RoundTrip(t.Context(), kwire.NullString{}, 1000, BrokersRequest(), kafka.NewMetadataResponse())

	if !errors.Is(err, kwire.ErrUnsupportedVersion) || !l.IsQuiet(0) {
		t.Errorf("got the error %v, and IsQuiet() = %t", err, l.IsQuiet(0))
	}
}
