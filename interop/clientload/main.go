// Clientload measures kapi's client beside franz-go: under overload, with a broker that changes, under a
// steady load, on a slow link, with canceled calls, and its CPU time. It prints the tables of "Clients"
// in docs/reference/performance.md and interop/bench/README.md.
//
// The broker serves one request of a connection at a time, as Kafka does. Each call sends one Produce
// request, unless its row names another API. Apart from overload, the loads are these:
//
//   - The broker changes after kapi has learned to pipeline. It responds at once, with a round trip of
//     100 ms, until it applies a quota or slows down. A call gives up after a second.
//   - The steady load fits its deadlines, if a call waits 400 ms for one of kapi's 16 connections.
//     franz-go uses one connection, which cannot carry it.
//   - On the slow link, both clients pipeline. kapi's connections gain if requests take time at the broker.
//   - Calls are canceled on a link with a round trip of 20 ms. kapi keeps each connection, but opens a
//     few more, because each stays busy until its discarded response arrives.
//   - CPU times are the medians of the passes. With -base, it also measures another checkout of kgen.
//
// Usage:
//
//	go run ./clientload [-only TABLE,...] [-base CHECKOUT]
package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"log"
	"os"
	"strings"
	"sync"
	"time"

	"github.com/kgen-go/kgen/interop/clientload/internal/clients"
)

const ms = time.Millisecond

// A report prints tables.
type report struct {
	out           io.Writer
	span          time.Duration
	calls, passes int
	base          string
}

func main() {
	r := report{out: os.Stdout}
	only := flag.String("only", "overload,change,steady,link,cancel,cpu", "the `tables` to print")
	flag.DurationVar(&r.span, "span", 3*time.Second, "how long to measure each load, after as long a warmup")
	flag.IntVar(&r.calls, "calls", 30_000, "the calls in each sample of CPU time")
	flag.IntVar(&r.passes, "passes", 7, "the samples of CPU time")
	flag.StringVar(&r.base, "base", "", "also measure the CPU time of kapi in this `checkout` of kgen")
	flag.Parse()

	tables := map[string]func() error{
		"overload": r.overload,
		"change":   r.change,
		"steady":   r.steady,
		"link":     r.link,
		"cancel":   r.cancel,
		"cpu":      r.cpu,
	}
	for name := range strings.SplitSeq(*only, ",") {
		if tables[name] == nil {
			log.Fatalf("unknown table %q", name)
		}
		if err := tables[name](); err != nil {
			log.Fatal(err)
		}
	}
}

func (r report) row(cells ...string) { fmt.Fprintf(r.out, "| %s |\n", strings.Join(cells, " | ")) }

func (r report) header(first string, others ...string) {
	fmt.Fprintf(r.out, "\n| %s | %s |\n|---|%s\n", first, strings.Join(others, " | "), strings.Repeat("--:|", len(others)))
}

// compare prints a row with the result of measure for each client. The clients run at the same time,
// each with a server of its own, because these loads mostly sleep.
func (r report) compare(title string, b broker, measure func(*setup) string) error {
	cells, errs := make([]string, len(clients.Names)), make([]error, len(clients.Names))
	var wg sync.WaitGroup
	for i, name := range clients.Names {
		wg.Go(func() {
			var s *setup
			if s, errs[i] = b.connect(name); errs[i] == nil {
				defer s.close()
				cells[i] = measure(s)
			}
		})
	}
	wg.Wait()

	r.row(append([]string{title}, cells...)...)
	return errors.Join(errs...)
}

func (r report) overload() error {
	r.header("broker and load", clients.Names...)
	for _, load := range []struct {
		title  string
		broker broker
		overload
	}{
		{"1 worker, 5 ms, round trip 20 ms", broker{1, 5 * ms, 20 * ms}, overload{limit: 500 * ms}},
		{"the same, ListOffsets", broker{1, 5 * ms, 20 * ms}, overload{limit: 500 * ms, listOffsets: true}},
		{"8 workers, 40 ms, loopback", broker{8, 40 * ms, 0}, overload{limit: 500 * ms}},
		{"4 workers, 20 ms, round trip 150 ms", broker{4, 20 * ms, 150 * ms}, overload{limit: time.Second}},
	} {
		for _, end := range []string{"deadlines", "cancellations"} {
			load.capacity, load.cancels = load.broker.capacity(), end == "cancellations"
			err := r.compare(load.title+"; "+end, load.broker, func(s *setup) string {
				threefold, tenfold := load.overload, load.overload
				threefold.multiple, tenfold.multiple = 3, 10
				return fmt.Sprintf("%.0f%%, %.0f%%", 100*threefold.goodput(s, r.span), 100*tenfold.goodput(s, r.span))
			})
			if err != nil {
				return err
			}
		}
	}
	return nil
}

