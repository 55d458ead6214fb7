package proxy

import (
	"errors"
	"net"
	"strconv"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kframe"
)

func (p *Proxy) rewriteRequest(f kframe.Frame) (content []byte, err error) {
	f.Content, err = join(kapi.TopicNames().Replace(nil, f, func(name *string) { *name = p.toBroker(*name) }))
	if err != nil {
		return nil, err
	}
	p.log(f)
	return f.Content, nil
}

func (p *Proxy) rewriteResponse(f kframe.Frame) (content []byte, err error) {
	f.Content, err = join(kapi.TopicNames().Replace(nil, f, func(name *string) { *name = p.toClient(*name) }))
	if err != nil {
		return nil, err
	}
	f.Content, err = p.replaceAddresses(f)
	if err != nil {
		return nil, err
	}
	f.Content, err = join(apis.Filter(nil, f, p.advertise))
	if err != nil {
		return nil, err
	}
	p.log(f)
	return f.Content, nil
}

// replaceAddresses points each broker in a response at its listener.
func (p *Proxy) replaceAddresses(f kframe.Frame) ([]byte, error) {
	var listenErr error
	content, err := join(kapi.Brokers().Replace(nil, f, func(b *kapi.Broker) {
		addr, err := p.Listen(net.JoinHostPort(b.Host, strconv.Itoa(int(b.Port))))
		if err != nil {
			listenErr = err
			return
		}
		b.Host, b.Port = addr.IP.String(), int32(addr.Port)
	}))
	return content, errors.Join(err, listenErr)
}

type api struct {
	ApiKey                 kafka.Key
	MinVersion, MaxVersion int16
}

var (
	apis  = kframe.Must(kframe.Fields[api]((*kafka.ApiVersionsResponse)(nil), "ApiKeys"))
	known = kapi.Ours()
)

// advertise narrows an API of the broker to the versions that the proxy can forward,
// and reports whether any remain.
func (p *Proxy) advertise(a *api) bool {
	ours, found := known[a.ApiKey]
	if !found {
		return p.Prefix == ""
	}
	a.MaxVersion = min(a.MaxVersion, ours.Highest)
	// Unless Produce v0 is advertised, librdkafka before 2.11.1 turns off gzip, snappy and LZ4.
	if p.Prefix != "" && a.ApiKey != kafka.KeyProduce {
		a.MinVersion = max(a.MinVersion, ours.Lowest)
	}
	return a.MinVersion <= a.MaxVersion
}

// join concatenates the results of Replace or Filter.
func join(front, rest []byte, err error) ([]byte, error) {
	if len(front) == 0 {
		return rest, err
	}
	return append(front, rest...), err
}
