package ports

import (
	"net"
	"testing"
)

func TestReservedPortIsNotAssignedAgain(t *testing.T) {
	reserved := map[string]bool{}
	for range 400 { // enough for random ports to collide
		addr, release, err := Reserve()
		if err != nil {
			t.Fatal(err)
		}
		defer release()
		if reserved[addr] {
			t.Fatalf("%s was assigned twice", addr)
		}
		reserved[addr] = true
	}
}

func TestReservedPortIsAvailableByNumber(t *testing.T) {
	addr, release, err := Reserve()
	if err != nil {
		t.Fatal(err)
	}
	defer release()

	l, err := net.Listen("tcp", addr)
	if err != nil {
		t.Fatal(err)
	}
	l.Close()
}
