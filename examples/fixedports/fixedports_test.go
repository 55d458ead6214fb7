package fixedports

import (
	"flag"
	"io"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestAddressFor(t *testing.T) {
	for name, c := range map[string]struct {
		node          int32
		gateway, want string // want is empty for an error
	}{
		"node 0":          {0, ":19092", ":19093"},
		"IPv6":            {1001, "[::1]:9092", "[::1]:10094"},
		"a free port":     {2, "localhost:0", "localhost:0"},
		"the last port":   {1, "gateway:65533", "gateway:65535"},
		"beyond the last": {2, "gateway:65533", ""},
		"the highest ID":  {1<<31 - 1, ":19092", ""},
		"a negative ID":   {-1, ":19092", ""},
	} {
		t.Run(name, func(t *testing.T) {
			got, err := addressFor(c.node, c.gateway)

			if got != c.want || (err != nil) != (c.want == "") {
				t.Errorf("got %q and %v, want %q", got, err, c.want)
			}
		})
	}
}

func parse(args string) (*Ports, error) {
	set := flag.NewFlagSet("gateway", flag.ContinueOnError)
	set.SetOutput(io.Discard)
	ports := Flags(set)
	return ports, set.Parse(strings.Fields(args))
}

func TestFlags(t *testing.T) {
	got, err := parse("-listen :19092 -advertise gateway:9092 -nodes 0,1")

	if diff := cmp.Diff(&Ports{Addr: ":19092", Advertised: "gateway:9092", Nodes: []int32{0, 1}}, got); diff != "" || err != nil {
		t.Errorf("the ports differ (-want +got), with the error %v:\n%s", err, diff)
	}
	for _, args := range []string{"-advertise gateway", "-nodes 1,,2", "-nodes -1"} {
		if _, err := parse(args); err == nil {
			t.Errorf("%s is accepted", args)
		}
	}
}

func TestListenAdvertisesPortOfBroker(t *testing.T) {
	ports := Ports{Addr: "127.0.0.1:0", Advertised: "gateway:9092"}

	l, advertised, err := ports.Listen(2)

	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	if advertised != "gateway:9095" {
		t.Errorf("broker 2 is advertised at %s, want gateway:9095", advertised)
	}
}
