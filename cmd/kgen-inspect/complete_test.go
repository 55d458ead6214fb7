package main

import (
	"testing"

	"github.com/kgen-go/kgen/cmd/internal/clitest"
)

func TestCandidates(t *testing.T) {
	clitest.CheckCandidates(t, tool, map[string][]string{
		"lay":                                        {"layout"},
		"layout DeleteRecordsR":                      {"DeleteRecordsRequest", "DeleteRecordsResponse"},
		"layout Fetch ":                              nil, // it takes one name
		"layout -ki":                                 {"-kind"},
		"layout -kind coordinator":                   {"coordinator-key", "coordinator-value"},
		"layout -kind=coordinator-k":                 {"-kind=coordinator-key"},
		"layout --kind=coordinator-k":                {"--kind=coordinator-key"},
		"layout -schemas embedded:raf":               {"embedded:raft"},
		"layout -schemas embedded:raft Quorum":       {"QuorumStateData"},
		"decode -no-such-flag ":                      nil,
		"layout -schemas no-such-directory DeleteRe": nil,
		"-":         nil, // there is no default command
		"-schemas ": nil,
	})
}

func TestFlagsHaveCandidates(t *testing.T) {
	clitest.CheckFlagCandidates(t, tool, "out", "value", "pcap", "log", "write", "listen", "to", "version")
}
