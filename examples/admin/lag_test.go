package main

import (
	"strings"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
)

func TestLag(t *testing.T) {
	const (
		billing  = "billing orders-0: committed 3, end 5, lag 2\nbilling orders-1: committed 5, end 5, lag 0\n"
		shipping = "shipping orders-1: committed 4, end 5, lag 1\n"
		starting = "starting orders-0: committed 1, end 5, lag 4\nstarting orders-1: no commit, end 5\n"
	)
	for name, test := range map[string]struct {
		args          string
		denied        kafka.Key // the API in which partition 0 fails; the default is Produce, which lag does not send
		want, wantErr string
	}{
		"two commits":               {args: "lag billing", want: billing},
		"commit of -1":              {args: "lag shipping", want: shipping},
		"assigned without a commit": {args: "lag starting", want: starting},
		"unknown group":             {args: "lag nobody", wantErr: "group nobody: no committed offsets"},
		"all groups":                {args: "lag", want: billing + shipping + starting},
		"one partition fails": {
			args:   "lag",
			denied: kafka.KeyListOffsets,
			want: "billing orders-0: TOPIC_AUTHORIZATION_FAILED\nbilling orders-1: committed 5, end 5, lag 0\n" + shipping +
				"starting orders-0: TOPIC_AUTHORIZATION_FAILED\nstarting orders-1: no commit, end 5\n",
			wantErr: "TOPIC_AUTHORIZATION_FAILED",
		},
	} {
		t.Run(name, func(t *testing.T) {
			broker := newAdminBroker()
			denyFirstPartition(broker, test.denied)
			cluster := start(t, broker)
			fill(t, broker, 5)
			setCommits(t, broker, "billing", 3, 5)
			setCommits(t, broker, "shipping", -1, 4)
			setCommits(t, broker, "starting", 1)
			join(t, cluster, "starting", "orders", 0, 1)
			join(t, cluster, "idle", "orders")

			got, err := admin(t, broker, strings.Fields(test.args)...)

			checkResult(t, got, err, test.want, test.wantErr)
		})
	}
}
