package base

import (
	"strings"
	"testing"
)

func TestSuggestWithEmptyWords(t *testing.T) {
	known := []string{"", "Fetch"}
	for word, want := range map[string]string{
		"Fetc":     ` (did you mean "Fetch"?)`,
		"Metadata": "",
		"":         "",
	} {
		if got := Suggest(word, known); got != want {
			t.Errorf("Suggest(%q, %q) = %q, want %q", word, known, got, want)
		}
	}
}

func TestFlagIsNotTakenAsValue(t *testing.T) {
	for line, wantErr := range map[string]bool{
		"-out -only A":     true,
		"-out -only=A":     true,
		"--out --only=A=B": true,
		"-out -check=true": true,
		"-out=x -check":    false,
		"-out=-only=A":     false,
		"-out only=A":      false,
		"-out -other=A":    false,
		"-check -only=A":   false,
	} {
		flags := NewFlagSet("")
		flags.String("out", "", "")
		flags.String("only", "", "")
		flags.Bool("check", false, "")

		_, err := ParseMixed(flags, strings.Fields(line))
		if (err != nil) != wantErr {
			t.Errorf("ParseMixed(%s) = %v, want an error: %t", line, err, wantErr)
		}
	}
}
