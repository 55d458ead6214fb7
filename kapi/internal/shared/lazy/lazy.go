// Package lazy computes values on first use. It touches only those values, and knows nothing of Kafka.
package lazy

import "sync"

// A Value holds a value that is computed on first use.
//
// Package variables use it instead of [sync.OnceValue]. A call to OnceValue runs
// during initialization, so the linker keeps its argument in every program, along
// with all messages that the argument refers to.
type Value[T any] struct {
	once  sync.Once
	value T
}

func (l *Value[T]) Get(compute func() T) T {
	l.once.Do(func() { l.value = compute() })
	return l.value
}
