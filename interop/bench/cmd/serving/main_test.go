//go:build unix

package main

import (
	"net"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kwire/records"
)

func TestMain(m *testing.M) {
	if isSubject() {
		runSubject()
		return
	}
	m.Run()
}

// A wrong response ends the process.
func TestEverySubjectServesEveryLoad(t *testing.T) {
	short := slices.Clone(loads)
	for i := range short {
		short[i].count = 2
	}

	all := append(slices.Clip(usualTables), baseColumns[:1])

	var out strings.Builder
	run{tables: all, loads: short, passes: 1, memory: memory{storeSize: 2 << 20, hasObjects: true}, baseProgram: must(os.Executable())}.print(&out)

	if got, want := strings.Count(out.String(), "±"), len(loads)*len(slices.Concat(all...)); got != want {
		t.Errorf("the table has %d ratios, want %d:\n%s", got, want, &out)
	}
}

func TestArgumentsChooseColumns(t *testing.T) {
	for name, test := range map[string]struct {
		arg     string
		hasBase bool
		want    []column
	}{
		"without backticks": {"Later / kapi.Server", false, []column{{laterServer, kapiServer}}},
		"with a base":       {"gateway/base gateway", true, []column{{gateway, basePrefix + gateway}}},
		"missing base":      {"gateway/base gateway", false, nil},
		"one subject":       {"gateway", false, nil},
		"unknown subject":   {"gateway/sarama", false, nil},
	} {
		t.Run(name, func(t *testing.T) {
			tables, err := chooseTables([]string{test.arg}, test.hasBase)

			if got := slices.Concat(tables...); !slices.Equal(got, test.want) || (err == nil) != (test.want != nil) {
				t.Errorf("chooseTables(%q) = %q, %v; want %q", test.arg, got, err, test.want)
			}
		})
	}
}

func TestIdempotentLoadSendsNewBatches(t *testing.T) {
	var sequences []int32
	server := &kapi.Server{TopicIDs: true, Lock: new(sync.Mutex)}
	kapi.Handle(server, func(_ *kapi.RequestHeader, req *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
		batch, _, err := records.ReadBatch(req.TopicData[0].PartitionData[0].Records, &records.Options{SkipChecksum: true})
		if batch.ProducerID > 0 {
			sequences = append(sequences, batch.BaseSequence)
		}
		resp.Responses[0].PartitionResponses[0].BaseOffset = 0
		return err
	})
	check(server.Start("127.0.0.1:0"))
	defer server.Close()
	conn := must(net.Dial("tcp", server.Addr().String()))
	defer conn.Close()

	send(conn, loads[1], 3)
	send(conn, loads[1], 2)

	server.Lock.Lock()
	defer server.Lock.Unlock()
	if want := []int32{0, 1, 2, 0, 1}; !slices.Equal(sequences, want) {
		t.Errorf("the handler got the sequence numbers %v, want %v", sequences, want)
	}
}

func TestRatiosAreComputedWithinPasses(t *testing.T) {
	// The ratios are 1, 2, 3, 4 and 5, but the ratio of the medians is 4.
	times, base := []time.Duration{100, 200, 30, 40, 5}, []time.Duration{100, 100, 10, 10, 1}

	if got, want := formatRatio(times, base), "3.00 ±1.00"; got != want {
		t.Errorf("formatRatio() = %q, want %q", got, want)
	}
}
