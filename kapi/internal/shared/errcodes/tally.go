package errcodes

import (
	"reflect"

	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kwire"
)

// A Tally counts results. A failed result counts once, whatever it contains; a successful
// one counts only if it contains no other results.
type Tally struct{ Failed, Succeeded int }

// TallyOf counts the results in resp. It panics if resp has no schema metadata.
func TallyOf(resp kwire.Message) (t Tally) {
	tree := TreeOf(resp)
	if tree.noSchema != nil {
		panic("kapi: " + tree.noSchema.Error())
	}
	t.add(tree, byname.Body(resp))
	return t
}

func (t *Tally) add(l *Tree, v reflect.Value) {
	switch v.Kind() {
	case reflect.Pointer:
		t.add(l, v.Elem())
	case reflect.Slice:
		for i := range v.Len() {
			t.addStruct(l, v.Index(i))
		}
	case reflect.Struct:
		t.addStruct(l, v)
	}
}

func (t *Tally) addStruct(l *Tree, v reflect.Value) {
	for _, index := range l.Codes {
		if v.FieldByIndex(index).Int() != 0 {
			t.Failed++
			return
		}
	}

	before := *t
	for _, n := range l.Nested {
		t.add(n, v.FieldByIndex(n.Index))
	}
	if len(l.Codes) > 0 && *t == before {
		t.Succeeded++
	}
}
