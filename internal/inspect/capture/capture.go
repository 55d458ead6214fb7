// Package capture finds Kafka calls in packet captures. It reassembles TCP
// streams, splits them into frames and matches responses to requests.
//
// Missing, corrupt and non-Kafka data is reported to [Handler.Note] rather than
// as an error.
package capture

import (
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"time"

	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/inspect/pcap"
	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/text/phrase"
)

// A Call is a request and its response, or an exchange of raw SASL tokens.
type Call struct {
	// Client and Server are addresses with ports.
	Client, Server string
	// Time is when all bytes of the request had been captured, and ResponseTime
	// when those of the response had. They are zero if the capture has no
	// times.
	Time, ResponseTime time.Time
	CorrelationID      int32
	// Request is a whole frame, or nil if a part of it is missing. Response is a
	// whole frame, or nil if Outcome is not Answered.
	Request, Response []byte
	// RequestSize is the size of the request's frame in bytes, even if a part of
	// it is missing.
	RequestSize int
	// PartialResponse is the start of a truncated response, at least up to its correlation ID,
	// or nil. ResponseTime is then when that start had been captured.
	PartialResponse []byte
	// Message is the schema of the request, or nil if the API or its version is
	// unknown.
	Message *model.Message
	// Version and APIKey are the numbers in the request, even if they are unknown.
	Version int16
	APIKey  int16
	Outcome Outcome
	// Token marks raw SASL tokens, which follow SaslHandshake v0 and have no
	// headers.
	Token bool

	number int // of the request within its connection, from 1
}

// Outcome is the reason why a call has no response, or Answered.
type Outcome uint8

// The outcomes.
const (
	NoResponse  Outcome = iota // the connection ended without a response
	Answered                   // the capture contains the response
	NotExpected                // brokers do not answer a Produce request with acks=0
	Missing                    // the capture lacks the response or a part of it
	GivenUp                    // too many requests were pending, or the memory limit was reached
)

// Handler receives the results of reading a capture. If a method returns an
// error, reading stops.
type Handler interface {
	// Call receives a call as soon as its outcome is known.
	Call(c *Call) error
	// Note receives a message about missing, corrupt or foreign data.
	Note(text string) error
}

// Read reads a capture and passes its calls to h.
//
// It keeps up to 512 MiB of incomplete frames and unanswered requests, and
// about 1 KiB for each of up to 65,536 connections. While a frame grows, there
// is also a copy of it.
func Read(r io.Reader, catalog *layout.Catalog, h Handler) error {
	return read(r, catalog, h, maxHeld)
}

func read(r io.Reader, catalog *layout.Catalog, h Handler, limit int) error {
	source, err := pcap.NewReader(r)
	if errors.Is(err, pcap.ErrDecompressionLimit) {
		return err
	}
	if err != nil {
		return fmt.Errorf("not a packet capture in pcap or pcapng format: %w", err)
	}

	out := &output{
		budget:  newBudget(limit),
		catalog: catalog,
		handler: h,
		missing: "missing in the capture",
	}
	p := &packets{
		out:          out,
		connections:  map[connectionKey]*tcpConnection{},
		unknownLinks: map[pcap.LinkType]int{},
	}

	readErr := p.readAll(source)
	p.finish()

	for _, link := range slices.Sorted(maps.Keys(p.unknownLinks)) {
		out.note("%s skipped: unknown link type %d", phrase.Count(p.unknownLinks[link], "packet"), link)
	}
	if source.Skipped > 0 {
		out.note("%s skipped: unknown pcapng version", phrase.Count(source.Skipped, "section"))
	}
	if n := p.fragments.Unused; n > 0 {
		out.note("%s skipped: other fragments of the same packets are missing", phrase.Count(n, "IP fragment"))
	}
	if p.notTCP > 0 {
		out.note("%s skipped: not TCP over IP", phrase.Count(p.notTCP, "packet"))
	}
	if p.truncated > 0 {
		out.note("%s truncated by the snapshot length", phrase.Count(p.truncated, "packet"))
	}

	switch {
	case errors.Is(readErr, io.ErrUnexpectedEOF):
		out.note("the capture is truncated after %s", phrase.Count(p.number, "packet"))
	case readErr != nil:
		out.note("stopped reading after %s: %v", phrase.Count(p.number, "packet"), readErr)
	}
	return out.err
}

// output passes calls and notes to the handler until the handler returns an
// error.
type output struct {
	budget
	catalog  *layout.Catalog
	handler  Handler
	err      error                    // the handler's first error
	missing  string                   // describes the bytes in a gap, for notes
	messages map[int16]*model.Message // cached requests by API key
	unknown  map[[2]int16]bool        // API keys and versions in notes
	searched int                      // offsets judged as responses, by which tests measure the search
}

func (o *output) call(c *Call) {
	if o.err == nil {
		o.err = o.handler.Call(c)
	}
}

// unknownRequest reports that the API or the version of a call is unknown, once
// for each.
func (o *output) unknownRequest(connection string, call *Call) {
	const maxRemembered = 1000 // corrupt data may contain any number
	id := [2]int16{call.APIKey, call.Version}
	if o.unknown[id] {
		return
	}

	if o.unknown == nil {
		o.unknown = map[[2]int16]bool{}
	}
	if len(o.unknown) < maxRemembered {
		o.unknown[id] = true
	}

	if m := o.message(call.APIKey); m != nil {
		o.note("%s: unknown version %d of %s (known: %s)", connection, call.Version, m.Name, m.Valid)
		return
	}
	o.note("%s: unknown request with API key %d, version %d", connection, call.APIKey, call.Version)
}

func (o *output) note(format string, args ...any) {
	if o.err == nil {
		o.err = o.handler.Note(fmt.Sprintf(format, args...))
	}
}

// message returns the request with the given API key, or nil.
func (o *output) message(key int16) *model.Message {
	if o.messages == nil {
		o.messages = map[int16]*model.Message{}
	}

	m, found := o.messages[key]
	if !found {
		m = o.catalog.ByKey(model.Request, key)
		o.messages[key] = m
	}
	return m
}
