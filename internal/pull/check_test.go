package pull

import (
	"strings"
	"testing"
)

func TestCheckComparesWithTheRecord(t *testing.T) {
	const (
		from   = "file:///protocol"
		commit = "0123456789abcdef0123456789abcdef01234567"
	)
	source := func(revision, more string) files {
		return files{recordName: "from " + from + "\npath schemas\nrevision " + revision + "\ncommit " + commit + "\n" + more}
	}
	whole, narrowed := source("1.0.0", ""), source("1.0.0", "only Ping,Pong\n")
	withCopy := source("1.0.0", "file 0123456789abcdef Job.json\n")

	tests := []struct {
		name   string
		files  files
		wanted Origin
		want   string // in the error; empty for none
	}{
		{"all given", narrowed, Origin{From: from, Path: "schemas", Revision: "1.0.0", Only: "Ping,Pong"}, ""},
		{"recorded flags omitted", narrowed, Origin{Revision: "1.0.0"}, ""},
		{"revision omitted", narrowed, Origin{Only: "Ping,Pong"}, ""},
		{"all", whole, Origin{Only: All}, ""},
		{"commit", whole, Origin{Revision: commit}, ""},
		{"full name of the tag", whole, Origin{Revision: "refs/tags/1.0.0"}, ""},
		{"short name of the branch", source("refs/heads/main", ""), Origin{Revision: "main"}, ""},
		{"latest after a release", whole, Origin{Revision: "latest"}, ""},
		{"latest after a candidate", source("2.0.0-rc1", ""), Origin{Revision: "latest"}, ""},
		{"edited copy", files{recordName: withCopy[recordName], "Job.json": "edited"}, Origin{Revision: "1.0.0"}, ""},

		{"other release", whole, Origin{Revision: "2.0.0"}, "another revision, 1.0.0"},
		{"other commit", whole, Origin{Revision: strings.Repeat("1", 40)}, "another revision, 1.0.0"},
		{"tag in place of a branch", source("refs/heads/main", ""), Origin{Revision: "refs/tags/main"}, "another revision"},
		{"latest after a branch", source("main", ""), Origin{Revision: "latest"}, "another revision, main"},
		{"other repository", whole, Origin{From: "file:///fork", Revision: "1.0.0"}, "another repository, " + from},
		{"other path", whole, Origin{Path: "records", Revision: "1.0.0"}, "another path, schemas"},
		{"other selection", narrowed, Origin{Only: "Ping"}, "another selection, -only Ping,Pong"},
		{"first selection", whole, Origin{Only: "Ping"}, "another selection, -all"},
		{"all in place of a selection", narrowed, Origin{Only: All}, "another selection, -only Ping,Pong"},
		{"no record", files{"Job.json": "{}"}, Origin{Revision: "latest"}, "SOURCE is missing"},
		{"missing copy", withCopy, Origin{Revision: "1.0.0"}, "missing, Job.json"},
		{"interrupted", source("1.0.0", "pending "+commit+" schemas\n"), Origin{Revision: "1.0.0"}, "interrupted"},
		{"invalid record", files{recordName: "from " + from + "\n"}, Origin{Revision: "1.0.0"}, "no valid commit"},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			dir := t.TempDir()
			write(t, dir, test.files)

			err := Check(dir, test.wanted)

			if test.want == "" {
				check(t, err)
			} else {
				wantError(t, err, test.want)
			}
		})
	}
}
