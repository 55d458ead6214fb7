package kapi

import (
	"iter"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
)

// A handlerTable has the handlers of a server at their API keys, taken as unsigned. It is not a map, because
// a server consults it several times for each request.
type handlerTable []*handler

// noHandler stands for an API that a server does not serve. It is never modified.
var noHandler handler

func (t handlerTable) has(key kafka.Key) bool { return t.of(key) != &noHandler }

// of returns the handler for an API, or one with zero values.
func (t handlerTable) of(key kafka.Key) *handler {
	if i := int(uint16(key)); i < len(t) && t[i] != nil {
		return t[i]
	}
	return &noHandler
}

func (t *handlerTable) set(key kafka.Key, h *handler) {
	for len(*t) <= int(uint16(key)) {
		*t = append(*t, nil)
	}
	(*t)[uint16(key)] = h
}

func (t handlerTable) all() iter.Seq2[kafka.Key, *handler] {
	return func(yield func(kafka.Key, *handler) bool) {
		for key, h := range t {
			if h != nil && !yield(kafka.Key(key), h) {
				return
			}
		}
	}
}

// Handler implements policy.Handlers.
func (t *handlerTable) Handler(key kafka.Key) (req kwire.Message, isHandled bool) {
	h := t.of(key)
	return h.req, h.serve != nil
}
