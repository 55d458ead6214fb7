package printable

import "testing"

func TestLine(t *testing.T) {
	for text, want := range map[string]string{
		"":                   "",
		`C:\dir "größe" 名`:   `C:\dir "größe" 名`,
		"1\u00a0MB \ufffd":   "1\u00a0MB \ufffd",
		"a\x1b[2Jb\u009b":    `a\x1b[2Jb\u009b`,
		"a\r\n::error::\t":   `a\r\n::error::\t`,
		"\u202e\u2028\ufeff": `\u202e\u2028\ufeff`,
		"\"\xff\x00":         `"\xff\x00`,
	} {
		if got := Line(text); got != want {
			t.Errorf("Line(%q) = %q, want %q", text, got, want)
		}
		if got := Line(want); got != want {
			t.Errorf("Line(%q) = %q, want it unchanged", want, got)
		}
	}
}
