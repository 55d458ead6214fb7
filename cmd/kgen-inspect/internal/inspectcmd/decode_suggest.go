package inspectcmd

import (
	"cmp"
	"errors"
	"fmt"

	"github.com/kgen-go/kgen/cmd/internal/base"
	"github.com/kgen-go/kgen/internal/inspect"
	"github.com/kgen-go/kgen/internal/inspect/layout"
)

// A suggester advises the user of decode on flags. Only a request frame identifies itself,
// so other bytes are easily read as the wrong message, in the wrong version, or with the
// wrong parts: as a body, a header and a body, or a whole frame. For example:
//
//	$ echo 00000006 00000005 001b | kgen-inspect decode -message HeartbeatResponse -version 0
//	...
//	HeartbeatResponse v0: 8 bytes left over
//	kgen-inspect: the bytes are valid with -frame -version 0, or with -header -version 1, 2 or 3
//
// This file decides when to give advice: annotate if a message could not be decoded at all,
// and adviseOn if it may have been misread. decode_search.go finds the flags, and
// decode_advice.go words the advice.
type suggester struct {
	inspect.PrefixAdviser // has the schemas, and the user's flags as Hints

	input    []byte // all messages
	offset   int    // of the current message in input; see advance
	searches int    // how often adviseOnRequest has tried every schema
}

const (
	// generalAdvice is for bytes that are valid as no message, or as too many to list.
	generalAdvice = "for a response or another message, use -message and its name"
	// removedAdvice is for a request that Kafka has removed from the protocol.
	removedAdvice = "pass older schemas with -schemas"
	// unknownAdvice is for an API key or a version that the schemas lack.
	unknownAdvice = "for another Kafka release or a fork, pass its schemas with -schemas"

	// maxSearches limits the frames for which every schema is tried, which is slow.
	maxSearches = 32
)

// advance moves on from the current message, d, to the next one.
func (s *suggester) advance(d *layout.Decoded) { s.offset += len(d.Bytes) }

// annotate adds suggested flags to an error from [inspect.Messages].
func (s *suggester) annotate(err error) error {
	var failed *inspect.Error
	if !errors.As(err, &failed) {
		return err
	}

	// Other schemas come last, because a wrong reading is the more likely cause.
	err = s.withOtherReadings(err, failed)
	if errors.As(err, new(layout.NotInSchemasError)) {
		return fmt.Errorf("%w; %s", err, unknownAdvice)
	}
	return err
}

// withOtherReadings adds the flags to err that may decode the failed bytes.
func (s *suggester) withOtherReadings(err error, failed *inspect.Error) error {
	named := s.Hints.Message // by -message, or nil

	switch {
	case errors.Is(err, layout.ErrRemoved):
		tried := allParts
		if inspect.HasReadableClientID(failed.Bytes, s.Hints.Parts) {
			tried = []layout.Parts{s.Hints.Parts} // other parts would fit only by chance
		}
		return fmt.Errorf("%w; %s", err, joinAdvice(removedAdvice, s.asAnyMessage(failed.Bytes, tried)))

	case named == nil:
		return fmt.Errorf("%w; %s", err, cmp.Or(s.asAnyMessage(failed.Bytes, allParts), generalAdvice))

	case errors.Is(err, layout.ErrAmbiguous): // valid with and without a stored prefix
		return s.PrefixAdviser.Annotate(err)

	case errors.Is(err, layout.ErrNoVersion):
		if flags := s.flagsForNamed(failed.Bytes, allParts); flags != "" {
			return fmt.Errorf("%w; they are valid with %s", err, flags)
		}
		return base.Usagef("%w; pass -version (%s)%s", err, named.Valid, introduce("; ", s.prefixRemark()))
	}

	flags := s.flagsForNamed(failed.Bytes, allParts)
	return fmt.Errorf("%w%s", err, introduce("; the bytes are valid with ", flags))
}

// adviseOn suggests other readings of the current message, d, or returns "".
func (s *suggester) adviseOn(d *layout.Decoded) string {
	if s.Hints.Message != nil {
		return s.adviseOnNamed(d)
	}
	return s.adviseOnRequest(d)
}

// adviseOnNamed suggests other parts or versions for the message that -message names.
func (s *suggester) adviseOnNamed(d *layout.Decoded) string {
	switch {
	case s.exceedsSearchLimit(d):
		return ""
	case !d.OK():
		return introduce("the bytes are valid with ", s.flagsForNamed(d.Bytes, allParts))
	case d.Parts == layout.BodyOnly && !s.Hints.HasVersion:
		// The user gave only the name, so reading a plain body was a guess.
		return introduce("the bytes are also valid with ", s.flagsForNamed(d.Bytes, partsWithHeader))
	}
	return ""
}

// adviseOnRequest suggests other messages for bytes that were read without -message, if
// they make a doubtful request. Each search counts toward maxSearches.
func (s *suggester) adviseOnRequest(d *layout.Decoded) string {
	// No search identifies a response that is truncated or too large. Saying so once is enough.
	fallback := ""
	if s.offset == 0 && isLikelyResponse(d) {
		fallback = generalAdvice
	}

	switch {
	case s.exceedsSearchLimit(d):
		return fallback
	case d.WellFormed() && !hasInvalidAcks(d):
		return "" // there is no doubt
	case s.searches == maxSearches:
		return ""
	case looksTruncated(d) && !mayBeResponse(d):
		return s.asReframedRequest() // if it is valid as another message, that is by chance
	}

	s.searches++
	return cmp.Or(s.asAnyMessage(d.Bytes, allParts), fallback)
}

// exceedsSearchLimit reports whether the current message, d, ends too far into the input for advice.
func (s *suggester) exceedsSearchLimit(d *layout.Decoded) bool {
	return s.offset+len(d.Bytes) > inspect.MaxSearched
}

// mayBeResponse reports whether a request may be a misread response. A correlation ID
// usually starts with zeros, which read as the API key of Produce. A topic's name may then
// read as the client ID, and its number of partitions as Acks, but that is never -1.
func mayBeResponse(d *layout.Decoded) bool {
	return d.Message.APIName() == "Produce" && d.Acks() != "-1"
}

// isLikelyResponse is like mayBeResponse, but also requires that nothing speaks for a request.
func isLikelyResponse(d *layout.Decoded) bool {
	return mayBeResponse(d) && !d.WellFormed() && !inspect.HasReadableClientID(d.Bytes, d.Parts)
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
