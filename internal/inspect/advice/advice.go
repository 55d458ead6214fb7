// Package advice tells the user how to decode bytes that may have been misread, for both
// kgen-inspect decode and the browser decoder. Only a request frame identifies itself, so other
// bytes are easily read as the wrong message, in the wrong version, or with the wrong parts: as a
// body, a header and a body, or a whole frame. For example:
//
//	$ echo 00000006 00000005 001b | kgen-inspect decode -message HeartbeatResponse -version 0
//	...
//	HeartbeatResponse v0: 8 bytes left over
//	kgen-inspect: the bytes may be this message with -frame -version 0, or with -header -version 1, 2 or 3
//	kgen-inspect: for another message, change or omit -message and -version
//
// This file decides when to give advice: annotate if a message could not be decoded at all, and
// notes if it may have been misread. search.go finds the other readings, and wording.go words them
// in the terms of the user's [Controls]. prefix.go does both for the prefix of a stored message.
package advice

import (
	"cmp"
	"errors"
	"fmt"
	"iter"
	"math"

	"github.com/kgen-go/kgen/internal/inspect"
	"github.com/kgen-go/kgen/internal/inspect/datadir"
	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/model"
)

// Input is what the user has provided.
type Input struct {
	Bytes []byte // all messages
	Hints inspect.Hints
	// File is the kind of file as which the input would be read if Hints named no message.
	File datadir.Kind
}

// A Result is a message, and the advice on how it was read.
type Result struct {
	*layout.Decoded
	Notes []string
}

// Messages is like [inspect.Messages], but adds advice to each message and to the error.
func Messages(catalog *layout.Catalog, in Input, controls *Controls, opts layout.Options) iter.Seq2[Result, error] {
	return func(yield func(Result, error) bool) {
		a := &adviser{catalog: catalog, controls: controls, input: in.Bytes, hints: in.Hints.Resolved(), file: in.File}
		for d, err := range inspect.Messages(catalog, in.Bytes, in.Hints, opts) {
			if err != nil {
				yield(Result{}, a.annotate(err))
				return
			}
			if !yield(Result{Decoded: d, Notes: a.notes(d)}, nil) {
				return
			}
			a.offset += len(d.Bytes)
			a.isAfterFault = !d.WellFormed()
		}
	}
}

// An adviser is the state of one iteration.
type adviser struct {
	catalog  *layout.Catalog
	controls *Controls
	input    []byte
	hints    inspect.Hints
	file     datadir.Kind

	offset   int // of the current message in input
	searches int // how often adviseOnRequest has tried every schema
	// isAfterFault is set if the previous message was malformed. It may have had no size, so this need not be a frame.
	isAfterFault bool
}

const (
	// maxSearched limits the bytes for which other readings are tried, because such a search tries every version.
	maxSearched = 64 << 10
	// maxSearches limits the frames for which every schema is tried, which is slow.
	maxSearches = 32
	// maxFrame limits a plausible size. It is the default limit of a broker for requests.
	maxFrame = 100 << 20
	// nearMiss is how far a size may exceed the length and still outrank a fit of the named message.
	// Without its last four bytes, a frame with fields of fixed sizes is also a valid header and body.
	nearMiss = 8
)

// annotate adds advice to an error from [inspect.Messages].
func (a *adviser) annotate(err error) error {
	var failed *inspect.Error
	if !errors.As(err, &failed) {
		return err
	}
	if errors.Is(err, layout.ErrAmbiguous) { // valid with and without a stored prefix
		return a.withBothReadings(err, failed.Stored)
	}

	clauses := a.adviseOnFailure(failed.Bytes, a.adviseOnError(failed))
	if errors.As(err, new(layout.NotInSchemasError)) && a.withoutName() == "" {
		clauses = append(clauses, a.controls.OtherSchemas) // last, because a wrong reading is more likely
	}
	return fmt.Errorf("%w%s", err, introduce("; ", joinAdvice(clauses...)))
}

// adviseOnError returns the advice that depends on the error.
func (a *adviser) adviseOnError(failed *inspect.Error) string {
	olderSchemas := ""
	if errors.Is(failed, layout.ErrRemoved) {
		olderSchemas = a.controls.OlderSchemas
	}

	switch named := a.hints.Message; {
	case named == nil:
		return joinAdvice(olderSchemas, cmp.Or(a.asAnyMessage(failed.Bytes), a.controls.NameMessage))
	case errors.Is(failed, layout.ErrNoVersion) && a.asNamed(failed.Bytes) == "":
		return joinAdvice(fmt.Sprintf("%s %s (%s)", a.controls.Set, a.controls.Version, named.Valid), a.prefixRemark())
	}
	return olderSchemas
}

