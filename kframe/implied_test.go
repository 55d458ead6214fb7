package kframe_test

import (
	"bufio"
	"bytes"
	"slices"
	"testing"
	"testing/iotest"

	"github.com/kgen-go/kgen/internal/testing/hextest"
	"github.com/kgen-go/kgen/kframe"
	"github.com/kgen-go/kgen/kwire"
)

// quota has a nullable, tagged struct whose default is not null.
type quota struct {
	kwire.Message
	Burst *burst
	Level int8
}

type burst struct{ Size, Extra int8 }

func (*quota) Info() kwire.Info { return kwire.Info{Name: "Quota", Kind: kwire.KindData} }
func (q *quota) SetDefaults()   { q.Burst = &burst{Size: 5} }
func (b *burst) SetDefaults()   { b.Size = 5 }

func (*quota) SchemaFacts() string {
	return "\nQuota: Burst Burst 0+ null=0+ tag1=0+; Level int8 0+ tag2=0+\nBurst: Size int8 0+; Extra int8 0+ tag7=0+"
}

// An omitted struct has its defaults, as after Decode. Changing them inserts it.
func TestOmittedStructWithDefaults(t *testing.T) {
	field := func(path string) *kframe.Selection[int8] { return kframe.Must(kframe.Fields[int8](&quota{}, path)) }
	size := field("Burst.Size")
	tagged := kframe.Join(field("Burst.Extra"), field("Level"))

	for _, test := range []struct {
		name      string
		selection *kframe.Selection[int8]
		frame     string // a count, then the tag, size and content of each field
		values    []int8
		set       int8
		want      string
	}{
		{"omitted", size, "00", []int8{5}, 6, "01 0103010600"},
		{"unchanged", size, "00", []int8{5}, 5, "00"},
		{"between unknown tags", size, "02 0001aa 0901bb", []int8{5}, 6, "03 0001aa 0103010600 0901bb"},
		{"after an unknown tag", size, "01 0002aabb", []int8{5}, 6, "02 0002aabb 0103010600"},
		{"null", size, "01 010100", nil, 6, "01 010100"},
		{"reset to the default", size, "01 0103010600", []int8{6}, 5, "00"},
		{"nested tags", tagged, "00", []int8{0, 0}, 9, "02 0106010501070109 020109"},
		{"two insertions at one offset", tagged, "01 0103010600", []int8{0, 0}, 9, "02 0106010601070109 020109"},
	} {
		t.Run(test.name, func(t *testing.T) {
			s, want := test.selection, hextest.Bytes(t, test.want)
			f := kframe.Frame{Message: &quota{}, Content: hextest.Bytes(t, test.frame)}
			if got := all(t, s, f); !slices.Equal(got, test.values) {
				t.Errorf("All = %v, want %v", got, test.values)
			}
			if got, err := streamed(t, s, f, 1); err != nil || !slices.Equal(got, test.values) {
				t.Errorf("Stream = %v, %v, want %v", got, err, test.values)
			}

			set := func(n *int8) { *n = test.set }
			front, rest, err := s.Replace(nil, f, set)
			if got := slices.Concat(front, rest); err != nil || !bytes.Equal(got, want) {
				t.Errorf("Replace = %x, %v, want %x", got, err, want)
			}

			var out bytes.Buffer
			err = s.Copy(&out, bufio.NewReader(iotest.OneByteReader(sized(f.Content))), f.Message, 0, set)
			if err != nil || !bytes.Equal(out.Bytes()[4:], want) {
				t.Errorf("Copy = %x, %v, want the content %x", out.Bytes(), err, want)
			}
		})
	}
}
