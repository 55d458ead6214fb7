package inspectcmd

import (
	"bytes"
	"encoding/binary"
	"io"
	"net"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/cmd/internal/base"
	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/inspect/tap"
	"github.com/kgen-go/kgen/internal/testing/hextest"
	"github.com/kgen-go/kgen/kwire/records"
)

// fetchResponse returns the body of a response in version 4, with one batch in each partition.
func fetchResponse(t *testing.T, partitions int) []byte {
	t.Helper()
	batch, err := records.Build(nil, records.Record{Value: []byte("v")})
	if err != nil {
		t.Fatal(err)
	}
	partition := slices.Concat(make([]byte, 26), withSize(batch))
	start := binary.BigEndian.AppendUint32(hextest.Bytes(t, "00000000 00000001 000174"), uint32(partitions))
	return append(start, bytes.Repeat(partition, partitions)...)
}

func withSize(data []byte) []byte {
	return append(binary.BigEndian.AppendUint32(nil, uint32(len(data))), data...)
}

// fetchCapture returns a capture with a Fetch call for each body of a response.
func fetchCapture(t *testing.T, responses ...[]byte) []byte {
	t.Helper()
	var file bytes.Buffer
	w := tap.NewPacketWriter(&file)
	w.Connect(1, &net.TCPAddr{IP: net.IPv4(10, 0, 0, 1), Port: 4000}, &net.TCPAddr{IP: net.IPv4(10, 0, 0, 2), Port: 9092})

	apiAndVersion := hextest.Bytes(t, "0001 0004")
	request := hextest.Bytes(t, "0003617070 ffffffff 000001f4 00000001 00100000 00 00000000")
	for i, response := range responses {
		id, at := binary.BigEndian.AppendUint32(nil, uint32(i)), time.Unix(int64(i+1), 0)
		w.Sent(1, true, withSize(slices.Concat(apiAndVersion, id, request)), at)
		w.Sent(1, false, withSize(slices.Concat(id, response)), at)
	}

	w.Close(1)
	if err := w.Flush(); err != nil {
		t.Fatal(err)
	}
	return file.Bytes()
}

// listCapture runs decode -pcap with the given flags.
func listCapture(t *testing.T, catalog *layout.Catalog, file []byte, std base.Stdio, flags ...string) error {
	t.Helper()
	opts := &decodeOptions{}
	if err := base.Parse("decode", opts, flags); err != nil {
		t.Fatal(err)
	}
	return printCapture(opts, catalog, std, bytes.NewReader(file))
}

func TestListingHasTheLinesAndFaultsOfTheTrees(t *testing.T) {
	whole := fetchResponse(t, 2)
	responses := [][]byte{whole}
	for at := range whole {
		damaged := slices.Clone(whole)
		damaged[at] ^= 0x55
		responses = append(responses, damaged, whole[:at])
	}
	catalog, file := builtIn(t), fetchCapture(t, responses...)
	list := func(flags ...string) (calls, faults []string, err error) {
		var stdout, stderr strings.Builder
		err = listCapture(t, catalog, file, base.Stdio{Out: &stdout, Err: &stderr}, flags...)
		isTree := func(line string) bool { return !strings.Contains(line, " -> 10.0.0.2:9092 ") }
		return slices.DeleteFunc(slices.Collect(strings.Lines(stdout.String())), isTree),
			slices.Collect(strings.Lines(stderr.String())), err
	}

	wantCalls, wantFaults, wantErr := list("-v")
	calls, faults, err := list()

	if len(calls) != len(responses) || len(faults) < len(whole) || err != wantErr {
		t.Errorf("found %d calls, %d faults and the error %v, want %d, at least %d and %v",
			len(calls), len(faults), err, len(responses), len(whole), wantErr)
	}
	if d := cmp.Diff(slices.Concat(wantCalls, wantFaults), slices.Concat(calls, faults)); d != "" {
		t.Errorf("output (-verbose +plain):\n%s", d)
	}
}

// The tree of a partition with one record has over 30 nodes.
func TestListingBuildsNoTrees(t *testing.T) {
	const partitions = 100
	catalog, file := builtIn(t), fetchCapture(t, fetchResponse(t, partitions))

	allocations := testing.AllocsPerRun(1, func() {
		if err := listCapture(t, catalog, file, base.Stdio{Out: io.Discard, Err: io.Discard}); err != nil {
			t.Error(err)
		}
	})

	if got := allocations / partitions; got >= 30 {
		t.Errorf("the listing allocates %.0f times for each partition, want less than 30", got)
	}
}
