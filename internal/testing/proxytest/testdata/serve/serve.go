package main

import (
	"fmt"
	"log"
	"net"
	"os"
)

// init never returns, so it replaces the guide's main. The arguments are the address of
// a broker and a tenant, which may be empty. It prints the address of the proxy.
func init() {
	broker, tenant := os.Args[1], os.Args[2]
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(listener.Addr())
	for {
		client, err := listener.Accept()
		switch {
		case err != nil:
			log.Fatal(err)
		case tenant == "":
			go func() { log.Print(serve(client, broker)) }()
		default:
			go func() { log.Print(serveTenant(client, broker, tenant)) }()
		}
	}
}
