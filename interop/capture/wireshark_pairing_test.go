package capture_test

import (
	"bytes"
	"errors"
	"net/netip"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/inspect/packet"
	"github.com/kgen-go/kgen/internal/inspect/pcap"
	"github.com/kgen-go/kgen/internal/testing/hextest"
)

// A sentFrame is the only packet in its direction.
type sentFrame struct{ from, to, digits string }

// writeFrames writes a capture and returns its path.
func writeFrames(t *testing.T, frames []sentFrame) string {
	t.Helper()
	var file bytes.Buffer
	w := pcap.NewWriter(&file)
	for _, f := range frames {
		data := packet.Append(nil, packet.Segment{
			From: netip.MustParseAddrPort(f.from),
			To:   netip.MustParseAddrPort(f.to),
			Data: hextest.Bytes(t, f.digits),
		})
		w.Write(pcap.Packet{Link: pcap.RawIP, Time: time.Unix(0, 0), Data: data, Size: len(data)})
	}

	path := filepath.Join(t.TempDir(), "frames.pcapng")
	if err := errors.Join(w.Flush(), os.WriteFile(path, file.Bytes(), 0o644)); err != nil {
		t.Fatal(err)
	}
	return path
}

// The dissector must read each response as the message and version that it has.
func TestWiresharkPairsCalls(t *testing.T) {
	const (
		client, broker, otherBroker, otherPort = "127.0.0.1:4000", "127.0.0.2:9092", "127.0.0.3:9092", "127.0.0.2:19092"

		// All have the correlation ID 1.
		listGroups  = "0000000a 0010 0000 00000001 ffff"
		noGroups    = "0000000a 00000001 0000 00000000"
		apiVersions = "0000000e 0012 0004 00000001 ffff 00 01 01 00"
		noAPIs      = "0000000c 00000001 0000 01 00000000 00"
		rejection   = "00000010 00000001 0023 00000001 0012 0000 0003"
	)
	needTshark(t)
	dir := filepath.Join(t.TempDir(), "wire")
	runTool(t, "kgen", "-out", dir, "-templates", "examples/templates/wireshark", "-templates-only")

	twoCalls := []string{"ApiVersionsRequest v4", "ListGroupsRequest v0", "ApiVersionsResponse v4", "ListGroupsResponse v0"}
	for name, test := range map[string]struct {
		frames []sentFrame
		want   []string
	}{
		"port chosen with -d": {
			frames: []sentFrame{{client, otherPort, listGroups}, {otherPort, client, noGroups}},
			want:   []string{"ListGroupsRequest v0", "ListGroupsResponse v0"},
		},
		"rejected version of ApiVersions": {
			frames: []sentFrame{{client, broker, apiVersions}, {broker, client, rejection}},
			want:   []string{"ApiVersionsRequest v4", "ApiVersionsResponse v0"},
		},
		"one client port, two hosts": {
			frames: []sentFrame{
				{client, broker, apiVersions},
				{client, otherBroker, listGroups},
				{broker, client, noAPIs},
				{otherBroker, client, noGroups},
			},
			want: twoCalls,
		},
		"one client port, two ports of a host": {
			frames: []sentFrame{
				{client, broker, apiVersions},
				{client, otherPort, listGroups},
				{broker, client, noAPIs},
				{otherPort, client, noGroups},
			},
			want: twoCalls,
		},
	} {
		t.Run(name, func(t *testing.T) {
			out := tshark(t, writeFrames(t, test.frames), "-X", "lua_script:"+filepath.Join(dir, "kafka.lua"),
				"-d", "tcp.port==9092,kgen_kafka", "-d", "tcp.port==19092,kgen_kafka",
				"-T", "fields", "-e", "kgen_kafka.api", "-e", "kgen_kafka.error")

			var got []string
			for line := range strings.Lines(out) {
				got = append(got, strings.TrimSpace(line))
			}
			if d := cmp.Diff(test.want, got); d != "" {
				t.Errorf("messages and errors (-want +got):\n%s", d)
			}
		})
	}
}
