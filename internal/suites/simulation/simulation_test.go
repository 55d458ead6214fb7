package simulation

import (
	"cmp"
	"flag"
	"fmt"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/kgen-go/kgen/internal/poison"
)

var (
	firstSeed = flag.Uint64("first", 0, "the first seed")
	seeds     = flag.Uint64("seeds", 0, "the number of seeds; 0 means 1000, or 20 with -short")
	stories   = flag.Int("stories", 1, "the number of failures of each rule to reduce and tell")
)

func TestSimulation(t *testing.T) {
	prepareProcess(t)
	count := cmp.Or(*seeds, 1000)
	if testing.Short() {
		count = cmp.Or(*seeds, 20)
	}

	told := map[string]int{}
	for seed := *firstSeed; seed < *firstSeed+count; seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) { // so that a data race or a timeout names the seed too
			w := newPlan(seed).run(t)
			for _, v := range w.violations {
				t.Errorf("seed %d, client to %s: %s: %s", seed, w.topology, v.rule, v.line)
				if told[v.rule]++; told[v.rule] <= *stories {
					t.Log(w.explain(t, v.rule))
				}
			}
		})
	}
}

// TestRareSeeds runs seeds that have found what the first thousands do not. A change of newPlan gives them other plans.
func TestRareSeeds(t *testing.T) {
	prepareProcess(t)

	for name, seed := range map[string]uint64{
		"a second silence hits the connection of a retry": 4810715,
		"an isolated former leader lists other brokers":   4810765,
		"a producer meets a gap long after its election":  4811280,
		"a recreated topic takes a batch that is resent":  4930231,
	} {
		t.Run(name, func(t *testing.T) {
			w := newPlan(seed).run(t)

			for _, v := range w.violations {
				t.Errorf("%s: %s\n%s", v.rule, v.line, w.explain(t, v.rule))
			}
		})
	}
}

// prepareProcess changes settings of the whole process until the test ends.
func prepareProcess(t *testing.T) {
	procs := runtime.GOMAXPROCS(1) // faster, and more often repeatable
	gcPercent := debug.SetGCPercent(400)
	poisoned := poison.Frames.Swap(true) // so that a frame which is released too early is a corrupt batch

	t.Cleanup(func() {
		runtime.GOMAXPROCS(procs)
		debug.SetGCPercent(gcPercent)
		poison.Frames.Store(poisoned)
	})
}

// explain says how to repeat a failure, and tells its story.
func (w *world) explain(t *testing.T, rule string) string {
	const reruns = 3
	recurred := 0
	for range reruns {
		if w.plan.run(t).broke(rule) >= 0 {
			recurred++
		}
	}
	return fmt.Sprintf("it recurred in %d of %d runs with -first %d -seeds 1. With only the actors and faults that it needs:\n%s",
		recurred, reruns, w.seed, w.reduce(t, rule).story(rule))
}

func (w *world) broke(rule string) int {
	return slices.IndexFunc(w.violations, func(v violation) bool { return v.rule == rule })
}

// reduce drops the faults and actors without which the rule is still broken.
func (w *world) reduce(t *testing.T, rule string) *world {
	try := func(p plan) {
		if smaller := p.run(t); smaller.broke(rule) >= 0 {
			w = smaller
		}
	}
	for i := len(w.faults) - 1; i >= 0; i-- {
		try(plan{w.seed, w.options, w.actors, slices.Delete(slices.Clone(w.faults), i, i+1)})
	}
	for i := len(w.actors) - 1; i >= 0; i-- {
		try(plan{w.seed, w.options, slices.Delete(slices.Clone(w.actors), i, i+1), w.faults})
	}
	return w
}

// story tells the faults, and the last steps of the actor whose rule was broken.
func (w *world) story(rule string) string {
	v := w.violations[w.broke(rule)]
	var lines, logs, steps []line
	for _, n := range w.notes {
		if n.at <= v.at && n.who == "fault" {
			lines = append(lines, n)
		} else if n.at <= v.at {
			logs = append(logs, n)
		}
	}
	for _, c := range w.calls {
		if c.name == v.who && c.start <= v.at {
			outcome := fmt.Sprint("offset ", c.offset)
			if c.err != nil {
				outcome = strings.ReplaceAll(c.err.Error(), "\n", "; ")
			} else if c.op == "Fetch" {
				outcome += fmt.Sprintf(", %d records", len(c.got))
			}
			steps = append(steps, line{c.end, c.name, fmt.Sprintf("%s %s took %v: %s", c.op, c.id, (c.end - c.start).Round(time.Millisecond), outcome)})
		}
	}
	lines = slices.Concat(lines, logs[max(0, len(logs)-3):], steps[max(0, len(steps)-5):], []line{{v.at, v.who, "WRONG: " + v.text}})
	slices.SortStableFunc(lines, func(a, b line) int { return cmp.Compare(a.at, b.at) })

	var b strings.Builder
	fmt.Fprintf(&b, "%+v\n", w.options)
	for _, a := range w.actors {
		fmt.Fprintf(&b, "%+v\n", a)
	}
	for _, l := range lines {
		fmt.Fprintln(&b, l)
	}
	return strings.NewReplacer("000000000 ", "s ", "000000000}", "s}", "000000 ", "ms ", "100000 ", "0.1ms ").Replace(b.String())
}
