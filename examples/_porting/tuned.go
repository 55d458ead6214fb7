package main

import (
	"bufio"
	"net"

	"example.com/app/internal/kafka"
	"example.com/app/internal/kgen/kwire"
)

// serveTuned is like serve, but reuses the memory of requests and does not copy the records of responses.
func (b *broker) serveTuned(conn net.Conn) (err error) {
	reader := bufio.NewReader(conn) // saves a system call per request
	var frame []byte
	var vector kwire.Vector
	for {
		if frame, err = kwire.ReadFrame(reader, frame, 16<<20); err != nil {
			return err
		}
		header, resp, err := b.handle(frame, conn.LocalAddr().(*net.TCPAddr))
		if err != nil {
			return err
		}
		if resp == nil {
			continue
		}

		var out net.Buffers
		if out, err = kafka.ResponseBuffers(&vector, header.CorrelationId, resp, header.RequestApiVersion); err != nil {
			return err
		}
		if _, err := out.WriteTo(conn); err != nil {
			return err
		}
	}
}
