package main

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestKeywords(t *testing.T) {
	for _, c := range []struct{ name, text, want string }{
		{
			name: "each section has its own",
			text: "# A\n`k.Ask` `k.Ask(c.Any)`\n## B\n`k.Do`\n",
			want: "# A\n`k.Ask` `k.Ask(c.Any)`\n\n<p hidden>Any Ask</p>\n\n## B\n`k.Do`\n\n<p hidden>Do</p>\n\n",
		},
		{name: "file name", text: "`go.mod`\n", want: "`go.mod`\n"},
		{name: "code block", text: "```go\nk.Ask()\n```\n", want: "```go\nk.Ask()\n```\n"},
		{
			name: "a comment in a code block is not a heading",
			text: "`k.Do`\n```sh\n# x\n```\n",
			want: "`k.Do`\n```sh\n# x\n```\n\n<p hidden>Do</p>\n\n",
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			if diff := cmp.Diff(c.want, addKeywords(c.text)); diff != "" {
				t.Errorf("page differs (-want +got):\n%s", diff)
			}
		})
	}
}
