package brokerlist

import (
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
)

// metadataOf lists a broker for each letter, which is its host. Its position is its node ID.
func metadataOf(hosts string) *kafka.MetadataResponse {
	resp := &kafka.MetadataResponse{ClusterId: kwire.StringOf("c")}
	for i, host := range hosts {
		resp.Brokers = append(resp.Brokers, kafka.MetadataResponseBroker{NodeId: int32(i), Host: string(host), Port: 1})
	}
	return resp
}

func addrsOf(hosts string) (addrs []string) {
	for _, host := range hosts {
		addrs = append(addrs, Addr(string(host), 1))
	}
	return addrs
}

func TestOrderOfCandidates(t *testing.T) {
	// The bootstrap servers are x and y. The broker t is throttled.
	for name, test := range map[string]struct{ script, want string }{
		"at first":                        {"", "xy"},
		"the first candidate stays":       {"learn:ab", "xaby"},
		"known brokers keep their order":  {"learn:abc promote:c learn:dbac", "cabdxy"},
		"a broker leaves":                 {"learn:ab learn:b", "xby"},
		"the winner displaces the first":  {"learn:ab promote:b", "bayx"},
		"an unknown winner":               {"promote:a", "xy"},
		"a failure":                       {"learn:ab demote:x", "abyx"},
		"an unknown failure":              {"demote:a", "xy"},
		"a rotation":                      {"learn:ab rotate:x", "abyx"},
		"a rotation by a late call":       {"learn:ab rotate:a", "xaby"},
		"a rotation skips a throttle":     {"learn:tb rotate:x", "btyx"},
		"a rotation avoids a failure":     {"demote:x 59s rotate:y", "yx"},
		"a failure is forgotten":          {"demote:x 1m rotate:y", "xy"},
		"a success clears a failure":      {"demote:x promote:x promote:y rotate:y", "xy"},
		"a reset":                         {"learn:ab demote:y promote:a reset rotate:x", "yx"},
		"the latest coordinators":         {"coordinators:ab coordinators:cyd", "xycda"},
		"a coordinator that is in use":    {"coordinators:a promote:a coordinators:bcd", "ayxbcd"},
		"no coordinators beside metadata": {"learn:a coordinators:b", "xay"},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				l := New(addrsOf("xy"))

				for word := range strings.FieldsSeq(test.script) {
					apply(l, word)
				}

				if got, want := l.Candidates(), addrsOf(test.want); !slices.Equal(got, want) {
					t.Errorf("%s: got %v, want %v", test.script, got, want)
				}
			})
		})
	}
}

func apply(l *List, word string) {
	switch event, hosts, _ := strings.Cut(word, ":"); event {
	case "learn":
		l.Learn(metadataOf(hosts))
	case "coordinators":
		l.AddCoordinators(addrsOf(hosts))
	case "promote":
		l.Promote(Addr(hosts, 1))
	case "demote":
		l.Demote(Addr(hosts, 1))
	case "rotate":
		l.Rotate(Addr(hosts, 1), func(addr string) bool { return addr != "t:1" })
	case "reset":
		l.Reset()
	default:
		d, _ := time.ParseDuration(word)
		time.Sleep(d)
	}
}

func TestLearnReportsChanges(t *testing.T) {
	l := New(addrsOf("x"))
	for _, step := range []struct {
		hosts string
		want  bool
	}{{"ab", false}, {"ab", false}, {"ba", true}, {"bac", true}, {"ba", true}} {
		if got := l.Learn(metadataOf(step.hosts)); got != step.want {
			t.Errorf("Learn(%s) = %v, want %v", step.hosts, got, step.want)
		}
	}
}

func TestWhatMetadataTells(t *testing.T) {
	type facts struct {
		Listed, Recent, RecentWithMore, IsAlias bool
		A, Proxy                                Identity
		AfterBroker, AfterAlias                 []string
	}
	listed := facts{
		Listed:      true,
		Recent:      true,
		IsAlias:     true,
		A:           Identity{Cluster: "c", Node: 1},
		AfterBroker: addrsOf("ap"),
		AfterAlias:  addrsOf("x"),
	}
	aged := listed
	aged.Recent = false

	for script, want := range map[string]facts{
		"":                {AfterBroker: addrsOf("a"), AfterAlias: addrsOf("x")},
		"learn:pap 59s":   listed,
		"learn:pap 1m":    aged,
		"learn:pap reset": {Listed: true, AfterBroker: addrsOf("a"), AfterAlias: addrsOf("x")},
	} {
		synctest.Test(t, func(t *testing.T) {
			l := New(addrsOf("x"))
			for word := range strings.FieldsSeq(script) {
				apply(l, word)
			}

			got := facts{
				Listed:         l.WereEverListed(),
				Recent:         l.IsRecent(3),
				RecentWithMore: l.IsRecent(4),
				IsAlias:        l.IsAlias("x:1") && !l.IsAlias("a:1"),
				A:              l.IdentityAt("a:1"),
				Proxy:          l.IdentityAt("p:1"),
				AfterBroker:    l.WithoutAliases(addrsOf("axp")),
				AfterAlias:     l.WithoutAliases(addrsOf("xap")),
			}

			if diff := cmp.Diff(want, got); diff != "" {
				t.Errorf("%s (-want +got):\n%s", script, diff)
			}
		})
	}
}
