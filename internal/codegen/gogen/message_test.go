package gogen

import (
	"testing"

	"github.com/kgen-go/kgen/internal/model"
)

// TestHeaderVersions: the string must have the header version for each version
// of the message, up to the last change. Versions that are not generated are
// omitted.
func TestHeaderVersions(t *testing.T) {
	for _, test := range []struct {
		headers []int16
		highest int16
		want    string
	}{
		{nil, 2, ""},
		{[]int16{1}, 0, "\x01"},
		{[]int16{1, 1, 2, 2}, 3, "\x01\x01\x02"},
		{[]int16{1, 1, 2, 2}, 1, "\x01"},
	} {
		m := &model.Message{Valid: model.Versions{Low: 0, High: test.highest}, HeaderVersions: test.headers}
		if got := headerVersions(m); got != test.want {
			t.Errorf("header versions %v, highest version %d: got %q, want %q",
				test.headers, test.highest, got, test.want)
		}
	}
}
