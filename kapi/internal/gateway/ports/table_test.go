package ports

import (
	"context"
	"errors"
	"fmt"
	"net"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
)

// A fakeServer records what a table does. The port of node N is 9100+N.
type fakeServer struct {
	advertised string
	isFailing  bool
	isClosed   bool
	listeners  []*fakeListener
	events     []string
}

type fakeListener struct {
	net.Listener
	server *fakeServer
	node   int32
	isOpen bool
}

func (s *fakeServer) Listen(node int32) (net.Listener, string, error) {
	s.events = append(s.events, fmt.Sprint("listen", node))
	if s.isFailing {
		return nil, "", errors.New("the address is in use")
	}
	l := &fakeListener{server: s, node: node}
	s.listeners = append(s.listeners, l)
	return l, s.advertised, nil
}

func (s *fakeServer) Serve(_ int32, l net.Listener) Served {
	l.(*fakeListener).isOpen = true
	return l.(*fakeListener)
}

func (s *fakeServer) IsClosed() bool { return s.isClosed }
func (s *fakeServer) Log(error)      { s.events = append(s.events, "log") }

func (l *fakeListener) Addr() net.Addr { return &net.TCPAddr{Port: 9100 + int(l.node)} }
func (l *fakeListener) IsOpen() bool   { return l.isOpen }
func (l *fakeListener) Stop()          { l.Close() }

func (l *fakeListener) Close() error {
	l.isOpen, l.server.events = false, append(l.server.events, fmt.Sprint("close", l.node))
	return nil
}

type clientAt struct{ addr net.Addr }

func (c clientAt) LocalAddr() net.Addr { return c.addr }

var tcpClient = clientAt{&net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)}}

// metadata takes a host and a node ID for each broker, as in "a1,b2".
func metadata(brokers string) *kafka.MetadataResponse {
	resp := new(kafka.MetadataResponse)
	for b := range strings.FieldsFuncSeq(brokers, func(r rune) bool { return r == ',' }) {
		resp.Brokers = append(resp.Brokers, kafka.MetadataResponseBroker{NodeId: int32(b[1] - '0'), Host: b[:1], Port: 9092})
	}
	return resp
}

// play runs one word of a script: a pause, one of the cases, or else the brokers in a Metadata response.
func play(table *Table, s *fakeServer, word string) {
	switch pause, err := time.ParseDuration(word); {
	case err == nil:
		time.Sleep(pause)
	case word == "start":
		s.isClosed = false
		table.OpenFixed()
	case word == "shutdown":
		s.isClosed = true
		for _, l := range s.listeners {
			l.isOpen = false
		}
	case word == "fail" || word == "recover":
		s.isFailing = word == "fail"
	case word == "coordinator": // broker 1, for two keys
		coordinators := slices.Repeat([]kafka.FindCoordinatorResponseCoordinator{{NodeId: 1, Host: "a", Port: 9092}}, 2)
		table.Rewrite(&kafka.FindCoordinatorResponse{Coordinators: coordinators}, tcpClient)
	default:
		table.Rewrite(metadata(word), tcpClient)
	}
}

func TestTable(t *testing.T) {
	for name, test := range map[string]struct {
		fixed          []int32
		script, events string
		broker2        string
	}{
		"a port opens once":              {nil, "b2 b2", "listen2", "b:9092"},
		"a broker moves":                 {nil, "b2 c2", "listen2", "c:9092"},
		"just within the grace":          {nil, "a1,b2 1h a1 29999ms a1", "listen1 listen2", "b:9092"},
		"after the grace":                {nil, "a1,b2 a1 15s a1 15s a1", "listen1 listen2 close2", ""},
		"a return restarts the grace":    {nil, "a1,b2 a1 20s a1,b2 a1 20s a1", "listen1 listen2", "b:9092"},
		"a former broker returns":        {nil, "a1,b2 a1 30s a1 a1,c2", "listen1 listen2 close2 listen2", "c:9092"},
		"an empty list is no news":       {nil, "b2 , 1h ,", "listen2", "b:9092"},
		"only Metadata is complete":      {nil, "b2 coordinator 1h coordinator", "listen2 listen1", "b:9092"},
		"a fixed port opens at once":     {[]int32{2}, "start", "listen2", ""},
		"it keeps its broker at a start": {[]int32{2}, "b2 start", "listen2", "b:9092"},
		"it loses only its broker":       {[]int32{2}, "start a1,b2 a1 30s a1", "listen2 listen1", ""},
		"a failure is logged once":       {nil, "fail b2 b2 recover b2 b2", "listen2 log listen2 listen2", "b:9092"},
		"a failure after a restart":      {nil, "b2 shutdown start fail b2", "listen2 listen2 log", "b:9092"},
		"one attempt for each response":  {nil, "fail coordinator", "listen1 log", ""},
		"a failed port is forgotten":     {nil, "fail b2 recover a1 30s a1", "listen2 log listen1", ""},
		"no port opens in a shutdown":    {nil, "b2 shutdown b2", "listen2", "b:9092"},
		"it opens after a restart":       {nil, "b2 shutdown start b2", "listen2 listen2", "b:9092"},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s := new(fakeServer)
				table := New(s, nil, test.fixed)

				for word := range strings.FieldsSeq(test.script) {
					play(table, s, word)
				}

				got := []string{strings.Join(s.events, " "), table.Broker(2)}
				if diff := cmp.Diff([]string{test.events, test.broker2}, got); diff != "" {
					t.Errorf("the events, and the address of broker 2 (-want +got):\n%s", diff)
				}
			})
		})
	}
}

