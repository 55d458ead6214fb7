package kwire

import "github.com/kgen-go/kgen/internal/vector"

// A Vector is scratch space for encoding messages without copying their large bytes
// fields. For a body, pass it to the method EncodeBuffers, which a message has if it contains
// bytes or records fields. For a frame with any message, pass it to RequestBuffers or
// ResponseBuffers of its package, or to [FrameBuffers]. They all return a list of buffers
// that references each untagged bytes or records field of 512 bytes or more, so do not
// change those fields until you have written the list.
//
// Reuse a Vector to avoid allocations. Each use invalidates the buffers that the previous
// use returned. The zero value is ready to use. A Vector is not safe for concurrent use.
type Vector vector.State

// Len returns the total length of the bytes fields that the last use of v referenced
// instead of copying.
func (v *Vector) Len() int { return (*vector.State)(v).ReferencedBytes() }
