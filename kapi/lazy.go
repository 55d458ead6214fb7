package kapi

import "sync"

// A lazy holds a value that is computed on first use.
//
// Package variables use it instead of [sync.OnceValue]. A call to OnceValue runs
// during initialization, so the linker keeps its argument in every program, along
// with all messages that the argument refers to.
type lazy[T any] struct {
	once  sync.Once
	value T
}

func (l *lazy[T]) get(compute func() T) T {
	l.once.Do(func() { l.value = compute() })
	return l.value
}
