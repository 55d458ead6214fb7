package main

import (
	"bytes"
	"context"
	"crypto/tls"
	"errors"
	"io"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

var twoRecords = must(records.Build(nil, records.Record{Timestamp: 1}, records.Record{Timestamp: 1}))

func TestRecordsSurviveARestart(t *testing.T) {
	dir := t.TempDir()
	stored.Init()
	for _, want := range []int64{0, 2} {
		p := start(t, dir)
		cluster := must(p.config.Connect(t.Context()))

		offset, err := cluster.Produce(t.Context(), topicName, 0, twoRecords)
		cluster.Close()
		p.stop()

		if offset != want || err != nil {
			t.Errorf("Produce() = %d, %v, want offset %d", offset, err, want)
		}
	}

	const headerSize = 61 // the client adds its producer ID there
	last := must(os.ReadFile(filepath.Join(dir, "00000000000000000002-00000000000000000004.batch")))
	if files := must(os.ReadDir(dir)); len(files) != 2 || !bytes.HasSuffix(last, twoRecords[headerSize:]) {
		t.Errorf("the directory has %v, and the last batch is %x", files, last)
	}
	if got, want := stored.String(), `{"alice": 4}`; got != want {
		t.Errorf("the metric is %s, want %s", got, want)
	}
}

func TestFailedWriteIsRetriable(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "data")
	p := start(t, dir)
	os.Remove(dir)

	resp := must(kapi.DoContext(t.Context(), p.open(t), produceRequest()))

	if err := kapi.Err(resp); !errors.Is(err, kerror.NotLeaderOrFollower.Err()) {
		t.Errorf("got the error %v, want NOT_LEADER_OR_FOLLOWER", err)
	}
	p.wantLog(t, `"user":"alice","client_id":"test","api":"Produce","code":"NOT_LEADER_OR_FOLLOWER"`)
}

func TestWrongPasswordIsLogged(t *testing.T) {
	p := start(t, t.TempDir())
	p.config.SASL.Password = "plum"

	if _, err := p.config.Open(t.Context(), p.addr); !errors.Is(err, kerror.SaslAuthenticationFailed.Err()) {
		t.Errorf("got the error %v, want SASL_AUTHENTICATION_FAILED", err)
	}
	p.wantLog(t, `wrong password for user \"alice\"`)
}

func TestConnectionOverTheLimitIsClosed(t *testing.T) {
	p := start(t, t.TempDir())
	openConns.Add(maxConns)
	defer openConns.Add(-maxConns)

	rejected := must(net.Dial("tcp", p.addr))
	defer rejected.Close()
	io.ReadAll(rejected)

	p.wantLog(t, `"too many connections","client":"`+rejected.LocalAddr().String())
}

func TestShutdownLetsARunningWriteFinish(t *testing.T) {
	dir := t.TempDir()
	p := start(t, dir)
	idle, busy, result := p.open(t), p.open(t), make(chan error)
	p.storage.mu.Lock() // holds up the commit
	go func() {
		resp, err := kapi.DoContext(t.Context(), busy, produceRequest())
		if err == nil {
			err = kapi.Err(resp)
		}
		result <- err
	}()
	for len(must(os.ReadDir(dir))) == 0 {
		time.Sleep(time.Millisecond)
	}

	go p.stop()
	for err := error(nil); err == nil; { // until the shutdown has started
		_, err = kapi.DoContext(t.Context(), idle, kafka.NewMetadataRequest())
	}
	p.storage.mu.Unlock()

	if err := <-result; err != nil {
		t.Errorf("Produce failed: %v", err)
	}
}

func TestUnreachableAddressIsNotAdvertised(t *testing.T) {
	for _, addr := range []string{":9093", "0.0.0.0:9093", "[::]:9093", "localhost:0"} {
		if _, err := newBroker(t.TempDir(), addr); err == nil {
			t.Errorf("the server would advertise %s", addr)
		}
	}
}

func TestAccountsNeedADecoy(t *testing.T) {
	file := filepath.Join(t.TempDir(), "users.json")
	if err := os.WriteFile(file, []byte(`{"users": {}}`), 0o600); err != nil {
		t.Fatal(err)
	}

	if _, err := readAccounts(file); err == nil || !strings.Contains(err.Error(), "decoy") {
		t.Errorf("got the error %v, want one about the decoy", err)
	}
}

// A program is a running server.
type program struct {
	addr    string
	config  kapi.Config
	storage *storage
	logFile string
	stop    func()
}

func start(t *testing.T, dir string) *program {
	logFile := must(os.Create(filepath.Join(t.TempDir(), "log")))
	t.Cleanup(func() { logFile.Close() })
	slog.SetDefault(slog.New(slog.NewJSONHandler(logFile, nil)))

	certified := httptest.NewTLSServer(nil) // only for its certificate
	certified.Close()
	clients := must(tls.Listen("tcp", "127.0.0.1:0", &tls.Config{Certificates: certified.TLS.Certificates}))
	addr := clients.Addr().String()
	b := must(newBroker(dir, addr))
	users := map[string]kapi.Credential{"alice": kapi.NewCredential("pear")}
	server := newServer(b, accounts{Users: users, Decoy: kapi.NewCredential("decoy")})

	ctx, cancel := context.WithCancel(context.Background())
	stopped := make(chan error)
	go func() { stopped <- serve(ctx, server, clients) }()
	stop := sync.OnceFunc(func() {
		cancel()
		if err := <-stopped; err != nil {
			t.Errorf("serve() = %v", err)
		}
	})
	t.Cleanup(stop)

	config := kapi.Config{
		Addrs:    []string{addr},
		ClientID: "test",
		TLS:      &tls.Config{RootCAs: certified.Client().Transport.(*http.Transport).TLSClientConfig.RootCAs},
		SASL:     kapi.SASL{Mechanism: "SCRAM-SHA-512", User: "alice", Password: "pear"},
	}
	return &program{addr: addr, config: config, storage: b.storage, logFile: logFile.Name(), stop: stop}
}

func (p *program) open(t *testing.T) *kapi.Conn {
	conn := must(p.config.Open(t.Context(), p.addr))
	t.Cleanup(func() { conn.Close() })
	return conn
}

// wantLog stops the server, so that its log is complete.
func (p *program) wantLog(t *testing.T, want string) {
	t.Helper()
	p.stop()
	if got := string(must(os.ReadFile(p.logFile))); !strings.Contains(got, want) {
		t.Errorf("logged %s, want %s", got, want)
	}
}

func produceRequest() *kafka.ProduceRequest {
	req := kafka.NewProduceRequest()
	req.Acks, req.TimeoutMs = -1, 10_000
	topic := kwire.Add(&req.TopicData)
	topic.Name = topicName
	kwire.Add(&topic.PartitionData).Records = twoRecords
	return req
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}
