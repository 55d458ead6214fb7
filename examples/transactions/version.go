package main

import (
	"context"
	"errors"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
)

// requireTransactionsV2 returns an error if the cluster has the older protocol, in which
// a producer must send AddPartitionsToTxn, and EndTxn returns no epoch.
//
// The versions of the requests select the protocol, and kapi uses the newer one if transaction.version
// is 2. A producer that is written for the older one must limit Produce to version 11, and EndTxn and
// TxnOffsetCommit to 4. Otherwise it keeps an outdated epoch, and its second transaction fails.
func requireTransactionsV2(ctx context.Context, cluster *kapi.Cluster) error {
	conn, err := cluster.Any(ctx)
	if err != nil {
		return err
	}

	// Version considers the cluster's transaction.version as well as the broker's versions.
	if version, err := conn.Version(kafka.NewEndTxnRequest()); err != nil || version < 5 {
		return errors.New("this producer needs Kafka 4.0 or later, with transaction.version 2")
	}
	return nil
}
