package kerror_test

import (
	"errors"
	"fmt"
	"io"
	"testing"

	"github.com/kgen-go/kgen/kerror"
)

// The expected values come from the table in Kafka's protocol guide.
func TestCodes(t *testing.T) {
	for _, c := range []struct {
		code      kerror.Code
		number    int16
		name      string
		retriable bool
	}{
		{kerror.UnknownServerError, -1, "UNKNOWN_SERVER_ERROR", false},
		{kerror.None, 0, "NONE", false},
		{kerror.OffsetOutOfRange, 1, "OFFSET_OUT_OF_RANGE", false},
		{kerror.NotLeaderOrFollower, 6, "NOT_LEADER_OR_FOLLOWER", true},
		{kerror.NotCoordinator, 16, "NOT_COORDINATOR", true},
		{kerror.UnsupportedVersion, 35, "UNSUPPORTED_VERSION", false},
		{kerror.InvalidRequest, 42, "INVALID_REQUEST", false},
		{kerror.UnknownTopicId, 100, "UNKNOWN_TOPIC_ID", true},
		{kerror.RebootstrapRequired, 129, "REBOOTSTRAP_REQUIRED", false},
	} {
		if c.code != kerror.Code(c.number) || c.code.String() != c.name || c.code.Retriable() != c.retriable {
			t.Errorf("%s: got %d, %s, retriable: %t", c.name, c.code, c.code, c.code.Retriable())
		}
		if found, ok := kerror.Lookup(c.name); !ok || found != c.code {
			t.Errorf("Lookup(%q) returned %d, %t", c.name, found, ok)
		}
		if c.code.Meaning() == "" {
			t.Errorf("%s has no meaning", c.name)
		}
	}
}

func TestUnknownCode(t *testing.T) {
	code := kerror.Code(12345)
	if code.String() != "UNKNOWN(12345)" || code.Retriable() || code.Meaning() != "" {
		t.Errorf("got %s, retriable: %t, meaning %q", code, code.Retriable(), code.Meaning())
	}
	if _, found := kerror.Lookup("NO_SUCH_CODE"); found {
		t.Error("found a code that does not exist")
	}
}

func TestErr(t *testing.T) {
	if err := kerror.None.Err(); err != nil {
		t.Errorf("None.Err() returned %v, want nil", err)
	}

	// If Code was an error type, None would be an error, too.
	if _, isError := any(kerror.None).(error); isError {
		t.Error("Code implements error")
	}

	err := fmt.Errorf("fetch: %w", kerror.Code(6).Err())
	if !errors.Is(err, kerror.NotLeaderOrFollower.Err()) ||
		errors.Is(err, kerror.NotCoordinator.Err()) || errors.Is(err, io.EOF) {
		t.Errorf("errors.Is does not distinguish between the codes in %v", err)
	}

	var e *kerror.Error
	if !errors.As(err, &e) || e.Code != kerror.NotLeaderOrFollower || !e.Code.Retriable() {
		t.Errorf("errors.As found %v for %v", e, err)
	}
	if want := "fetch: Kafka error 6, NOT_LEADER_OR_FOLLOWER"; err.Error() != want {
		t.Errorf("got %q, want %q", err, want)
	}
}

// Kafka numbers its codes from -1 without gaps. A release may add codes, but removes none.
func TestCodesAreContiguous(t *testing.T) {
	const inKafka44 = 138

	codes := kerror.Codes()

	if len(codes) < inKafka44 {
		t.Errorf("got %d codes, want at least the %d of Kafka 4.4", len(codes), inKafka44)
	}
	for i, code := range codes {
		if want := kerror.Code(i - 1); code != want {
			t.Fatalf("Codes()[%d] = %d, want %d", i, code, want)
		}
	}
}
