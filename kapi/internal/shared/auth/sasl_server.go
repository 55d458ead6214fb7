package auth

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/kgen-go/kgen/kapi/internal/shared/lazy"
)

// A Server has the settings of kapi.ServerSASL. A credential is a result of [Hash].
type Server struct {
	Lookup     func(ctx context.Context, user string) (credential string, err error)
	CheckToken func(ctx context.Context, token string, extensions map[string]string) (principal string, expiry time.Time, err error)
	Mechanisms []string
	Decoy      string
}

// A serverStep takes a token from the client. An error ends the exchange. The client is told that it
// has failed, and nothing more, unless the error is a LookupError.
type serverStep func(ctx context.Context, token string) (stepOutcome, error)

// A stepOutcome has either a next step or a principal.
type stepOutcome struct {
	reply     string
	next      serverStep
	principal string
	expiry    time.Time // of the client's token, or zero
}

// A LookupError says that the server cannot tell whether the client's credentials are right.
type LookupError struct{ error }

func (e LookupError) Unwrap() error { return e.error }

var (
	errMalformedToken = errors.New("malformed message") // without details, which could quote a secret
	errOtherIdentity  = errors.New("the client wants to act as another user")
)

// offered returns the mechanisms that the server offers.
func (s *Server) offered() (offered []string) {
	if s.Lookup != nil {
		offered = append(offered, mechanismSCRAM512, mechanismSCRAM256, mechanismPlain)
		offered = slices.DeleteFunc(offered, s.lacksDecoy)
	}
	if s.CheckToken != nil {
		offered = append(offered, mechanismBearer)
	}
	return slices.DeleteFunc(offered, func(m string) bool {
		return len(s.Mechanisms) > 0 && !slices.Contains(s.Mechanisms, m)
	})
}

// lacksDecoy reports whether a mechanism shows salts, but has no model for those of unknown users.
func (s *Server) lacksDecoy(mechanism string) bool {
	if scramHashOf(mechanism) == nil {
		return false
	}
	model, _ := verifierFor(s.Decoy, mechanism)
	return model == nil
}

// start returns the first step of an exchange, or an error if the server does not offer the mechanism.
func (s *Server) start(mechanism string) (serverStep, error) {
	switch offered := s.offered(); {
	case s.Lookup != nil && s.lacksDecoy(mechanism):
		return nil, fmt.Errorf("it wants %s, which needs a valid entry in ServerSASL.Decoy", mechanism)
	case !slices.Contains(offered, mechanism):
		return nil, fmt.Errorf("it wants the mechanism %.40q, but the server offers %q", mechanism, offered)
	case mechanism == mechanismPlain:
		return s.plain, nil
	case mechanism == mechanismBearer:
		return s.bearer, nil
	}
	return (&scramServer{server: s, mechanism: mechanism, ownNonce: rand.Text()}).challenge, nil
}

// verifierOf returns the user's verifier, or a decoy, along with the reason to log if it rejects the client.
// It does the same work whether or not the user exists.
func (s *Server) verifierOf(ctx context.Context, user, mechanism string) (v *verifier, rejection, err error) {
	decoy, err := s.decoyFor(user, mechanism)
	if err != nil {
		return nil, nil, LookupError{fmt.Errorf("ServerSASL.Decoy: %w", err)}
	}

	credential, err := s.Lookup(ctx, user)
	if err == nil {
		v, err = verifierFor(credential, mechanism)
	}
	switch {
	case err != nil:
		return nil, nil, LookupError{fmt.Errorf("looking up user %.100q: %w", user, err)}
	case v == nil:
		verifierFor(s.decoy(), mechanism) // takes as long as parsing the user's would
		return decoy, fmt.Errorf("no credential for user %.100q", user), nil
	}
	return v, fmt.Errorf("wrong password for user %.100q", user), nil
}

func (s *Server) decoyFor(user, mechanism string) (*verifier, error) {
	model, err := verifierFor(s.decoy(), mechanism)
	if model == nil {
		return nil, cmp.Or(err, errBadCredential)
	}
	return model.decoyFor(user)
}

// decoy makes one up only for PLAIN, which shows no salt, and needs it only to take as long as for a user.
func (s *Server) decoy() string {
	if s.Decoy != "" {
		return s.Decoy
	}
	return processDecoy.Get(func() string { return Hash(rand.Text()) })
}

var processDecoy lazy.Value[string]

// plain implements RFC 4616.
func (s *Server) plain(ctx context.Context, token string) (stepOutcome, error) {
	parts := strings.SplitN(token, "\x00", 4)
	if len(parts) != 3 || parts[1] == "" || parts[2] == "" {
		return stepOutcome{}, errMalformedToken
	}
	actAs, user, password := parts[0], parts[1], parts[2]
	if actAs != "" && actAs != user {
		return stepOutcome{}, errOtherIdentity
	}

	v, rejection, err := s.verifierOf(ctx, user, mechanismPlain)
	if err != nil {
		return stepOutcome{}, err
	}
	clientKey, _, err := v.hash.keys(password, v.salt, v.iterations)
	if err != nil {
		return stepOutcome{}, LookupError{err}
	}
	if !v.acceptsKey(clientKey) {
		return stepOutcome{}, rejection
	}
	return stepOutcome{principal: user}, nil
}

// bearer implements RFC 7628, but sends no challenge before a failure: KafkaJS and aiokafka take it for success.
func (s *Server) bearer(ctx context.Context, message string) (stepOutcome, error) {
	actAs, token, extensions, isValid := parseBearer(message)
	if !isValid {
		return stepOutcome{}, errMalformedToken
	}

	principal, expiry, err := s.CheckToken(ctx, token, extensions)
	switch {
	case err != nil:
		err = fmt.Errorf("invalid token: %w", err)
	case principal == "":
		err = errors.New("ServerSASL.CheckToken has returned no principal")
	case !expiry.IsZero() && time.Until(expiry) <= 0:
		err = fmt.Errorf("the token of %.100q has expired", principal)
	case actAs != "" && actAs != principal:
		err = errOtherIdentity
	default:
		return stepOutcome{principal: principal, expiry: expiry}, nil
	}
	return stepOutcome{}, err
}

// parseBearer parses "n,,^auth=Bearer TOKEN^KEY=VALUE^^", where ^ is the byte 1.
func parseBearer(message string) (actAs, token string, extensions map[string]string, isValid bool) {
	const maxPairs = 100 // so that a client cannot inflate the map
	actAs, pairs, hasHeader := cutGS2Header(message)
	pairs, hasStart := strings.CutPrefix(pairs, "\x01")
	pairs, hasEnd := strings.CutSuffix(pairs, "\x01\x01")
	if !hasHeader || !hasStart || !hasEnd {
		return "", "", nil, false
	}

	extensions = map[string]string{}
	for pair := range strings.SplitSeq(pairs, "\x01") {
		key, value, hasValue := strings.Cut(pair, "=")
		if _, isRepeated := extensions[key]; key == "" || !hasValue || isRepeated || len(extensions) == maxPairs {
			return "", "", nil, false
		}
		extensions[key] = value
	}

	scheme, token, _ := strings.Cut(extensions["auth"], " ")
	token = strings.TrimLeft(token, " ")
	delete(extensions, "auth")
	return actAs, token, extensions, strings.EqualFold(scheme, "Bearer") && token != ""
}
