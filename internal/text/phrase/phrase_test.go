package phrase_test

import (
	"testing"

	"github.com/kgen-go/kgen/internal/text/phrase"
)

func TestCount(t *testing.T) {
	for n, want := range map[int]string{-1: "-1 bytes", 0: "0 bytes", 1: "1 byte", 2: "2 bytes"} {
		if got := phrase.Count(n, "byte"); got != want {
			t.Errorf("%d: found %q, want %q", n, got, want)
		}
	}
}

func TestLists(t *testing.T) {
	words := []string{"a", "b", "c"}
	for n, want := range []string{"", "a", "a or b", "a, b or c"} {
		if got := phrase.Or(words[:n]); got != want {
			t.Errorf("Or(%q) = %q, want %q", words[:n], got, want)
		}
	}
	for n, want := range []string{"", "a", "a and b", "a, b and c"} {
		if got := phrase.And(words[:n]); got != want {
			t.Errorf("And(%q) = %q, want %q", words[:n], got, want)
		}
	}
}

func TestArticle(t *testing.T) {
	for name, want := range map[string]string{"FetchResponse": "a", "OffsetFetchResponse": "an"} {
		if got := phrase.Article(name); got != want {
			t.Errorf("Article(%q) = %q, want %q", name, got, want)
		}
	}
}
