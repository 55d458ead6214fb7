//go:build linux

// Command serving measures whole servers and proxies on loopback, and prints a table. Each
// runs in a process of its own, so that the figures exclude the client and the broker.
package main

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"log"
	"net"
	"os"
	"os/exec"
	"runtime"
	"slices"
	"syscall"
	"time"
)

const passes = 11

func main() {
	if len(os.Args) == 3 {
		runSubject(os.Args[1], os.Args[2])
		return
	}

	broker := start("canned", "")
	var subjects []*process
	for _, name := range subjectNames {
		subjects = append(subjects, start(name, broker.addr))
	}

	fmt.Println("| load | program | CPU, µs | allocated bytes | reads and writes |\n|---|---|--:|--:|--:|")
	for _, l := range loads {
		samples := make([][]usage, len(subjects))
		for range 1 + passes {
			for i, p := range subjects { // in turns, because the speed of the machine drifts
				samples[i] = append(samples[i], p.measure(l))
			}
		}
		for i, name := range subjectNames {
			s, n := samples[i][1:], float64(l.count) // the first pass warms up
			slices.SortFunc(s, func(a, b usage) int { return int(a.micros - b.micros) })
			median, noise := s[passes/2], (s[passes-2].micros-s[1].micros)/2
			fmt.Printf("| %s | %s | %.1f ±%.1f | %.0f | %.1f |\n",
				l.name, name, median.micros/n, noise/n, median.bytes/n, median.calls/n)
		}
	}
	runtime.KeepAlive(broker) // it ends when its input is closed
}

// A usage is what a process has consumed. Linux does not count splice among the calls.
type usage struct{ micros, bytes, calls float64 }

// runSubject prints the address of a subject, and then its usage for each line of input.
func runSubject(name, broker string) {
	runtime.GOMAXPROCS(1)
	liveHeap := make([]byte, 64<<20) // paces the garbage collector, as in the other benchmarks
	defer runtime.KeepAlive(liveHeap)
	for range 3 * 64 { // touch the heap's pages before the measurement
		runtime.KeepAlive(bytes.Repeat([]byte{1}, 1<<20))
	}
	fmt.Println(listenAs(name, broker))

	check(syscall.SetNonblock(0, true)) // a blocking read would hold up the only processor
	for lines := bufio.NewScanner(os.NewFile(0, "stdin")); lines.Scan(); {
		var memory runtime.MemStats
		runtime.ReadMemStats(&memory)
		var times syscall.Rusage
		check(syscall.Getrusage(syscall.RUSAGE_SELF, &times))
		var ignored, reads, writes int64
		must(fmt.Sscanf(string(must(os.ReadFile("/proc/self/io"))),
			"rchar: %d\nwchar: %d\nsyscr: %d\nsyscw: %d", &ignored, &ignored, &reads, &writes))
		fmt.Println((times.Utime.Nano()+times.Stime.Nano())/1000, memory.TotalAlloc, reads+writes)
	}
}

// A process is a child that calls runSubject.
type process struct {
	addr string
	in   io.Writer
	out  io.Reader
}

func start(name, broker string) *process {
	cmd := exec.Command(must(os.Executable()), name, broker)
	cmd.Stderr = os.Stderr
	p := &process{in: must(cmd.StdinPipe()), out: must(cmd.StdoutPipe())}
	check(cmd.Start())
	must(fmt.Fscanln(p.out, &p.addr))
	return p
}

func (p *process) usage() (u usage) {
	must(fmt.Fprintln(p.in))
	must(fmt.Fscanln(p.out, &u.micros, &u.bytes, &u.calls))
	return u
}

// measure sends a load over one connection, and checks every response.
func (p *process) measure(l load) usage {
	conn := must(net.Dial("tcp", p.addr))
	defer conn.Close()
	check(conn.SetDeadline(time.Now().Add(time.Minute)))
	got := make([]byte, len(l.response))

	before, sent := p.usage(), 0
	for received := range l.count {
		for ; sent < min(l.count, received+l.inFlight); sent++ {
			must(conn.Write(l.request))
		}
		if must(io.ReadFull(conn, got)); !bytes.Equal(got, l.response) {
			log.Fatalf("%s: wrong response", l.name)
		}
	}
	after := p.usage()
	return usage{after.micros - before.micros, after.bytes - before.bytes, after.calls - before.calls}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
