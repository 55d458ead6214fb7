package layouts_test

import (
	"bytes"
	_ "embed"
	"errors"
	"fmt"
	"reflect"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/suites/layouts"
	"github.com/kgen-go/kgen/kwire"
)

//go:embed layouts.txt
var stored string

// Generated code must encode and decode the frames of every documented layout. To run one version:
//
//	go test ./internal/suites/layouts -run 'TestDocumentedLayouts/^FetchRequest/v12'
func TestDocumentedLayouts(t *testing.T) {
	all := parse(t, stored)
	for _, m := range all {
		if m.Key == layouts.None {
			continue // a header, which is checked as a part of the frames
		}

		t.Run(m.Name, func(t *testing.T) {
			for version := m.Versions.From; version < m.Versions.Below; version++ {
				t.Run(fmt.Sprint("v", version), func(t *testing.T) {
					if err := checkLayout(all, m, version); err != nil {
						t.Error(err)
					}
				})
			}
		})
	}
}

func parse(t *testing.T, text string) []*layouts.Message {
	t.Helper()
	all, err := layouts.Parse(text)
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// checkLayout returns the problems with the first frame that has any. Later frames would repeat them.
func checkLayout(all []*layouts.Message, m *layouts.Message, version int) error {
	if kafka.NewMessage(m.Name) == nil {
		return errors.New("gen/kafka lacks the message")
	}
	frames, err := layouts.Frames(all, m, version)
	if err != nil {
		return err
	}

	for _, frame := range frames {
		c := check{frame: frame, name: m.Name, version: int16(version)}
		err := errors.Join(
			label("header", c.header(m.Key)),
			label("encoding", c.lackingFields()),
			label("encoding", c.encoding()),
			label("decoding", c.decoding()),
		)
		if err != nil {
			return fmt.Errorf("frame %q:\n%w", frame.Name, err)
		}
	}
	return nil
}

func label(stage string, err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("%s: %w", stage, err)
}

// A check compares generated code with one frame.
type check struct {
	frame   *layouts.Frame
	name    string
	version int16
}

// sizeLength is the length of the size that starts a frame.
const sizeLength = 4

// header checks what Info says about the header.
func (c check) header(key int) error {
	info := kafka.NewMessage(c.name).Info()
	if int(info.APIKey) != key {
		return fmt.Errorf("Info has API key %d, want %d", info.APIKey, key)
	}
	if got := info.HeaderVersion(c.version); int(got) != c.frame.HeaderVersion {
		return fmt.Errorf("Info has header version %d, want %d", got, c.frame.HeaderVersion)
	}
	return nil
}

// encoding checks that a message with the values of the frame encodes to its bytes.
func (c check) encoding() error {
	body := kafka.NewMessage(c.name)
	if _, err := fill(body, c.frame.Body); err != nil {
		return err
	}
	got, err := c.encode(body)
	if err != nil {
		return err
	}

	want := c.frame.Bytes
	if bytes.Equal(got, want) {
		return nil
	}
	lengths := ""
	if len(got) != len(want) {
		lengths = fmt.Sprintf("the frame has %d bytes, want %d; ", len(got), len(want))
	}

	// A wrong size is the first difference whenever the lengths differ, but rarely the cause.
	for _, part := range c.frame.Parts[1:] {
		gotPart, wantPart := got[min(part.Start, len(got)):min(part.End, len(got))], want[part.Start:part.End]
		if !bytes.Equal(gotPart, wantPart) {
			return fmt.Errorf("%s%s at offset %d is [% x], want [% x]", lengths, part.Name, part.Start, gotPart, wantPart)
		}
	}
	if len(got) > len(want) {
		return fmt.Errorf("%s[% x] follows the last field, at offset %d", lengths, got[len(want):], len(want))
	}
	return fmt.Errorf("size at offset 0 is [% x], want [% x]", got[:sizeLength], want[:sizeLength])
}

// lackingFields checks that a field that the version lacks cannot change the bytes. If one is
// encoded, the other checks notice that too, but can only name the field that it displaces.
func (c check) lackingFields() error {
	body := kafka.NewMessage(c.name)
	lacking, err := fill(body, c.frame.Body)
	if err != nil {
		return nil // reported by encoding
	}
	before, err := c.encode(body)
	if err != nil {
		return nil // likewise
	}

	for _, field := range lacking {
		saved := reflect.ValueOf(field.value.Interface())
		change(field.value)
		after, err := c.encode(body)
		field.value.Set(saved)

		if errors.Is(err, kwire.ErrFieldNotInVersion) || bytes.Equal(before, after) {
			continue
		}
		if err != nil {
			return fmt.Errorf("%s is not in this version, but setting it fails with: %w", field.path, err)
		}
		offset := sizeLength
		for offset < min(len(before), len(after)) && before[offset] == after[offset] {
			offset++
		}
		return fmt.Errorf("%s is not in this version, but changes the byte at offset %d", field.path, offset)
	}
	return nil
}

// encode returns a frame with body and the documented header.
func (c check) encode(body kwire.Message) ([]byte, error) {
	if body.Info().Kind == kwire.KindResponse {
		var header kafka.ResponseHeader
		if _, err := fill(&header, c.frame.Header); err != nil {
			return nil, err
		}
		return kafka.AppendResponse(nil, header.CorrelationId, body, c.version)
	}

	var header kafka.RequestHeader
	if _, err := fill(&header, c.frame.Header); err != nil {
		return nil, err
	}
	if !header.ClientId.Valid {
		return kafka.AppendRequestHeader(nil, &header, body, c.version)
	}
	return kafka.AppendRequest(nil, header.CorrelationId, header.ClientId.Value, body, c.version)
}

// decoding checks that the bytes of the frame decode to its values.
func (c check) decoding() error {
	header, body, err := c.decode()
	if body == nil {
		return err
	}

	// A decoder often fails long after its mistake, so look for that in what it has decoded.
	wrong := compare(header, c.frame.Header)
	if wrong == nil {
		wrong = compare(body, c.frame.Body)
	}
	return errors.Join(wrong, label("decoder's error", err))
}

// decode returns a nil body if it could not decode the header.
func (c check) decode() (header, body kwire.Message, err error) {
	content := c.frame.Bytes[sizeLength:]
	body = kafka.NewMessage(c.name)
	if body.Info().Kind == kwire.KindRequest {
		return kafka.DecodeRequest(content)
	}

	responseHeader, err := kafka.DecodeResponse(content, body, c.version)
	if responseHeader == nil {
		return nil, nil, err
	}
	return responseHeader, body, err
}
