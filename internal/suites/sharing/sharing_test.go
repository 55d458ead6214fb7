package sharing

import (
	"bytes"
	"fmt"
	"reflect"
	"testing"

	"github.com/kgen-go/kgen/internal/testing/messages"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// inEachMode calls test with and without an arena, and with each flag.
func inEachMode(t *testing.T, test func(s sample, arena *kwire.Arena, flags kwire.DecodeFlags) error) {
	used := new(kwire.Arena)
	forSamples(t, func(s sample) error {
		for _, arena := range []*kwire.Arena{nil, used} {
			for _, flags := range []kwire.DecodeFlags{0, kwire.Lenient, kwire.AliasStrings} {
				used.Reset()
				if err := test(s, arena, flags); err != nil {
					return fmt.Errorf("flags %d, arena %t: %w", flags, arena != nil, err)
				}
			}
		}
		return nil
	})
}

func TestOnlyBytesFieldsChangeWithTheInput(t *testing.T) {
	inEachMode(t, func(s sample, arena *kwire.Arena, flags kwire.DecodeFlags) error {
		input := s.input()
		m := s.decode(input, arena, flags)
		mayChange := func(v reflect.Value) bool {
			return v.Type() == bytesType || v.Kind() == reflect.String && flags == kwire.AliasStrings
		}
		return unchanged(m, mayChange, func() { invert(input) })
	})
}

func TestAppendChangesNothing(t *testing.T) {
	inEachMode(t, func(s sample, arena *kwire.Arena, flags kwire.DecodeFlags) error {
		input := s.input()
		m, next := s.decode(input, arena, flags), s.decode(s.input(), arena, flags)
		return unchanged([]any{m, next, input[:cap(input)]}, nil, func() { appendToAll(m) })
	})
}

// Writing to a message must change neither another one, nor a default, nor a string.
func TestMessagesAreIndependent(t *testing.T) {
	inEachMode(t, func(s sample, arena *kwire.Arena, flags kwire.DecodeFlags) error {
		m, other := s.decode(s.input(), arena, flags), s.decode(s.input(), arena, flags)
		fresh, defaults := messages.New(s.name), snapshot(messages.New(s.name), nil)
		var texts []string
		walk(reflect.ValueOf(m), "", func(v reflect.Value, _ string) {
			if v.Kind() == reflect.String {
				texts = append(texts, v.String())
			}
		})

		err := unchanged([]any{other, texts}, nil, func() { overwrite(m); overwrite(fresh) })
		if err != nil {
			return err
		}
		if again, _ := s.decode(s.input(), nil, 0).Encode(nil, s.version); !bytes.Equal(again, s.wire) {
			return fmt.Errorf("the next message encodes to %x, want %x", again, s.wire)
		}
		return firstChange(defaults, snapshot(messages.New(s.name), nil))
	})
}

func TestErrorsDoNotChangeWithTheInput(t *testing.T) {
	forSamples(t, func(s sample) error {
		for at := 0; at < len(s.wire); at += 1 + len(s.wire)/16 {
			damaged := s.input()
			damaged[at] ^= 0x81
			for _, input := range [][]byte{s.input()[:at], damaged} {
				if err := messages.New(s.name).DecodeWith(input, s.version, kwire.AliasStrings); err != nil {
					before := bytes.Clone([]byte(err.Error()))
					if invert(input); err.Error() != string(before) {
						return fmt.Errorf("the error %q has become %q", before, err)
					}
				}
			}
		}
		return nil
	})
}

func TestCopiesAreIndependent(t *testing.T) {
	forSamples(t, func(s sample) error {
		input := s.input()
		m := s.decode(input, nil, kwire.AliasStrings)
		text, err := kreflect.AppendJSON(nil, m, s.version)
		if err != nil {
			return err
		}
		parsed := messages.New(s.name)
		if err := kreflect.ParseJSON(parsed, text, s.version); err != nil {
			return err
		}
		encoded, err := m.Encode(nil, s.version)
		if err != nil {
			return err
		}

		clone := kreflect.Clone(m)
		return unchanged([]any{clone, parsed, encoded}, nil, func() {
			appendToAll(clone)
			appendToAll(parsed)
			invert(input)
			invert(text)
			overwrite(m)
			m.Encode(nil, s.version)
		})
	})
}
