// Package offsetlog serves given batches as __consumer_offsets, to test programs that read that topic.
package offsetlog

import (
	"slices"
	"testing"

	"github.com/kgen-go/kgen/examples/fakebroker"
	"github.com/kgen-go/kgen/gen/groupcoordinator"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kenum"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire/records"
)

// Serve runs a broker until the test ends, and returns its address. The log begins at the offset
// start, and each batch must have one record. The broker also has the topic orders.
func Serve(t *testing.T, start int64, batches ...[]byte) string {
	t.Helper()
	b := fakebroker.NewUnstarted()
	b.AddTopic("orders", 1)
	b.AddTopic("__consumer_offsets", 1)

	kapi.Handle(&b.Server, func(_ *kafka.RequestHeader, req *kafka.ListOffsetsRequest, resp *kafka.ListOffsetsResponse) error {
		resp.Topics[0].Partitions[0].Offset = start
		if req.Topics[0].Partitions[0].Timestamp == int64(kenum.OffsetSpecLatest) {
			resp.Topics[0].Partitions[0].Offset = start + int64(len(batches))
		}
		return nil
	})
	kapi.Handle(&b.Server, func(_ *kafka.RequestHeader, req *kafka.FetchRequest, resp *kafka.FetchResponse) error {
		if req.Topics[0].Partitions[0].FetchOffset < start {
			return kerror.OffsetOutOfRange.Err()
		}
		resp.Responses[0].Partitions[0].Records = slices.Concat(batches...)
		return nil
	})

	if err := b.Start("127.0.0.1:0"); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { b.Close() })
	return b.Addr().String()
}

// Commit returns a batch at the given offset of the log, with one commit of a group.
func Commit(t *testing.T, offset int64, group string) []byte {
	t.Helper()
	key, err := groupcoordinator.AppendKey(nil, &groupcoordinator.OffsetCommitKey{Group: group})
	if err != nil {
		t.Fatal(err)
	}
	value, err := groupcoordinator.AppendValue(nil, groupcoordinator.NewOffsetCommitValue(), 3)
	if err != nil {
		t.Fatal(err)
	}

	batch, err := records.Build(&records.BuilderOptions{BaseOffset: offset}, records.Record{Key: key, Value: value})
	if err != nil {
		t.Fatal(err)
	}
	return batch
}
