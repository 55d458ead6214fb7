// Command broker is the server that docs/porting-server.md builds. It imports the packages
// that the guide generates, so it compiles only in the guide's module.
package main

import (
	"errors"
	"fmt"
	"io"
	"log"
	"net"
	"os"

	"example.com/app/internal/kgen/kwire"
)

type broker struct{ topics []string }

func main() {
	if len(os.Args) < 3 {
		log.Fatal("usage: broker ADDRESS TOPIC...")
	}

	listener, err := net.Listen("tcp", os.Args[1])
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println("listening on", listener.Addr())

	b := &broker{topics: os.Args[2:]}
	for {
		conn, err := listener.Accept()
		if err != nil {
			log.Fatal(err)
		}
		go func() {
			defer conn.Close()
			if err := b.serve(conn); !errors.Is(err, io.EOF) {
				log.Print(err)
			}
		}()
	}
}

func (b *broker) serve(conn net.Conn) error {
	for {
		frame, err := kwire.ReadFrame(conn, nil, 16<<20)
		if err != nil {
			return err
		}
		out, err := b.respond(frame, conn.LocalAddr().(*net.TCPAddr))
		if err != nil {
			return err
		}
		if _, err := conn.Write(out); err != nil {
			return err
		}
	}
}
