package inspectcmd

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/internal/inspect"
	"github.com/kgen-go/kgen/internal/inspect/layout"
)

// This file words the advice of a suggester, from the fits that decode_search.go finds.
// Advice consists of clauses with semicolons between them, and is "" if there is nothing to say.

// partsFlags has the flags that select parts. A plain body needs none.
var partsFlags = map[layout.Parts]string{layout.WithHeader: "-header", layout.WholeFrame: "-frame"}

// flagsFor returns the flags for the parts and versions of f, such as "-frame -version 0 or 1".
func (s *suggester) flagsFor(f fit) string {
	return strings.TrimSpace(partsFlags[f.parts] + " " + s.Versions(f.versions))
}

// flagsForNamed lists the flags with which the input is valid as the message that -message
// names. The result continues a clause that ends in "valid with":
//
//	-frame -version 0, or with -header -version 1, 2 or 3
func (s *suggester) flagsForNamed(current []byte, tried []layout.Parts) string {
	var choices []string
	for _, f := range s.fitsOf(s.Hints.Message, current, tried...) {
		flags := s.flagsFor(f)
		if f.parts == layout.BodyOnly { // the user must drop any -frame or -header
			flags += introduce(" instead of ", partsFlags[s.Hints.Parts])
			flags = joinAdvice(flags, s.prefixRemark())
		}
		choices = append(choices, flags)
	}
	return strings.Join(choices, ", or with ")
}

// prefixRemark returns a clause for a named message that may be stored after a prefix, its
// version or type, if the search finds no such fit. [inspect.PrefixAdviser] reports one that exists.
func (s *suggester) prefixRemark() string {
	m := s.Hints.Message
	if layout.MayHavePrefix(m) && len(s.fitsOf(m, s.input, layout.WithPrefix)) == 0 {
		return "they are not valid with a prefix"
	}
	return ""
}

// asAnyMessage returns advice that lists the requests and responses as which the input is
// valid with the tried parts. If some are too many to list, it ends with generalAdvice.
func (s *suggester) asAnyMessage(current []byte, tried []layout.Parts) string {
	groups := s.searchAll(current, tried)

	clauses := []string{s.asReframedRequest()}
	for _, group := range groups {
		clauses = append(clauses, s.describeGroup(group))
	}
	if slices.ContainsFunc(groups, func(g fitGroup) bool { return g.tooMany }) {
		clauses = append(clauses, generalAdvice)
	}
	return joinAdvice(clauses...)
}

// describeGroup returns a clause that lists the fits of a group, if it has any:
//
//	the bytes are a valid response with -message MetadataResponse -frame -version 9
func (s *suggester) describeGroup(group fitGroup) string {
	if len(group.fits) == 0 {
		return ""
	}

	var choices []string
	for _, f := range group.fits {
		choices = append(choices, "-message "+f.message.Name+" "+s.flagsFor(f))
	}
	return fmt.Sprintf("the bytes are a valid %s with %s", group.messageType, strings.Join(choices, ", or "))
}

// asReframedRequest returns the advice for a request that lacks the size that decode
// expected, or that has one despite -header. That mistake shows in the first message, so
// later ones get no advice.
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

// introduce returns intro and flags, or "" if there are no flags.
func introduce(intro, flags string) string {
	if flags == "" {
		return ""
	}
	return intro + flags
}

// joinAdvice joins the clauses that are not empty.
func joinAdvice(clauses ...string) string {
	return strings.Join(slices.DeleteFunc(clauses, func(clause string) bool { return clause == "" }), "; ")
}
