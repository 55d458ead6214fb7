package respond

import (
	"reflect"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi/internal/apis"
	"github.com/kgen-go/kgen/kapi/internal/byname"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// CompleteFetch returns resp or, if it is a Fetch response with values that mislead consumers, a corrected copy.
func CompleteFetch(resp kwire.Message) (_ kwire.Message, recordBytes int64) {
	misleads := false
	EachFetchResult(resp, func(r FetchResult) {
		recordBytes += int64(len(*r.Records))
		misleads = misleads || r.hasNullRecords() || r.hasFalseEnd()
	})
	if !misleads {
		return resp, recordBytes
	}

	resp = byname.WithCopiedLists(resp, "Responses", "Partitions")
	EachFetchResult(resp, func(r FetchResult) {
		if r.hasNullRecords() {
			*r.Records = []byte{}
		}
		if r.hasFalseEnd() {
			*r.end = -1
		}
	})
	return resp, recordBytes
}

// A FetchResult points into the result for a partition.
type FetchResult struct {
	code    *kerror.Code
	end     *int64 // the high watermark
	Records *[]byte
}

// hasNullRecords reports whether librdkafka would miss both the code and the end of the partition.
func (r FetchResult) hasNullRecords() bool { return *r.Records == nil }

// hasFalseEnd reports whether librdkafka could take a failure for the end of an empty partition.
func (r FetchResult) hasFalseEnd() bool { return *r.code != kerror.None && *r.end == 0 }

// EachFetchResult calls f for each partition in resp, if that is a Fetch response.
func EachFetchResult(resp kwire.Message, f func(FetchResult)) {
	if resp, isBuiltIn := resp.(*kafka.FetchResponse); isBuiltIn { // reflection takes several times as long
		for i := range resp.Responses {
			partitions := resp.Responses[i].Partitions
			for j := range partitions {
				f(FetchResult{&partitions[j].ErrorCode, &partitions[j].HighWatermark, &partitions[j].Records})
			}
		}
		return
	}
	if !apis.BelongsTo(resp, kafka.KeyFetch) {
		return
	}

	codes, ends, records := byname.Column{Name: "ErrorCode"}, byname.Column{Name: "HighWatermark"}, byname.Column{Name: "Records"}
	byname.ForEach(byname.Body(resp), "Responses.Partitions", func(p reflect.Value) {
		r := FetchResult{byname.ColumnPointer[kerror.Code](&codes, p), byname.ColumnPointer[int64](&ends, p), byname.ColumnPointer[[]byte](&records, p)}
		if r.code != nil && r.end != nil && r.Records != nil {
			f(r)
		}
	})
}
