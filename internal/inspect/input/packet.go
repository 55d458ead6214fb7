package input

import (
	"errors"
	"fmt"

	"github.com/kgen-go/kgen/internal/inspect/packet"
)

// payload returns the TCP payload of a pasted packet.
func payload(p packet.Guess) ([]byte, error) {
	switch {
	case p.Captured == 0:
		return nil, errors.New("the packet in the tcpdump output has no IP header")
	case p.Result == packet.Fragment:
		return nil, errors.New("the packet is an IP fragment; write a capture with tcpdump -w, and decode the file")
	case p.Result != packet.TCP:
		return nil, errors.New("not a TCP packet")
	case p.Declared > p.Captured:
		return nil, fmt.Errorf("the packet is truncated to %d of %d bytes; capture whole packets with tcpdump -s 0",
			p.Captured, p.Declared)
	case len(p.Payload) == 0:
		return nil, errors.New("the packet has no data")
	}
	return p.Payload, nil
}
