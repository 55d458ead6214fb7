package kapi

import (
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
)

// The table of APIs has its own constants for the targets, so each needs a case.
func TestRoute(t *testing.T) {
	for key, want := range map[kafka.Key]Target{
		kafka.KeyMetadata:            AnyBroker,
		kafka.KeyCreateTopics:        Controller,
		kafka.KeyJoinGroup:           GroupCoordinator,
		kafka.KeyEndTxn:              TransactionCoordinator,
		kafka.KeyReadShareGroupState: ShareCoordinator,
		kafka.KeyProduce:             PartitionLeader,
		kafka.KeyListGroups:          ParticularBroker,
		-1:                           AnyBroker,
	} {
		if got := Route(key); got != want {
			t.Errorf("%s: got %s, want %s", key, got, want)
		}
	}
}
