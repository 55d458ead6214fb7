package auth

import (
	"context"
	"fmt"
	"math"
	"strings"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/text/printable"
	"github.com/kgen-go/kgen/kapi/internal/shared/fault"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// LogIn runs the whole exchange with the broker at addr, and returns when to repeat it, or the zero time.
func LogIn(ctx context.Context, client Client, addr string, roundTrip func(req, resp kwire.Message) error) (time.Time, error) {
	exchange, err := client.choose()
	if err != nil {
		return time.Time{}, err
	}
	if err := selectMechanism(client.Mechanism, roundTrip); err != nil {
		return time.Time{}, err
	}

	start := time.Now()
	var lifetimeMs int64
	err = exchange(ctx, addr, func(message []byte) ([]byte, error) {
		var resp kafka.SaslAuthenticateResponse
		if err := roundTrip(&kafka.SaslAuthenticateRequest{AuthBytes: message}, &resp); err != nil {
			return nil, err
		}
		if err := fault.FromCode(resp.ErrorCode, resp.ErrorMessage.Value); err != nil {
			return nil, err
		}
		lifetimeMs = resp.SessionLifetimeMs
		return resp.AuthBytes, nil
	})
	return renewalTime(start, lifetimeMs), err
}

func selectMechanism(mechanism string, roundTrip func(req, resp kwire.Message) error) error {
	var resp kafka.SaslHandshakeResponse
	if err := roundTrip(&kafka.SaslHandshakeRequest{Mechanism: mechanism}, &resp); err != nil {
		return err
	}

	switch resp.ErrorCode {
	case kerror.UnsupportedSaslMechanism:
		supported := printable.Line(strings.Join(resp.Mechanisms, ", "))
		return fmt.Errorf("the broker only supports %s: %w", supported, resp.ErrorCode.Err())
	case kerror.IllegalSaslState:
		return fmt.Errorf("the port does not use SASL, so remove Config.SASL or use another port: %w", resp.ErrorCode.Err())
	}
	return resp.ErrorCode.Err()
}

// maxLifetimeMs is the longest session that fits in a time.Duration.
const maxLifetimeMs = math.MaxInt64 / int64(time.Millisecond)

// renewalTime returns when to renew a SASL session, or the zero time if it does not expire.
func renewalTime(start time.Time, lifetimeMs int64) time.Time {
	const minInterval = 1100 * time.Millisecond // brokers reject renewals within a second
	if lifetimeMs <= 0 || lifetimeMs > maxLifetimeMs {
		return time.Time{}
	}

	lifetime := time.Duration(lifetimeMs) * time.Millisecond
	return start.Add(max(lifetime/100*85, minInterval))
}
