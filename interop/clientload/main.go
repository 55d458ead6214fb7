// Clientload measures kapi's client beside franz-go: under overload, under a quota, on a slow link,
// and its CPU time. It prints the tables of "Clients" in docs/reference/performance.md and
// interop/bench/README.md.
//
// The broker serves one request of a connection at a time, as Kafka does. Each call sends one Produce
// request, unless its row names another API. Apart from overload, the loads are these:
//
//   - The quota starts after kapi has learned to pipeline. Until then, the broker responds at once, with
//     a round trip of 100 ms. A call gives up after a second.
//   - On the slow link, both clients pipeline. kapi's connections gain if requests take time at the broker.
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
	only := flag.String("only", "overload,quota,link,cpu", "the `tables` to print")
	flag.DurationVar(&r.span, "span", 3*time.Second, "how long to measure each load, after as long a warmup")
	flag.IntVar(&r.calls, "calls", 15_000, "the calls in each sample of CPU time")
	flag.IntVar(&r.passes, "passes", 11, "the samples of CPU time")
	flag.StringVar(&r.base, "base", "", "also measure the CPU time of kapi in this `checkout` of kgen")
	flag.Parse()

	tables := map[string]func() error{
		"overload": r.overload,
		"quota":    r.quota,
		"link":     r.link,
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
		load.capacity = load.broker.capacity()
		err := r.compare(load.title, load.broker, func(s *setup) string {
			threefold, tenfold := load.overload, load.overload
			threefold.multiple, tenfold.multiple = 3, 10
			return fmt.Sprintf("%.0f%%, %.0f%%", 100*threefold.goodput(s, r.span), 100*tenfold.goodput(s, r.span))
		})
		if err != nil {
			return err
		}
	}
	return nil
}

func (r report) quota() error {
	const perSecond = 100
	fast := broker{rtt: 100 * ms}
	measure := func(multiple float64) func(*setup) string {
		return func(s *setup) string {
			warmUp(s)
			s.server.quota.limit(perSecond)
			load := overload{capacity: perSecond, limit: time.Second, multiple: multiple}
			return fmt.Sprintf("%.0f%%", 100*load.goodput(s, r.span))
		}
	}

	r.header("successful calls, as a share of a quota of 100 a second", clients.Names...)
	return errors.Join(
		r.compare("300 calls a second", fast, measure(3)),
		r.compare("1,000 calls a second", fast, measure(10)))
}

func (r report) link() error {
	r.header("300 callers, round trip 150 ms: calls a second", clients.Names...)
	measure := func(s *setup) string { return fmt.Sprintf("%.0f", callRate(s, 300, 2*r.span)) }
	return errors.Join(
		r.compare("the broker responds at once", broker{rtt: 150 * ms}, measure),
		r.compare("the broker takes 20 ms for each request", broker{service: 20 * ms, rtt: 150 * ms}, measure))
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
