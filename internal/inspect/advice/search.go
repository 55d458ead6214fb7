package advice

import (
	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/model"
)

// This file finds the settings with which the input is valid, by decoding it in
// every way. For example, these bytes are a HeartbeatResponse with two choices of parts:
//
//	                      00000006         00000005         001b
//	-frame -version 0     size             correlation ID   error code
//	-header -version 1    correlation ID   throttle time    error code
//
// Each of the two is a fit. wording.go puts the fits into words.
//
// The searches take the bytes of the message that is in doubt as current; see bytesToTry.

// The parts to try, in the order in which they are suggested.
var (
	allParts        = []layout.Parts{layout.WholeFrame, layout.BodyOnly, layout.WithHeader}
	partsWithHeader = []layout.Parts{layout.WholeFrame, layout.WithHeader}
)

// maxSuggestions limits the messages that are listed for one choice of parts.
const maxSuggestions = 3

// A fit is a way in which the input is valid.
type fit struct {
	message  *model.Message
	parts    layout.Parts
	versions []int16
}

// bytesToTry returns the bytes that make one message with the given parts, and whether
// they are cheap enough to search. Only frames have sizes that divide the input, so with
// other parts all of it is a single message.
func (a *adviser) bytesToTry(parts layout.Parts, current []byte) (src []byte, affordable bool) {
	if parts == layout.WholeFrame {
		return current, len(current) <= maxSearched
	}

	// Trying the whole input again for each message would take quadratic time.
	isFirstMessage := a.offset == 0
	return a.input, isFirstMessage && len(a.input) <= maxSearched
}

// fitsOf returns a fit for each of the tried parts with which the input is a valid m.
// It skips parts that are too costly to search.
func (a *adviser) fitsOf(m *model.Message, current []byte, tried ...layout.Parts) []fit {
	var fits []fit
	for _, parts := range tried {
		src, affordable := a.bytesToTry(parts, current)
		if !affordable {
			continue
		}
		if versions, _ := a.catalog.ValidVersions(m, src, parts); len(versions) > 0 {
			fits = append(fits, fit{message: m, parts: parts, versions: versions})
		}
	}
	return fits
}

// isOneFrame reports whether the input starts with its own size.
func (a *adviser) isOneFrame() bool { return layout.ClaimedSize(a.input) == int64(len(a.input)) }

// A fitGroup has the fits of all requests, or of all responses, for one choice of parts.
type fitGroup struct {
	messageType model.MessageType
	fits        []fit // nil if tooMany is set
	tooMany     bool  // more than maxSuggestions messages fit
}

// searchAll tries every response and request. It returns the groups in the order in which they are suggested.
func (a *adviser) searchAll(current []byte) []fitGroup {
	if a.isOneFrame() { // other parts fit only by chance
		return []fitGroup{a.searchType(model.Response, layout.WholeFrame, current)}
	}

	var groups []fitGroup
	for _, parts := range allParts {
		groups = append(groups, a.searchType(model.Response, parts, current))
	}
	// A request with a header identifies itself, so only plain bodies are left.
	return append(groups, a.searchType(model.Request, layout.BodyOnly, current))
}

// searchType tries every message of type t with the given parts, until too many fit.
func (a *adviser) searchType(t model.MessageType, parts layout.Parts, current []byte) fitGroup {
	var fits []fit
	for _, set := range a.catalog.Sets {
		for _, m := range set.Messages {
			if m.Type != t {
				continue
			}
			fits = append(fits, a.fitsOf(m, current, parts)...)
			if len(fits) > maxSuggestions {
				return fitGroup{messageType: t, tooMany: true}
			}
		}
	}
	return fitGroup{messageType: t, fits: fits}
}

// findRequest decodes the start of the input as a request with the given parts. It returns nil if
// that is too costly, or with the reason why the bytes are no known request.
func (a *adviser) findRequest(parts layout.Parts) (*layout.Decoded, error) {
	src, affordable := a.bytesToTry(parts, a.input[:layout.FrameSize(a.input)])
	if !affordable || a.offset > 0 { // a wrong setting shows in the first message
		return nil, nil
	}

	m, version, err := a.catalog.Identify(src, parts)
	if err != nil {
		return nil, err
	}
	return a.catalog.Decode(src, m, version, parts, layout.Options{})
}
