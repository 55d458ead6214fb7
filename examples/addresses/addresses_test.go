package addresses

import (
	"slices"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kreflect"
)

// otherPorts lists the ports that the proxy forwards unchanged or replaces separately.
//
// A port with another name, such as Brokers.TlsPort, does not fit the type Address. Rewrite
// such a port with a separate selection, and add it here.
var otherPorts = map[string][]string{
	// Controllers.
	"DescribeQuorumResponse": {"Nodes.Listeners"},
	// Instances of a Kafka Streams application.
	"StreamsGroupDescribeResponse":  {"Groups.Members.UserEndpoint"},
	"StreamsGroupHeartbeatResponse": {"PartitionsByUserEndpoint.UserEndpoint"},
}

// A schema update can add an address field, and clients would then bypass the proxy without any error.
func TestEveryAddressIsListed(t *testing.T) {
	for _, key := range kafka.Keys() {
		resp, err := kafka.NewResponse(key)
		if err != nil {
			continue // Kafka has removed the API
		}
		if info, _ := kafka.RequestInfo(key); info.HasListener("controller") && !info.HasListener("broker") {
			continue // clients cannot send it to a broker
		}

		schema, err := kreflect.Of(resp)
		if err != nil {
			t.Fatal(err)
		}
		name := schema.Info.Name
		for _, path := range portPaths(schema.Body, nil) {
			if !slices.Contains(addressPaths[name], path) && !slices.Contains(otherPorts[name], path) {
				t.Errorf("%s has an address in %q; add it to addressPaths or otherPorts", name, path)
			}
		}
	}
}

// portPaths returns the paths of the structs with a field Port, and of ports with other names.
func portPaths(s *kreflect.Struct, path []string) (paths []string) {
	for _, f := range s.Fields {
		switch {
		case f.Struct != nil:
			paths = append(paths, portPaths(f.Struct, append(path, f.GoName))...)
		case f.GoName == "Port":
			paths = append(paths, strings.Join(path, "."))
		case strings.HasSuffix(f.GoName, "Port"):
			paths = append(paths, strings.Join(append(path, f.GoName), "."))
		}
	}
	return paths
}
