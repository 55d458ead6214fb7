package pageedit

import "testing"

func TestApplyHunks(t *testing.T) {
	const text = "a\nb\na\nc\n"
	tests := map[string]struct {
		hunks   string
		want    string
		wantErr bool
	}{
		"replacement":    {hunks: "-b\n+x\n", want: "a\nx\na\nc\n"},
		"with context":   {hunks: " a\n+x\n c\n", want: "a\nb\na\nx\nc\n"},
		"two hunks":      {hunks: "-b\n ...\n-c\n", want: "a\na\n"},
		"missing line":   {hunks: "-x\n", wantErr: true},
		"ambiguous line": {hunks: "-a\n", wantErr: true},
	}

	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			got, err := ApplyHunks(text, test.hunks)

			if got != test.want || (err != nil) != test.wantErr {
				t.Errorf("got %q (%v), want %q", got, err, test.want)
			}
		})
	}
}
