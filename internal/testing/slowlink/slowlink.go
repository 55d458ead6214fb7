// Package slowlink adds latency to a connection, without limiting its bandwidth.
package slowlink

import (
	"net"
	"slices"
	"time"
)

// Delay returns a connection that leads to conn, and adds rtt to each round trip. Closing it closes
// conn, once the data in transit has arrived.
func Delay(conn net.Conn, rtt time.Duration) net.Conn {
	near, far := net.Pipe()
	go forward(conn, far, rtt/2)
	go forward(far, conn, rtt/2)
	return near
}

// forward copies from src to dst with a delay, and then closes dst.
func forward(dst, src net.Conn, delay time.Duration) {
	type chunk struct {
		due  time.Time
		data []byte
	}
	inTransit := make(chan chunk, 256)
	go func() {
		defer close(inTransit)
		for buf := make([]byte, 4<<10); ; {
			n, err := src.Read(buf)
			if err != nil {
				return
			}
			inTransit <- chunk{time.Now().Add(delay), slices.Clone(buf[:n])}
		}
	}()

	defer dst.Close()
	for c := range inTransit {
		time.Sleep(time.Until(c.due))
		dst.Write(c.data) // after an error, go on so that the reader is not blocked
	}
}
