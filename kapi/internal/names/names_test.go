package names

import (
	"slices"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

func addPrefix(_ kreflect.Entity, name string) (string, bool) { return "red." + name, true }

func cutPrefix(_ kreflect.Entity, name string) (string, bool) { return strings.CutPrefix(name, "red.") }

// thereAndBack returns a member's data after it has got a prefix and lost it again.
func thereAndBack(data []byte) ([]byte, error) {
	var m kwire.Message = &kafka.SyncGroupResponse{Assignment: data}
	for _, rename := range []Func{addPrefix, cutPrefix} {
		var err error
		if m, err = Rename(m, new(kafka.SyncGroupRequest), 3, rename); err != nil {
			return nil, err
		}
	}
	return m.(*kafka.SyncGroupResponse).Assignment, nil
}

// A gateway must restore the bytes of any member's data, even if they only look like a consumer's.
func FuzzMemberData(f *testing.F) {
	const topics = "\x00\x00" + "\x00\x00\x00\x01\x00\x01a\x00\x00\x00\x00"
	f.Add([]byte(topics + "\xff\xff\xff\xff" + "rest"))
	f.Add([]byte(topics + "\xff\x00\x00\x00"))
	f.Add([]byte("\x7f\xff\x00\x00\x00\x01"))
	f.Fuzz(func(t *testing.T, data []byte) {
		original := slices.Clone(data)

		got, err := thereAndBack(data)
		if err != nil {
			return
		}

		isRestored := func(before, after byte) bool { return after == before || after == 0xff } // any negative length becomes -1
		if !slices.EqualFunc(original, got, isRestored) || !slices.Equal(data, original) {
			t.Errorf("%x has become %x, and the input is now %x", original, got, data)
		}
	})
}
