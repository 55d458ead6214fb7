package clients

import (
	"fmt"
	"maps"
	"net"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/kgen-go/kgen/conformance/internal/cluster"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

// A witness stands before each port of a gateway. It notes which of the numbered records the gateway
// acknowledges, and fails the test if a response leads around the gateway.
type witness struct {
	t       *testing.T
	brokers []string

	cutsConnections atomic.Bool
	requests, cuts  atomic.Int64

	mu       sync.Mutex
	ports    map[string]*net.TCPAddr // by the gateway's address
	stored   []storedRecord
	batches  map[string]int // the acknowledged ones, by client ID
	failures int
}

type storedRecord struct {
	offset int64
	value  string
}

// An openRequest awaits its response.
type openRequest struct {
	header *kafka.RequestHeader
	body   kwire.Message
}

func newWitness(t *testing.T, brokers ...string) *witness {
	return &witness{t: t, brokers: brokers, ports: map[string]*net.TCPAddr{}, batches: map[string]int{}}
}

// portFor returns the witness's address for one of the gateway's.
func (w *witness) portFor(gateway string) *net.TCPAddr {
	w.mu.Lock()
	defer w.mu.Unlock()
	if slices.Contains(w.brokers, gateway) {
		w.t.Errorf("a response has the address of a broker, %s", gateway)
	}
	if addr, found := w.ports[gateway]; found {
		return addr
	}

	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		panic(err)
	}
	w.t.Cleanup(func() { l.Close() })
	go func() {
		for client, err := l.Accept(); err == nil; client, err = l.Accept() {
			go w.serve(client, gateway)
		}
	}()
	w.ports[gateway] = l.Addr().(*net.TCPAddr)
	return w.ports[gateway]
}

func (w *witness) serve(client net.Conn, addr string) {
	const cutEvery = 29 // requests
	defer client.Close()
	gateway, err := net.Dial("tcp", addr)
	if err != nil {
		return
	}
	defer gateway.Close()

	open := make(chan openRequest, 1000)
	go func() {
		defer gateway.(*net.TCPConn).CloseWrite() // the remaining responses still count
		for {
			frame, err := kwire.ReadFrame(client, nil, 1<<30)
			if err != nil {
				return
			}
			h, req, _ := kafka.DecodeRequestWith(frame, kwire.Lenient)
			if produce, isProduce := req.(*kafka.ProduceRequest); !isProduce || produce.Acks != 0 {
				open <- openRequest{h, req}
			}
			kwire.WriteFrame(gateway, frame)
			if w.cutsConnections.Load() && w.requests.Add(1)%cutEvery == 0 {
				w.cuts.Add(1)
				client.Close()
			}
		}
	}()

	for {
		frame, err := kwire.ReadFrame(gateway, nil, 1<<30)
		if err != nil {
			return
		}
		if frame, err = w.inspect(<-open, frame); err != nil {
			w.t.Error(err)
			return
		}
		kwire.WriteFrame(client, frame)
	}
}

// inspect returns the response with the witness's addresses.
func (w *witness) inspect(req openRequest, content []byte) ([]byte, error) {
	key, version := kafka.Key(req.header.RequestApiKey), req.header.RequestApiVersion
	if id, _ := kwire.PeekResponse(content); id != req.header.CorrelationId {
		return nil, fmt.Errorf("%v got the correlation ID %d, want %d", key, id, req.header.CorrelationId)
	}
	if produce, isProduce := req.body.(*kafka.ProduceRequest); isProduce {
		var resp kafka.ProduceResponse
		if _, err := kafka.DecodeResponse(content, &resp, version); err != nil {
			return nil, err
		}
		if err := w.note(req.header.ClientId.Value, produce, &resp); err != nil {
			return nil, err
		}
	}

	frame, err := kapi.ResponseFrame(content, key, version)
	if err != nil {
		return nil, err
	}
	head, tail, err := kapi.Brokers().Replace(nil, frame, func(b *kapi.Broker) {
		addr := w.portFor(net.JoinHostPort(b.Host, strconv.Itoa(int(b.Port))))
		b.Host, b.Port = addr.IP.String(), int32(addr.Port)
	})
	return slices.Concat(head, tail), err
}

// note records the outcome of a batch of numbered records, which is alone in its request.
func (w *witness) note(client string, req *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	result := resp.Responses[0].PartitionResponses[0]
	var batch []storedRecord
	for rec, err := range records.Iterate(req.TopicData[0].PartitionData[0].Records, nil) {
		if err != nil || !strings.HasPrefix(string(rec.Value), client+"-") {
			return err
		}
		batch = append(batch, storedRecord{result.BaseOffset + int64(len(batch)), string(rec.Value)})
	}

	if result.ErrorCode == kerror.None {
		w.stored = append(w.stored, batch...)
		w.batches[client]++
	} else {
		w.failures++
	}
	return nil
}

// awaitProgress waits until the gateway has acknowledged more batches of each client.
func (w *witness) awaitProgress(clients ...string) {
	w.t.Helper()
	count := func() map[string]int {
		w.mu.Lock()
		defer w.mu.Unlock()
		return maps.Clone(w.batches)
	}

	before := count()
	err := cluster.Within(func() error {
		for _, client := range clients {
			if got := count()[client] - before[client]; got < 30 {
				return fmt.Errorf("%s has written only %d more batches", client, got)
			}
		}
		return nil
	})
	if err != nil {
		w.t.Fatal(err)
	}
}

// compareWith checks the values in the log, by offset.
func (w *witness) compareWith(log []string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, r := range w.stored {
		if r.offset < 0 || r.offset >= int64(len(log)) || log[r.offset] != r.value {
			w.t.Errorf("record %s is not at offset %d, where the gateway acknowledged it", r.value, r.offset)
		}
	}
}
