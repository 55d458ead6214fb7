package byname

import (
	"reflect"
	"slices"
	"sync/atomic"

	"github.com/kgen-go/kgen/internal/byaddress"
	"github.com/kgen-go/kgen/kwire"
)

// A PerType holds what was found in each type of one message. A program has few such types.
type PerType[L any] struct {
	known atomic.Pointer[[]*typeLayout[L]]
	none  L
}

type typeLayout[L any] struct {
	body   *byaddress.Type
	layout L
}

// Of returns what find says about the struct that m points to. It returns the zero layout, and
// remembers nothing, unless isWanted accepts the type of m.
func (p *PerType[L]) Of(m kwire.Message, isWanted func(kwire.Message) bool, find func(body reflect.Type) L) *L {
	var known []*typeLayout[L]
	if list := p.known.Load(); list != nil {
		known = *list
	}
	for _, k := range known {
		if k.body.IsTargetOf(m) {
			return &k.layout
		}
	}

	t := reflect.TypeOf(m)
	if !isWanted(m) || t.Kind() != reflect.Pointer || t.Elem().Kind() != reflect.Struct {
		return &p.none
	}
	found := &typeLayout[L]{byaddress.TypeOf(t.Elem()), find(t.Elem())}
	grown := append(slices.Clip(known), found)
	p.known.Store(&grown) // a layout that a concurrent call drops is found again
	return &found.layout
}
