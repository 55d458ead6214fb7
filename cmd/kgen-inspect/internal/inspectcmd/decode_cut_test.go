package inspectcmd

import (
	"encoding/binary"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/model/value"
)

// These correlation IDs read as an obsolete and a flexible Produce request, as an unknown version, and as a removed request.
var correlationIDs = []uint32{0, 9, 1234, 7 << 16}

func TestCutResponseIsCalledCutShortFirst(t *testing.T) {
	catalog := builtIn(t)
	tested := 0
	for _, set := range catalog.Sets {
		for _, m := range set.Messages {
			if m.Type != model.Response || m.Valid.Empty() {
				continue
			}
			frame, err := catalog.Encode(m, m.Valid.High, layout.WholeFrame, nil, value.Example(m, m.Valid.High))
			if err != nil {
				t.Fatal(err)
			}

			for i, id := range correlationIDs {
				binary.BigEndian.PutUint32(frame[4:], id)
				for cut := 1; cut <= min(7, len(frame)-8); cut++ {
					if testing.Short() && cut != 2*i+1 {
						continue
					}
					checkCutResponse(t, catalog, m, frame, cut)
					tested++
				}
			}
		}
	}

	if tested == 0 {
		t.Error("found no responses")
	}
	t.Logf("%d inputs", tested)
}

// checkCutResponse decodes the frame of m without its last bytes, both without and with its name.
func checkCutResponse(t *testing.T, catalog *layout.Catalog, m *model.Message, frame []byte, cut int) {
	t.Helper()
	src := frame[:len(frame)-cut]
	want := fmt.Sprintf("the frame may be cut short: by its size, it has %d bytes, but only %d are here", len(frame), len(src))
	named := []string{"-message", m.Name, "-frame"}

	for _, flags := range [][]string{nil, named, slices.Concat(named, []string{"-version", fmt.Sprint(m.Valid.High)})} {
		r := decodeBytes(catalog, src, flags...)

		before, after, found := strings.Cut(r.stderr, want)
		if !found || strings.Contains(before, "-message") || strings.Contains(before, "-version") {
			t.Errorf("%s: decode %v of %x prints %q, want first %q", m.Name, flags, src, r.stderr, want)
		}
		if flags == nil && strings.Count(after, "use -message and its name") != 1 {
			t.Errorf("%s: decode of %x prints %q, want once how to name a response", m.Name, src, r.stderr)
		}
	}
}

func TestOnlyAPlausibleSizeMeansACut(t *testing.T) {
	catalog := builtIn(t)
	for name, test := range map[string]struct {
		hex, flags string
		want       bool
	}{
		"100 MiB":                  {"063ffffc 00000009 00", "", true},
		"one byte more":            {"063ffffd 00000009 00", "", false},
		"frame without its flag":   {"00000014 00000009 00", "-message DeleteGroupsResponse", true},
		"header":                   {"00000014 00000009 00", "-message DeleteGroupsResponse -header", false},
		"body that has a string":   {"0001 67 0000", "-message HeartbeatRequest -version 0", false},
		"message that has no size": {"00000014 00", "-message OffsetCommitValue -version 3", false},
	} {
		t.Run(name, func(t *testing.T) {
			r := decodeBytes(catalog, []byte(test.hex), strings.Fields(test.flags+" -in hex")...)

			if r.status == 0 || strings.Contains(r.stderr, "cut short") != test.want {
				t.Errorf("decode = %+v, want a failure, and advice on a cut: %t", r, test.want)
			}
		})
	}
}
