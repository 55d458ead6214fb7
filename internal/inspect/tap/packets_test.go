package tap_test

import (
	"bytes"
	"net"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/inspect/capture"
	"github.com/kgen-go/kgen/internal/inspect/tap"
)

func TestCaptureSeparatesConnectionsFromTheSamePort(t *testing.T) {
	client := &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: 40000}
	server := &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: 9092}
	var file bytes.Buffer
	packets := tap.NewPacketWriter(&file)

	for i := range 2 {
		packets.Connect(i, client, server)
		packets.Sent(i, true, framed(metadataRequest+number(i)+str("me")+number(0)), time.Now())
		packets.Sent(i, false, metadata(i), time.Now())
		packets.Close(i)
	}

	found := &log{}
	if err := capture.Read(&file, catalog(t), found); err != nil {
		t.Fatal(err)
	}
	want := []string{"#0 key 3, 20 bytes, 16 back", "#1 key 3, 20 bytes, 16 back"}
	if d := cmp.Diff(want, found.lines); d != "" {
		t.Errorf("calls in the capture (-want +got):\n%s", d)
	}
}
