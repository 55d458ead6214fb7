//go:build unix

package production_test

import (
	"cmp"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"maps"
	"net"
	"os"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

// A relay leads clients to the service, and adds TLS on the way, so that it can read their requests.
//
// Its faults are spread evenly over the keys of a load. A fault strikes a Produce request that has reached
// its key, and ends that connection without a response. So the last record gets through only after
// all faults have struck, however fast the producer is, and however large its batches are.
type relay struct {
	t       *testing.T
	addr    string
	service *service
	keys    int

	mu       sync.Mutex
	faults   []fault
	struck   int
	late     func()            // delivers the request that a fault has delayed; may be nil
	missed   map[batchID]event // the stored batches whose responses were dropped, and what a resend counts as
	happened map[event]int
	trace    []string // of the batches and their results, for a test that fails
}

// An event is something that the relay has seen happen.
type event string

func startRelay(t *testing.T, program string, keys int, faults []fault) *relay {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	check(t, err)
	r := &relay{t: t, addr: l.Addr().String(), keys: keys, faults: faults, missed: map[batchID]event{}, happened: map[event]int{}}
	r.service = startService(t, program, r.addr)

	var running sync.WaitGroup
	t.Cleanup(func() {
		l.Close()
		r.service.stop(os.Kill)
		running.Wait()
		if t.Failed() {
			t.Log(r.lastTrace())
		}
	})
	running.Go(func() {
		for {
			client, err := l.Accept()
			if err != nil {
				return
			}
			running.Go(func() { r.serve(client) })
		}
	})
	return r
}

// A link is a client's connection, and the one to the service that belongs to it.
type link struct {
	relay          *relay
	client, server net.Conn

	mu           sync.Mutex
	sent         map[int32]*produce // by correlation ID
	victim       *produce           // the request that a fault has struck, or nil
	acknowledged chan bool          // gets the result of victim, and is closed when the service's connection ends
}

func (r *relay) serve(client net.Conn) {
	defer client.Close()
	defer context.AfterFunc(r.t.Context(), func() { client.Close() })()
	server, err := r.service.dial()
	if err != nil {
		return
	}

	l := &link{relay: r, client: client, server: server, sent: map[int32]*produce{}, acknowledged: make(chan bool, 1)}
	go l.forwardResponses()
	for {
		frame, err := kwire.ReadFrame(client, nil, 1<<30)
		if err != nil {
			break
		}

		if p := readProduce(frame); p != nil {
			strike := r.faultFor(p)
			l.expect(p, strike != nil)
			if strike != nil {
				r.deliverLate()
				strike(r, l)
				return
			}
		}
		if kwire.WriteFrame(server, frame) != nil {
			break
		}
	}
	server.Close()
}

// expect notes a request. The client gets no response to a victim, nor any after it.
func (l *link) expect(p *produce, isVictim bool) {
	l.tracef("%v; victim: %t", p, isVictim)
	l.mu.Lock()
	defer l.mu.Unlock()
	l.sent[p.header.CorrelationId] = p
	if isVictim {
		l.victim = p
	}
}

func (l *link) tracef(format string, args ...any) {
	l.relay.mu.Lock()
	defer l.relay.mu.Unlock()
	l.relay.trace = append(l.relay.trace, fmt.Sprintf("%v: %s", l.client.RemoteAddr(), fmt.Sprintf(format, args...)))
}

func (l *link) forwardResponses() {
	defer close(l.acknowledged)
	for {
		frame, err := kwire.ReadFrame(l.server, nil, 1<<30)
		if err != nil {
			l.client.Close()
			return
		}

		l.mu.Lock()
		p, victim := l.sent[int32(binary.BigEndian.Uint32(frame))], l.victim
		l.mu.Unlock()
		if p != nil {
			resp := kafka.NewProduceResponse()
			_, err := kafka.DecodeResponse(frame, resp, p.header.RequestApiVersion)
			err = cmp.Or(err, kapi.Err(resp))
			l.tracef("%v; error: %v", p, err)
			if p == victim {
				l.acknowledged <- err == nil
				io.Copy(io.Discard, l.server)
				return
			}
		}
		kwire.WriteFrame(l.client, frame)
	}
}

// send passes the victim to the service, and reports whether that has worked.
func (l *link) send() bool { return kwire.WriteFrame(l.server, l.victim.frame) == nil }

// awaitAcknowledgment reports whether the service acknowledges the victim. It also gets the requests behind that.
func (l *link) awaitAcknowledgment() bool {
	go io.Copy(l.server, l.client)
	return <-l.acknowledged
}

// awaitTimeout discards the client's requests until it gives up on the victim, and reports whether it has.
// KafkaJS then resends it on the same connection, and the others close that.
func (l *link) awaitTimeout() bool {
	for {
		frame, err := kwire.ReadFrame(l.client, nil, 1<<30)
		if err != nil {
			return !errors.Is(err, net.ErrClosed) // it was not the relay that closed it
		}
		if p := readProduce(frame); p != nil && p.id() == l.victim.id() {
			return true
		}
	}
}

// A produce is a Produce request with one batch.
type produce struct {
	frame   []byte
	header  *kafka.RequestHeader
	batch   records.Batch
	lastKey int
}

// A batchID is the same in a resend, whose checksum can differ.
type batchID struct {
	producer int64
	epoch    int16
	sequence int32
}

func (p *produce) id() batchID {
	return batchID{p.batch.ProducerID, p.batch.ProducerEpoch, p.batch.BaseSequence}
}

func (p *produce) String() string {
	b := &p.batch
	return fmt.Sprintf("producer %x, epoch %d, sequence %d+%d, checksum %08x", b.ProducerID, b.ProducerEpoch, b.BaseSequence, b.Count, b.CRC)
}

// readProduce returns nil for any other request.
func readProduce(frame []byte) *produce {
	header, req, err := kafka.DecodeRequestWith(frame, kwire.Lenient)
	produceReq, isProduce := req.(*kafka.ProduceRequest)
	if err != nil || !isProduce {
		return nil
	}

	batch, _, _ := records.ReadBatch(produceReq.TopicData[0].PartitionData[0].Records, nil)
	p := &produce{frame: frame, header: header, batch: batch}
	for record := range batch.Records() {
		p.lastKey, _ = strconv.Atoi(string(record.Key))
	}
	return p
}

// faultFor notes whether p is a resend, and returns the fault that is due, or nil.
func (r *relay) faultFor(p *produce) fault {
	r.mu.Lock()
	defer r.mu.Unlock()
	if e, isResent := r.missed[p.id()]; isResent {
		r.happened[e]++
		delete(r.missed, p.id())
	}

	if r.struck == len(r.faults) || p.lastKey < r.keys*(r.struck+1)/(len(r.faults)+1) {
		return nil
	}
	r.struck++
	return r.faults[r.struck-1]
}

// expectResend counts e if the batch of p arrives again.
func (r *relay) expectResend(p *produce, e event) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.missed[p.id()] = e
}

// delay runs deliver just before the next fault.
func (r *relay) delay(deliver func()) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.late = deliver
}

func (r *relay) deliverLate() {
	r.mu.Lock()
	deliver := r.late
	r.late = nil
	r.mu.Unlock()
	if deliver != nil {
		deliver()
	}
}

func (r *relay) note(e event) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.happened[e]++
}

func (r *relay) lastTrace() string {
	r.mu.Lock()
	defer r.mu.Unlock()
	return strings.Join(r.trace[max(0, len(r.trace)-500):], "\n")
}

func (r *relay) events() map[event]int {
	r.mu.Lock()
	defer r.mu.Unlock()
	return maps.Clone(r.happened)
}
