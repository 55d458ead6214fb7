//go:build unix

package main

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"os"
	"os/exec"
	"runtime"
	"strconv"
	"syscall"
	"time"
)

// A process runs one subject, so that its CPU time excludes the client and the broker.
type process struct {
	cmd  *exec.Cmd
	addr string
	in   io.WriteCloser
	out  io.Reader
}

const subjectCommand = "subject"

// The memory of a subject has a store, and a live heap of half that size.
type memory struct {
	storeSize  int
	hasObjects bool // the live heap consists of small objects, which each collection must mark
}

// start starts a program that calls runSubject.
func start(program, name, broker string, m memory) *process {
	cmd := exec.Command(program, subjectCommand, name, broker, strconv.Itoa(m.storeSize), strconv.FormatBool(m.hasObjects))
	cmd.Env = append(os.Environ(), "GOMAXPROCS=1", "GOGC=100")
	cmd.Stderr = os.Stderr
	p := &process{cmd: cmd, in: must(cmd.StdinPipe()), out: bufio.NewReader(must(cmd.StdoutPipe()))}

	check(cmd.Start())
	must(fmt.Fscanln(p.out, &p.addr))
	return p
}

func (p *process) cpuTime() (total time.Duration) {
	must(fmt.Fprintln(p.in))
	must(fmt.Fscanln(p.out, &total))
	return total
}

func (p *process) stop() {
	check(p.in.Close())
	check(p.cmd.Wait())
}

func isSubject() bool { return len(os.Args) == 6 && os.Args[1] == subjectCommand }

// runSubject prints the address of a subject, and then its CPU time for each line of input.
func runSubject() {
	name, broker := os.Args[2], os.Args[3]
	storeSize, hasObjects := must(strconv.Atoi(os.Args[4])), must(strconv.ParseBool(os.Args[5]))

	liveSize := storeSize / 2 // paces the garbage collector, as in the other benchmarks
	if hasObjects {
		defer runtime.KeepAlive(newTree(liveSize / objectSize))
	} else {
		defer runtime.KeepAlive(make([]byte, liveSize))
	}
	for range 3 * liveSize >> 20 { // touch the heap's pages before the measurement
		runtime.KeepAlive(bytes.Repeat([]byte{1}, 1<<20))
	}
	fmt.Println(listenAs(name, broker, storeSize))

	check(syscall.SetNonblock(0, true)) // a blocking read would hold up the only processor
	for lines := bufio.NewScanner(os.NewFile(0, "stdin")); lines.Scan(); {
		var usage syscall.Rusage
		check(syscall.Getrusage(syscall.RUSAGE_SELF, &usage))
		fmt.Println(usage.Utime.Nano() + usage.Stime.Nano())
	}
}

const objectSize = 64

// An object stands for the state of a server.
type object struct {
	left, right *object
	_           [objectSize - 2*strconv.IntSize/8]byte
}

func newTree(objects int) *object {
	if objects == 0 {
		return nil
	}
	return &object{left: newTree(objects / 2), right: newTree((objects - 1) / 2)}
}
