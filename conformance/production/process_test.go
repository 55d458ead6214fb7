//go:build unix

package production_test

import (
	"bufio"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"net"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"

	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kwire/records"
)

const topic, user, password = "events", "alice", "pear"

// A service is examples/production, which can be killed and started again in the same directory.
type service struct {
	program, dir, advertise string
	trust                   *tls.Config

	mu   sync.RWMutex // keeps a dial from reaching the port of a process that has ended
	cmd  *exec.Cmd    // nil if none runs
	addr string
	log  chan string // gets the log of the process when it ends
	logs strings.Builder
}

func startService(t *testing.T, program, advertise string) *service {
	s := &service{program: program, dir: t.TempDir(), advertise: advertise}

	certified := httptest.NewTLSServer(nil) // only for its certificate
	certified.Close()
	s.trust = &tls.Config{RootCAs: x509.NewCertPool(), ServerName: "127.0.0.1"}
	s.trust.RootCAs.AddCert(certified.Certificate())
	key, err := x509.MarshalPKCS8PrivateKey(certified.TLS.Certificates[0].PrivateKey)
	check(t, err)

	for name, content := range map[string][]byte{
		"cert.pem":   pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: certified.Certificate().Raw}),
		"key.pem":    pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key}),
		"users.json": fmt.Appendf(nil, `{"users": {%q: %q}, "decoy": %q}`, user, string(kapi.NewCredential(password)), string(kapi.NewCredential("decoy"))),
	} {
		check(t, os.WriteFile(filepath.Join(s.dir, name), content, 0o600))
	}

	check(t, s.start())
	t.Cleanup(func() { s.stop(syscall.SIGKILL) })
	return s
}

// start runs the process on a new port. Its flushes are slow enough for several batches to be in flight.
func (s *service) start() error {
	cmd := exec.Command(s.program, "-listen=127.0.0.1:0", "-metrics=127.0.0.1:0", "-advertise="+s.advertise, "-linger=30ms")
	cmd.Dir = s.dir
	stderr, err := cmd.StderrPipe()
	if err != nil {
		return err
	}
	if err := cmd.Start(); err != nil {
		return err
	}

	listening, log := make(chan string, 1), make(chan string, 1)
	go func() {
		var all strings.Builder
		for lines := bufio.NewScanner(stderr); lines.Scan(); {
			fmt.Fprintln(&all, lines.Text())
			var entry struct{ Msg, Clients string }
			if json.Unmarshal(lines.Bytes(), &entry) == nil && entry.Msg == "listening" {
				listening <- entry.Clients
			}
		}
		log <- all.String()
	}()

	select {
	case s.addr = <-listening:
		s.cmd, s.log = cmd, log
		return nil
	case text := <-log:
		return fmt.Errorf("the service did not start: %v\n%s", cmd.Wait(), text)
	}
}

func (s *service) end(signal os.Signal) error {
	if s.cmd == nil {
		return nil
	}
	defer func() { s.cmd = nil }()
	s.cmd.Process.Signal(signal)
	s.logs.WriteString(<-s.log)
	return s.cmd.Wait()
}

// stop ends the process for good, and returns the logs of all processes.
func (s *service) stop(signal os.Signal) (logs string, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	err = s.end(signal)
	return s.logs.String(), err
}

// crash kills the process, and starts another. A kill seldom interrupts a write, so crash also leaves half a batch in the last file.
func (s *service) crash() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.cmd == nil {
		return errStopped
	}
	s.end(syscall.SIGKILL)
	return errors.Join(s.tear(), s.start())
}

func (s *service) tear() error {
	segments, _ := filepath.Glob(filepath.Join(s.dir, "data", "*.log"))
	path := segments[len(segments)-1]
	data, err := os.ReadFile(path)
	for rest := data; err == nil && len(rest) > 0; {
		if _, rest, err = records.ReadBatch(rest, nil); err != nil {
			return nil // the kill has torn it
		}
	}

	batch, buildErr := records.Build(nil, records.Record{Value: []byte(strings.Repeat("torn", 50))})
	if err := errors.Join(err, buildErr); err != nil {
		return err
	}
	return os.WriteFile(path, append(data, batch[:len(batch)/2]...), 0o600)
}

// freeze suspends the process, as a stalled disk would, until thaw is called.
func (s *service) freeze() (thaw func()) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	if s.cmd == nil {
		return func() {}
	}
	process := s.cmd.Process
	process.Signal(syscall.SIGSTOP)
	return func() { process.Signal(syscall.SIGCONT) }
}

var errStopped = errors.New("the service has stopped")

func (s *service) dial() (net.Conn, error) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	if s.cmd == nil {
		return nil, errStopped
	}
	conn, err := net.Dial("tcp", s.addr)
	if err != nil {
		return nil, err
	}
	return tls.Client(conn, s.trust), nil
}
