package server_test

import (
	"testing"

	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
)

func TestPackages(t *testing.T) {
	WithPrunedPackages(t, map[string]func(*testing.T){
		"Server":                TestServer,
		"Answer":                TestAnswer,
		"FailureWithoutAcks":    TestFailureWithoutAcks,
		"OldClientOfNewHandler": TestOldClientOfNewHandler,
	})
}
