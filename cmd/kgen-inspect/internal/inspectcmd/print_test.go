package inspectcmd

import (
	"bytes"
	"errors"
	"io"
	"net"
	"slices"
	"strings"
	"testing"
	"testing/iotest"
	"time"

	"github.com/kgen-go/kgen/cmd/internal/base"
	"github.com/kgen-go/kgen/internal/inspect/datadir"
	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/inspect/tap"
	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/kwire/records"
)

// heartbeatCapture returns a capture with an unanswered Heartbeat, and then an answered one.
func heartbeatCapture(t *testing.T) []byte {
	t.Helper()
	var file bytes.Buffer
	w := tap.NewPacketWriter(&file)
	host, at := net.IPv4(127, 0, 0, 1), time.Unix(1, 0)

	w.Connect(0, &net.TCPAddr{IP: host, Port: 4000}, &net.TCPAddr{IP: host, Port: 9092})
	w.Sent(0, true, []byte(heartbeatFrame+heartbeatFrame), at)
	w.Sent(0, false, []byte(heartbeatResponseFrame), at)
	w.Close(0)
	if err := w.Flush(); err != nil {
		t.Fatal(err)
	}
	return file.Bytes()
}

// wantLines checks that text has one line for each of want, which contains it.
func wantLines(t *testing.T, text string, want []string) {
	t.Helper()
	if got := slices.Collect(strings.Lines(text)); !slices.EqualFunc(got, want, strings.Contains) {
		t.Errorf("got the lines %q, want lines with %q", got, want)
	}
}

func TestCallsArePrintedBeforeProblems(t *testing.T) {
	file, catalog := heartbeatCapture(t), builtIn(t)
	noResponseHeader := &model.Set{Messages: append(catalog.Messages("Heartbeat"), catalog.Message("RequestHeader"))}

	tests := []struct {
		name    string
		catalog *layout.Catalog
		file    []byte
		want    []string
	}{
		{"note", catalog, file[:len(file)-10], []string{"no response", "answered", "the capture is truncated"}},
		{"error", &layout.Catalog{Sets: []layout.Set{{Set: noResponseHeader}}}, file, []string{"no response"}},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			var terminal strings.Builder
			std := base.Stdio{Out: &terminal, Err: &terminal}

			if err := printCapture(&decodeOptions{}, test.catalog, std, bytes.NewReader(test.file)); err == nil {
				t.Error("printCapture succeeded, want an error")
			}

			wantLines(t, terminal.String(), test.want)
		})
	}
}

func TestBatchesArePrintedBeforeProblems(t *testing.T) {
	batch, err := records.Build(nil, records.Record{Value: []byte("first")})
	if err != nil {
		t.Fatal(err)
	}
	errDisk := errors.New("the disk failed")

	tests := []struct {
		name    string
		rest    io.Reader
		wantErr error
		want    []string
	}{
		{"note", strings.NewReader("x"), base.ErrFound, []string{"batch at 0", "first", "the segment ends"}},
		{"error", iotest.ErrReader(errDisk), errDisk, []string{"batch at 0", "first"}},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			var terminal strings.Builder
			in := &source{kind: datadir.Segment, Reader: io.MultiReader(bytes.NewReader(batch), test.rest)}

			err := decodeFile(&decodeOptions{}, &layout.Catalog{}, base.Stdio{Out: &terminal, Err: &terminal}, in)

			if !errors.Is(err, test.wantErr) {
				t.Errorf("decodeFile returned %v, want %v", err, test.wantErr)
			}
			wantLines(t, terminal.String(), test.want)
		})
	}
}
