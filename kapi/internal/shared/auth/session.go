package auth

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// A Session is the state of a client that the server itself authenticates. Only requests that never
// overlap change it, and only Principal is safe to call meanwhile.
type Session struct {
	gate      Gate
	next      serverStep // nil unless the gate awaits a token
	startedAt time.Time  // of the last exchange, and so before its lookup
	expiry    time.Time  // or zero
	principal atomic.Pointer[string]
}

// Principal returns the client's name, or "" if it has never authenticated.
func (s *Session) Principal() string {
	if name := s.principal.Load(); name != nil {
		return *name
	}
	return ""
}

// adopt sets the principal, and reports false if there is another.
func (s *Session) adopt(principal string) bool {
	principal = strings.Clone(principal) // it can be part of a token with a password
	return s.principal.CompareAndSwap(nil, &principal) || s.Principal() == principal
}

// HasFailed reports whether the connection must end.
func (s *Session) HasFailed() bool { return s.gate.stage == failed }

// Admit returns an error if the server must not serve a request.
func (s *Session) Admit(key kafka.Key, size int) error {
	switch {
	case IsSASL(key) && size > MaxRequest:
		return ErrTooLarge
	case s.gate.stage == awaitsToken && key != kafka.KeySaslAuthenticate:
		return errors.New("the client has not finished authenticating")
	case s.gate.stage == succeeded && key == kafka.KeySaslAuthenticate:
		return errors.New("the client has already authenticated")
	case key != kafka.KeySaslHandshake && s.hasExpired(): // an idle client renews its session late
		return fmt.Errorf("the session of %.100q has expired", s.Principal())
	}
	return s.gate.Admit(key, size)
}

func (s *Session) hasExpired() bool {
	return s.gate.stage == succeeded && !s.expiry.IsZero() && time.Until(s.expiry) <= 0
}

// Start responds to SaslHandshake. It returns a response even with an error.
func (s *Session) Start(server *Server, mechanism string) (*kafka.SaslHandshakeResponse, error) {
	resp := &kafka.SaslHandshakeResponse{Mechanisms: server.offered()}
	first, err := server.start(mechanism)
	switch {
	case err != nil:
		resp.ErrorCode = kerror.UnsupportedSaslMechanism
		return resp, s.fail(err)
	case s.gate.stage == succeeded && mechanism != s.gate.mechanism:
		resp.ErrorCode = kerror.IllegalSaslState
		return resp, s.fail(fmt.Errorf("it wants to renew a session of %s with %s", s.gate.mechanism, mechanism))
	}

	s.gate.stage, s.gate.mechanism = awaitsToken, mechanism
	s.next, s.startedAt = first, time.Now()
	return resp, nil
}

// Advance responds to a SaslAuthenticate request that Admit has passed. It returns a response even with an
// error. A positive lifetime limits the session.
func (s *Session) Advance(ctx context.Context, token string, lifetime time.Duration) (*kafka.SaslAuthenticateResponse, error) {
	resp := kafka.NewSaslAuthenticateResponse()
	outcome, err := s.next(ctx, token)
	if err == nil && outcome.next == nil && !s.adopt(outcome.principal) {
		err = fmt.Errorf("it wants to renew the session of %.100q as %.100q", s.Principal(), outcome.principal)
	}
	if err != nil {
		resp.ErrorCode = kerror.SaslAuthenticationFailed
		resp.ErrorMessage = kwire.StringOf("invalid credentials for " + s.gate.mechanism)
		return resp, s.fail(fmt.Errorf("%s: %w", s.gate.mechanism, err))
	}

	resp.AuthBytes, s.next = []byte(outcome.reply), outcome.next
	if s.next != nil {
		return resp, nil
	}

	s.gate.stage, s.expiry = succeeded, outcome.expiry
	if limit := s.startedAt.Add(lifetime); lifetime > 0 && (s.expiry.IsZero() || limit.Before(s.expiry)) {
		s.expiry = limit
	}
	if !s.expiry.IsZero() {
		resp.SessionLifetimeMs = max(1, time.Until(s.expiry).Milliseconds()) // 0 means no limit
	}
	return resp, nil
}

func (s *Session) fail(reason error) error {
	s.gate.stage, s.next = failed, nil
	return reason
}
