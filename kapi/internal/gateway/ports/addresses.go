package ports

import (
	"iter"
	"reflect"
	"strings"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/byaddress"
	"github.com/kgen-go/kgen/kapi/internal/shared/apis"
	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// This file finds and replaces the addresses of brokers in a response.

// An Address points to a broker's host and port in a response.
type Address struct {
	Host *string
	Port *int32

	broker reflect.Value // the struct that has them
	node   reflect.Value
}

// nodeID returns the broker's ID.
func (a Address) nodeID() int32 { return int32(byname.Int(a.node)) }

// AddressesIn iterates over the addresses in a response; see kapi.Addresses.
func AddressesIn(resp kwire.Message) iter.Seq[Address] {
	return func(yield func(Address) bool) {
		if v := reflect.ValueOf(resp); !v.IsNil() {
			for _, path := range pathsOf(resp) {
				if !path.visit(v.Elem(), newColumns(), yield) {
					return
				}
			}
		}
	}
}

// replaceAddresses calls replace for each address in resp. If that fails, resp becomes what Kafka sends for a broker that is
// offline. It returns such a failure only if resp lists the brokers, and none is left.
func replaceAddresses(resp kwire.Message, replace func(Address) error) error {
	var failure error
	for a := range AddressesIn(resp) {
		if err := replace(a); err != nil {
			failure = err
			a.setOffline()
		}
	}
	if failure == nil {
		return nil
	}

	brokers := byname.Field(resp, "Brokers")
	byname.DeleteFunc(brokers, isOffline)
	byname.DeleteFunc(byname.Field(resp, "NodeEndpoints"), isOffline)
	if brokers.IsValid() && brokers.Len() == 0 {
		return failure
	}
	return nil
}

func (a Address) setOffline() {
	*a.Host, *a.Port = "", -1
	byname.SetInt(a.broker.FieldByName("NodeId"), -1)
	byname.SetInt(a.broker.FieldByName("ErrorCode"), int64(kerror.CoordinatorNotAvailable)) // only coordinators have one
}

func isOffline(broker reflect.Value) bool { return byname.Int(broker.FieldByName("Port")) < 0 }

// AddressPaths returns the paths to the structs with an address in a type of response, as kframe.Fields takes them.
func AddressPaths(resp kwire.Message) (paths []string) {
	for _, path := range pathsOf(resp) {
		var names []string
		for _, f := range path {
			names = append(names, f.Name)
		}
		paths = append(paths, strings.Join(names, "."))
	}
	return paths
}

// An addressPath leads from a message to a struct with the address of a broker.
type addressPath []*kreflect.Field

// columns read the structs at the end of one path.
type columns struct{ host, port, nodeID, brokerID byname.Column }

func newColumns() *columns {
	return &columns{
		host:     byname.Column{Name: "Host"},
		port:     byname.Column{Name: "Port"},
		nodeID:   byname.Column{Name: "NodeId"},
		brokerID: byname.Column{Name: "BrokerId"}, // in DescribeCluster
	}
}

// visit calls yield for each address at the end of the path from v. It returns false to stop the iteration.
func (path addressPath) visit(v reflect.Value, c *columns, yield func(Address) bool) bool {
	if len(path) == 0 {
		host, port := c.host.Of(v).Addr().Interface().(*string), c.port.Of(v).Addr().Interface().(*int32)
		node := c.nodeID.Of(v)
		if !node.IsValid() {
			node = c.brokerID.Of(v)
		}
		return *host == "" || *port <= 0 || yield(Address{host, port, v, node})
	}

	v = v.FieldByName(path[0].GoName)
	switch v.Kind() {
	case reflect.Slice:
		for i := range v.Len() {
			if !path[1:].visit(v.Index(i), c, yield) {
				return false
			}
		}
		return true
	case reflect.Pointer:
		if v.IsNil() {
			return true
		}
		v = v.Elem()
	}
	return path[1:].visit(v, c, yield)
}

var pathCache byaddress.Cache[[]addressPath]

// pathsOf returns the paths to the addresses in a message. It panics if the message
// has no schema metadata; see [kreflect.Of].
func pathsOf(m kwire.Message) []addressPath {
	if known, found := pathCache.Load(m); found {
		return known
	}
	schema, err := kreflect.Of(m)
	if err != nil {
		panic("kapi: " + err.Error())
	}

	var paths []addressPath
	var find func(s *kreflect.Struct, path []*kreflect.Field)
	find = func(s *kreflect.Struct, path []*kreflect.Field) {
		host, port := s.Field("Host"), s.Field("Port")
		hasAddress := host != nil && host.Type() == "string" && host.Nullable.Empty() &&
			port != nil && port.Type() == "int32"
		for _, f := range s.Fields {
			if f.Struct != nil {
				find(f.Struct, append(path[:len(path):len(path)], f))
			} else if hasAddress && f.Entity == kreflect.BrokerID && !f.Array {
				paths = append(paths, path)
			}
		}
	}
	if !apis.BelongsTo(m, kafka.KeyUpdateRaftVoter) { // the other addresses of controllers have a uint16 port
		find(schema.Body, nil)
	}

	return pathCache.Add(m, paths)
}
