package kapi

import (
	"maps"
	"math"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
)

func TestHandlerTableHoldsAnyKeyThatASchemaAllows(t *testing.T) {
	want := map[kafka.Key]*handler{0: {}, 1000: {}, math.MaxInt16: {}, -1: {}, math.MinInt16: {}}
	var table handlerTable
	for key, h := range want {
		if table.has(key) {
			t.Errorf("the table has %d before it is set", key)
		}
		table.set(key, h)
	}

	if got := maps.Collect(table.all()); !maps.Equal(got, want) {
		t.Errorf("all() = %v, want %v", got, want)
	}
	for key, h := range want {
		if !table.has(key) || table.of(key) != h {
			t.Errorf("the table has lost %d", key)
		}
	}
}
