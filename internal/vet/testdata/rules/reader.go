package rules

import (
	"context"
	"sync"
	"testing"
	"time"

	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kwire/records"
)

type follower struct {
	*kapi.Cluster
	ctx        context.Context
	topic      string
	partition  int32
	partitions []int32
	offset     int64
	next       map[int32]int64
	reader     *kapi.Reader
}

func (f *follower) inLoop(c *kapi.Cluster, p int) {
	for {
		c.Reader(f.topic, int32(p)).Fetch(f.ctx, f.offset) // want outside the loop on line 25, and keep it [reader] no fix
		(f.Reader("t", 0)).Fetch(f.ctx, f.offset)          // want [reader]

		r := c.Reader(f.topic, f.partition) // want [reader]
		if data, _ := r.Fetch(f.ctx, f.offset); len(data) > 0 {
			f.offset++
		}

		var declared = c.Reader("t", 0) // want [reader]
		declared.Fetch(f.ctx, f.offset)

		c.Reader("t", 0).Fetch(f.ctx, f.offset) // kgen:allow reader the offsets are unrelated
	}
}

func (f *follower) inLiteral() {
	for _, p := range f.partitions {
		for range records.Scan(0, func(offset int64) ([]byte, error) {
			r := f.Reader(f.topic, p) // want outside the function literal on line 43
			return r.Fetch(f.ctx, offset)
		}) {
		}
	}
}

func (f *follower) declaredOutside() {
	var r *kapi.Reader
	for offset := f.offset; ; offset++ {
		r = f.Reader(f.topic, 0) // want [reader]
		r.Fetch(f.ctx, offset)
	}
}

func (f *follower) inBlockLikeLiteral() {
	for {
		func() ([]byte, error) {
			return f.Reader(f.topic, 0).Fetch(f.ctx, f.offset) // want the loop on line 60
		}()
	}
}

func (f *follower) pollsEachPartition(ticks <-chan time.Time) {
	for range ticks {
		for _, p := range f.partitions {
			f.Reader(f.topic, p).Fetch(f.ctx, f.next[p]) // want the loop on line 68
		}

		var wg sync.WaitGroup
		for p := int32(0); int(p) < len(f.partitions); p++ {
			wg.Go(func() {
				f.Reader(f.topic, p).Fetch(f.ctx, f.next[p]) // want the loop on line 68
			})
		}
		wg.Wait()
	}
}

func (f *follower) loopInGoroutine(p int32) {
	go func(p int32) {
		for {
			f.Reader(f.topic, p).Fetch(f.ctx, f.offset) // want [reader]
		}
	}(p)
}

func (f *follower) fetchesOnce() ([]byte, error) {
	f.Reader(f.topic, 0).Fetch(f.ctx, f.offset)
	defer func() { f.Reader(f.topic, 0).Fetch(f.ctx, f.offset) }()

	count := func(data []byte, _ error) int { return len(data) }
	for range count(f.Reader(f.topic, 0).Fetch(f.ctx, f.offset)) {
	}
	for data, _ := f.Reader(f.topic, 0).Fetch(f.ctx, f.offset); len(data) > 0; data = data[1:] {
	}

	for _, p := range f.partitions {
		if p == f.partition {
			return f.Reader(f.topic, f.partition).Fetch(f.ctx, f.offset)
		}
	}
	return nil, nil
}

func (f *follower) waitsForFirstRecord() {
	for data := []byte(nil); len(data) == 0; {
		data, _ = f.Reader(f.topic, 0).Fetch(f.ctx, 0)
	}
}

func (f *follower) readsEachOnce(topics map[string][]int32, clusters []*kapi.Cluster, names chan string, name func() string) {
	for topic, partitions := range topics {
		for _, p := range partitions {
			name := "tenant." + topic
			r := f.Reader(name, p)
			r.Fetch(f.ctx, f.offset)
		}
	}
	for topic := range topics {
		for p := range int32(3) {
			name := "tenant." + topic
			f.Reader(name, p).Fetch(f.ctx, f.offset)
		}
	}
	for _, c := range clusters {
		c.Reader(f.topic, 0).Fetch(f.ctx, f.offset)
	}
	for f.partition < 9 {
		f.Reader(f.topic, f.partition).Fetch(f.ctx, f.offset)
		f.partition++
	}
	for range 9 {
		f.Reader(<-names, 0).Fetch(f.ctx, f.offset)
		f.Reader(name(), 0).Fetch(f.ctx, f.offset)

		page := topics[<-names]
		for _, p := range page {
			f.Reader(f.topic, p).Fetch(f.ctx, f.offset)
		}
	}

	_ = func(p int32) { f.Reader(f.topic, p).Fetch(f.ctx, f.offset) }
	_ = func() {
		for _, p := range f.partitions {
			f.Reader(f.topic, p).Fetch(f.ctx, f.offset)
		}
	}
}

func (f *follower) tasks(t *testing.T, offsets []int64) {
	var wg sync.WaitGroup
	for _, offset := range offsets {
		go func() { f.Reader(f.topic, 0).Fetch(f.ctx, offset) }()
		wg.Go(func() { f.Reader(f.topic, 0).Fetch(f.ctx, offset) })
		t.Run("", func(*testing.T) { f.Reader(f.topic, 0).Fetch(f.ctx, offset) })
	}
	_ = func() {
		go func() { f.Reader(f.topic, 0).Fetch(f.ctx, f.offset) }()
	}
}

func (f *follower) keepsReader(use func(*kapi.Reader), readers map[int32]*kapi.Reader) {
	for {
		inner := f.Reader(f.topic, 0)
		for range 9 {
			inner.Fetch(f.ctx, f.offset)
		}

		scanned := f.Reader(f.topic, 0)
		records.Scan(0, func(offset int64) ([]byte, error) { return scanned.Fetch(f.ctx, offset) })

		twice := f.Reader(f.topic, 0)
		twice.Fetch(f.ctx, f.offset)
		twice.Fetch(f.ctx, f.offset)

		stored := f.Reader(f.topic, 0)
		stored.Fetch(f.ctx, f.offset)
		readers[0] = stored

		readers[1], f.reader = f.Reader(f.topic, 1), f.Reader(f.topic, 2)
		f.reader.Fetch(f.ctx, f.offset)
		use(f.Reader(f.topic, 0))
		_ = f.Reader(f.topic, 0).Fetch
	}
}

func (f *follower) replacesReaderAfterError() {
	r := f.Reader(f.topic, 0)
	for {
		if _, err := r.Fetch(f.ctx, f.offset); err != nil {
			r = f.Reader(f.topic, 0)
		}
	}
}

func (f *follower) makesReaderWhenNeeded() {
	var r *kapi.Reader
	for lost := true; ; {
		if lost {
			r = f.Reader(f.topic, 0)
		}
		_, err := r.Fetch(f.ctx, f.offset)
		lost = err != nil
	}
}

var sharedReader *kapi.Reader

func (f *follower) keepsReaderForOtherFunctions() {
	for {
		sharedReader = f.Reader(f.topic, 0)
		sharedReader.Fetch(f.ctx, f.offset)
	}
}

type otherCluster struct{}

func (otherCluster) Reader(string, int32) *kapi.Reader { return nil }

func (f *follower) otherMethod(cache otherCluster) {
	for {
		cache.Reader(f.topic, 0).Fetch(f.ctx, f.offset)
	}
}
