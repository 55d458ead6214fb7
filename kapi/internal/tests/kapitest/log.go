package kapitest

import (
	"errors"
	"strings"
	"sync"
	"testing"

	"github.com/kgen-go/kgen/kapi"
)

// A ServerLog collects the errors of Server.Log.
type ServerLog struct {
	Mu     sync.Mutex
	Errors []error
}

func LogOf(s *kapi.Server) *ServerLog {
	l := new(ServerLog)
	s.Log = func(err error) {
		l.Mu.Lock()
		defer l.Mu.Unlock()
		l.Errors = append(l.Errors, err)
	}
	return l
}

// Want checks that each error contains its text, and that there are no others.
func (l *ServerLog) Want(t *testing.T, texts ...string) {
	t.Helper()
	l.Mu.Lock()
	defer l.Mu.Unlock()
	matches := len(l.Errors) == len(texts)
	for i := 0; matches && i < len(texts); i++ {
		matches = strings.Contains(l.Errors[i].Error(), texts[i])
	}
	if !matches {
		t.Errorf("Log got %q, want errors with %q", l.Errors, texts)
	}
}

// LogToTest gives s a Log, unless it has one. The test shows it only if it fails.
func LogToTest(t testing.TB, s *kapi.Server) {
	if s.Log != nil {
		return
	}
	log := LogOf(s)
	t.Cleanup(func() {
		log.Mu.Lock()
		defer log.Mu.Unlock()
		if t.Failed() && len(log.Errors) > 0 {
			t.Logf("a server has logged:\n%v", errors.Join(log.Errors...))
		}
	})
}

// Take returns the errors since the last call.
func (l *ServerLog) Take() error {
	l.Mu.Lock()
	defer l.Mu.Unlock()
	defer func() { l.Errors = nil }()
	return errors.Join(l.Errors...)
}