func TestAdvertisedAddress(t *testing.T) {
	pipeClient := clientAt{&net.UnixAddr{}}
	for name, test := range map[string]struct {
		advertised   string
		client       Client
		want, events string
	}{
		"where the client has arrived": {"", tcpClient, "127.0.0.1:9101", "listen1"},
		"given":                        {"gateway:65535", pipeClient, "gateway:65535", "listen1"},
		"only a port":                  {":7", tcpClient, "127.0.0.1:7", "listen1"},
		"the client has no IP address": {"", pipeClient, "", "listen1"},
		"port 0":                       {"gateway:0", tcpClient, "", "listen1 close1 log"},
		"port 65536":                   {"gateway:65536", tcpClient, "", "listen1 close1 log"},
		"no port":                      {"gateway", tcpClient, "", "listen1 close1 log"},
	} {
		t.Run(name, func(t *testing.T) {
			s, resp := &fakeServer{advertised: test.advertised}, metadata("a1")

			err := New(s, nil, nil).Rewrite(resp, test.client)

			got := ""
			for _, b := range resp.Brokers {
				got = joinAddress(b.Host, b.Port)
			}
			if events := strings.Join(s.events, " "); got != test.want || events != test.events || (err != nil) != (got == "") {
				t.Errorf("got %q and the error %v after %q, want %q after %q", got, err, events, test.want, test.events)
			}
		})
	}
}

func TestBootstrapServersTakeTurns(t *testing.T) {
	table := New(nil, []string{"a", "b", "c"}, nil)
	for _, want := range []string{"abc", "bca", "cab", "abc"} {
		if got := strings.Join(table.Bootstrap(), ""); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestDiscover(t *testing.T) {
	for name, test := range map[string]struct {
		failures string // of the first attempts: u for an unreachable server, and h for one that hangs up
		want     string // the server and the second of each attempt
		events   string
	}{
		"at once":     {"", "a0", "listen1"},
		"unreachable": {"uu", "a0 b1 a2", "listen1"},
		"hanging up":  {"hhuhhhhh", "a0 b2 a6 b10 a18 b34 a66 b126 a186", "log listen1"},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s, start := new(fakeServer), time.Now()
				table := New(s, []string{"a", "b"}, nil)
				var attempts []string

				table.Discover(t.Context(), func(_ context.Context, addr string) error {
					attempts = append(attempts, fmt.Sprint(addr, time.Since(start).Seconds()))
					if n := len(attempts); n > len(test.failures) {
						table.Learn(metadata("a1").Brokers)
					} else if test.failures[n-1] == 'h' {
						return errors.New("it has hung up")
					}
					return nil
				})

				got := []string{strings.Join(attempts, " "), strings.Join(s.events, " ")}
				if diff := cmp.Diff([]string{test.want, test.events}, got); diff != "" {
					t.Errorf("attempts and events (-want +got):\n%s", diff)
				}
			})
		})
	}
}

func TestResponseWithoutAddressesDoesNotAllocate(t *testing.T) {
	table, resp := New(nil, nil, nil), new(kafka.ProduceResponse)
	var client Client = tcpClient

	if n := testing.AllocsPerRun(10, func() { table.Rewrite(resp, client) }); n > 0 {
		t.Errorf("got %v allocations", n)
	}
}
