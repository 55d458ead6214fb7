package layouts_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/suites/layouts"
)

// The frames must reach every null and every empty array, including those that an outer one hides.
func TestFrames(t *testing.T) {
	all := parse(t, `
ResponseHeader versions=0
	id int16
PaintResponse key=1 versions=0 flexible header0
	walls []struct null
		coats []int8 null
	dry bool
	price int32 tag=5
	clean bool tag=2`)

	// The columns are the size, the header, walls, dry, and the tagged fields.
	want := []string{
		"distinct:   00000013 8112 03 03828300 03848500 01 01 05048617 2737",
		"distinct 2: 00000016 8112 03 03828300 03848500 00 02 020101 05048617 2737",
		"smallest:   00000008 0000 02 020000            00 00",
		"empty:      00000005 0000 01                   00 00",
		"empty 2:    00000007 0000 02 0100              00 00",
		"nulls:      00000005 0000 00                   00 00",
		"nulls 2:    00000007 0000 02 0000              00 00",
	}
	for i, line := range want {
		name, spaced, _ := strings.Cut(line, ":")
		want[i] = name + ":" + strings.ReplaceAll(spaced, " ", "")
	}

	frames, err := layouts.Frames(all, all[1], 0)
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, f := range frames {
		got = append(got, fmt.Sprintf("%s:%x", f.Name, f.Bytes))
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("frames (-want +got):\n%s", diff)
	}
}

func TestFramesWithoutHeader(t *testing.T) {
	all := parse(t, "RequestHeader versions=1\nPaintRequest key=1 versions=0-1 header1=0")

	_, err := layouts.Frames(all, all[1], 1)
	if want := "PaintRequest v1 has no documented RequestHeader"; err == nil || err.Error() != want {
		t.Errorf("Frames() = %v, want %q", err, want)
	}
}
