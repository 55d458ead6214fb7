package limits

// This file runs the server of a trial in a process of its own, so that its memory excludes the clients'.

import (
	"bytes"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"io"
	"math/big"
	"net"
	"os"
	"os/exec"
	"runtime"
	"slices"
	"testing"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
)

const childVariable = "KGEN_TEST_TRIAL"

// A childOrder tells a child what to serve.
type childOrder struct {
	Trial  string
	IsFull bool
	Broker string // for a gateway
}

// A childReport has the MiB that a child has used.
type childReport struct{ Peak, Allocated uint64 }

func TestMain(m *testing.M) {
	if order := os.Getenv(childVariable); order != "" {
		serveAsChild(order)
		return
	}
	m.Run()
}

// serveAsChild prints its address, serves until its input ends, and prints its report.
func serveAsChild(encoded string) {
	var order childOrder
	check(json.Unmarshal([]byte(encoded), &order))
	size := small
	if order.IsFull {
		size = full
		check(capMemory(size.peak * megabyte))
	}

	trial := trials[slices.IndexFunc(trials, func(t trial) bool { return t.name == order.Trial })]
	s := size.newServer()
	kapi.Handle(s, func(*kapi.RequestHeader, *kafka.ListGroupsRequest, *kafka.ListGroupsResponse) error { return nil })
	trial.setUp(s, size)
	if trial.isGateway {
		check(s.Forward(kapi.Gateway{Addrs: []string{order.Broker}}))
	}
	l := must(net.Listen("tcp", "127.0.0.1:0"))
	if trial.usesTLS {
		l = tls.NewListener(l, tlsConfig())
	}
	go s.Serve(l)

	out := json.NewEncoder(os.Stdout)
	check(out.Encode(l.Addr().String()))
	must(io.Copy(io.Discard, os.Stdin))

	var stats runtime.MemStats
	runtime.ReadMemStats(&stats)
	check(out.Encode(childReport{Peak: stats.Sys / megabyte, Allocated: stats.TotalAlloc / megabyte}))
}

// startChild returns the address of a server, and a function that ends it.
func startChild(t *testing.T, order childOrder) (addr string, stop func() childReport) {
	var logged bytes.Buffer
	cmd := exec.CommandContext(t.Context(), must(os.Executable()))
	cmd.Env = append(os.Environ(), childVariable+"="+string(must(json.Marshal(order))), "GOGC=100", "GOMEMLIMIT=off", "GOMAXPROCS=2")
	cmd.Stderr = &logged
	input, output := must(cmd.StdinPipe()), json.NewDecoder(must(cmd.StdoutPipe()))
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if cmd.Wait(); t.Failed() {
			t.Logf("the server has logged:\n%.2000s", &logged)
		}
	})

	receive := func(v any) {
		if err := output.Decode(v); err != nil {
			t.Fatalf("the server has died: %v", err)
		}
	}
	receive(&addr)
	return addr, func() (report childReport) {
		input.Close()
		receive(&report)
		return report
	}
}

// tlsConfig returns the same certificate in each process, and trusts only that.
func tlsConfig() *tls.Config {
	key := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	template := &x509.Certificate{
		SerialNumber: big.NewInt(1),
		IPAddresses:  []net.IP{net.IPv4(127, 0, 0, 1)},
		NotAfter:     time.Date(9999, 1, 1, 0, 0, 0, 0, time.UTC),
	}
	der := must(x509.CreateCertificate(rand.Reader, template, template, key.Public(), key))

	roots := x509.NewCertPool()
	roots.AddCert(must(x509.ParseCertificate(der)))
	return &tls.Config{
		Certificates: []tls.Certificate{{Certificate: [][]byte{der}, PrivateKey: key}},
		RootCAs:      roots,
		ServerName:   "127.0.0.1",
	}
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](v T, err error) T {
	check(err)
	return v
}
