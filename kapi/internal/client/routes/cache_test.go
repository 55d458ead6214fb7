package routes

import (
	"context"
	"io"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/kgen-go/kgen/kapi/internal/shared/apis"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// play runs a script against a cache with one route, and returns what each call got. A call that looks
// the route up has a "?" before its address. Each word of the script is an event:
//
//	b7        a call; if it asks, a broker names the address b, with the leader epoch 7
//	b7t, b7u  the same with a topic ID, or another one
//	b7x       the same in another cluster
//	unknown   a call; if it asks, a broker returns an error code
//	silence   a call; if it asks, no broker responds
//	fail:a    a request to the address a fails
//	suspect   the brokers change
//	reset     the client starts over
//	5m        time passes
func play(t *testing.T, key Key, script string) string {
	var cache Cache
	var out []string
	for word := range strings.FieldsSeq(script) {
		d, notDuration := time.ParseDuration(word)
		switch event, addr, _ := strings.Cut(word, ":"); {
		case notDuration == nil:
			time.Sleep(d)
		case event == "fail":
			cache.Fail(addr)
		case event == "suspect":
			cache.MarkAllSuspect()
		case event == "reset":
			cache.Reset()
		default:
			asked := ""
			r := cache.Resolve(t.Context(), key, func(context.Context, []Key, string) (map[Key]Route, error) {
				asked = "?"
				if word == "silence" {
					return nil, io.EOF
				}
				return map[Key]Route{key: answer(word)}, nil
			})
			if r.Err != nil {
				r.Addr = "error"
			}
			out = append(out, asked+r.Addr)
		}
	}
	return strings.Join(out, " ")
}

func answer(word string) Route {
	if word == "unknown" {
		return Route{Source: "s", Epoch: NoEpoch, Err: kerror.UnknownTopicOrPartition.Err()}
	}

	r := Route{Addr: word[:1], Source: "s", ClusterID: "c", Epoch: NoEpoch}
	for _, c := range word[1:] {
		switch c {
		case 't', 'u':
			r.TopicID[0] = byte(c)
		case 'x':
			r.ClusterID = "other"
		default:
			r.Epoch = c - '0'
		}
	}
	return r
}

func TestCache(t *testing.T) {
	for name, test := range map[string]struct {
		coordinator  bool
		script, want string
	}{
		"a route is fresh for five minutes": {script: "a1 299s b2 1s b2 a3", want: "?a a ?b b"},
		"a failure needs a lookup":          {script: "a1 fail:b b2 fail:a b2 a3", want: "?a a ?b b"},
		"a failed route is no fallback":     {script: "a1 fail:a silence silence", want: "?a ?error ?error"},
		"an error is not cached":            {script: "unknown unknown a1", want: "?error ?error ?a"},
		"an error code is an answer":        {script: "a1 5m unknown silence", want: "?a ?error ?error"},
		"a refresh is postponed":            {script: "a1 5m silence 29s b2 1s b2", want: "?a ?a a ?b"},
		"a suspect route is a fallback":     {script: "a1 suspect silence b2", want: "?a ?a a"},
		"a reset forgets the epoch":         {script: "a7 reset silence b6", want: "?a ?error ?b"},

		"a coordinator does not age":        {coordinator: true, script: "a 1h b", want: "?a a"},
		"a coordinator stays suspect":       {coordinator: true, script: "a suspect silence b a", want: "?a ?a ?b b"},
		"a lower epoch loses":               {script: "a7t 5m b6t 299s b8t 1s b8t", want: "?a ?a a ?b"},
		"a lower epoch ends the suspicion":  {script: "a7t suspect b6t b8t", want: "?a ?a a"},
		"the same epoch wins":               {script: "a7t fail:a b7t", want: "?a ?b"},
		"an unknown epoch wins":             {script: "a7t fail:a bt", want: "?a ?b"},
		"another topic wins":                {script: "a7t fail:a b6u", want: "?a ?b"},
		"a topic without an ID wins":        {script: "a7t fail:a b6", want: "?a ?b"},
		"another cluster wins":              {script: "a7t fail:a b6tx", want: "?a ?b"},
		"without IDs, two failures yield":   {script: "a7 fail:a b6 b6 fail:a b6", want: "?a ?a a ?b"},
		"calls in flight fail a route once": {script: "a7 fail:a fail:a b6", want: "?a ?a"},
		"with IDs, they yield when due":     {script: "a7t fail:a b6t fail:a b6t 5m b6t", want: "?a ?a ?a ?b"},
		"other brokers do not make it due":  {script: "a7t fail:a suspect b6t fail:a suspect b6t 5m b6t", want: "?a ?a ?a ?b"},
		"nor does their unanswered refresh": {script: "a7t suspect silence 30s fail:a b6t fail:a b6t 270s b6t", want: "?a ?a ?a ?a ?b"},
		"nor does that refresh add time":    {script: "a7t fail:a b6t fail:a b6t 4m suspect silence 30s b6t 30s b6t", want: "?a ?a ?a ?a ?a ?b"},
		"a failed route gets no more time":  {script: "a7t 5m fail:a b6t fail:a b6t", want: "?a ?a ?b"},
		"an answer clears the failures":     {script: "a7 fail:a a7 fail:a b6", want: "?a ?a ?a"},
		"an error code counts as none":      {script: "a7 fail:a unknown b6", want: "?a ?error ?a"},
	} {
		t.Run(name, func(t *testing.T) {
			key := LeaderKey("t", 0)
			if test.coordinator {
				key = Key{Target: apis.GroupCoordinator, Name: "g"}
			}
			synctest.Test(t, func(t *testing.T) {
				if got := play(t, key, test.script); got != test.want {
					t.Errorf("%s:\n got %s\nwant %s", test.script, got, test.want)
				}
			})
		})
	}
}

func TestWhoRefreshesARoute(t *testing.T) {
	for name, test := range map[string]struct {
		script func(*Cache)
		want   bool // a second call does not wait for a lookup
	}{
		"old":         {func(*Cache) { time.Sleep(2 * maxRouteAge) }, true},
		"long unused": {func(*Cache) { time.Sleep(2*maxRouteAge + 1) }, false},
		"suspect":     {(*Cache).MarkAllSuspect, false},
		"old after two failures": {func(c *Cache) {
			for range 2 {
				c.Fail("a")
				c.Reconcile(map[Key]Route{LeaderKey("t", 0): answer("b6t")})
			}
			time.Sleep(maxRouteAge)
		}, false},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				var cache Cache
				key := LeaderKey("t", 0)
				cache.Reconcile(map[Key]Route{key: answer("a7t")})
				test.script(&cache)

				_, first := cache.getOrClaim(key, time.Now())
				_, second := cache.getOrClaim(key, time.Now())

				if first || second != test.want {
					t.Errorf("the route is fresh for the first call: %v, and the second: %v; want false and %v", first, second, test.want)
				}
			})
		})
	}
}

