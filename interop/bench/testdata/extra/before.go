package bench

import (
	beforepath "github.com/kgen-go/kgen/interop/bench/beforepath"
	beforepeer "github.com/kgen-go/kgen/interop/bench/beforepeer"
	"github.com/kgen-go/kgen/interop/bench/datapath"
	"github.com/kgen-go/kgen/interop/bench/peer"
	"github.com/kgen-go/kgen/interop/bench/thirdparty/before/kwire/records"
)

func init() {
	peers = append(peers, peer.Peer{Name: "before", Load: beforepeer.Load, NewReplayer: beforepeer.NewReplayer})

	convert := func(w datapath.Workload) beforepath.Workload {
		return beforepath.Workload{Codec: records.Codec(w.Codec), ValueSize: w.ValueSize, Headers: w.Headers}
	}
	clients = append(clients, datapath.Client{
		Name:    "before",
		Consume: func(w datapath.Workload) func() (int, error) { return beforepath.Kgen.Consume(convert(w)) },
		Produce: func(w datapath.Workload) func() ([][]byte, error) { return beforepath.Kgen.Produce(convert(w)) },
	})
}
