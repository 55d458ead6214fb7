//go:build !go1.28 && !(go1.27 && goexperiment.jsonv2)

package codec

// JSONEncoder lets a standalone package build with a Go that lacks encoding/json/v2.
type JSONEncoder struct{}

// CheckNull is never called by such a Go.
func CheckNull(*JSONEncoder, bool) error { return nil }
