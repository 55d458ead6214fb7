package input_test

import (
	"bytes"
	"fmt"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/internal/inspect/input"
)

const digits = "0123456789abcdefABCDEF"

// skipped matches the notations that are in another encoding, that have no words, or whose errors are less precise.
var skipped = regexp.MustCompile(`^(UTF-16|base64|BSD od|od -tx1z|Java source with casts)`)

var blamed = regexp.MustCompile(`("(?:[^"\\]|\\.)*") in line (\d+), column (\d+)`)

// TestErrorPointsAtStrayCharacter inserts a character among the bytes of each notation, or types it for a digit.
func TestErrorPointsAtStrayCharacter(t *testing.T) {
	rnd := rand.New(rand.NewPCG(5, 6))
	tries := 300
	if testing.Short() {
		tries = 60
	}

	for _, name := range slices.Sorted(maps.Keys(printers)) {
		if skipped.MatchString(name) {
			continue
		}
		strays := ",:;._gOl"
		if isHex := strings.Contains(strings.ToLower(printers[name]([]byte{0xcd})), "cd"); isHex {
			strays += "-x" // in a decimal list, they make another valid number or notation
		}
		for range tries {
			b := make([]byte, 40+rnd.IntN(8))
			for i := 3; i < len(b); i++ {
				b[i] = 0x80 | byte(rnd.N(128)) // no text, where any character is valid
			}
			text := printers[name](b)
			at := placeAmongBytes(rnd, text, printers[name], b)
			replaced := 0
			if rnd.N(2) == 0 && strings.Contains(digits, text[at:at+1]) {
				replaced = 1
			}
			text = text[:at] + string(strays[rnd.N(len(strays))]) + text[at+replaced:]

			if strings.HasSuffix(text[:at+1], "0x") || isDump(text) && strings.HasPrefix(text[at:], ": ") {
				continue // this is no stray, but the mark of a byte or an offset
			}

			got, err := input.Read([]byte(text), input.Auto)

			around := text[max(at-8, 0):min(at+8, len(text))]
			switch {
			case err == nil && !bytes.Equal(got, b) && !isValidIn(printers[name](b), text[at]):
				t.Errorf("%s with %q in %q is read as other bytes", name, text[at], around)
			case err != nil && !pointsAt(err.Error(), text, at):
				t.Errorf("%s with %q in %q: %v", name, text[at], around, err)
			}
		}
	}
}

func TestErrorPointsAtStrayBracketOrQuoteAtTheStart(t *testing.T) {
	for name, text := range map[string]string{
		"hex":     "00 00 00 13",
		"marks":   "0x00 0x00 0x00 0x13",
		"base64":  "AAAAEwAvAAAAAAAH",
		"xxd":     "00000000: 0000 0013  ....",
		"numbers": "[0, 0, 0, 19]",
		"literal": `b'\x00\x00\x00\x13'`,
	} {
		t.Run(name, func(t *testing.T) {
			for _, stray := range []string{"[", "{", `"`, "'", "|"} {
				b, err := input.Read([]byte("\n "+stray+text), input.Auto)

				want := fmt.Sprintf("%q in line 2, column 2 is not closed; copy the rest, or remove it if nothing is missing", stray)
				if err == nil || withoutNeighbors(err) != want {
					t.Errorf("Read(%q) = %x, %v, want the error %q", stray+text, b, err, want)
				}
			}
		})
	}
}

// Without its bracket, the list would be read as hex.
func TestCutListOfDecimalNumbersHasNoStrayBracket(t *testing.T) {
	b, err := input.Read([]byte("[10 20 30 40"), input.Auto)

	if err == nil || strings.Contains(err.Error(), "remove it") {
		t.Errorf("Read() = %x, %v, want an error that does not suggest removing the bracket", b, err)
	}
}

// Without its first character, each would be read as hex, which skips spaces and has other digits.
func TestCutCharactersHaveNoStrayOpener(t *testing.T) {
	for _, text := range []string{`"\x00\x00 \x00\x12`, `'\x00\x00 \x00\x12`, `"\x00\x12 ` + "\n", `['1' '2' '3' '4'`} {
		b, err := input.Read([]byte(text), input.Auto)

		if err == nil || strings.Contains(err.Error(), "remove it") {
			t.Errorf("Read(%q) = %x, %v, want an error that does not suggest removing the first character", text, b, err)
		}
	}
}

// isValidIn reports whether c can be valid in the notation of text: anything in a string literal, and a comma between numbers.
func isValidIn(text string, c byte) bool {
	isList := strings.Contains(text, ",") || strings.HasPrefix(text, "0x") && strings.Contains(text, " ")
	return strings.Contains(text, `"\x`) || c == ',' && isList
}

// placeAmongBytes returns an index in text from the first character that depends on the bytes, b, to the last one.
// In a dump, that includes the later offsets. It avoids the text of a row, which may have any character.
func placeAmongBytes(rnd *rand.Rand, text string, print func([]byte) string, b []byte) int {
	other := slices.Clone(b)
	other[0], other[len(b)-1] = 0xff, b[len(b)-1]^0x11
	changed := print(other)

	first, end := 0, len(text)
	for text[first] == changed[first] {
		first++
	}
	for text[end-1] == changed[len(changed)-len(text)+end-1] {
		end--
	}

	for {
		at := first + rnd.N(end-first)
		if restOfLine, _, _ := strings.Cut(text[at:], "\n"); strings.ContainsAny(restOfLine, digits) {
			return at
		}
	}
}

// pointsAt reports whether an error has the position of text[at], or quotes a word that has or touches it.
// An error about a whole row of a dump must have its line.
func pointsAt(err, text string, at int) bool {
	match := blamed.FindStringSubmatch(err)
	if match == nil {
		isAboutLine := strings.Contains(err, fmt.Sprintf("invalid: line %d", 1+strings.Count(text[:at], "\n")))
		return isAboutLine || strings.HasSuffix(err, "invalid escape "+text[max(at-1, 0):at+1])
	}
	quoted, _ := strconv.Unquote(match[1])
	line, _ := strconv.Atoi(match[2])
	column, _ := strconv.Atoi(match[3])

	start := len(strings.Join(strings.SplitAfter(text, "\n")[:line-1], "")) + column - 1
	if isInMark := strings.ContainsAny(quoted, `\x(`); isInMark { // the rest of a mark that the stray has split
		return start-1 <= at && at <= start+len("(byte)")
	}
	if strings.Contains(err, "is not a hex digit") {
		return start == at
	}
	return start-1 <= at && at <= start+len(quoted)
}
