package pace

import (
	"math"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi/internal/shared/apis"
)

const ms = time.Millisecond

func TestPace(t *testing.T) {
	a, handshake := apis.ByKey(kafka.KeyMetadata), apis.ByKey(kafka.KeyApiVersions)
	type response struct{ latency, gap, throttle time.Duration }

	for name, test := range map[string]struct {
		responses []response // after a handshake of 100 ms
		want      Pace
	}{
		"no response":           {},
		"the first response":    {[]response{{132 * ms, time.Hour, 0}}, Pace{132 * ms, 32 * ms, 100 * ms, 132 * ms}},
		"behind other requests": {[]response{{132 * ms, 5 * ms, 0}}, Pace{132 * ms, 5 * ms, 100 * ms, 132 * ms}},
		"during a throttle":     {[]response{{132 * ms, -5 * ms, 0}}, Pace{132 * ms, 0, 100 * ms, 132 * ms}},
		"a shorter round trip":  {[]response{{80 * ms, time.Hour, 0}}, Pace{80 * ms, 0, 80 * ms, 80 * ms}},
		"a slower response": {
			[]response{{132 * ms, time.Hour, 0}, {164 * ms, time.Hour, 0}},
			Pace{136 * ms, 36 * ms, 100 * ms, 164 * ms},
		},
		"a faster response": {
			[]response{{132 * ms, time.Hour, 0}, {100 * ms, time.Hour, 0}},
			Pace{128 * ms, 31 * ms, 100 * ms, 100 * ms},
		},
		"a long throttle":  {[]response{{132 * ms, time.Hour, 500 * ms}}, Pace{132 * ms, 500 * ms, 100 * ms, 132 * ms}},
		"a short throttle": {[]response{{132 * ms, time.Hour, ms}}, Pace{132 * ms, 32 * ms, 100 * ms, 132 * ms}},
	} {
		t.Run(name, func(t *testing.T) {
			var b Broker
			b.Record(handshake, 100*ms, time.Hour)

			for _, r := range test.responses {
				b.Record(a, r.latency, r.gap)
				b.RecordThrottle(a, r.throttle)
			}

			if got := b.Pace(a); got != test.want {
				t.Errorf("got %+v, want %+v", got, test.want)
			}
		})
	}
}

func TestDepth(t *testing.T) {
	for _, test := range []struct {
		key          kafka.Key
		rtt, service time.Duration
		want         int
	}{
		{kafka.KeyMetadata, 150 * ms, 0, 64},
		{kafka.KeyMetadata, 150 * ms, 20 * ms, 8},
		{kafka.KeyMetadata, 150 * ms, 150 * ms, 2},
		{kafka.KeyMetadata, 150 * ms, 151 * ms, 1},
		{kafka.KeyMetadata, 2 * ms, ms, 3},
		{kafka.KeyMetadata, 2*ms - 1, 0, 1},
		{10000, 150 * ms, 0, 1},
	} {
		if got := (Pace{RTT: test.rtt, Service: test.service}).Depth(apis.ByKey(test.key)); got != test.want {
			t.Errorf("%+v: got %d", test, got)
		}
	}
}

func TestThrottleAffectsOnlyItsQuotaAndNeverShrinks(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var b Broker
		produce, fetch := apis.ByKey(kafka.KeyProduce), apis.ByKey(kafka.KeyFetch)
		for i, step := range []struct{ after, throttle, want time.Duration }{
			{0, 100 * ms, 100 * ms},
			{10 * ms, 20 * ms, 90 * ms},
			{10 * ms, 200 * ms, 200 * ms},
			{200 * ms, 0, 0},
		} {
			time.Sleep(step.after)

			b.RecordThrottle(produce, step.throttle)

			if got := b.Throttle(produce.Quota).Remaining(); got != step.want || b.IsThrottled(produce.Quota) != (got > 0) {
				t.Errorf("step %d: %v remain, want %v; IsThrottled is %v", i, got, step.want, b.IsThrottled(produce.Quota))
			}
			if b.IsThrottled(fetch.Quota) {
				t.Errorf("step %d: Fetch is throttled", i)
			}
		}
	})
}

func TestThrottleTimeIsLimited(t *testing.T) {
	for sent, want := range map[int32]time.Duration{-1: 0, 5: 5 * ms, math.MaxInt32: 5 * time.Minute} {
		if got := ThrottleTime(&kafka.MetadataResponse{ThrottleTimeMs: sent}, 12); got != want {
			t.Errorf("ThrottleTimeMs %d: got %v, want %v", sent, got, want)
		}
	}
}
