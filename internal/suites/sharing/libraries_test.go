package sharing

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/internal/testing/messages"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kframe"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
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
		schema, err := kreflect.Of(m)
		if err != nil {
			return err
		}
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
	if values == 0 {
		t.Error("no field was selected")
	}
}
