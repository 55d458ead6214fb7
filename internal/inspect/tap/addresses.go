package tap

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"net"
	"slices"
	"strconv"
	"strings"

	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/model/value"
)

// addressAPIs has the keys and names of the APIs whose responses contain broker
// addresses for clients. Responses of other APIs may have addresses of controllers or
// applications.
var addressAPIs = map[int16]string{
	0:  "Produce",
	1:  "Fetch",
	3:  "Metadata",
	10: "FindCoordinator",
	60: "DescribeCluster",
	78: "ShareFetch",
	79: "ShareAcknowledge",
}

// mayHaveAddresses reports whether the response to r may contain broker addresses.
func mayHaveAddresses(catalog *layout.Catalog, r request) bool {
	m := catalog.ByKey(model.Response, r.key)
	if m == nil {
		return addressAPIs[r.key] != ""
	}

	for _, name := range addressAPIs {
		if m.APIName() == name { // a fork may use another key
			return r.version > m.Valid.High ||
				hasHostField(m.Body, max(r.version, m.Valid.Low), map[*model.Struct]bool{})
		}
	}
	return false
}

// hasHostField reports whether s has a field called Host, at any depth. It skips the structs in seen.
func hasHostField(s *model.Struct, version int16, seen map[*model.Struct]bool) bool {
	if seen[s] {
		return false
	}
	seen[s] = true

	return slices.ContainsFunc(s.Fields, func(f *model.Field) bool {
		if !f.Versions.Contains(version) {
			return false
		}
		inner := f.Type.Inner()
		return strings.EqualFold(f.Name, "Host") || (inner != nil && hasHostField(inner, version, seen))
	})
}

// rewriteAddresses returns the response to r with broker addresses replaced by those
// of the tap. If that is impossible, it logs a warning and returns frame.
func (f *forwarder) rewriteAddresses(frame []byte, r request) []byte {
	changed, err := f.rewritten(frame, r)
	if err != nil {
		f.tap.warnNotRewritten(r, err)
		return frame
	}
	return changed
}

// rewritten returns frame with the addresses of the tap. All other bytes stay the same,
// including those after the end of the message.
func (f *forwarder) rewritten(frame []byte, r request) ([]byte, error) {
	d, err := f.decode(frame, r)
	if err != nil {
		return nil, err
	}

	if d.Version != r.version && hasUnknownTags(d.Body) {
		// They may hold addresses, as those that version 10 added to Produce do.
		f.tap.warnNotRewritten(r, errUnknownTags)
	}
	if !hasAddress(d.Body) {
		return frame, nil
	}

	if again, err := f.encode(d); err != nil || !bytes.Equal(again, frame) {
		return nil, errors.New("replacing them would change other bytes")
	}
	f.replaceAddresses(d.Body)
	return f.encode(d)
}

var (
	errNoSchema    = errors.New("the schemas lack this version; pass others with -schemas")
	errUnknownTags = errors.New("the schemas lack some of its tagged fields; pass others with -schemas")
)

// decode decodes the response to r. Many versions have the layout of their predecessor,
// so it accepts one that is newer than the schemas if the latest layout fits exactly.
func (f *forwarder) decode(frame []byte, r request) (*layout.Decoded, error) {
	m := f.tap.catalog.ByKey(model.Response, r.key)
	if m == nil {
		return nil, errNoSchema
	}

	d, err := f.tap.catalog.Decode(frame, m, min(r.version, m.Valid.High), layout.WholeFrame,
		layout.Options{NoTree: true, Values: true})
	switch {
	case err != nil, d.Version != r.version && !d.OK():
		return nil, errNoSchema
	case d.Fault != nil:
		return nil, fmt.Errorf("the response is malformed %s", d.Problem())
	}
	return d, nil
}

// encode returns a frame with the values of d and the bytes that followed them.
func (f *forwarder) encode(d *layout.Decoded) ([]byte, error) {
	frame, err := f.tap.catalog.Encode(d.Message, d.Version, d.Parts, d.Header, d.Body)
	if err != nil {
		return nil, err
	}
	frame = append(frame, d.Bytes[len(d.Bytes)-d.Leftover:]...)
	binary.BigEndian.PutUint32(frame, uint32(len(frame)-4))
	return frame, nil
}

// warnNotRewritten warns about the first response of each API and version whose
// addresses were forwarded unchanged.
func (t *Tap) warnNotRewritten(r request, reason error) {
	if _, isRepeated := t.warned.LoadOrStore(r, true); isRepeated {
		return
	}

	name := addressAPIs[r.key]
	if m := t.catalog.ByKey(model.Response, r.key); m != nil {
		name = m.APIName()
	}
	t.warnBypass(fmt.Sprintf("did not rewrite the addresses in %s v%d: %v", name, r.version, reason))
}

func (t *Tap) warnBypass(reason string) { t.log("warning: clients may bypass the tap: " + reason) }

// hasAddress reports whether v contains the address of a broker.
func hasAddress(v any) bool {
	found := false
	eachAddress(v, func(*value.Struct, int, int) { found = true })
	return found
}

func hasUnknownTags(v any) bool {
	found := false
	eachStruct(v, func(s *value.Struct) { found = found || len(s.Unknown) > 0 })
	return found
}

// eachAddress calls visit for every struct in v that has a host and a port.
// host and port are the indexes of these fields.
func eachAddress(v any, visit func(s *value.Struct, host, port int)) {
	eachStruct(v, func(s *value.Struct) {
		field := func(name string) int {
			return slices.IndexFunc(s.Type.Fields, func(f *model.Field) bool { return strings.EqualFold(f.Name, name) })
		}
		host, port := field("Host"), field("Port")
		if host < 0 || port < 0 {
			return
		}

		// A coordinator that is not available has no address.
		if name, ok := s.Fields[host].(string); ok && name != "" {
			visit(s, host, port)
		}
	})
}

// eachStruct calls visit for every struct in v.
func eachStruct(v any, visit func(*value.Struct)) {
	switch v := v.(type) {
	case []any:
		for _, element := range v {
			eachStruct(element, visit)
		}
	case *value.Struct:
		if v == nil {
			return
		}
		visit(v)
		for _, inner := range v.Fields {
			eachStruct(inner, visit)
		}
	}
}

// replaceAddresses replaces broker addresses with those of the tap. The
// host is the one at which the client has already reached the tap.
func (f *forwarder) replaceAddresses(body *value.Struct) {
	own := f.client.LocalAddr().(*net.TCPAddr)
	eachAddress(body, func(s *value.Struct, host, port int) {
		broker := net.JoinHostPort(s.Fields[host].(string), strconv.FormatInt(s.Fields[port].(int64), 10))
		n, err := f.tap.portFor(broker)
		if err != nil {
			f.tap.warnBypass(fmt.Sprintf("broker %s cannot be reached through it: %v", broker, err))
			return
		}
		s.Fields[host], s.Fields[port] = own.IP.String(), int64(n)
	})
}
