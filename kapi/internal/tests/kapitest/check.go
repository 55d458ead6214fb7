package kapitest

import (
	"bytes"
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/internal/testing/hextest"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// WantLog compares the fields of m that differ from their defaults.
func WantLog(t *testing.T, m kwire.Message, want string) {
	t.Helper()
	if got := strings.TrimPrefix(kapi.Log(m).String(), m.Info().Name); got != want {
		t.Errorf("%s:\n got %s\nwant %s", m.Info().Name, got, want)
	}
}

// WantAnswer checks the response to a request. Both are in hex, without their size.
func WantAnswer(t *testing.T, s *kapi.Server, request, response string) {
	t.Helper()
	got, err := s.Answer(hextest.Bytes(t, request))
	if err != nil || !bytes.Equal(got[4:], hextest.Bytes(t, response)) {
		t.Errorf("Answer(%s) = %x, %v; want %s", request, got, err, response)
	}
}

var ErrHangUp = errors.New("hang up")

func WantError(t *testing.T, got, want error) {
	t.Helper()
	if !errors.Is(got, want) {
		t.Errorf("got error %v, want %v", got, want)
	}
}

func WantErrorText(t *testing.T, got error, want string) {
	t.Helper()
	if got == nil || !strings.Contains(got.Error(), want) {
		t.Errorf("got error %v, want one that contains %q", got, want)
	}
}

func Must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func ErrOf[T any](_ T, err error) error { return err }

func WantCodes(t *testing.T, got []kerror.Code, want ...kerror.Code) {
	t.Helper()
	if !slices.Equal(got, want) {
		t.Errorf("got the codes %v, want %v", got, want)
	}
}
