package kwire

import "github.com/kgen-go/kgen/kwire/internal/vector"

// A Vector is scratch space for encoding messages without copying their large bytes
// fields; see [FrameBuffers]. Reuse it to avoid allocations. Each use invalidates the
// buffers that the previous use returned. The zero value is ready to use. A Vector is
// not safe for concurrent use.
type Vector struct {
	state vector.State
}

// Len returns the total length of the bytes fields that the last use of v referenced
// instead of copying.
func (v *Vector) Len() int { return v.state.ReferencedBytes() }

// State is for use by kgen's own packages. Do not call it.
func (v *Vector) State() *vector.State { return &v.state }
