// Pinger sends a request of a private protocol over TCP, and serves it. It builds only in
// a module that has the package ping, which docs/guide/schemas.md generates.
package main

import (
	"fmt"
	"log"
	"net"
	"slices"

	"example.com/app/ping"
	"github.com/kgen-go/kgen/kwire"
)

const maxFrame = 1 << 20

func main() {
	listener, err := net.Listen("tcp", "localhost:0")
	check(err)
	go serveOne(listener)

	conn, err := net.Dial("tcp", listener.Addr().String())
	check(err)
	defer conn.Close()

	const correlationID, version = 7, 1
	frame, err := ping.AppendRequest(nil, correlationID, "me", &ping.PingRequest{Text: "hello", Count: 2}, version)
	check(err)
	fmt.Printf("%x\n", frame)
	_, err = conn.Write(frame)
	check(err)

	frame, err = kwire.ReadFrame(conn, nil, maxFrame) // strips the size, as the Decode functions expect
	check(err)
	var resp ping.PingResponse
	header, err := ping.DecodeResponse(frame, &resp, version)
	check(err)
	fmt.Println(header.CorrelationId, resp.Texts)
}

// serveOne responds to a single request.
func serveOne(listener net.Listener) {
	conn, err := listener.Accept()
	check(err)
	defer conn.Close()

	frame, err := kwire.ReadFrame(conn, nil, maxFrame)
	check(err)
	header, body, err := ping.DecodeRequest(frame)
	check(err)

	req := body.(*ping.PingRequest) // with more APIs, use a type switch
	count := min(max(int(req.Count), 0), 10)
	resp := &ping.PingResponse{Texts: slices.Repeat([]string{req.Text}, count)}
	frame, err = ping.AppendResponse(nil, header.CorrelationId, resp, header.RequestApiVersion)
	check(err)
	_, err = conn.Write(frame)
	check(err)
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
