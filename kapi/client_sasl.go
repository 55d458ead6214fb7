package kapi

import (
	"context"
	"crypto/sha256"
	"crypto/sha512"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kerror"
)

// SASL describes how to log in to brokers.
type SASL struct {
	// Mechanism is PLAIN, SCRAM-SHA-256, SCRAM-SHA-512 or OAUTHBEARER, or any
	// other one if Exchange is set. PLAIN and OAUTHBEARER send the password or
	// token as they are, so use them only with TLS.
	Mechanism string
	// User and Password are for PLAIN and SCRAM.
	User, Password string
	// Token returns the token for OAUTHBEARER. It is called for each login.
	Token func(ctx context.Context) (string, error)
	// Exchange replaces the built-in mechanisms. It logs in to the broker at addr:
	// send sends a message of the mechanism to the broker and returns the answer.
	// If Exchange returns an error, the connection is closed.
	Exchange func(ctx context.Context, addr string, send func([]byte) ([]byte, error)) error
}

// String returns the mechanism and the user. It leaves out the password, so that
// a [Config] can be printed.
func (s SASL) String() string {
	if s.User == "" {
		return s.Mechanism
	}
	return s.Mechanism + " as " + strconv.Quote(s.User)
}

// exchange returns the function that logs in with the mechanism.
func (s SASL) exchange() (func(ctx context.Context, addr string, send func([]byte) ([]byte, error)) error, error) {
	switch {
	case s.Exchange != nil:
		return s.Exchange, nil
	case s.Mechanism == "PLAIN":
		return s.plain, nil
	case s.Mechanism == "SCRAM-SHA-256":
		return scram{s.User, s.Password, sha256.New}.exchange, nil
	case s.Mechanism == "SCRAM-SHA-512":
		return scram{s.User, s.Password, sha512.New}.exchange, nil
	case s.Mechanism == "OAUTHBEARER" && s.Token != nil:
		return s.bearer, nil
	case s.Mechanism == "OAUTHBEARER":
		return nil, errors.New("SASL OAUTHBEARER needs a Token function")
	}
	return nil, fmt.Errorf("unknown SASL mechanism %q: set Exchange, or use PLAIN, SCRAM-SHA-256, SCRAM-SHA-512 or OAUTHBEARER", s.Mechanism)
}

// plain logs in with the mechanism of RFC 4616.
func (s SASL) plain(_ context.Context, _ string, send func([]byte) ([]byte, error)) error {
	_, err := send([]byte("\x00" + s.User + "\x00" + s.Password))
	return err
}

// bearer logs in with the mechanism of RFC 7628.
func (s SASL) bearer(ctx context.Context, _ string, send func([]byte) ([]byte, error)) error {
	token, err := s.Token(ctx)
	if err != nil {
		return err
	}
	answer, err := send([]byte("n,,\x01auth=Bearer " + token + "\x01\x01"))
	if err != nil || len(answer) == 0 {
		return err
	}
	// The broker has rejected the token and sent the reason as JSON. It returns an
	// error code only after a second message.
	if _, err = send([]byte{1}); err == nil {
		err = errors.New("the broker rejected the token")
	}
	return fmt.Errorf("%w: %s", err, answer)
}

// logIn logs in if SASL is configured. After the first time, it renews the
// session (KIP-368).
func (c *Conn) logIn(ctx context.Context) error {
	if c.sasl == nil {
		return nil
	}
	if err := c.authenticate(ctx); err != nil {
		return fmt.Errorf("SASL %s: %w", c.sasl, err)
	}
	return nil
}

func (c *Conn) authenticate(ctx context.Context) error {
	exchange, err := c.sasl.exchange()
	if err != nil {
		return err
	}
	var chosen kafka.SaslHandshakeResponse
	if err := c.roundTripNow(&kafka.SaslHandshakeRequest{Mechanism: c.sasl.Mechanism}, &chosen); err != nil {
		return err
	}
	switch chosen.ErrorCode {
	case kerror.None:
	case kerror.UnsupportedSaslMechanism:
		return fmt.Errorf("the broker only supports %s: %w", strings.Join(chosen.Mechanisms, ", "), chosen.ErrorCode.Err())
	case kerror.IllegalSaslState:
		return fmt.Errorf("the port does not use SASL: %w", chosen.ErrorCode.Err())
	default:
		return chosen.ErrorCode.Err()
	}
	start := time.Now()
	var lifetime time.Duration
	err = exchange(ctx, c.addr, func(message []byte) ([]byte, error) {
		var answer kafka.SaslAuthenticateResponse
		if err := c.roundTripNow(&kafka.SaslAuthenticateRequest{AuthBytes: message}, &answer); err != nil {
			return nil, err
		}
		if answer.ErrorCode != kerror.None {
			err := answer.ErrorCode.Err()
			if text := answer.ErrorMessage.Value; text != "" {
				err = fmt.Errorf("%w: %s", err, text)
			}
			return nil, err
		}
		lifetime = time.Duration(answer.SessionLifetimeMs) * time.Millisecond
		return answer.AuthBytes, nil
	})
	if err != nil {
		return err
	}
	c.renewAt = time.Time{}
	if lifetime > 0 {
		// Renew the session before it ends, but not within a second after the last
		// login, which brokers reject.
		c.renewAt = start.Add(max(lifetime*85/100, minSession))
	}
	return nil
}

const minSession = 1100 * time.Millisecond
