// Command transactions is a transactional producer. It commits one transaction to
// partition 0 of an existing topic, and aborts the next.
//
// The package also has functions for programs that consume, which this command does not
// call: fetchCommitted reads only committed records, and keepCopying copies them to
// another partition exactly once. README.md lists the files.
//
// It needs Kafka 4.0 or later, with the feature transaction.version at 2. The fake
// broker has no transactions.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"time"

	"github.com/kgen-go/kgen/kapi"
)

func main() {
	if len(os.Args) != 3 {
		log.Fatal("usage: transactions BROKER TOPIC")
	}
	if err := run(os.Args[1], os.Args[2]); err != nil {
		log.Fatal(err)
	}
}

func run(addr, topic string) error {
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()

	cluster, err := kapi.Connect(ctx, addr, "my-client")
	if err != nil {
		return err
	}
	defer cluster.Close()
	if err := requireTransactionsV2(ctx, cluster); err != nil {
		return err
	}

	p, err := newProducer(ctx, cluster, "my-producer")
	if err != nil {
		return err
	}
	to := partition{topic, 0}

	if err := p.produce(ctx, to, "three figs", "a lemon"); err != nil {
		return err
	}
	if err := p.produce(ctx, to, "a melon"); err != nil {
		return err
	}
	if err := p.end(ctx, commit); err != nil {
		return err
	}
	fmt.Println("committed 3 records")

	if err := p.produce(ctx, to, "a bad apple"); err != nil {
		return err
	}
	if err := p.end(ctx, abort); err != nil {
		return err
	}
	fmt.Println("aborted 1 record")
	return nil
}
