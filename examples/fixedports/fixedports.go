// Package fixedports gives the brokers behind a gateway ports that follow from the gateway's own. A container can
// publish those, and clients find them again after a restart. Broker N is N+1 ports after the gateway:
//
//	-listen :19092 -advertise gateway.example.com:9092 -nodes 0,1
//
//	            listens on    clients connect to
//	bootstrap   :19092        gateway.example.com:9092
//	broker 0    :19093        gateway.example.com:9093
//	broker 1    :19094        gateway.example.com:9094
package fixedports

import (
	"flag"
	"fmt"
	"math"
	"net"
	"strconv"
	"strings"
)

// Ports has the addresses of a gateway.
type Ports struct {
	// Addr is where the gateway listens. If its port is 0, the brokers get free ports too.
	Addr string
	// Advertised is where clients reach Addr. If it is empty, each gets the IP address at which it has arrived,
	// which is wrong behind a container's published ports or a load balancer.
	Advertised string
	// Nodes is for kapi.Gateway.Nodes.
	Nodes []int32
}

// Flags defines -listen, -advertise and -nodes in set, which fills the result when it parses them.
func Flags(set *flag.FlagSet) *Ports {
	p := new(Ports)
	set.StringVar(&p.Addr, "listen", "localhost:19092", "the `address` for clients; broker N is N+1 ports after it")
	set.Func("advertise", "the `host:port` at which clients reach that address, if it differs", p.setAdvertised)
	set.Func("nodes", "the brokers' `IDs`, such as 1,2,3, whose ports open at the start; brokers with SASL need it", p.addNodes)
	return p
}

func (p *Ports) setAdvertised(addr string) error {
	p.Advertised = addr
	_, err := addressFor(0, addr)
	return err
}

func (p *Ports) addNodes(list string) error {
	for id := range strings.SplitSeq(list, ",") {
		node, err := strconv.ParseUint(id, 10, 31)
		if err != nil {
			return err
		}
		p.Nodes = append(p.Nodes, int32(node))
	}
	return nil
}

// Listen is for kapi.Gateway.Listen.
func (p *Ports) Listen(node int32) (l net.Listener, advertised string, err error) {
	addr, err := addressFor(node, p.Addr)
	if err == nil && p.Advertised != "" {
		advertised, err = addressFor(node, p.Advertised)
	}
	if err != nil {
		return nil, "", err
	}

	l, err = net.Listen("tcp", addr)
	return l, advertised, err
}

// addressFor returns the address for a broker, given that of the gateway.
func addressFor(node int32, gateway string) (string, error) {
	host, digits, err := net.SplitHostPort(gateway)
	if err != nil {
		return "", err
	}
	first, err := strconv.ParseUint(digits, 10, 16)
	if err != nil || first == 0 {
		return gateway, err
	}

	port := int64(first) + 1 + int64(node)
	if node < 0 || port > math.MaxUint16 {
		return "", fmt.Errorf("there is no port %d+1+%d", first, node)
	}
	return net.JoinHostPort(host, fmt.Sprint(port)), nil
}
