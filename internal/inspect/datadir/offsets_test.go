package datadir_test

import (
	"testing"

	"github.com/kgen-go/kgen/internal/inspect/datadir"
	"github.com/kgen-go/kgen/internal/testing/hextest"
)

func TestRecognizeSegmentWithLargeOffsets(t *testing.T) {
	const (
		// A batch without records at offset 2^32+7, in two parts.
		start = "0000000100000007 00000031 ffffffff 02 3830a8fa 0000 00000000"
		end   = "ffffffffffffffff ffffffffffffffff ffffffffffffffff ffff ffffffff 00000000"

		// A Metadata request without a client ID, which begins like a message in format 0.
		request = "00000011 0003 0001 00000064 ffff 00000001 000174"
	)
	for name, test := range map[string]struct {
		file, digits string
		want         datadir.Kind
	}{
		"named for its first offset":   {"00000000004294967303.log", start, datadir.Segment},
		"compacted since before 2^32":  {"00000000004294967000.log.deleted", start, datadir.Segment},
		"renamed":                      {"copy.log", start + end, datadir.Segment},
		"on standard input":            {"", start + end, datadir.Segment},
		"renamed, without whole batch": {"1.log", start, datadir.Unknown},
		"renamed, with wrong checksum": {"1.log", start + "00" + end, datadir.Unknown},
		"request under a large name":   {"00000000004294967303.log", "0000000a 0010 0000 00000007 ffff", datadir.Unknown},
		"request named for a date":     {"20260101120000.log", request, datadir.Unknown},
		"request named for a time":     {"1767268800000-client.log", request, datadir.Unknown},
	} {
		if got := datadir.Recognize(test.file, hextest.Bytes(t, test.digits)); got != test.want {
			t.Errorf("%s: found %q, want %q", name, got, test.want)
		}
	}
}
