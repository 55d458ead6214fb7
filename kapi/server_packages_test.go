package kapi_test

import "testing"

func TestPackagesOfServer(t *testing.T) {
	withPrunedPackages(t, map[string]func(*testing.T){
		"Server":                TestServer,
		"Answer":                TestAnswer,
		"FailureWithoutAcks":    TestFailureWithoutAcks,
		"OldClientOfNewHandler": TestOldClientOfNewHandler,
	})
}
