package tap

import (
	"bytes"
	"fmt"
	"net"
	"slices"
	"strconv"
	"strings"

	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/model/value"
)

// addressAPIs lists the APIs whose responses contain broker addresses
// for clients. Responses of other APIs may have addresses of controllers or
// applications.
var addressAPIs = []string{"Metadata", "FindCoordinator", "DescribeCluster", "Produce", "Fetch", "ShareFetch", "ShareAcknowledge"}

func hasAddresses(catalog *layout.Catalog, key int16) bool {
	m := catalog.ByKey(model.Request, key)
	return m != nil && slices.Contains(addressAPIs, m.APIName())
}

// rewriteAddresses returns the response to r with broker addresses
// replaced by those of the tap. If there are none, it returns frame.
func (f *forwarder) rewriteAddresses(frame []byte, r request) []byte {
	m, version := f.tap.catalog.ResponseTo(r.key, r.version, frame)
	if m == nil {
		return frame
	}
	d, err := f.tap.catalog.Decode(frame, m, version, layout.WholeFrame, layout.Options{NoTree: true, Values: true})
	if err != nil || !d.OK() || !hasAddress(d.Body) {
		return frame
	}
	// Encoding must not change any other byte.
	if again, err := f.encode(d); err != nil || !bytes.Equal(again, frame) {
		f.tap.log(fmt.Sprintf("%v: did not rewrite the addresses in a %s, because replacing them would change other bytes",
			f.client.RemoteAddr(), m.Name))
		return frame
	}
	f.replaceAddresses(d.Body)
	changed, err := f.encode(d)
	if err != nil {
		f.tap.log(err.Error())
		return frame
	}
	return changed
}

func (f *forwarder) encode(d *layout.Decoded) ([]byte, error) {
	return f.tap.catalog.Encode(d.Message, d.Version, d.Parts, d.Header, d.Body)
}

// hasAddress reports whether v contains the address of a broker.
func hasAddress(v any) bool {
	found := false
	eachAddress(v, func(*value.Struct, int, int) { found = true })
	return found
}

// eachAddress calls visit for every struct in v that has a host and a port.
// host and port are the indexes of these fields.
func eachAddress(v any, visit func(s *value.Struct, host, port int)) {
	switch v := v.(type) {
	case []any:
		for _, element := range v {
			eachAddress(element, visit)
		}
	case *value.Struct:
		if v == nil {
			return
		}
		field := func(name string) int {
			return slices.IndexFunc(v.Type.Fields, func(f *model.Field) bool { return strings.EqualFold(f.Name, name) })
		}
		host, port := field("Host"), field("Port")
		if host >= 0 && port >= 0 {
			// A coordinator that is not available has no address.
			if name, ok := v.Fields[host].(string); ok && name != "" {
				visit(v, host, port)
			}
		}
		for _, inner := range v.Fields {
			eachAddress(inner, visit)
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
			f.tap.log(fmt.Sprintf("broker %s cannot be reached through the tap: %v", broker, err))
			return
		}
		s.Fields[host], s.Fields[port] = own.IP.String(), int64(n)
	})
}
