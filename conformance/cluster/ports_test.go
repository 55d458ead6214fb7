package cluster

import (
	"net"
	"testing"
)

func TestReservedPortsAreAvailableOnlyByNumber(t *testing.T) {
	reserved := map[string]bool{}
	for range 400 { // enough for random ports to collide
		addr, release, err := reserveAddr()
		if err != nil {
			t.Fatal(err)
		}
		defer release()
		if reserved[addr] {
			t.Fatalf("%s was assigned twice", addr)
		}
		reserved[addr] = true
	}
	for addr := range reserved {
		l, err := net.Listen("tcp", addr)
		if err != nil {
			t.Fatal(err)
		}
		l.Close()
	}
}
