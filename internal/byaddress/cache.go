package byaddress

import (
	"sync"
	"sync/atomic"
	"unsafe"
)

// A Cache holds a value for each dynamic type. It is safe for concurrent use, and finds a type that
// was used recently without the hashing of a [sync.Map].
type Cache[V any] struct {
	recent [64]atomic.Pointer[cacheEntry[V]] // by a hash of the type
	all    sync.Map                          // the type word -> *cacheEntry[V]
}

type cacheEntry[V any] struct {
	typ   unsafe.Pointer
	value V
}

// Load returns the value for the type of of.
func (c *Cache[V]) Load(of any) (value V, found bool) {
	typ := wordsOf(of).typ
	slot := &c.recent[uint32(uintptr(typ))*2654435761>>26] // the top six bits of Knuth's hash
	if e := slot.Load(); e != nil && e.typ == typ {
		return e.value, true
	}

	known, found := c.all.Load(typ)
	if !found {
		return value, false
	}
	e := known.(*cacheEntry[V])
	slot.Store(e)
	return e.value, true
}

// Add returns the value for the type of of, which becomes the given one unless it has one.
func (c *Cache[V]) Add(of any, value V) V {
	typ := wordsOf(of).typ
	known, _ := c.all.LoadOrStore(typ, &cacheEntry[V]{typ, value})
	return known.(*cacheEntry[V]).value
}
