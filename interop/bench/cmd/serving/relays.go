//go:build unix

package main

import (
	"bufio"
	"net"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
)

// relayDecoded is the floor for a gateway: it decodes and encodes each message, and has no timeouts, budget or checks.
func relayDecoded(client net.Conn, addr string) {
	broker := must(net.Dial("tcp", addr))
	defer broker.Close()
	pending := make(chan *kafka.RequestHeader, 16)

	go eachFrame(broker, client, func(v *kwire.Vector, frame []byte) [][]byte {
		h := <-pending
		resp := must(kafka.NewResponse(kafka.Key(h.RequestApiKey)))
		must(kafka.DecodeResponseWith(frame, resp, h.RequestApiVersion, kwire.Lenient))
		return must(kafka.ResponseBuffers(v, h.CorrelationId, resp, h.RequestApiVersion))
	})
	eachFrame(client, broker, func(v *kwire.Vector, frame []byte) [][]byte {
		h, req, err := kafka.DecodeRequestWith(frame, kwire.Lenient)
		check(err)
		pending <- h
		return must(kwire.FrameBuffers(v, h, req.Info().HeaderVersion(h.RequestApiVersion), req, h.RequestApiVersion))
	})
}

// eachFrame passes on what recode makes of each frame. It reuses one buffer.
func eachFrame(from, to net.Conn, recode func(*kwire.Vector, []byte) [][]byte) {
	r := bufio.NewReader(from)
	var frame []byte
	var vector kwire.Vector
	var unsent net.Buffers
	for {
		var err error
		if frame, err = kwire.ReadFrame(r, frame, maxFrame); err != nil {
			return
		}
		unsent = recode(&vector, frame)
		unsent.WriteTo(to)
	}
}