func hang(ctx context.Context, _ []Key, _ string) (map[Key]Route, error) {
	<-ctx.Done()
	return nil, ctx.Err()
}

func TestRefreshGetsMoreTimeAfterEachSilence(t *testing.T) {
	for timeout, want := range map[time.Duration][]float64{
		time.Hour:               {1, 2, 4, 8, 8},
		6 * time.Second:         {1, 2, 3, 3, 3},
		1500 * time.Millisecond: {1, 1, 1, 1, 1},
	} {
		synctest.Test(t, func(t *testing.T) {
			var cache Cache
			key := LeaderKey("t", 0)
			cache.Reconcile(map[Key]Route{key: answer("a7")})

			var got []float64
			for range want {
				cache.MarkAllSuspect()
				ctx, cancel := context.WithTimeout(t.Context(), timeout)
				start := time.Now()
				cache.Resolve(ctx, key, hang)
				got = append(got, time.Since(start).Seconds())
				cancel()
			}

			if !slices.Equal(got, want) {
				t.Errorf("calls with %v waited %v seconds, want %v", timeout, got, want)
			}
		})
	}
}

func TestRefreshIsRepeatedIfItsFallbackIsGone(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var cache Cache
		key := LeaderKey("t", 0)
		cache.Reconcile(map[Key]Route{key: answer("a7")})
		cache.MarkAllSuspect()

		got := cache.Resolve(t.Context(), key, func(ctx context.Context, keys []Key, lastSource string) (map[Key]Route, error) {
			if lastSource == "" {
				return map[Key]Route{key: answer("b6")}, nil
			}
			cache.Reset()
			return hang(ctx, keys, lastSource)
		})

		if got.Addr != "b" || got.Err != nil {
			t.Errorf("got %+v, want the address b", got)
		}
	})
}

func TestOneLookupServesAllMissingKeys(t *testing.T) {
	var cache Cache
	a, b, c := LeaderKey("t", 0), LeaderKey("t", 1), LeaderKey("u", 0)
	cache.Reconcile(map[Key]Route{a: answer("a")})
	keys := []Key{b, a, c, b}

	var asked [][]Key
	got := make([]string, len(keys))
	fetch := func(_ context.Context, keys []Key, _ string) (map[Key]Route, error) {
		asked = append(asked, keys)
		return map[Key]Route{b: answer("b"), c: answer("unknown")}, nil
	}
	for i, r := range cache.ResolveAll(t.Context(), len(keys), func(i int) Key { return keys[i] }, fetch) {
		got[i] = r.Addr
	}

	if diff := cmp.Diff([][]Key{{b, c}}, asked) + cmp.Diff([]string{"b", "a", "", "b"}, got); diff != "" {
		t.Errorf("the lookups and the addresses differ (-want +got):\n%s", diff)
	}
}

