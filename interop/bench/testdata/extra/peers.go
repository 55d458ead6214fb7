package bench

import (
	"github.com/kgen-go/kgen/interop/bench/datapath"
	"github.com/kgen-go/kgen/interop/bench/kgopeer"
	kmsg114peer "github.com/kgen-go/kgen/interop/bench/kmsg114peer"
	"github.com/kgen-go/kgen/interop/bench/peer"
	"github.com/kgen-go/kgen/interop/bench/saramapeer"
)

func init() {
	peers = append(peers, peer.Peer{Name: "kmsg-1.14", Load: kmsg114peer.Load, NewReplayer: kmsg114peer.NewReplayer})
	clients = append(clients, saramapeer.Client, datapath.Client{Name: "franz-go-producer", Produce: kgopeer.Produce})
}
