package vectors

import (
	"bytes"

	"github.com/kgen-go/kgen/internal/model/value"
	"github.com/kgen-go/kgen/internal/testing/generated"
	"github.com/kgen-go/kgen/internal/testing/values"
	"github.com/kgen-go/kgen/internal/testvector"
	"github.com/kgen-go/kgen/kwire"
)

// frame writes the frame of m and compares it with the vector's frame. Then it
// reads the vector's frame.
func (c *Checker) frame(m kwire.Message, v *testvector.Vector, want *value.Struct) {
	frames := c.pkg.Frames
	if frames == nil {
		c.problem("the package cannot write frames")
		return
	}
	isRequest := m.Info().Kind == kwire.KindRequest

	var written []byte
	var buffers [][]byte
	var err, buffersErr error
	if isRequest {
		written, err = frames.AppendRequest(nil, 0, "", m, v.Version)
		buffers, buffersErr = frames.RequestBuffers(new(kwire.Vector), 0, "", m, v.Version)
	} else {
		written, err = frames.AppendResponse(nil, 0, m, v.Version)
		buffers, buffersErr = frames.ResponseBuffers(new(kwire.Vector), 0, m, v.Version)
	}
	if err != nil || !bytes.Equal(written, v.Frame) {
		c.problem("writing the frame: %s, %v", generated.FirstDifference(written, v.Frame), err)
	}
	if joined := bytes.Join(buffers, nil); buffersErr != nil || !bytes.Equal(joined, v.Frame) {
		c.problem("writing the frame as buffers: %s, %v", generated.FirstDifference(joined, v.Frame), buffersErr)
	}

	content, rest, err := kwire.SplitFrame(v.Frame)
	if err != nil || len(rest) > 0 {
		c.problem("splitting the frame: %d bytes left, %v", len(rest), err)
		return
	}

	body := c.pkg.New(v.Message)
	var header kwire.Message
	if isRequest {
		header, body, err = frames.DecodeRequest(content)
	} else {
		header, err = frames.DecodeResponse(content, body, v.Version)
	}
	if err != nil {
		c.problem("reading the frame: %v", err)
		return
	}

	c.compare("reading the frame", body, v, want)
	c.header(header, m.Info(), v.Version)
}

// header checks the header of a frame. Its correlation ID must be 0 and its
// client ID empty.
func (c *Checker) header(header kwire.Message, body kwire.Info, version int16) {
	s := value.New(c.Models[header.Info().Name].Body)
	for i, f := range s.Type.Fields {
		switch f.Name {
		case "RequestApiKey":
			s.Fields[i] = int64(body.APIKey)
		case "RequestApiVersion":
			s.Fields[i] = int64(version)
		}
	}

	for _, difference := range values.Compare(header, s) {
		c.problem("header of the frame: %s", difference)
	}
}
