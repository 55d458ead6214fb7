// Command commit shows how to send requests with kapi.Ask. It creates the topic payments,
// commits an offset for the group billing, and reads the offset back.
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"os"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

func main() {
	if len(os.Args) != 2 {
		log.Fatal("usage: commit BROKER")
	}
	if err := run(os.Args[1]); err != nil {
		log.Fatal(err)
	}
}

func run(addr string) error {
	ctx := context.Background()
	cluster, err := kapi.Connect(ctx, addr, "my-client")
	if err != nil {
		return err
	}
	defer cluster.Close()

	create := kafka.NewCreateTopicsRequest()
	topic := kwire.Add(&create.Topics)
	topic.Name, topic.NumPartitions, topic.ReplicationFactor = "payments", 2, 1
	if _, err := kapi.Ask(ctx, cluster, create); err != nil && !errors.Is(err, kerror.TopicAlreadyExists.Err()) {
		return err
	}

	commit := kafka.NewOffsetCommitRequest()
	commit.GroupId = "billing"
	payments := kwire.Add(&commit.Topics)
	payments.Name = "payments"
	committed := kwire.Add(&payments.Partitions)
	committed.PartitionIndex, committed.CommittedOffset = 1, 7
	if _, err := kapi.Ask(ctx, cluster, commit); err != nil {
		return err
	}

	fetch := kafka.NewOffsetFetchRequest()
	group := kwire.Add(&fetch.Groups)
	group.GroupId = "billing"
	wanted := kwire.Add(&group.Topics) // for all topics, set group.Topics to nil
	wanted.Name, wanted.PartitionIndexes = "payments", []int32{0, 1}
	offsets, err := kapi.Ask(ctx, cluster, fetch)
	if err != nil {
		return err
	}

	for _, p := range offsets.Groups[0].Topics[0].Partitions {
		fmt.Println("partition", p.PartitionIndex, "offset", p.CommittedOffset)
	}
	return nil
}
