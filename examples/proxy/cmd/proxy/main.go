// Command proxy forwards connections to a Kafka cluster and adds a prefix to all
// topic names; see package proxy.
package main

import (
	"flag"
	"fmt"
	"log/slog"
	"os"

	"github.com/kgen-go/kgen/examples/proxy"
	"github.com/kgen-go/kgen/kreflect"
)

func main() {
	prefix := flag.String("prefix", "", "`prefix` of the topic names on the brokers")
	broker := flag.String("broker", "localhost:9092", "`address` of a broker")
	flag.Parse()

	p := &proxy.Proxy{
		Prefix: *prefix,
		Log: func(m kreflect.LogText, err error) {
			slog.Info("forwarded", "message", m, "err", err)
		},
	}
	addr, err := p.Listen(*broker)
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}

	fmt.Println(addr)
	select {}
}
