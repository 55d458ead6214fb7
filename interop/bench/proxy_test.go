package bench

import (
	"bufio"
	"io"
	"net"
	"runtime"
	"sync/atomic"
	"testing"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kwire"
)

// connections is the number of connections through the proxy.
const connections = 1000

// BenchmarkProxy passes Fetch responses of 1 MB through a proxy that replaces the
// addresses of brokers. An operation is one frame. B/conn is the memory for each of 1000
// connections while all of them have received half a frame.
func BenchmarkProxy(b *testing.B) {
	m := kafka.NewFetchResponse()
	m.Responses = []kafka.FetchResponseFetchableTopicResponse{{
		Partitions: []kafka.FetchResponsePartitionData{{Records: make([]byte, 1<<20)}},
	}}
	m.NodeEndpoints = []kafka.FetchResponseNodeEndpoint{{NodeId: 1, Host: "broker-1", Port: 9092}}
	frame, err := kafka.AppendResponse(nil, 1, m, 16)
	if err != nil {
		b.Fatal(err)
	}

	change := func(b *kapi.Broker) { b.Host, b.Port = "proxy-01", 9001 }
	copyFrames := func(size int) func(io.Writer, io.Reader) error {
		return func(to io.Writer, from io.Reader) error {
			r := bufio.NewReaderSize(from, size)
			for {
				if err := kapi.Brokers().Copy(to, r, m, 16, change); err != nil {
					return err
				}
			}
		}
	}

	for _, proxy := range []struct {
		name string
		pass func(to io.Writer, from io.Reader) error
	}{
		{"io.Copy", func(to io.Writer, from io.Reader) error {
			_, err := io.Copy(to, struct{ io.Reader }{from})
			return err
		}},
		{"Copy-4K", copyFrames(4 << 10)},
		{"Copy-32K", copyFrames(32 << 10)},
		{"Replace", func(to io.Writer, from io.Reader) error {
			for {
				content, err := kwire.ReadFrame(from, nil, 100<<20)
				if err != nil {
					return err
				}
				f, err := kapi.ResponseFrame(content, kafka.KeyFetch, 16)
				if err != nil {
					return err
				}
				front, rest, err := kapi.Brokers().Replace(nil, f, change)
				if err != nil {
					return err
				}
				if err := kwire.WriteFrame(to, front, rest); err != nil {
					return err
				}
			}
		}},
	} {
		b.Run("fetch-1MB/v=16/codec="+proxy.name, func(b *testing.B) {
			var written atomic.Int64
			before := memory()
			clients := connect(b, &written, proxy.pass)

			half := len(frame) / 2
			sendAll(b, clients, frame[:half])
			time.Sleep(100 * time.Millisecond) // until the proxy has read everything
			perConnection := float64(memory()-before) / connections

			sendAll(b, clients, frame[half:])
			want := int64(connections * len(frame))
			await(&written, want)

			b.SetBytes(int64(len(frame)))
			for i := 0; b.Loop(); i++ {
				sendAll(b, clients[i%connections:][:1], frame)
				want += int64(len(frame))
				await(&written, want)
			}
			b.ReportMetric(perConnection, "B/conn")
		})
	}
}

// connect returns the client ends of connections to the proxy, which counts the bytes that
// it passes on.
func connect(b *testing.B, written *atomic.Int64, pass func(io.Writer, io.Reader) error) (clients []net.Conn) {
	b.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		b.Fatal(err)
	}
	defer l.Close()

	for range connections {
		client, err := net.Dial("tcp", l.Addr().String())
		if err != nil {
			b.Skip(err) // too many open files
		}
		b.Cleanup(func() { client.Close() })
		server, err := l.Accept()
		if err != nil {
			b.Skip(err)
		}

		clients = append(clients, client)
		go func() {
			defer server.Close()
			if err := pass(counter{written}, server); err != nil && err != io.EOF {
				b.Error(err)
			}
		}()
	}
	return clients
}

type counter struct{ *atomic.Int64 }

func (c counter) Write(b []byte) (int, error) {
	c.Add(int64(len(b)))
	return len(b), nil
}

func sendAll(b *testing.B, clients []net.Conn, content []byte) {
	b.Helper()
	for _, c := range clients {
		if _, err := c.Write(content); err != nil {
			b.Fatal(err)
		}
	}
}

func await(n *atomic.Int64, want int64) {
	for n.Load() < want {
		runtime.Gosched()
	}
}

// memory returns the memory in use for heap and stacks.
func memory() uint64 {
	runtime.GC()
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return m.HeapInuse + m.StackInuse
}
