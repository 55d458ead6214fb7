package byaddress

import (
	"reflect"
	"testing"
)

func TestCacheKeepsTheFirstValueOfEachType(t *testing.T) {
	var c Cache[int]
	var pointers []any
	for n := range 4 * len(c.recent) { // so that types share slots
		pointers = append(pointers, reflect.New(reflect.ArrayOf(n, reflect.TypeFor[byte]())).Interface())
	}

	for n, p := range pointers {
		if _, found := c.Load(p); found {
			t.Fatalf("Load(%T) finds a value before Add", p)
		}
		if first, second := c.Add(p, n), c.Add(p, -1); first != n || second != n {
			t.Errorf("Add(%T) = %d and then %d, want %d", p, first, second, n)
		}
		c.Load(p)
	}

	for n, p := range pointers {
		if got, found := c.Load(p); !found || got != n {
			t.Errorf("Load(%T) = %d, %t, want %d", p, got, found, n)
		}
	}
}
