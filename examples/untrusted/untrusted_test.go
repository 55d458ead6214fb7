package untrusted_test

import (
	"bytes"
	"errors"
	"io"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/examples/untrusted"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

// produceFrame returns a Produce request with one record, including the frame's size.
func produceFrame(t *testing.T, codec records.Codec, value []byte) io.Reader {
	t.Helper()
	options := &records.BuilderOptions{ForProduce: true, Codec: codec, MaxBytes: 2*len(value) + 1024}
	batch, err := records.Build(options, records.Record{Value: value})
	if err != nil {
		t.Fatalf("Build: %v", err)
	}

	req := kafka.NewProduceRequest()
	topic := kwire.Add(&req.TopicData)
	kwire.Add(&topic.PartitionData).Records = batch
	frame, err := kafka.AppendRequest(nil, 1, "test", req, 9)
	if err != nil {
		t.Fatalf("AppendRequest: %v", err)
	}
	return bytes.NewReader(frame)
}

func TestPrintValues(t *testing.T) {
	var out strings.Builder
	if err := untrusted.PrintValues(&out, produceFrame(t, records.Snappy, []byte("pear"))); err != nil {
		t.Fatalf("PrintValues: %v", err)
	}
	if got, want := out.String(), "\"pear\"\n"; got != want {
		t.Errorf("PrintValues printed %q, want %q", got, want)
	}
}

func TestPrintValuesRejectsLargeInput(t *testing.T) {
	value := make([]byte, 17<<20)
	for name, test := range map[string]struct {
		codec records.Codec
		want  error
	}{
		"large frame":                  {records.None, kwire.ErrBadLength},
		"small frame with large batch": {records.Snappy, records.ErrSizeLimit},
	} {
		t.Run(name, func(t *testing.T) {
			if err := untrusted.PrintValues(io.Discard, produceFrame(t, test.codec, value)); !errors.Is(err, test.want) {
				t.Errorf("PrintValues: got %v, want %v", err, test.want)
			}
		})
	}
}
