package client_test

import (
	"fmt"
	"net"
	"strings"
	"testing"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/testing/hextest"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kwire"
)

// The settings of a cluster must also apply to connections that are already open, and a
// question about topics must not create them.
func TestSettingsOfOpenConnections(t *testing.T) {
	var s kapi.Server
	openConns := CountConns(&s)
	version, creates := int16(-1), false
	kapi.Handle(&s, func(h *kafka.RequestHeader, req *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
		version, creates = h.RequestApiVersion, req.AllowAutoTopicCreation
		return nil
	})
	c := Start(t, &s)

	for _, highest := range []int16{4, 99, 3} {
		c.Limits = kapi.Versions{kafka.KeyMetadata: {Highest: highest}}
		_, err := c.Metadata(t.Context(), "t")
		want := min(highest, kafka.NewMetadataRequest().Info().HighestStable())
		if err != nil || version != want || creates != (want < 4) { // version 4 added the field
			t.Errorf("limit %d: got version %d, %v, want %d; topics are created: %v",
				highest, version, err, want, creates)
		}
	}

	c.MaxFrame = 20
	if _, err := c.Metadata(t.Context(), "a topic with a long name"); err == nil {
		t.Error("got a response of more than MaxFrame bytes")
	}
	if n := openConns(); n > 1 {
		t.Errorf("%d connections are open, want one", n)
	}
}

// Ask must refuse requests that it cannot route.
func TestAskRefuses(t *testing.T) {
	c := Start(t, new(kapi.Server))

	_, err := kapi.Ask(t.Context(), c, kafka.NewFetchRequest())
	if err == nil || !strings.Contains(err.Error(), "use Cluster.Reader") {
		t.Errorf("Fetch: got error %v", err)
	}

	_, err = kapi.Ask(t.Context(), c, kafka.NewProduceRequest())
	if err == nil || !strings.Contains(err.Error(), "use Cluster.Produce") {
		t.Errorf("Produce: got error %v", err)
	}

	_, err = kapi.Ask(t.Context(), c, kafka.NewReadShareGroupStateRequest())
	if err == nil || !strings.Contains(err.Error(), "must be sent to the") {
		t.Errorf("ReadShareGroupState: got error %v", err)
	}
}

// A broken response to the first request must be an error.
func TestInvalidFirstResponse(t *testing.T) {
	for _, answer := range []string{
		"0000000a 00000002 0000 00000000", // another correlation ID
		"0000000a 00000001 0000 7fffffff", // more APIs than bytes
		"00000006 00000001 0000",
	} {
		ours, theirs := net.Pipe()
		go func() {
			defer theirs.Close()
			kwire.ReadFrame(theirs, nil, 1<<10)
			theirs.Write(hextest.Bytes(t, answer))
		}()

		if conn, err := kapi.NewConn(ours, "test"); err == nil {
			t.Errorf("answer %s: got the versions %v", answer, conn.Versions())
		}
		ours.Close()
	}
}

// Addresses must skip unknown brokers.
func TestUnknownAddresses(t *testing.T) {
	resp := kafka.NewFindCoordinatorResponse()
	resp.Coordinators = []kafka.FindCoordinatorResponseCoordinator{
		{Host: "", Port: 5},
		{Host: "x", Port: 0},
		{Host: "y", Port: -1},
		{Host: "a", Port: 1},
		{Host: "b", Port: 2},
	}

	got := ""
	for a := range kapi.Addresses(resp) {
		got += fmt.Sprintf("%s:%d ", *a.Host, *a.Port)
	}
	if want := "a:1 b:2 "; got != want {
		t.Errorf("got %q, want %q", got, want)
	}

	for a := range kapi.Addresses((*kafka.FindCoordinatorResponse)(nil)) {
		t.Errorf("a nil response has the address %v", a)
	}
}

func TestSettingsApplyToReusedSharedConn(t *testing.T) {
	c := newNetwork().connect(t, 0)
	Must(c.Any(t.Context()))
	c.Limits = kapi.Versions{kafka.KeyMetadata: {Highest: 4}}
	if got := Must(Must(c.Any(t.Context())).Version(kafka.NewMetadataRequest())); got != 4 {
		t.Errorf("got version %d, want 4", got)
	}
}

// Its calls may be reading them.
func TestSettingsDoNotChangeOnBusySharedConn(t *testing.T) {
	simulate(t, 1, func(t *testing.T, sim *simulation) {
		c := sim.connectLimited(1, false)
		conn := Must(c.Any(t.Context()))
		occupy(c, callOn(conn))
		c.Timeout = time.Hour

		if again := Must(c.Any(t.Context())); again != conn || conn.Timeout != 0 {
			t.Errorf("got the same connection: %v, with the timeout %v; want it unchanged", again == conn, conn.Timeout)
		}
	})
}
