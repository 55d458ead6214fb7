package bench

import (
	before "github.com/kgen-go/kgen/interop/bench/beforepath"
	"github.com/kgen-go/kgen/interop/bench/datapath"
	"github.com/kgen-go/kgen/interop/bench/thirdparty/before/kwire/records"
)

func init() {
	convert := func(w datapath.Workload) before.Workload {
		return before.Workload{Codec: records.Codec(w.Codec), ValueSize: w.ValueSize, Headers: w.Headers}
	}
	clients = append(clients, datapath.Client{
		Name:    "before",
		Consume: func(w datapath.Workload) func() (int, error) { return before.Kgen.Consume(convert(w)) },
		Produce: func(w datapath.Workload) func() ([][]byte, error) { return before.Kgen.Produce(convert(w)) },
		Check:   func(w datapath.Workload) func() error { return before.Kgen.Check(convert(w)) },

		ConsumesIntoNewMemory: true,
	})
}
