package tap_test

import (
	"bufio"
	"encoding/binary"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"testing"
	"time"

	_ "github.com/kgen-go/kgen/internal/testing/offline"
)

// BenchmarkThroughput sends Produce requests of 64 KiB to a server that answers
// each with a few bytes. It compares a direct connection with socat and
// kgen-inspect tap. If taskset is installed, socat and tap run on one core.
func BenchmarkThroughput(b *testing.B) {
	inspect := filepath.Join(b.TempDir(), "kgen-inspect")
	build := exec.Command("go", "build", "-buildvcs=false", "-o", inspect, "./cmd/kgen-inspect")
	build.Dir = filepath.Join("..", "..")
	if out, err := build.CombinedOutput(); err != nil {
		b.Fatalf("%v\n%s", err, out)
	}
	server := startServer(b)

	for _, route := range []struct {
		name    string
		command func(listen string) []string
	}{
		{"direct", nil},
		{"socat", func(listen string) []string {
			_, port, _ := net.SplitHostPort(listen)
			return []string{"socat", "-b", "262144",
				"TCP-LISTEN:" + port + ",fork,reuseaddr,bind=127.0.0.1", "TCP:" + server}
		}},
		{"tap", func(listen string) []string { return []string{inspect, "tap", "-listen", listen, "-to", server} }},
		{"tap-write", func(listen string) []string {
			return []string{inspect, "tap", "-listen", listen, "-to", server,
				"-write", filepath.Join(b.TempDir(), "all.pcapng")}
		}},
	} {
		b.Run(route.name, func(b *testing.B) {
			address := server
			if route.command != nil {
				address = freeAddress(b)
				run(b, route.command(address))
			}
			send(b, dial(b, address))
		})
	}
}

// frame returns a Produce request with acks=1 and zeros instead of records.
func frame(size int) []byte {
	head := "\x00\x00\x00\x03" + "\x00\x00\x00\x07" + "\x00\x02me" + "\xff\xff" + "\x00\x01" + "\x00\x00\x00\x07" +
		"\x00\x00\x00\x01" + "\x00\x01t" + "\x00\x00\x00\x01" + "\x00\x00\x00\x00"
	rest := size - 4 - len(head) - 4
	f := binary.BigEndian.AppendUint32(nil, uint32(size-4))
	f = binary.BigEndian.AppendUint32(append(f, head...), uint32(rest))
	return append(f, make([]byte, rest)...)
}

func send(b *testing.B, c net.Conn) {
	const size = 64 << 10
	request := frame(size)
	b.SetBytes(size)
	b.ResetTimer()

	go func() {
		for i := range b.N {
			binary.BigEndian.PutUint32(request[8:], uint32(i))
			if _, err := c.Write(request); err != nil {
				return
			}
		}
	}()
	if _, err := io.CopyN(io.Discard, c, int64(b.N)*responseSize); err != nil {
		b.Fatal(err)
	}
}

const responseSize = 8

// startServer starts a server that answers each frame with an empty response.
// It returns the address.
func startServer(b *testing.B) string {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { l.Close() })

	go func() {
		for {
			c, err := l.Accept()
			if err != nil {
				return
			}
			go func() {
				defer c.Close()
				r := bufio.NewReaderSize(c, 256<<10)
				for {
					head, err := r.Peek(12)
					if err != nil {
						return
					}

					resp := append([]byte("\x00\x00\x00\x04"), head[8:]...)
					if _, err := r.Discard(4 + int(binary.BigEndian.Uint32(head))); err != nil {
						return
					}
					if _, err := c.Write(resp); err != nil {
						return
					}
				}
			}()
		}
	}()
	return l.Addr().String()
}

func freeAddress(b *testing.B) string {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		b.Fatal(err)
	}
	defer l.Close()
	return l.Addr().String()
}

// run runs a command in the background until the benchmark ends.
func run(b *testing.B, command []string) {
	if _, err := exec.LookPath(command[0]); err != nil {
		b.Skipf("needs %s: %v", command[0], err)
	}
	if path, err := exec.LookPath("taskset"); err == nil {
		command = append([]string{path, "-c", strconv.Itoa(0)}, command...)
	}

	cmd := exec.Command(command[0], command[1:]...)
	cmd.Env = append(os.Environ(), "GOMAXPROCS=1")
	if err := cmd.Start(); err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() {
		cmd.Process.Kill()
		cmd.Wait()
	})
}

func dial(b *testing.B, address string) net.Conn {
	for end := time.Now().Add(10 * time.Second); ; time.Sleep(20 * time.Millisecond) {
		c, err := net.Dial("tcp", address)
		if err == nil {
			b.Cleanup(func() { c.Close() })
			return c
		}
		if time.Now().After(end) {
			b.Fatal(err)
		}
	}
}
