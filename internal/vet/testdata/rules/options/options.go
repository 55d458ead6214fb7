// Package options knows nothing about messages, so vet does not look into its functions.
package options

// Apply calls each option on v.
func Apply[T any](v *T, options ...func(*T)) *T {
	for _, option := range options {
		option(v)
	}
	return v
}
