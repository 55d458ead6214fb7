package main

import (
	"log"

	"github.com/kgen-go/kgen/examples/fakebroker"
)

func Example() {
	broker, err := fakebroker.New()
	if err != nil {
		log.Fatal(err)
	}
	defer broker.Close()

	if err := run(broker.Addr().String()); err != nil {
		log.Fatal(err)
	}
	// Output:
	// partition 0 offset -1
	// partition 1 offset 7
}
