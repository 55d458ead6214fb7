package sharing

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/internal/testing/messages"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kframe"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

// The response may share strings and bytes with the request, but no list.
func TestResponsesAreIndependentOfRequests(t *testing.T) {
	fills := []func(resp, req kwire.Message, version int16){
		kreflect.Outline,
		func(resp, req kwire.Message, _ int16) { kreflect.OutlineAll(resp, req) },
		func(resp, req kwire.Message, v int16) { kreflect.Fail(resp, req, v, kerror.InvalidRequest) },
		func(resp, req kwire.Message, v int16) { kreflect.ErrorResponse(resp, req, v, kerror.InvalidRequest) },
	}
	forSamples(t, func(s sample) error {
		api, isRequest := strings.CutSuffix(s.name, "Request")
		if !isRequest {
			return nil
		}
		for i, fill := range fills {
			req, resp, other := s.decode(s.input(), nil, 0), messages.New(api+"Response"), messages.New(api+"Response")
			fill(resp, req, s.version)
			fill(other, s.decode(s.input(), nil, 0), s.version)

			err := unchanged([]any{req, resp}, nil, func() { appendToAll(resp) })
			if err == nil {
				err = unchanged([]any{req, other}, isBytes, func() { overwrite(resp) })
			}
			if err != nil {
				return fmt.Errorf("function %d: %w", i, err)
			}
		}
		return nil
	})
}

func isBytes(v reflect.Value) bool { return v.Type() == bytesType }

// textPaths returns the paths of the string, bytes and records fields of s.
func textPaths(s *kreflect.Struct, prefix string) (paths []string) {
	for _, f := range s.Fields {
		switch {
		case f.Struct != nil:
			paths = append(paths, textPaths(f.Struct, prefix+f.Name+".")...)
		case f.Kind == kreflect.String, f.Kind == kreflect.Bytes, f.Kind == kreflect.Records:
			paths = append(paths, prefix+f.Name)
		}
	}
	return paths
}

// A []byte from kframe aliases the frame, so a write to it must not affect a later frame, and an append nothing.
func TestSelectedBytes(t *testing.T) {
	selections, values := map[string]*kframe.Selection[[]byte]{}, 0
	forSamples(t, func(s sample) error {
		m := messages.New(s.name)
		schema, _ := kreflect.Of(m)
		var header []byte
		switch info := m.Info(); {
		case info.Kind == kwire.KindRequest:
			header = make([]byte, 9+info.HeaderVersion(s.version))
		case info.Kind == kwire.KindResponse:
			header = make([]byte, 4+info.HeaderVersion(s.version))
		}

		for _, path := range textPaths(schema.Body, "") {
			if selections[s.name+path] == nil {
				selections[s.name+path] = kframe.Must(kframe.Fields[[]byte](m, path))
			}
			read := func() (frame []byte, found [][]byte) {
				frame = slices.Concat(header, s.wire)
				for b, err := range selections[s.name+path].All(kframe.Frame{Message: m, Version: s.version, Content: frame}) {
					if err != nil {
						panic(err)
					}
					found = append(found, b)
				}
				return frame, found
			}

			frame, found := read()
			values += len(found)
			want := snapshot(found, nil)
			err := unchanged([]any{frame, found}, nil, func() { appendToAll(found) })
			if len(found) > 0 {
				invert(found[0])
			}
			if _, again := read(); err == nil {
				err = firstChange(want, snapshot(again, nil))
			}
			if err != nil {
				return fmt.Errorf("%s: %w", path, err)
			}
		}
		return nil
	})
	t.Logf("%d values of %d fields", values, len(selections))
}

// Without a Buffer, records outlast later batches, whatever their format, codec and size.
func TestRecords(t *testing.T) {
	r, count := rand.New(rand.NewPCG(1, 2)), 0
	random := func(most int) []byte {
		b := make([]byte, r.IntN(most+1))
		for i := range b {
			b[i] = byte(r.IntN(4))
		}
		return b
	}

	for magic := range int8(3) {
		for _, codec := range []records.Codec{records.None, records.Gzip, records.Snappy, records.LZ4, records.Zstd} {
			for _, size := range []int{0, 10, 200, 20_000, 1 << 20} {
				if codec == records.Zstd && magic < 2 {
					continue
				}
				var input []byte
				for range 3 {
					recs := make([]records.Record, min(300, 8+(1<<16)/(size+1)))
					for i := range recs {
						recs[i] = records.Record{Offset: int64(i), Timestamp: 1, Key: random(10), Value: random(size)}
						for range r.IntN(3) * r.IntN(12) {
							recs[i].Headers = append(recs[i].Headers, records.Header{Key: string(random(4)), Value: random(10)})
						}
					}
					batch, err := records.Build(&records.BuilderOptions{Codec: codec, MaxBytes: 1 << 30}, recs...)
					if magic < 2 {
						batch, err = records.AppendMessages(nil, magic, codec, 0, recs)
					}
					if err != nil {
						t.Fatal(err)
					}
					input = append(input, batch...)
				}

				read := func(input []byte) (kept []records.Record, sums []string) {
					for rec, err := range records.Iterate(input, nil) {
						if err != nil {
							t.Fatal(err)
						}
						kept, sums = append(kept, rec), append(sums, describe(rec))
					}
					return kept, sums
				}
				original := bytes.Clone(input)
				kept, want := read(input)
				appendToAll(kept)
				other, _ := read(bytes.Clone(input))
				overwrite(other)

				count += len(kept)
				for i, rec := range kept {
					if describe(rec) != want[i] || i == 0 && !bytes.Equal(input, original) {
						t.Fatalf("magic %d, %v, %d bytes: record %d or the input has changed", magic, codec, size, i)
					}
				}
			}
		}
	}
	t.Logf("%d records", count)
}

func describe(rec records.Record) string {
	return fmt.Sprintf("%s|%s|%v", rec.Key, rec.Value, rec.Headers)
}
