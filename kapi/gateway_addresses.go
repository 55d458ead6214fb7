package kapi

import (
	"errors"
	"net"
	"reflect"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi/internal/apis"
	"github.com/kgen-go/kgen/kapi/internal/byname"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// A gateway replaces each broker's address in a response with that of the broker's port:
//
//	{NodeId: 2, Host: "kafka-2", Port: 9092}  →  {NodeId: 2, Host: "gateway", Port: 9102}
//
// If the broker has no port, the response becomes what Kafka sends for one that is offline.

// replaceAddresses points each broker in resp at its port, for a client. It returns an error if no broker is left.
func (g *gateway) replaceAddresses(resp kwire.Message, client net.Conn) error {
	var lacksPort error
	named := map[int32]*brokerPort{} // FindCoordinator repeats a broker for each key, and Listen must not fail as often
	for _, path := range addressPaths(resp) {
		path.visit(byname.Body(resp), func(broker reflect.Value, a Address) bool {
			node := nodeIDOf(broker)
			if named[node] == nil {
				named[node] = g.portFor(node, a)
			}
			if err := named[node].advertise(a, client); err != nil {
				lacksPort = err
				setOffline(broker, a)
			}
			return true
		})
	}
	if apis.BelongsTo(resp, kafka.KeyMetadata) && len(named) > 0 { // a broker that is starting can know none
		g.forgetFormerBrokers(named)
	}
	if lacksPort == nil {
		return nil
	}

	brokers := byname.Field(resp, "Brokers")
	byname.DeleteFunc(brokers, isOffline)
	byname.DeleteFunc(byname.Field(resp, "NodeEndpoints"), isOffline)
	if brokers.IsValid() && brokers.Len() == 0 {
		return lacksPort
	}
	return nil
}

// nodeIDOf returns the ID in the struct with a broker's address.
func nodeIDOf(broker reflect.Value) int32 {
	if id := broker.FieldByName("BrokerId"); id.IsValid() { // in DescribeCluster
		return int32(byname.Int(id))
	}
	return int32(byname.Int(broker.FieldByName("NodeId")))
}

// advertise sets a to the address at which a client reaches the port.
func (port *brokerPort) advertise(a Address, client net.Conn) error {
	if port.err != nil {
		return port.err
	}

	*a.Host, *a.Port = port.host, port.number
	if port.host == "" {
		local, isTCP := client.LocalAddr().(*net.TCPAddr)
		if !isTCP {
			return errors.New("the client has not connected by TCP, so Gateway.Listen must return an address")
		}
		*a.Host = local.IP.String()
	}
	return nil
}

func setOffline(broker reflect.Value, a Address) {
	*a.Host, *a.Port = "", -1
	byname.SetInt(broker.FieldByName("NodeId"), -1)
	byname.SetInt(broker.FieldByName("ErrorCode"), int64(kerror.CoordinatorNotAvailable)) // only coordinators have one
}

func isOffline(broker reflect.Value) bool { return byname.Int(broker.FieldByName("Port")) < 0 }