func (r report) change() error {
	const perSecond, limit = 100, time.Second
	fast := broker{rtt: 100 * ms}
	underQuota := func(multiple float64) func(*setup) string {
		return func(s *setup) string {
			warmUp(s)
			s.server.quota.limit(perSecond)
			load := overload{capacity: perSecond, limit: limit, multiple: multiple}
			return fmt.Sprintf("%.0f%%", 100*load.goodput(s, r.span))
		}
	}
	afterSlowdown := func(s *setup) string {
		warmUp(s)
		s.server.slowdown.Store(int64(300 * ms))
		burst(s, limit)
		if took, succeeded := timeToSuccess(s, limit, 2*r.span); succeeded {
			return fmt.Sprintf("%.1f s", took.Seconds())
		}
		return fmt.Sprintf("over %g s", 2*r.span.Seconds())
	}

	r.header("change and load", clients.Names...)
	return errors.Join(
		r.compare("a quota of 100 requests a second, 3 times as many calls: share of the quota", fast, underQuota(3)),
		r.compare("the same, 10 times as many calls", fast, underQuota(10)),
		r.compare("300 ms for each request, a burst of 1,000 calls: time from its end to a success", fast, afterSlowdown))
}

func (r report) steady() error {
	r.header("deadlines of a second: calls that fail", clients.Names...)
	return r.compare("32 callers, 400 ms for each request", broker{service: 400 * ms}, func(s *setup) string {
		failed, calls := steadyLoad{callers: 32, stagger: 25 * ms, limit: time.Second}.failures(s, 2*r.span)
		return fmt.Sprintf("%d of %d", failed, calls)
	})
}

func (r report) link() error {
	r.header("300 callers, round trip 150 ms: calls a second", clients.Names...)
	measure := func(s *setup) string { return fmt.Sprintf("%.0f", callRate(s, 300, 2*r.span)) }
	return errors.Join(
		r.compare("the broker responds at once", broker{rtt: 150 * ms}, measure),
		r.compare("the broker takes 20 ms for each request", broker{service: 20 * ms, rtt: 150 * ms}, measure))
}

func (r report) cancel() error {
	const rtt = 20 * ms
	r.header("60 calls among 360 others: dials, other calls that fail", clients.Names...)
	measure := func(cancels bool) func(*setup) string {
		return func(s *setup) string {
			dials, failed := amongOthers(s, rtt, cancels)
			return fmt.Sprintf("%d, %d", dials, failed)
		}
	}
	return errors.Join(
		r.compare("the 60 finish", broker{rtt: rtt}, measure(false)),
		r.compare("the 60 are canceled in flight", broker{rtt: rtt}, measure(true)))
}

func (r report) cpu() error {
	dir, err := os.MkdirTemp("", "clientload")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)

	program, err := buildCaller(dir, "")
	if err != nil {
		return err
	}
	var subjects []subject
	for _, name := range clients.Names {
		subjects = append(subjects, subject{title: name, program: program, client: name})
	}
	if r.base != "" {
		if program, err = buildCaller(dir, r.base); err != nil {
			return err
		}
		subjects = append(subjects, subject{title: "kapi in -base", program: program, client: "kapi"})
	}

	var titles []string
	for _, s := range subjects {
		titles = append(titles, s.title)
	}
	r.header("CPU time for a call on loopback", titles...)
	for _, callers := range []int{1, 16, 300} {
		times, err := cpuPerCall(subjects, callers, r.calls, r.passes)
		if err != nil {
			return err
		}
		cells := []string{fmt.Sprintf("%d at a time", callers)}
		for _, t := range times {
			cells = append(cells, fmt.Sprintf("%.1f µs", t.Seconds()*1e6))
		}
		r.row(cells...)
	}
	return nil
}