// notes returns all advice on the current message, d.
func (a *adviser) notes(d *layout.Decoded) []string {
	switch {
	case !d.WellFormed():
		return a.adviseOnFailure(d.Bytes, a.adviseOnRequest(d), a.prefixNote(d))
	case d.Parts == layout.BodyOnly && !a.hints.HasVersion: // a plain body was a guess
		also := a.settingsForNamed(d.Bytes, partsWithHeader)
		return nonEmpty(introduce("the bytes are also valid with ", also), a.prefixNote(d))
	}
	return nonEmpty(a.adviseOnRequest(d), a.prefixNote(d))
}

// adviseOnFailure returns all advice on a message that could not be read, the likeliest first: a fit of the
// named message, a cut, other messages, other parts, another name. The named message rarely fits by
// chance, so it precedes a cut. Some other message often does, so those follow it.
func (a *adviser) adviseOnFailure(current []byte, others ...string) []string {
	named := a.asNamed(current)
	if unnamed := a.withoutName(); unnamed != "" {
		return nonEmpty(named, unnamed)
	}

	cut := a.asCutFrame(current)
	list := []string{named, cut}
	if missing := layout.ClaimedSize(current) - int64(len(current)); missing <= nearMiss {
		list = []string{cut, named}
	}

	list = append(list, others...)
	if named == "" {
		list = append(list, a.withOtherParts())
	}
	return nonEmpty(append(list, a.withOtherName())...)
}

// namesFramed reports whether the named message is sent in a frame.
func (a *adviser) namesFramed() bool {
	m := a.hints.Message
	return m != nil && (m.Type == model.Request || m.Type == model.Response)
}

// mayBeCut reports whether the current message starts with a plausible size that exceeds its length.
func (a *adviser) mayBeCut(current []byte) bool {
	var limit int64
	switch {
	case a.hints.Parts == layout.WholeFrame:
		limit = maxFrame
	case a.hints.Parts == layout.BodyOnly && a.namesFramed():
		limit = math.MaxUint16 // the user may have named a frame, but a body's first string also reads as a large size
	}

	size := layout.ClaimedSize(current)
	return int64(len(current)) < size && size <= limit && !a.isAfterFault && a.asReframedRequest() == ""
}

// adviseOnRequest suggests other messages for bytes that were read without a name, if
// they make a doubtful request. Each search counts toward maxSearches.
func (a *adviser) adviseOnRequest(d *layout.Decoded) string {
	switch {
	case a.hints.Message != nil, isCertainRequest(d), a.searches == maxSearches:
		return ""
	case a.offset > 0 && a.offset+len(d.Bytes) > maxSearched:
		return ""
	case looksTruncated(d) && !mayBeResponse(d):
		return a.asReframedRequest() // if it is valid as another message, that is by chance
	}

	a.searches++
	found := a.asAnyMessage(d.Bytes)
	if found == "" && a.offset == 0 && (mayBeResponse(d) || !inspect.HasReadableClientID(d.Bytes, d.Parts)) {
		return a.controls.NameMessage // no search identifies a response that is malformed or too large
	}
	return found
}

// isCertainRequest reports whether there is no doubt that the bytes of a request are one.
func isCertainRequest(d *layout.Decoded) bool { return d.WellFormed() && !hasInvalidAcks(d) }

// mayBeResponse reports whether a request may be a misread response. A correlation ID
// usually starts with zeros, which read as the API key of Produce. A topic's name may then
// read as the client ID, and its number of partitions as Acks, but that is never -1.
func mayBeResponse(d *layout.Decoded) bool {
	return d.Message.APIName() == "Produce" && d.Acks() != "-1"
}

// hasInvalidAcks reports whether d is a Produce request with Acks that no client sends.
func hasInvalidAcks(d *layout.Decoded) bool {
	acks := d.Acks() // "" for other messages
	return acks != "" && acks != "-1" && acks != "0" && acks != "1"
}

// looksTruncated reports whether a request lacks only its end. It needs a readable client
// ID, because most misread bytes end too early as well.
func looksTruncated(d *layout.Decoded) bool {
	return d.Fault != nil && d.Fault.Short && inspect.HasReadableClientID(d.Bytes, d.Parts)
}
