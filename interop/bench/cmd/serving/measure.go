//go:build unix

package main

import (
	"bytes"
	"fmt"
	"io"
	"log"
	"maps"
	"math/rand/v2"
	"net"
	"slices"
	"time"
)

// measure returns the CPU time of each subject in each pass. The subjects take turns in a
// random order, because the speed of a machine drifts.
func measure(subjects map[string]*process, l load, passes int) map[string][]time.Duration {
	names := slices.Collect(maps.Keys(subjects))
	times := map[string][]time.Duration{}
	for range passes {
		rand.Shuffle(len(names), func(i, j int) { names[i], names[j] = names[j], names[i] })
		for _, name := range names {
			times[name] = append(times[name], sample(subjects[name], l))
		}
	}
	return times
}

// sample uses a new connection, because TCP can settle on a slow pace for the life of one.
func sample(p *process, l load) time.Duration {
	conn := must(net.Dial("tcp", p.addr))
	defer conn.Close()
	send(conn, l, l.count/8) // grows the buffers of the subject and the socket

	before := p.cpuTime()
	send(conn, l, l.count)
	return p.cpuTime() - before
}

// send repeats the request of a load, and checks every response.
func send(conn net.Conn, l load, count int) {
	check(conn.SetDeadline(time.Now().Add(time.Minute)))
	got := make([]byte, len(l.response))

	producerID, sent := rand.Int64(), 0
	for received := range count {
		for ; sent < min(count, received+l.inFlight); sent++ {
			l.number(producerID, sent)
			must(conn.Write(l.request))
		}
		must(io.ReadFull(conn, got))
		if !bytes.Equal(got, l.response) {
			log.Fatalf("%s: wrong response", l.name)
		}
	}
}

// formatRatio returns the median of the ratios within each pass, and half their interquartile range.
func formatRatio(times, base []time.Duration) string {
	ratios := make([]float64, len(times))
	for pass := range ratios {
		ratios[pass] = float64(times[pass]) / float64(base[pass])
	}
	slices.Sort(ratios)

	n := len(ratios)
	return fmt.Sprintf("%.2f ±%.2f", ratios[n/2], (ratios[n*3/4]-ratios[n/4])/2)
}
