package respond

import (
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/byaddress"
	"github.com/kgen-go/kgen/kapi/internal/shared/apis"
	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kapi/internal/shared/rawbatch"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// CompleteFetch returns resp or, if it is a Fetch response with values that mislead consumers, a corrected copy.
func CompleteFetch(resp kwire.Message) (_ kwire.Message, recordBytes int64) {
	misleads := false
	eachFetchedTopic(resp, func(results fetchResults) {
		for i := range results.records.Len() {
			recordBytes += int64(len(*results.records.At(i)))
			misleads = misleads || results.hasNullRecords(i) || results.hasFalseEnd(i)
		}
	})
	if !misleads {
		return resp, recordBytes
	}

	resp = byname.WithCopiedLists(resp, "Responses", "Partitions")
	eachFetchedTopic(resp, func(results fetchResults) {
		for i := range results.records.Len() {
			if results.hasNullRecords(i) {
				*results.records.At(i) = []byte{}
			}
			if results.hasFalseEnd(i) {
				*results.ends.At(i) = -1
			}
		}
	})
	return resp, recordBytes
}

// CutRecords returns a copy of a Fetch response with the first batch, and the further ones that fit in room.
// Each partition keeps its earliest batches, so its consumer asks for the others next.
func CutRecords(resp kwire.Message, room int64) kwire.Message {
	isFirst := true
	cut := func(records []byte) []byte {
		kept := 0
		for kept < len(records) {
			size := rawbatch.Batch(records[kept:]).FirstSize()
			if int64(size) > room && !isFirst {
				break
			}
			kept, room, isFirst = kept+size, room-int64(size), false
		}
		return records[:kept]
	}

	resp = byname.WithCopiedLists(resp, "Responses", "Partitions")
	eachFetchedTopic(resp, func(results fetchResults) {
		for i := range results.records.Len() {
			*results.records.At(i) = cut(*results.records.At(i))
		}
	})
	return resp
}

// FetchWait returns for how many bytes and how long req is willing to wait, or zeros unless it is a Fetch request.
func FetchWait(req kwire.Message) (minBytes int32, maxWait time.Duration) {
	l := fetchLayoutOf(req)
	bytes, ms := l.minBytes.In(req), l.maxWaitMs.In(req)
	if bytes == nil || ms == nil {
		return 0, 0
	}
	return *bytes, time.Duration(*ms) * time.Millisecond
}

// fetchResults point into the results for the partitions of one topic.
type fetchResults struct {
	codes   byaddress.Column[kerror.Code]
	ends    byaddress.Column[int64] // the high watermarks
	records byaddress.Column[[]byte]
}

// hasNullRecords reports whether librdkafka would miss both the code and the end of partition i.
func (r *fetchResults) hasNullRecords(i int) bool { return *r.records.At(i) == nil }

// hasFalseEnd reports whether librdkafka could take a failure of partition i for the end of an empty one.
func (r *fetchResults) hasFalseEnd(i int) bool {
	return *r.codes.At(i) != kerror.None && *r.ends.At(i) == 0
}

// eachFetchedTopic calls f for each topic in resp, if that is a Fetch response.
func eachFetchedTopic(resp kwire.Message, f func(fetchResults)) {
	l := fetchLayoutOf(resp)
	if !l.code.Exists() || !l.end.Exists() || !l.records.Exists() {
		return
	}

	topics := l.Topics.In(resp)
	for i := range topics.Len() {
		partitions := l.Partitions.In(topics.At(i))
		f(fetchResults{l.code.Of(partitions), l.end.Of(partitions), l.records.Of(partitions)})
	}
}

// A fetchLayout locates the fields of a Fetch request or response. In other messages, all are missing.
type fetchLayout struct {
	minBytes, maxWaitMs byname.Member[int32]

	byname.Table
	code    byaddress.Field[kerror.Code]
	end     byaddress.Field[int64]
	records byaddress.Field[[]byte]
}

var fetchLayouts byaddress.Cache[*fetchLayout]

func fetchLayoutOf(m kwire.Message) *fetchLayout {
	if known, found := fetchLayouts.Load(m); found {
		return known
	}
	return fetchLayouts.Add(m, findFetchLayout(m))
}

func isFetch(m kwire.Message) bool { return apis.BelongsTo(m, kafka.KeyFetch) }

func findFetchLayout(m kwire.Message) *fetchLayout {
	body := byname.BodyType(m)
	if body == nil || !isFetch(m) {
		return &fetchLayout{}
	}

	topics := "Responses"
	if byname.PathOf(body, topics) == nil {
		topics = "Topics"
	}

	l := &fetchLayout{Table: byname.FindTable(body, topics, "Partitions")}
	byname.OfTopics[kwire.UUID](&l.Table, "TopicId") // only for checkFetch
	byname.OfBody[int32](&l.Table, "MaxBytes")       // likewise
	l.minBytes = byname.OfBody[int32](&l.Table, "MinBytes")
	l.maxWaitMs = byname.OfBody[int32](&l.Table, "MaxWaitMs")
	l.code = byname.OfPartitions[kerror.Code](&l.Table, "ErrorCode")
	l.end = byname.OfPartitions[int64](&l.Table, "HighWatermark")
	l.records = byname.OfPartitions[[]byte](&l.Table, "Records")
	return l
}

// The first versions of Fetch that have MaxBytes, and that identify topics by ID.
const maxBytesFrom, fetchByIDFrom = 3, 13

// checkFetch returns an error if m belongs to Fetch, and a field that the server needs is missing or has a foreign type.
func checkFetch(m kwire.Message) error {
	if !isFetch(m) {
		return nil
	}

	info := m.Info()
	if info.Kind == kwire.KindResponse {
		return fetchLayoutOf(m).Require("Responses", "Partitions", "ErrorCode", "HighWatermark", "Records")
	}
	needed := []string{"MinBytes", "MaxWaitMs"}
	if info.Highest >= maxBytesFrom { // which a gateway lowers
		needed = append(needed, "MaxBytes")
	}
	if info.Highest >= fetchByIDFrom { // by this name, the server finds the versions in which a handler gets no topic names
		needed = append(needed, "Topics", "Partitions", "TopicId")
	}
	return fetchLayoutOf(m).Require(needed...)
}
