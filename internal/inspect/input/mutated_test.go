package input_test

import (
	"bytes"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/internal/inspect/input"
)

// TestMutated changes a character of a printed text. The text must be rejected,
// or parsed as bytes that are printed in this way.
func TestMutated(t *testing.T) {
	rnd := rand.New(rand.NewPCG(3, 4))
	const characters = "0123456789abcdefABCDEF ,:-x\\\"'[]{}\n.|*+?zü\x00"
	changes := 1000
	if testing.Short() {
		changes = 20
	}

	refused, read := 0, 0
	for _, name := range slices.Sorted(maps.Keys(printers)) {
		if name == "UTF-16" {
			continue // the same texts in another encoding
		}
		print := printers[name]
		for range changes {
			b := append([]byte{0, 0, 0}, make([]byte, 21+rnd.IntN(30))...)
			for i := 3; i < len(b); i++ {
				b[i] = byte(rnd.IntN(256))
			}
			text := print(b)
			at := rnd.IntN(len(text))
			if isDump(text) && column(text, at) > 56 {
				continue // the text after the bytes may have any character
			}

			c := string([]rune(characters)[rnd.IntN(len([]rune(characters)))])
			changed := text[:at] + c + text[at+1:]
			switch rnd.IntN(3) {
			case 0:
				changed = text[:at] + text[at+1:]
			case 1:
				changed = text[:at] + c + text[at:]
			}

			got, err := input.Read([]byte(changed), input.Auto)
			switch {
			case err != nil:
				refused++
			case !canBe(changed, got) && !bytes.Equal(got, b) && string(got) != changed:
				t.Errorf("%s: %q (changed from %q) was parsed as %x", name, changed, text, got)
			default:
				read++
			}
		}
	}

	t.Logf("%d rejected, %d accepted", refused, read)
	if refused < read/4 {
		t.Errorf("%d rejected and %d accepted, want more rejected", refused, read)
	}
}

func isDump(text string) bool { return strings.Count(text, "\n") > 1 }

func column(text string, at int) int { return at - 1 - strings.LastIndexByte(text[:at], '\n') }

var (
	number  = regexp.MustCompile(`-?(0x[0-9a-f]{1,2}\b|\b[0-9]+\b)`)
	between = regexp.MustCompile(`^(\[\]byte|\[\]uint8|new byte\[\]|bytes|bytearray|\(byte\)|<<|>>|[][{}(), \n;])*$`)
	// The code around the bytes that the printers write.
	code = regexp.MustCompile(`(?i)^(var request = |const b = buffer\.from|let b: \[u8; 9\] = |val b = bytearrayof` +
		`|static const uint8_t request\[\] = ` +
		`|unsigned char s_bin\[\] = |\{"type":"buffer","data":|vec!|bytearray\(|uint8array\(\d+\))` +
		`|\)$|\s*unsigned int s_bin_len = \d+;\n$`)
	letter = regexp.MustCompile(`'([^'\\]|\\[abfnrtv])'`)
	escape = regexp.MustCompile(`\\([0-7]{1,3}|.)`)
	// Bytes are separated by one or two spaces. More spaces precede the text, which may begin like a byte.
	row = regexp.MustCompile(`^\|?[0-9a-f]+[|:]? +[0-9a-f]{2}\b( {1,2}[0-9a-f]{2}\b){0,15}`)
)

// canBe reports whether some form prints b as text.
func canBe(text string, b []byte) bool {
	lower := strings.ToLower(text)
	for _, print := range printers {
		if again := strings.ToLower(print(b)); squeeze(again) == squeeze(lower) ||
			(isDump(text) && squeeze(rowsOnly(again)) == squeeze(rowsOnly(lower))) {
			return true
		}
	}

	text = letter.ReplaceAllStringFunc(code.ReplaceAllString(text, ""), func(quoted string) string {
		c, _, _, _ := strconv.UnquoteChar(quoted[1:], '\'')
		return strconv.Itoa(int(c))
	})
	lower = strings.ToLower(text)

	// Convert other languages' escapes to Go's: octal ones with three digits, and no \'.
	long := escape.ReplaceAllStringFunc(text, func(e string) string {
		switch {
		case e == `\'`:
			return "'"
		case e[1] >= '0' && e[1] <= '7':
			return `\` + ("00" + e[1:])[len(e)-2:]
		}
		return e
	})

	// Adjacent strings are joined.
	for _, one := range []string{long, strings.ReplaceAll(long, `""`, "")} {
		if literal, err := strconv.Unquote(strings.TrimPrefix(one, "b")); err == nil {
			return literal == string(b)
		}
	}

	if strings.Trim(number.ReplaceAllString(lower, ""), "[]{}(), \n;") == "" ||
		between.MatchString(number.ReplaceAllString(lower, "")) {
		var numbers []byte
		for _, word := range number.FindAllString(lower, -1) {
			n, err := strconv.ParseInt(word, 0, 16)
			if err != nil || n < -128 || n > 255 {
				return false
			}
			numbers = append(numbers, byte(n))
		}
		return bytes.Equal(numbers, b)
	}
	return false
}

// squeeze removes spaces, and separators and padding at the end.
func squeeze(text string) string {
	return strings.TrimRight(strings.Join(strings.Fields(text), ""), ",;=")
}

// rowsOnly removes the text after the bytes of a dump, and the last offset.
func rowsOnly(text string) string {
	var rows []string
	for line := range strings.Lines(text) {
		rows = append(rows, row.FindString(line))
	}
	return strings.Join(rows, "")
}
