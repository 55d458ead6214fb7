package layout

import (
	"encoding/binary"
	"fmt"
	"math"

	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/model/value"
)

// Encode encodes a message with the given parts. If header is nil, the header
// has correlation ID 0, an empty client ID and no tagged fields.
func (c *Catalog) Encode(m *model.Message, version int16, parts Parts, header, body *value.Struct) ([]byte, error) {
	if parts == BodyOnly {
		return value.Append(nil, m, body, version)
	}
	if parts == WithPrefix {
		return value.Append(EncodePrefix(m, version), m, body, version)
	}

	h, err := c.Header(m, version)
	if err != nil {
		return nil, err
	}
	if header == nil {
		header = newHeader(h, m, version)
	}

	var dst []byte
	if parts == WholeFrame {
		dst = make([]byte, 4)
	}
	dst, err = value.Append(dst, h, header, m.HeaderVersion(version))
	if err != nil {
		return nil, err
	}
	dst, err = value.Append(dst, m, body, version)
	if err != nil {
		return nil, err
	}

	if parts == WholeFrame {
		size := len(dst) - 4
		if size > math.MaxInt32 {
			return nil, fmt.Errorf("a frame of %d bytes is too large", size)
		}
		binary.BigEndian.PutUint32(dst, uint32(size))
	}
	return dst, nil
}

// Header returns the schema of the header for a version of m.
func (c *Catalog) Header(m *model.Message, version int16) (*model.Message, error) {
	if m.Type != model.Request && m.Type != model.Response {
		return nil, fmt.Errorf("%s is not a request or response, so it has no header", m.Name)
	}
	return c.header(m.Type, m.HeaderVersion(version))
}

// newHeader returns the smallest header for a version of m.
func newHeader(h, m *model.Message, version int16) *value.Struct {
	header := value.Smallest(h, m.HeaderVersion(version))
	for i, f := range h.Body.Fields {
		switch f.Name {
		case "RequestApiKey":
			header.Fields[i] = int64(m.APIKey)
		case "RequestApiVersion":
			header.Fields[i] = int64(version)
		}
	}
	return header
}
