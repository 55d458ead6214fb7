package main

import (
	"flag"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/cmd/kgen/internal/base"
	"github.com/kgen-go/kgen/cmd/kgen/internal/gencmd"
)

func TestCandidates(t *testing.T) {
	tests := map[string][]string{
		"lay":                                        {"layout"},
		"help out":                                   {"output"},
		"completion ":                                {"bash", "zsh", "fish"},
		"layout DeleteRecordsR":                      {"DeleteRecordsRequest", "DeleteRecordsResponse"},
		"layout Fetch ":                              nil, // it takes one name
		"layout -ki":                                 {"-kind"},
		"layout -kind coordinator":                   {"coordinator-key", "coordinator-value"},
		"layout -kind=coordinator-k":                 {"-kind=coordinator-key"},
		"layout --kind=coordinator-k":                {"--kind=coordinator-key"},
		"-schemas embedded:h":                        {"embedded:headers"},
		"layout -schemas embedded:raf":               {"embedded:raft"},
		"layout -schemas embedded:raft Quorum":       {"QuorumStateData"},
		"-check -only Fetch,DeleteRecordsReq":        {"Fetch,DeleteRecordsRequest"},
		"generate -listener contr":                   {"controller"},
		"-versions DeleteRecords":                    {"DeleteRecords=0-2"},
		"-since 2.8":                                 {"2.8"},
		"lint -accept unknown-k":                     {"unknown-key"},
		"-out ":                                      nil, // names of files
		"nothing ":                                   nil,
		"decode -no-such-flag ":                      nil,
		"layout -schemas no-such-directory DeleteRe": nil,
	}

	for line, want := range tests {
		var got []string
		for _, c := range candidates(strings.Split(line, " ")) {
			got = append(got, c.word)
		}
		if d := cmp.Diff(want, got); d != "" {
			t.Errorf("candidates after kgen %s (-want +got):\n%s", line, d)
		}
	}
}

// A flag that takes a value must have candidates, unless the value is a file, an
// address or free text.
func TestFlagsHaveCandidates(t *testing.T) {
	free := []string{"out", "file", "package", "templates", "licence", "license", "value", "pcap", "log", "write", "listen", "to", "version", "from", "path"}
	for _, c := range commands() {
		if c.Options == nil {
			continue
		}

		flags := base.NewFlagSet(c.Name())
		c.Options().AddFlags(flags)
		flags.VisitAll(func(f *flag.Flag) {
			if b, ok := f.Value.(interface{ IsBoolFlag() bool }); ok && b.IsBoolFlag() {
				return
			}

			has := len(flagCandidates(flags, f.Name, "e")) > 0
			if has == slices.Contains(free, f.Name) {
				t.Errorf("kgen %s -%s: has candidates: %t", c.Name(), f.Name, has)
			}
		})
	}
}

func TestCandidatesAreValidValues(t *testing.T) {
	for _, name := range []string{"-accept", "-format", "-report", "-side", "-versions"} {
		for _, c := range candidates([]string{name, ""}) {
			err := base.Parse("generate", gencmd.GenerateCommand.Options(), []string{name, c.word})
			if err != nil {
				t.Errorf("completion offers %s %s: %v", name, c.word, err)
			}
		}
	}
}