func TestMissesThatFailTheRoutes(t *testing.T) {
	for script, want := range map[string]string{
		"x x x x x x x x x":       "1 2 4 8",
		"x x x reset x x x":       "1 2 4 5",
		"x x x x 3s x x 3s x":     "1 2 4 7",
		"x x x x 3s x 2500ms x":   "1 2 4",
		"x x x x 3s x x x x 3s x": "1 2 4 8",
		"x x x x 3s x 3s x 3s x":  "1 2 4 6",
	} {
		synctest.Test(t, func(t *testing.T) {
			var misses Misses
			var got []string
			n := 0
			for word := range strings.FieldsSeq(script) {
				if d, err := time.ParseDuration(word); err == nil {
					time.Sleep(d)
				} else if word == "reset" {
					misses.Reset()
				} else if n++; misses.Add() {
					got = append(got, strconv.Itoa(n))
				}
			}

			if got := strings.Join(got, " "); got != want {
				t.Errorf("%s: got the misses %s, want %s", script, got, want)
			}
		})
	}
}

// The answer is outranked, but it shows that lookups work, and which broker has stale metadata.
func TestOutrankedAnswerCountsAsTheLastLookup(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var cache Cache
		key, stale := LeaderKey("t", 0), answer("b6t")
		stale.Source = "stale"
		cache.Reconcile(map[Key]Route{key: answer("a7t")})
		cache.MarkAllSuspect()
		cache.Resolve(t.Context(), key, hang)
		cache.Reconcile(map[Key]Route{key: stale})
		cache.MarkAllSuspect()
		start := time.Now()

		got := cache.Resolve(t.Context(), key, hang)

		if took := time.Since(start); took != time.Second || got.Addr != "a" || got.Source != "stale" {
			t.Errorf("got %+v after %v, want the address a and the source stale after 1s", got, took)
		}
	})
}

func TestRefreshHasNoFallbackInAnotherCallsError(t *testing.T) {
	var cache Cache
	key := LeaderKey("t", 0)
	cache.Reconcile(map[Key]Route{key: answer("a7")})
	cache.MarkAllSuspect()

	got := cache.Resolve(t.Context(), key, func(context.Context, []Key, string) (map[Key]Route, error) {
		cache.Reset()
		cache.Reconcile(map[Key]Route{key: answer("unknown")})
		return nil, io.EOF
	})

	if got.Err != io.EOF {
		t.Errorf("got %+v, want the error of the lookup", got)
	}
}

// The lookup has an entry for the key, as FindCoordinator has after a lost connection.
func TestUnansweredEntryDoesNotFailARoute(t *testing.T) {
	var cache Cache
	key := LeaderKey("t", 0)
	cache.Reconcile(map[Key]Route{key: answer("a7")})

	cache.Reconcile(map[Key]Route{key: {Err: io.EOF, Epoch: NoEpoch}})

	if got, fresh := cache.getOrClaim(key, time.Now()); !fresh || got.Addr != "a" {
		t.Errorf("got %+v, which is fresh: %v; want the fresh address a", got, fresh)
	}
}

func TestNamesListsEachTopicOnce(t *testing.T) {
	got := Names([]Key{LeaderKey("t", 0), LeaderKey("u", 0), LeaderKey("t", 1)})

	if want := []string{"t", "u"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestUnknownIDsDifferFromNone(t *testing.T) {
	for pair, want := range map[[2]string]bool{{"a", "b"}: true, {"a", "a"}: false, {"a", ""}: false, {"", "b"}: false} {
		var ids [2]kwire.UUID
		copy(ids[0][:], pair[0])
		copy(ids[1][:], pair[1])

		if topics, clusters := AreDifferentTopics(ids[0], ids[1]), AreDifferentClusters(pair[0], pair[1]); topics != want || clusters != want {
			t.Errorf("%q differ as topics: %v, and as clusters: %v; want %v", pair, topics, clusters, want)
		}
	}
}

func TestOutrankedAnswerDoesNotDeferARefresh(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var cache Cache
		key := LeaderKey("t", 0)
		cache.Reconcile(map[Key]Route{key: answer("a7t")})
		time.Sleep(4 * time.Minute)

		cache.Reconcile(map[Key]Route{key: answer("b6t")}) // from the lookup of another partition

		if _, fresh := cache.getOrClaim(key, time.Now().Add(time.Minute)); fresh {
			t.Error("the route is still fresh after five minutes")
		}
	})
}

func TestTransactionCoordinatorDoesNotAge(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		if got := play(t, Key{Target: apis.TransactionCoordinator, Name: "x"}, "a 1h b"); got != "?a a" {
			t.Errorf("got %s, want ?a a", got)
		}
	})
}

func TestCacheIsClearedOnlyBeyondMaxRoutes(t *testing.T) {
	var cache Cache
	answers := map[Key]Route{}
	learn := func(partition int32) {
		clear(answers)
		answers[LeaderKey("t", partition)] = Route{Addr: "a", Source: "a"}
		cache.Reconcile(answers)
	}
	for partition := range int32(MaxRoutes + 1) {
		learn(partition)
	}
	full := len(cache.routes)

	learn(0)

	if got := len(cache.routes); full != MaxRoutes+1 || got != 1 {
		t.Errorf("the cache has %d and then %d routes, want %d and then 1", full, got, MaxRoutes+1)
	}
}
