// Caller makes Produce calls for clientload, which measures the CPU time of this process.
package main

import (
	"context"
	"flag"
	"log"
	"sync"
	"sync/atomic"

	"github.com/kgen-go/kgen/interop/clientload/internal/clients"
)

func main() {
	name := flag.String("client", "kapi", "kapi or franz-go")
	addr := flag.String("addr", "", "the broker's address")
	callers := flag.Int("callers", 1, "the number of goroutines")
	calls := flag.Int64("calls", 1, "the number of calls in all")
	flag.Parse()

	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	c, err := clients.Connect(ctx, *name, *addr, nil)
	if err != nil {
		log.Fatal(err)
	}
	defer c.Close()

	var started atomic.Int64
	var wg sync.WaitGroup
	for range *callers {
		wg.Go(func() {
			for started.Add(1) <= *calls {
				if err := c.Produce(ctx); err != nil {
					log.Fatal(err)
				}
			}
		})
	}
	wg.Wait()
}
