package advice

import (
	"cmp"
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
	if a.hints.Message == nil || a.offset+len(current) > maxSearched {
		return ""
	}
	return introduce("the bytes may be this message with ", a.settingsForNamed(current, allParts))
}

// settingsForNamed lists the settings with which the input is valid as the message that the
// user has named. The result continues a clause that ends in "with":
//
//	-frame -version 0, or with -header -version 1, 2 or 3
func (a *adviser) settingsForNamed(current []byte, tried []layout.Parts) string {
	fits := a.fitsOf(a.hints.Message, current, tried...)
	slices.SortStableFunc(fits, func(f, g fit) int { return cmp.Compare(a.rank(f), a.rank(g)) })

	var choices []string
	for _, f := range fits {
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

// rank orders the fits of the named message. A header often fits as the body of a later version, with
// the correlation ID as its throttle time, so the user's version decides. Only an exact size proves more.
func (a *adviser) rank(f fit) int {
	hasUsersVersion := a.hints.HasVersion && slices.Contains(f.versions, a.hints.Version)
	if hasUsersVersion || f.parts == layout.WholeFrame && a.isOneFrame() {
		return 0
	}
	return 1
}

// withoutName returns the advice for input that identifies itself as something else than the named message,
// as when that name is left from earlier input. That mistake shows in the first message, so later ones get no advice.
func (a *adviser) withoutName() string {
	if a.hints.Message == nil || a.offset > 0 {
		return ""
	}
	if a.file != datadir.Unknown {
		return fmt.Sprintf("to read this %s, %s", a.file, a.unsetName())
	}

	for _, parts := range partsWithHeader {
		switch d, _ := a.findRequest(parts); {
		case d == nil || !isCertainRequest(d) || d.Message == a.hints.Message:
		case parts == (inspect.Hints{Parts: a.hints.Parts}).Resolved().Parts:
			return fmt.Sprintf("the bytes are a valid %s; to read it, %s", d.Message.Name, a.unsetName())
		default:
			return fmt.Sprintf("the bytes are a valid %s with %s; to read it, also %s",
				d.Message.Name, a.controls.Parts[parts], a.unsetName())
		}
	}
	return ""
}

// withOtherParts offers the other parts, because no search finds a message that is cut or malformed.
func (a *adviser) withOtherParts() string {
	if !a.namesFramed() || a.offset > 0 {
		return ""
	}

	starts := []string{layout.BodyOnly: "body", layout.WithHeader: "header", layout.WholeFrame: "size"}
	var clauses []string
	for _, parts := range allParts {
		if parts != a.hints.Parts {
			setting := cmp.Or(a.controls.Parts[parts], "without "+a.controls.Parts[a.hints.Parts])
			clauses = append(clauses, fmt.Sprintf("if the bytes start with the %s, try %s", starts[parts], setting))
		}
	}
	return joinAdvice(clauses...)
}

// withOtherName is like withoutName for input that does not identify itself.
func (a *adviser) withOtherName() string {
	if a.hints.Message == nil || a.offset > 0 {
		return ""
	}
	return "for another message, change or " + a.unsetName()
}

func (a *adviser) unsetName() string {
	if a.hints.HasVersion {
		return a.controls.Unset + " " + a.controls.Message + " and " + a.controls.Version
	}
	return a.controls.Unset + " " + a.controls.Message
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

// asAnyMessage returns advice that lists the requests and responses as which the input is valid.
// They may fit by chance, or be too many to list, so [Controls.NameMessage] comes before them.
func (a *adviser) asAnyMessage(current []byte) string {
	var found string
	for _, group := range a.searchAll(current) {
		if group.tooMany { // the other groups alone would look like all choices
			found = "the bytes fit too many messages to list"
			break
		}
		found = joinAdvice(found, a.describeGroup(group))
	}

	if found == "" {
		return a.asReframedRequest()
	}
	return joinAdvice(a.asReframedRequest(), a.controls.NameMessage, found)
}

// describeGroup returns a clause that lists the fits of a group, if it has any:
//
//	the bytes may be a response with -message MetadataResponse -frame -version 9
func (a *adviser) describeGroup(group fitGroup) string {
	var choices []string
	for _, f := range group.fits {
		choices = append(choices, a.settingsFor(a.controls.Message+" "+f.message.Name, f))
	}
	return introduce(fmt.Sprintf("the bytes may be a %s with ", group.messageType), strings.Join(choices, ", or "))
}

// asReframedRequest returns the advice for a request that lacks the size that was
// expected, or that has one unexpectedly.
func (a *adviser) asReframedRequest() string {
	parts := layout.WithHeader
	if a.hints.Parts == layout.WithHeader {
		parts = layout.WholeFrame
	}
	setting := a.controls.Parts[parts]

	switch d, err := a.findRequest(parts); {
	case errors.Is(err, layout.ErrRemoved) && inspect.HasReadableClientID(a.input, parts):
		return fmt.Sprintf("the bytes may be a request with %s, but %v; %s", setting, err, a.controls.OlderSchemas)
	case d == nil:
		return ""
	case d.OK():
		return "the bytes are a valid " + d.Message.Name + " with " + setting
	case d.WellFormed():
		return "except for corrupt records, the bytes are a valid " + d.Message.Name + " with " + setting
	case looksTruncated(d):
		return "the bytes may be a truncated " + d.Message.Name + " with " + setting
	}
	return ""
}

// asCutFrame returns the advice for a frame that ends before its size says. It states its
// condition, because a correlation ID or the prefix of a stored message also reads as a size.
func (a *adviser) asCutFrame(current []byte) string {
	if !a.mayBeCut(current) {
		return ""
	}
	return fmt.Sprintf("if the bytes start with a size, the frame may be cut short: "+
		"by its size, it has %d bytes, but only %d are here; copy the rest, if there is any",
		layout.ClaimedSize(current), len(current))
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
