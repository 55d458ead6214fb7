package inspectcmd

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/internal/inspect"
	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/model"
)

// This file finds the flags with which the input of decode is valid, by decoding it in
// every way. For example, these bytes are a HeartbeatResponse with two choices of parts:
//
//	                      00000006         00000005         001b
//	-frame -version 0     size             correlation ID   error code
//	-header -version 1    correlation ID   throttle time    error code
//
// The searches return text for the user, or "" if nothing fits. Their argument frame is the
// message that is in doubt. It is used only to try -frame, because without sizes the whole
// input is a single message.

// The parts to try, in the order in which they are suggested.
var (
	allParts        = []layout.Parts{layout.BodyOnly, layout.WholeFrame, layout.WithHeader}
	partsWithHeader = []layout.Parts{layout.WholeFrame, layout.WithHeader}
)

// partsFlags has the flags that select parts. A plain body needs none.
var partsFlags = map[layout.Parts]string{layout.WithHeader: "-header", layout.WholeFrame: "-frame"}

// maxSuggestions limits the messages that are listed for one choice of parts.
const maxSuggestions = 3

// validFlags returns the flags with which the input is a valid m with the given parts, such
// as "-frame -version 9".
func (s *suggester) validFlags(m *model.Message, parts layout.Parts, frame []byte) string {
	src := frame
	if parts != layout.WholeFrame {
		if s.offset > 0 {
			return "" // the whole input is tried only once, so that the time stays linear
		}
		src = s.input
	}
	if len(src) > inspect.MaxSearched {
		return ""
	}

	versions, _ := s.Catalog.ValidVersions(m, src, parts)
	if len(versions) == 0 {
		return ""
	}
	return strings.TrimSpace(partsFlags[parts] + " " + s.Versions(versions))
}

// asNamedMessage returns the flags with which the input is valid as the message that
// -message names, for each of the tried parts.
func (s *suggester) asNamedMessage(frame []byte, tried []layout.Parts) string {
	var found []string
	for _, parts := range tried {
		flags := s.validFlags(s.Hints.Message, parts, frame)
		if flags == "" {
			continue
		}

		if parts == layout.BodyOnly { // the user must drop any -frame or -header
			flags += introduce(" instead of ", partsFlags[s.Hints.Parts]) + s.notWithPrefix()
		}
		found = append(found, flags)
	}
	return strings.Join(found, ", or with ")
}

// notWithPrefix ends advice that names a version, if the message could be stored after its
// version or type, but is not valid that way. [inspect.PrefixAdviser] reports the opposite case.
func (s *suggester) notWithPrefix() string {
	m := s.Hints.Message
	if !layout.MayHavePrefix(m) || s.validFlags(m, layout.WithPrefix, s.input) != "" {
		return ""
	}
	return "; they are not valid with a prefix"
}

// asReframedRequest returns the advice for a request that lacks the size that decode
// expected, or that has one despite -header.
func (s *suggester) asReframedRequest() string {
	src, parts := s.input, layout.WithHeader
	if s.Hints.Parts == layout.WithHeader {
		src, parts = src[:layout.FrameSize(src)], layout.WholeFrame
	}
	if s.offset > 0 || len(src) > inspect.MaxSearched {
		return ""
	}
	flag := partsFlags[parts]

	m, version, err := s.Catalog.Identify(src, parts)
	if errors.Is(err, layout.ErrRemoved) && inspect.HasReadableClientID(src, parts) {
		return fmt.Sprintf("the bytes may be a request with %s, but %v; %s", flag, err, removedAdvice)
	}
	if err != nil {
		return ""
	}

	switch d, err := s.Catalog.Decode(src, m, version, parts, layout.Options{}); {
	case err != nil:
		return ""
	case d.OK():
		return "the bytes are a valid " + m.Name + " with " + flag
	case d.WellFormed():
		return "except for corrupt records, the bytes are a valid " + m.Name + " with " + flag
	case looksTruncated(d):
		return "the bytes may be a truncated " + m.Name + " with " + flag
	}
	return ""
}

// asAnyMessage returns advice that lists the requests and responses as which the input is
// valid with the tried parts. If some are too many to list, it ends with generalAdvice.
func (s *suggester) asAnyMessage(frame []byte, tried []layout.Parts) string {
	isOneFrame := layout.ClaimedSize(s.input) == int64(len(s.input))
	reframed := s.asReframedRequest()
	advice := reframed
	unlisted := false

	for _, parts := range tried {
		responses, tooMany := s.listMessages(model.Response, parts, frame)
		if tooMany && isOneFrame && parts == layout.WholeFrame {
			// It is some response frame, and other parts fit only by chance.
			return joinAdvice(reframed, generalAdvice)
		}
		advice = joinAdvice(advice, responses)
		unlisted = unlisted || tooMany
	}

	// A request with a header identifies itself, so only plain bodies are left. A frame
	// is not tried, because it is also a valid body of any message with one bytes field.
	if !isOneFrame && slices.Contains(tried, layout.BodyOnly) {
		requests, tooMany := s.listMessages(model.Request, layout.BodyOnly, frame)
		advice = joinAdvice(advice, requests)
		unlisted = unlisted || tooMany
	}

	if unlisted {
		return joinAdvice(advice, generalAdvice)
	}
	return advice
}

// listMessages returns a clause with the flags for each message of type t as which the input
// is valid. If there are more than maxSuggestions, it returns "" and true.
func (s *suggester) listMessages(t model.MessageType, parts layout.Parts, frame []byte) (clause string, tooMany bool) {
	var found []string
	for _, set := range s.Catalog.Sets {
		for _, m := range set.Messages {
			if m.Type != t {
				continue
			}
			if flags := s.validFlags(m, parts, frame); flags != "" {
				found = append(found, "-message "+m.Name+" "+flags)
			}
			if len(found) > maxSuggestions {
				return "", true
			}
		}
	}
	return introduce("the bytes are a valid "+string(t)+" with ", strings.Join(found, ", or ")), false
}
