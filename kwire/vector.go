package kwire

import "github.com/kgen-go/kgen/kwire/internal/vector"

// A Vector is scratch space for encoding messages without copying their large
// bytes fields. Reuse it to avoid allocations; each use invalidates the buffers
// of the previous one. The zero value is ready to use. A Vector is not safe for
// concurrent use.
type Vector struct {
	state vector.State
}

// Len returns the total length of the fields that were not copied.
func (v *Vector) Len() int { return v.state.ReferencedBytes() }

// State is only for kgen's own packages.
func (v *Vector) State() *vector.State { return &v.state }
