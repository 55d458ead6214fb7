// Package sharing checks, for random values of every message and version, that a decoded value
// shares memory only where the manual says so: its []byte fields alias the input.
package sharing

import (
	"bytes"
	"fmt"
	"hash/crc32"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"github.com/kgen-go/kgen/internal/testing/messages"
	"github.com/kgen-go/kgen/internal/testing/randomvalue"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

const valuesPerVersion = 10

// A sample is a random message in its encoded form.
type sample struct {
	name    string
	version int16
	wire    []byte
}

// forSamples runs test on all samples, and reports the first failure of each message.
func forSamples(t *testing.T, test func(s sample) error) {
	schemas, err := messages.Schemas()
	if err != nil {
		t.Fatal(err)
	}

	samples, failures := 0, 0
	for _, schema := range schemas {
		r := rand.New(rand.NewPCG(1, uint64(crc32.ChecksumIEEE([]byte(schema.Name)))))
		isReported := false
		for version := schema.Valid.Low; version <= schema.Valid.High; version++ {
			for range valuesPerVersion {
				m := messages.New(schema.Name)
				randomvalue.Fill(r, m, schema, version)
				wire, err := m.Encode(nil, version)
				if err == nil {
					err = test(sample{schema.Name, version, wire})
				}

				samples++
				if err != nil {
					failures++
					if !isReported {
						t.Errorf("%s v%d: %v", schema.Name, version, err)
					}
					isReported = true
				}
			}
		}
	}
	t.Logf("%d of %d samples of %d messages failed", failures, samples, len(schemas))
}

// input returns a new copy of the sample, with spare capacity that an append would reach.
func (s sample) input() []byte { return append(make([]byte, 0, len(s.wire)+16), s.wire...) }

func (s sample) decode(input []byte, arena *kwire.Arena, flags kwire.DecodeFlags) kwire.Message {
	m := messages.New(s.name)
	if err := m.DecodeIn(arena, input, s.version, flags); err != nil {
		panic(err)
	}
	return m
}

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
		encoded, _ := m.Encode(nil, s.version)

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

var bytesType = reflect.TypeFor[[]byte]()

// tagData is the content of an unknown tagged field. Unlike a []byte, it may not alias the input.
type tagData []byte

// walk calls visit for v and all that it refers to, the inner parts first.
func walk(v reflect.Value, path string, visit func(v reflect.Value, path string)) {
	switch kind := v.Kind(); {
	case v.Type() == reflect.TypeFor[kwire.Tags]():
		for number, data := range v.Interface().(kwire.Tags).All() {
			visit(reflect.ValueOf(tagData(data)), fmt.Sprintf("%s[%d]", path, number))
		}
		return
	case (kind == reflect.Pointer || kind == reflect.Interface) && !v.IsNil():
		walk(v.Elem(), path, visit)
	case kind == reflect.Struct:
		for field, value := range v.Fields() {
			walk(value, path+"."+field.Name, visit)
		}
	case kind == reflect.Slice && v.Type() != bytesType:
		for i := range v.Len() {
			walk(v.Index(i), fmt.Sprintf("%s[%d]", path, i), visit)
		}
	}
	visit(v, path)
}

// snapshot returns a line for each value in root, unless skip is true for it.
func snapshot(root any, skip func(reflect.Value) bool) (lines []string) {
	walk(reflect.ValueOf(root), "", func(v reflect.Value, path string) {
		switch kind := v.Kind(); {
		case skip != nil && skip(v), kind == reflect.Struct, kind == reflect.Interface:
		case kind == reflect.Pointer, kind == reflect.Slice && v.Type().Elem().Kind() != reflect.Uint8:
			lines = append(lines, fmt.Sprintf("%s is nil: %t", path, v.IsNil()))
		default:
			lines = append(lines, fmt.Sprintf("%s = %v", path, v))
		}
	})
	return lines
}

// unchanged returns an error if f changes a value in root, other than those for which mayChange is true.
func unchanged(root any, mayChange func(reflect.Value) bool, f func()) error {
	before := snapshot(root, mayChange)
	f()
	return firstChange(before, snapshot(root, mayChange))
}

func firstChange(before, after []string) error {
	if slices.Equal(before, after) {
		return nil
	}
	for i := range min(len(before), len(after)) {
		if before[i] != after[i] {
			return fmt.Errorf("%.100s has become %.100s", before[i], after[i])
		}
	}
	return fmt.Errorf("%d values have become %d", len(before), len(after))
}

func invert(b []byte) {
	for i := range b {
		b[i] ^= 0xff
	}
}

// appendToAll appends to each slice in root until it is full, and drops the results.
func appendToAll(root any) {
	walk(reflect.ValueOf(root), "", func(v reflect.Value, _ string) {
		for v.Kind() == reflect.Slice && v.Len() < v.Cap() {
			v = reflect.Append(v, reflect.Zero(v.Type().Elem()))
			overwrite(v.Index(v.Len() - 1).Addr().Interface())
		}
	})
}

// overwrite changes all the memory that a program can write to through root.
func overwrite(root any) {
	walk(reflect.ValueOf(root), "", func(v reflect.Value, _ string) {
		switch kind := v.Kind(); {
		case kind == reflect.Slice && v.Type().Elem().Kind() == reflect.Uint8:
			invert(v.Bytes())
		case !v.CanSet(), kind == reflect.Struct:
		case v.CanInt():
			v.SetInt(^v.Int())
		case v.CanUint():
			v.SetUint(^v.Uint())
		case kind == reflect.Bool:
			v.SetBool(!v.Bool())
		case kind == reflect.String:
			v.SetString("changed")
		default:
			v.SetZero()
		}
	})
}
