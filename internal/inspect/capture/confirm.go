package capture

import (
	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/model"
)

// This file checks a candidate, a plausible header of a frame, against the bytes after it.
// Those may not have arrived yet. The verdict is then unsure, and the search keeps the
// candidate and asks again after the next packet. verdict.go chooses the check.

// maxUnconfirmed limits the bytes buffered to confirm a candidate.
const maxUnconfirmed = 1 << 20

// exceedsUnconfirmed reports whether the candidate at the start of data is still incomplete
// after maxUnconfirmed bytes.
func exceedsUnconfirmed(data []byte) bool {
	return maxUnconfirmed <= len(data) && len(data) < frameSize(data)
}

// awaitMore returns the verdict for an incomplete candidate: unsure, unless a gap or the
// end of the connection comes next.
func (c *conversation) awaitMore() verdict {
	if c.cannotWait {
		return no
	}
	return unsure
}

// confirmRequestBody accepts the candidate at the start of data if it decodes as the
// request that its header names.
func (c *conversation) confirmRequestBody(data []byte) verdict {
	frame := data[:min(len(data), frameSize(data))]
	return c.confirmByDecoding(frame, model.Request, c.newCall(frame))
}

// confirmByDecoding accepts the candidate at the start of data if it is a well-formed
// request or response of the call. Without a schema, it only has to be complete.
func (c *conversation) confirmByDecoding(data []byte, t model.MessageType, call *Call) verdict {
	size := frameSize(data)
	switch {
	case exceedsUnconfirmed(data):
		return no
	case len(data) < size:
		return c.awaitMore()
	}

	d, hasSchema := c.tryDecode(data[:size], t, call)
	if hasSchema && !d.WellFormed() {
		return no
	}
	return yes
}

// confirmByPacketEnd accepts the candidate at the given offset if a packet ends with it.
func (c *conversation) confirmByPacketEnd(s *side, at int) verdict {
	size := frameSize(s.data[at:])
	end := at + size
	if end > len(s.data) {
		if size >= maxUnconfirmed {
			return no // too large to wait for
		}
		return c.awaitMore()
	}

	if end == len(s.data) || s.startsPacket(end) {
		return yes
	}
	return no
}

// decodesSoFar reports whether data, as the response to call, has no fault but its missing
// end. Without a schema, that is assumed.
func (c *conversation) decodesSoFar(data []byte, call *Call) bool {
	d, hasSchema := c.tryDecode(data, model.Response, call)
	return !hasSchema || (d.Fault != nil && d.Fault.Short)
}

// tryDecode decodes data as the request or response of the call, if the schemas have that
// message, its version and its header. Faults in data are part of d.
func (c *conversation) tryDecode(data []byte, t model.MessageType, call *Call) (d *layout.Decoded, hasSchema bool) {
	d, err := call.Decode(c.out.catalog, data, t, layout.Options{NoTree: true})
	return d, err == nil && d != nil
}
