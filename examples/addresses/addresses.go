// Package addresses selects the addresses of brokers in responses, for a proxy that
// does not use kapi. To use it with a standalone package, copy it and change its imports.
package addresses

import (
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kframe"
)

// addressPaths lists the structs that hold the address of a broker.
//
// If your package lacks some of these APIs, because of -only or older schemas, delete them here,
// or kframe.Must panics with "the message is nil". The test cannot warn you about APIs that you do
// not generate, so remove those from the ApiVersions response or review them with each Kafka release.
var addressPaths = map[string][]string{
	"MetadataResponse":         {"Brokers"},
	"DescribeClusterResponse":  {"Brokers"},
	"FindCoordinatorResponse":  {"", "Coordinators"}, // up to v3, the message itself
	"ProduceResponse":          {"NodeEndpoints"},
	"FetchResponse":            {"NodeEndpoints"},
	"ShareFetchResponse":       {"NodeEndpoints"},
	"ShareAcknowledgeResponse": {"NodeEndpoints"},
}

// An Address is where clients reach a broker.
type Address struct {
	Host string
	Port int32
}

// Brokers selects the addresses in any response.
var Brokers = selectAddresses()

func selectAddresses() *kframe.Selection[Address] {
	var all []*kframe.Selection[Address]
	for name, paths := range addressPaths {
		for _, path := range paths {
			all = append(all, kframe.Must(kframe.Fields[Address](kafka.NewMessage(name), path)))
		}
	}
	// A coordinator that is not known has an empty host.
	return kframe.Join(all...).Where(func(a *Address) bool { return a.Host != "" })
}
