package wire

import (
	"math/rand/v2"
	"reflect"
	"testing"

	"github.com/kgen-go/kgen/internal/model/value"
	"github.com/kgen-go/kgen/internal/testing/randomvalue"
	"github.com/kgen-go/kgen/internal/testing/values"
	"github.com/kgen-go/kgen/kwire"
)

// Proxies filter the arrays of a message in place and then decode the next frame
// into it. That leaves stale copies of live elements beyond the length of a slice.
func TestDecodeAfterEditsInPlace(t *testing.T) {
	rounds := 400
	if testing.Short() {
		rounds = 10
	}

	for i, c := range committed(t) {
		t.Run(c.model.Name, func(t *testing.T) {
			r := rand.New(rand.NewPCG(1, uint64(i)))
			valid := c.model.Valid
			m := c.create()

			for round := range rounds {
				version := valid.Low + int16(r.IntN(int(valid.High-valid.Low)+1))
				want := randomvalue.Message(r, c.model, version)
				input, err := value.Append(nil, c.model, want, version)
				if err != nil {
					t.Fatal(err)
				}

				// The second time, every slice grows back within its capacity.
				for range 2 {
					if err := m.Decode(input, version); err != nil {
						t.Fatal(err)
					}
					if diffs := values.Compare(m, want); len(diffs) > 0 {
						t.Fatalf("round %d, v%d: %s", round, version, diffs[0])
					}

					editSlices(r, reflect.ValueOf(m), map[reflect.Type]reflect.Value{})
					if r.IntN(4) == 0 {
						// Truncated input leaves the message partly overwritten.
						_ = m.DecodeWith(input[:r.IntN(len(input)+1)], version, kwire.AliasStrings)
					}
				}
			}
		})
	}
}

// editSlices deletes, reorders, appends or moves elements of the slices in v, at any
// depth. Elements move to the previous slice of the same type.
func editSlices(r *rand.Rand, v reflect.Value, previous map[reflect.Type]reflect.Value) {
	switch v.Kind() {
	case reflect.Pointer:
		editSlices(r, v.Elem(), previous)
	case reflect.Struct:
		for i := range v.NumField() {
			if field := v.Field(i); field.CanSet() {
				editSlices(r, field, previous)
			}
		}
	case reflect.Slice:
		aliasesInput := v.Type().Elem().Kind() == reflect.Uint8
		if aliasesInput || v.Len() == 0 {
			return
		}
		for i := range v.Len() {
			editSlices(r, v.Index(i), previous)
		}

		if to, ok := previous[v.Type()]; ok && r.IntN(4) == 0 {
			to.Set(reflect.Append(to, v.Index(v.Len()-1)))
			v.SetLen(v.Len() - 1)
		} else {
			editSlice(r, v)
		}
		previous[v.Type()] = v
	}
}

func editSlice(r *rand.Rand, s reflect.Value) {
	n := s.Len()
	i := r.IntN(n)
	switch r.IntN(7) {
	case 0: // delete, keeping the order
		s.Set(reflect.AppendSlice(s.Slice(0, i), s.Slice(i+1, n)))
	case 1: // delete by moving the last element
		s.Index(i).Set(s.Index(n - 1))
		s.SetLen(n - 1)
	case 2:
		r.Shuffle(n, reflect.Swapper(s.Interface()))
	case 3:
		s.SetLen(i)
	case 4:
		s.Set(s.Slice(i, n))
	case 5:
		s.Set(reflect.Append(s, reflect.Zero(s.Type().Elem())))
	}
}
