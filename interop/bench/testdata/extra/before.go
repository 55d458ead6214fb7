package bench

import (
	before "github.com/kgen-go/kgen/interop/bench/beforepeer"
	"github.com/kgen-go/kgen/interop/bench/peer"
)

func init() {
	peers = append(peers, peer.Peer{Name: "before", Load: before.Load, LoadByKey: before.LoadByKey, NewReplayer: before.NewReplayer})
}
