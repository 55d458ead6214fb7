package advice_test

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/kgen-go/kgen/internal/inspect"
	"github.com/kgen-go/kgen/internal/inspect/advice"
	"github.com/kgen-go/kgen/internal/inspect/layout"
)

// This file is a model of a user, who takes the first advice that leads somewhere new, and can
// look up the true name and version when the advice asks for them.

// tokens has controls that a program can read.
var tokens = &advice.Controls{
	Parts:       map[layout.Parts]string{layout.BodyOnly: "<0>", layout.WithHeader: "<1>", layout.WholeFrame: "<2>"},
	Join:        func(message, parts, versions string) string { return "[" + message + parts + versions + "]" },
	Set:         "<version>",
	Unset:       "<unset>",
	NameMessage: "<name>",
}

var (
	setting = regexp.MustCompile(`\[ ?(\w*)<(\d)>([^]]*)\]|<(\d)>`)
	number  = regexp.MustCompile(`\d+`)
	asFact  = regexp.MustCompile(`are (?:a )?valid|the frame is`)
)

// maxSteps limits the user's patience.
const maxSteps = 6

// A state is what the user has entered.
type state struct {
	inspect.Hints
	copiedAgain bool
}

// A screen is what the decoder shows.
type screen struct {
	isTrue  bool     // it shows the true reading, with the true fault if there is one
	isClean bool     // it shows no fault
	clauses []string // of all advice
}

// An outcome tells how a user has fared. One who neither arrives nor is misled is stuck.
type outcome struct {
	arrived  bool // saw the true reading, and its first advice does not lead to a clean other one
	direct   bool // arrived, and no advice was in vain
	misled   bool // ended at a clean but wrong reading
	deceived bool // was told something false as a fact
	end      state
	path     []string
}

func (o outcome) String() string {
	text := "stuck"
	switch {
	case o.direct:
		text = "direct"
	case o.arrived:
		text = "detour"
	case o.misled:
		text = "misled"
	}

	if o.deceived {
		text += ", deceived"
	}
	return text
}

// A user has pasted a sample.
type user struct {
	sample
	catalog *layout.Catalog
	screens map[state]screen // a cache for look
}

// follow takes advice, starting with the given settings.
func (u *user) follow(hints inspect.Hints) (o outcome) {
	seen := []state{{Hints: hints}}
	inVain := false
	for len(seen) <= maxSteps {
		now := seen[len(seen)-1]
		s := u.look(now)
		o.end = now
		o.path = append(o.path, fmt.Sprintf("%s: %q", now, s.clauses))

		var choices []state
		for _, clause := range s.clauses {
			next := u.choices(now, clause)
			o.deceived = o.deceived || asFact.MatchString(clause) && !u.agreesWith(clause, next)
			choices = append(choices, next...)
		}

		if s.isTrue {
			o.misled = !s.isClean && len(choices) > 0 && u.look(choices[0]).isClean && !u.look(choices[0]).isTrue
			o.arrived, o.direct = !o.misled, !o.misled && !inVain
			return o
		}

		i := slices.IndexFunc(choices, func(next state) bool { return !slices.Contains(seen, next) })
		if o.misled = s.isClean && (i < 0 || len(seen) > 1); o.misled || i < 0 {
			return o
		}
		inVain = inVain || i > 0 || !u.isProgress(now, choices[i])
		seen = append(seen, choices[i])
	}
	return o
}

// choices returns the states to which a clause of advice leads.
func (u *user) choices(now state, clause string) (list []state) {
	next := now
	switch {
	case strings.Contains(clause, "cut short"):
		next.copiedAgain = u.whole != nil
	case strings.Contains(clause, "<name>"), strings.Contains(clause, "change or <unset>"):
		next.Message, next.Version = u.message, u.version
		if !now.HasVersion {
			next.Version = 0
		}
	case strings.Contains(clause, "<version>"):
		next.Version, next.HasVersion = u.version, true
	case strings.Contains(clause, "<unset>"):
		next.Hints = inspect.Hints{Parts: now.Parts}
	default:
		for _, match := range setting.FindAllStringSubmatch(clause, -1) {
			list = append(list, u.apply(now, match[1], match[2]+match[4], number.FindAllString(match[3], -1)))
		}
		return list
	}
	return []state{next}
}

// apply enters settings. The user picks the true version if it is among the choices.
func (u *user) apply(s state, message, parts string, versions []string) state {
	s.Parts = layout.Parts(parts[0] - '0')
	if message != "" {
		s.Message = u.catalog.Message(message)
	}
	if len(versions) > 0 {
		s.Version, s.HasVersion = u.version, true
		if !slices.Contains(versions, fmt.Sprint(u.version)) {
			first, _ := strconv.Atoi(versions[0])
			s.Version = int16(first)
		}
	}
	return s
}

// isProgress reports whether each setting that changes becomes the true one.
func (u *user) isProgress(from, to state) bool {
	return (to.Message == from.Message || to.Message == u.message) &&
		(to.Parts == from.Parts || to.Parts == u.parts) &&
		(to.Version == from.Version || to.Version == u.version)
}

// agreesWith reports whether a clause names the true reading.
func (u *user) agreesWith(clause string, choices []state) bool {
	if strings.Contains(clause, "cut short") {
		return u.whole != nil
	}
	isNamed := strings.Contains(clause, " "+u.message.Name)
	return len(choices) == 0 && isNamed || slices.ContainsFunc(choices, func(s state) bool {
		return s.Parts == u.parts && (isNamed || s.Message == u.message)
	})
}

func (u *user) look(at state) screen {
	at.Hints = at.Resolved()
	if s, found := u.screens[at]; found {
		return s
	}
	in := advice.Input{Bytes: u.pasted, Hints: at.Hints}
	if at.copiedAgain {
		in.Bytes = u.whole
	}

	s, isFirst := screen{isClean: true}, true
	var notes []string
	for r, err := range advice.Messages(u.catalog, in, tokens, layout.Options{}) {
		if err != nil {
			s.isClean, notes = false, append(notes, err.Error())
			break
		}
		s.isTrue = s.isTrue || isFirst && r.Message == u.message && r.Version == u.version && r.Parts == u.parts
		s.isClean, isFirst = s.isClean && r.OK(), false
		notes = append(notes, r.Notes...)
	}
	s.clauses = strings.Split(strings.Join(notes, "; "), "; ")
	u.screens[at] = s
	return s
}

func (s state) String() string {
	text := fmt.Sprintf("<%d>", s.Parts)
	if s.Message != nil {
		text += " " + s.Message.Name
	}
	if s.HasVersion {
		text += fmt.Sprint(" v", s.Version)
	}
	if s.copiedAgain {
		text += ", copied again"
	}
	return text
}
