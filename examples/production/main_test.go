package main

import (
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
	"slices"
	"strings"
	"sync"
	"testing"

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
		oldest, fetchErr := cluster.Reader(topicName, 0).Fetch(t.Context(), 0)
		cluster.Close()
		p.stop()

		if offset != want || err != nil {
			t.Errorf("Produce() = %d, %v, want offset %d", offset, err, want)
		}
		if got := offsetsIn(t, oldest); !slices.Equal(got, []int64{0, 1}) || fetchErr != nil {
			t.Errorf("Fetch() = offsets %v, %v, want 0 and 1", got, fetchErr)
		}
	}

	if got, want := stored.String(), `{"alice": 4}`; got != want {
		t.Errorf("the metric is %s, want %s", got, want)
	}
}

func TestBatchResentAfterARestartIsStoredOnce(t *testing.T) {
	dir := t.TempDir()
	for range 2 {
		p := start(t, dir)
		conn := p.open(t)

		for _, sequence := range []int32{0, 2} {
			resp := must(kapi.DoContext(t.Context(), conn, produceRequest(numbered(sequence))))
			if r := resp.Responses[0].PartitionResponses[0]; r.BaseOffset != int64(sequence) || r.ErrorCode != kerror.None {
				t.Errorf("got offset %d and %v, want offset %d", r.BaseOffset, r.ErrorCode, sequence)
			}
		}
		p.stop()

		if end := p.storage.view().end(); end != 4 {
			t.Errorf("the log has %d records, want 4", end)
		}
	}
}

func TestProducerIDsDifferAfterARestart(t *testing.T) {
	dir := t.TempDir()
	var ids [2]int64
	for i := range ids {
		p := start(t, dir)
		ids[i] = must(kapi.DoContext(t.Context(), p.open(t), kafka.NewInitProducerIdRequest())).ProducerId
		p.stop()
	}

	if ids[0] == ids[1] || min(ids[0], ids[1]) < 0 {
		t.Errorf("got the IDs %v", ids)
	}
}

func TestFailedWriteIsRetriableAndEndsTheProgram(t *testing.T) {
	p, errDisk := start(t, t.TempDir()), errors.New("disk on fire")
	p.setSync(func(*os.File) error { return errDisk })
	p.wantErr = errDisk

	resp := must(kapi.DoContext(t.Context(), p.open(t), produceRequest(twoRecords)))
	<-p.stopping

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
	p := start(t, t.TempDir())
	idle, busy, result := p.open(t), p.open(t), make(chan error)
	flushing, release := make(chan struct{}), make(chan struct{})
	p.setSync(func(*os.File) error { close(flushing); <-release; return nil })
	go func() {
		resp, err := kapi.DoContext(t.Context(), busy, produceRequest(twoRecords))
		if err == nil {
			err = kapi.Err(resp)
		}
		result <- err
	}()
	<-flushing

	go p.stop()
	for err := error(nil); err == nil; { // until the shutdown has started
		_, err = kapi.DoContext(t.Context(), idle, kafka.NewMetadataRequest())
	}
	close(release)

	if err := <-result; err != nil {
		t.Errorf("Produce failed: %v", err)
	}
}

func TestUnreachableAddressIsNotAdvertised(t *testing.T) {
	for _, addr := range []string{":9093", "0.0.0.0:9093", "[::]:9093", "localhost:0"} {
		if _, err := newBroker(new(kapi.Server), addr, t.TempDir(), 0); err == nil {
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
	*broker
	addr    string
	config  kapi.Config
	wantErr error // from serve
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
	users := map[string]kapi.Credential{"alice": kapi.NewCredential("pear")}
	server := newServer(accounts{Users: users, Decoy: kapi.NewCredential("decoy")})
	p := &program{broker: must(newBroker(server, addr, dir, 0)), addr: addr, logFile: logFile.Name()}

	ctx, cancel := context.WithCancel(context.Background())
	stopped := make(chan error)
	go func() { stopped <- p.serve(ctx, clients) }()
	p.stop = sync.OnceFunc(func() {
		cancel()
		if err := <-stopped; !errors.Is(err, p.wantErr) {
			t.Errorf("serve() = %v, want %v", err, p.wantErr)
		}
	})
	t.Cleanup(p.stop)

	p.config = kapi.Config{
		Addrs:    []string{addr},
		ClientID: "test",
		TLS:      &tls.Config{RootCAs: certified.Client().Transport.(*http.Transport).TLSClientConfig.RootCAs},
		SASL:     kapi.SASL{Mechanism: "SCRAM-SHA-512", User: "alice", Password: "pear"},
	}
	return p
}

func (b *broker) setSync(f func(*os.File) error) {
	b.storage.flushing.Lock()
	defer b.storage.flushing.Unlock()
	b.storage.syncFile = f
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

// numbered returns two records of an idempotent producer.
func numbered(sequence int32) []byte {
	batch := headerOf(twoRecords)
	batch.ProducerID, batch.ProducerEpoch, batch.BaseSequence = 7, 0, sequence
	return must(batch.AppendTo(nil))
}

func headerOf(batch []byte) *records.Batch {
	header, _, err := records.ReadBatch(batch, nil)
	return must(&header, err)
}

func offsetsIn(t *testing.T, batches []byte) (offsets []int64) {
	t.Helper()
	for record, err := range records.Iterate(batches, nil) {
		if err != nil {
			t.Fatal(err)
		}
		offsets = append(offsets, record.Offset)
	}
	return offsets
}

func produceRequest(batch []byte) *kafka.ProduceRequest {
	req := kafka.NewProduceRequest()
	req.Acks, req.TimeoutMs = -1, 10_000
	topic := kwire.Add(&req.TopicData)
	topic.Name = topicName
	kwire.Add(&topic.PartitionData).Records = batch
	return req
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}
