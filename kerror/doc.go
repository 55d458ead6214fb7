// Package kerror defines Kafka's error codes. The ErrorCode fields of generated
// messages have type [Code].
//
// A Code is not a Go error, because [None] means success. [Code.Err] converts
// it to one:
//
//	if err := resp.ErrorCode.Err(); err != nil {
//		return fmt.Errorf("metadata for %s: %w", topic, err)
//	}
//
// Callers can then test for a specific code or extract it from the [Error]:
//
//	if errors.Is(err, kerror.NotCoordinator.Err()) { ... }
//	var e *kerror.Error
//	if errors.As(err, &e) && e.Code.Retriable() { ... }
//
// [Codes] lists Kafka's codes, and [Lookup] finds one by name. [Register] names a
// code that Kafka 4.4 lacks.
//
// The names add 7 KB to a program that prints messages. The longer descriptions
// are linked only if it calls [Code.Meaning].
//
// Kafka and Apache Kafka are trademarks of the Apache Software Foundation,
// which has neither created nor endorsed this package.
package kerror

//go:generate go run ./internal/generate
