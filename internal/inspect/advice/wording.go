package advice

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/internal/inspect"
	"github.com/kgen-go/kgen/internal/inspect/datadir"
	"github.com/kgen-go/kgen/internal/inspect/layout"
)

// This file words the advice, from the fits that search.go finds. Its examples have the command's controls.
// Advice consists of clauses with semicolons between them, and is "" if there is nothing to say.

// settingsFor returns the settings for the parts and versions of f, such as "-frame -version 0 or 1".
// They start with message, the setting for the name, which may be empty.
func (a *adviser) settingsFor(message string, f fit) string {
	return a.controls.Join(message, a.controls.Parts[f.parts], a.controls.versions(f.versions))
}

// asNamed returns the advice for input that is valid as the named message with other settings.
func (a *adviser) asNamed(current []byte) string {
	return introduce("the bytes are valid with ", a.settingsForNamed(current, allParts))
}

// settingsForNamed lists the settings with which the input is valid as the message that the
// user has named. The result continues a clause that ends in "valid with":
//
//	-frame -version 0, or with -header -version 1, 2 or 3
func (a *adviser) settingsForNamed(current []byte, tried []layout.Parts) string {
	var choices []string
	for _, f := range a.fitsOf(a.hints.Message, current, tried...) {
		settings := a.settingsFor("", f)
		if a.controls.Parts[f.parts] == "" { // no new setting replaces the current one
			settings += introduce(" instead of ", a.controls.Parts[a.hints.Parts])
		}
		if f.parts == layout.BodyOnly {
			settings = joinAdvice(settings, a.prefixRemark())
		}
		choices = append(choices, settings)
	}
	return strings.Join(choices, ", or with ")
}

// withoutName returns the advice for input that identifies itself as something else than the named message,
// as when that name is left from earlier input. That mistake shows in the first message, so later ones get no advice.
func (a *adviser) withoutName() string {
	if a.hints.Message == nil || a.offset > 0 {
		return ""
	}

	unset := a.controls.Unset + " " + a.controls.Message
	if a.hints.HasVersion {
		unset += " and " + a.controls.Version
	}
	if a.file != datadir.Unknown {
		return fmt.Sprintf("to read this %s, %s", a.file, unset)
	}

	m, parts := a.findRequest()
	if m == nil || m == a.hints.Message {
		return ""
	}
	if afterwards := (inspect.Hints{Parts: a.hints.Parts}).Resolved(); parts != afterwards.Parts {
		return fmt.Sprintf("the bytes are a valid %s with %s; to read it, also %s", m.Name, a.controls.Parts[parts], unset)
	}
	return fmt.Sprintf("the bytes are a valid %s; to read it, %s", m.Name, unset)
}

// prefixRemark returns a clause for a named message that may be stored after a prefix, its
// version or type, if the search finds no such fit. prefixNote reports one that exists.
func (a *adviser) prefixRemark() string {
	m := a.hints.Message
	if layout.MayHavePrefix(m) && len(a.fitsOf(m, a.input, layout.WithPrefix)) == 0 {
		return "they are not valid with a prefix"
	}
	return ""
}

// asAnyMessage returns advice that lists the requests and responses as which the input is
// valid with the tried parts. If some are too many to list, it ends with [Controls.NameMessage].
func (a *adviser) asAnyMessage(current []byte, tried []layout.Parts) string {
	groups := a.searchAll(current, tried)

	clauses := []string{a.asReframedRequest()}
	for _, group := range groups {
		clauses = append(clauses, a.describeGroup(group))
	}
	if slices.ContainsFunc(groups, func(g fitGroup) bool { return g.tooMany }) {
		clauses = append(clauses, a.controls.NameMessage)
	}
	return joinAdvice(clauses...)
}

// describeGroup returns a clause that lists the fits of a group, if it has any:
//
//	the bytes are a valid response with -message MetadataResponse -frame -version 9
func (a *adviser) describeGroup(group fitGroup) string {
	if len(group.fits) == 0 {
		return ""
	}

	var choices []string
	for _, f := range group.fits {
		choices = append(choices, a.settingsFor(a.controls.Message+" "+f.message.Name, f))
	}
	return fmt.Sprintf("the bytes are a valid %s with %s", group.messageType, strings.Join(choices, ", or "))
}

// asReframedRequest returns the advice for a request that lacks the size that was
// expected, or that has one unexpectedly. That mistake shows in the first message, so
// later ones get no advice.
func (a *adviser) asReframedRequest() string {
	src, parts := a.input, layout.WithHeader
	if a.hints.Parts == layout.WithHeader {
		src, parts = src[:layout.FrameSize(src)], layout.WholeFrame
	}
	if a.offset > 0 || len(src) > maxSearched {
		return ""
	}
	setting := a.controls.Parts[parts]

	m, version, err := a.catalog.Identify(src, parts)
	if errors.Is(err, layout.ErrRemoved) && inspect.HasReadableClientID(src, parts) {
		return fmt.Sprintf("the bytes may be a request with %s, but %v; %s", setting, err, a.controls.OlderSchemas)
	}
	if err != nil {
		return ""
	}

	switch d, err := a.catalog.Decode(src, m, version, parts, layout.Options{}); {
	case err != nil:
		return ""
	case d.OK():
		return "the bytes are a valid " + m.Name + " with " + setting
	case d.WellFormed():
		return "except for corrupt records, the bytes are a valid " + m.Name + " with " + setting
	case looksTruncated(d):
		return "the bytes may be a truncated " + m.Name + " with " + setting
	}
	return ""
}

// describeCut continues a clause about a frame that ends in "is".
func describeCut(size int64, present int) string {
	return fmt.Sprintf("cut short: by its size, it has %d bytes, but only %d are here; copy all of it", size, present)
}

// introduce returns intro and text, or "" if there is no text.
func introduce(intro, text string) string {
	if text == "" {
		return ""
	}
	return intro + text
}

// joinAdvice joins the clauses that are not empty.
func joinAdvice(clauses ...string) string { return strings.Join(nonEmpty(clauses...), "; ") }

func nonEmpty(texts ...string) []string {
	return slices.DeleteFunc(texts, func(text string) bool { return text == "" })
}
