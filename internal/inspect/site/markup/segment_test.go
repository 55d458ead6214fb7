package markup_test

import (
	"bytes"
	"compress/gzip"
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"html"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/internal/inspect/site/markup"
	"github.com/kgen-go/kgen/kwire/records"
)

var problemParagraph = regexp.MustCompile(`<p class="problem">(.*)</p>`)

// segmentProblems returns the page for a segment, and the problems in it.
func segmentProblems(segment []byte) (page string, problems []string) {
	a := markup.Explain(catalog(), &markup.Question{Name: "00000000000000000000.log", Data: segment, Version: -1})
	for _, match := range problemParagraph.FindAllStringSubmatch(a.HTML, -1) {
		problems = append(problems, html.UnescapeString(match[1]))
	}
	return a.HTML, problems
}

func TestEachFaultOfASegmentIsReportedOnce(t *testing.T) {
	good := batch(t) // 69 bytes
	changed := func(at int, b byte) []byte { return slices.Replace(slices.Clone(good), at, at+1, b) }
	long, wrongSum, wrongMagic := changed(9, 0x20), changed(67, 'w'), changed(16, 7)
	miscounted := changed(60, 2)
	binary.BigEndian.PutUint32(miscounted[17:], crc32.Checksum(miscounted[21:], crc32.MakeTable(crc32.Castagnoli)))
	zeros, many := make([]byte, 64), bytes.Repeat(good, 2000) // more than the page shows

	for name, test := range map[string]struct {
		segment [][]byte
		want    []string // a regular expression for the start of each problem
	}{
		"intact":                  {[][]byte{good, good, zeros}, nil},
		"torn write":              {[][]byte{good, good[:66]}, []string{"at byte 69: the segment ends within a batch"}},
		"length before zeros":     {[][]byte{good, long, zeros}, []string{"at byte 69: invalid batch size 2097221"}},
		"length before a batch":   {[][]byte{good, long, good}, []string{"at byte 69: invalid batch size 2097221"}},
		"length of the first":     {[][]byte{long, good}, []string{"at byte 0: invalid batch size 2097221"}},
		"zeros between batches":   {[][]byte{good, zeros, good}, []string{"at byte 69: 64 bytes of zeros"}},
		"checksum":                {[][]byte{good, wrongSum, good}, []string{"batch at byte 69: .*checksum"}},
		"records":                 {[][]byte{good, miscounted, good}, []string{"batch at byte 69: "}},
		"torn write of many":      {[][]byte{many, good[:66]}, []string{"at byte 138000: the segment ends within"}},
		"checksum after many":     {[][]byte{many, wrongSum}, []string{"batch at byte 138000: .*checksum"}},
		"checksum after zeros":    {[][]byte{good, zeros, good, wrongSum}, []string{"at byte 69: 64", "batch at byte 202: "}},
		"after an unknown format": {[][]byte{good, wrongMagic, miscounted}, []string{"batch at byte 69: ", "batch at byte 138: "}},
	} {
		t.Run(name, func(t *testing.T) {
			page, got := segmentProblems(slices.Concat(test.segment...))

			matches := func(problem, want string) bool { return regexp.MustCompile("^" + want).MatchString(problem) }
			if page == "" || !slices.EqualFunc(got, test.want, matches) {
				t.Errorf("the page has %d bytes and the problems %q, want %q", len(page), got, test.want)
			}
			if strings.Contains(page, "truncated") {
				t.Error("the tree calls a batch truncated, which is harmless in a Fetch response")
			}
		})
	}
}

func TestFaultInRecordsHasTheOffsetOfTheTree(t *testing.T) {
	first, err := records.Build(nil, records.Record{Value: []byte("7 bytes")}) // 75 bytes
	if err != nil {
		t.Fatal(err)
	}
	const header = 61
	plain := batch(t) // its record has 8 bytes
	var zipped bytes.Buffer
	w := gzip.NewWriter(&zipped)
	w.Write(plain[header:])
	w.Close()

	for name, test := range map[string]struct {
		codec   records.Codec
		records []byte
		want    int
	}{
		"in the file":           {records.None, plain[header:], 75 + header + 8},
		"in decompressed bytes": {records.Gzip, zipped.Bytes(), 8},
	} {
		t.Run(name, func(t *testing.T) {
			second := slices.Concat(plain[:header], test.records)
			binary.BigEndian.PutUint32(second[8:], uint32(len(second)-12))
			second[22], second[60] = byte(test.codec), 3 // it claims three records, but has one
			binary.BigEndian.PutUint32(second[17:], crc32.Checksum(second[21:], crc32.MakeTable(crc32.Castagnoli)))

			page, problems := segmentProblems(slices.Concat(first, second))

			const reason = "want 1 byte, have 0"
			want := fmt.Sprintf("at byte 0x%04x: %s", test.want, reason)
			if len(problems) != 1 || !strings.HasPrefix(problems[0], "batch at byte 75: ") || !strings.HasSuffix(problems[0], want) {
				t.Errorf("the page has the problems %q, want %q for the batch at byte 75", problems, want)
			}
			if inTree := fmt.Sprintf("<strong>at 0x%x: %s</strong>", test.want, reason); !strings.Contains(page, inTree) {
				t.Errorf("the tree lacks %s", inTree)
			}
		})
	}
}

func TestFaultsOfASegmentAreLimited(t *testing.T) {
	corrupt := slices.Replace(batch(t), 67, 68, 'w')

	page, problems := segmentProblems(slices.Concat(batch(t), bytes.Repeat(corrupt, 101)))

	if want := fmt.Sprintf("Only the first %d of 101 faults", len(problems)); len(problems) != 100 || !strings.Contains(page, want) {
		t.Errorf("the page has %d problems, want 100 and the remark %q", len(problems), want)
	}
}
