package auth

import (
	"context"
	"errors"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/kerror"
)

// bearerServer accepts the tokens "USER" and "USER+VALIDITY", except for mallory. It offers PLAIN too.
var bearerServer = &Server{
	Lookup: func(context.Context, string) (string, error) { return "", nil },
	CheckToken: func(_ context.Context, token string, _ map[string]string) (string, time.Time, error) {
		user, validity, _ := strings.Cut(token, "+")
		if user == "mallory" {
			return "", time.Time{}, errors.New("bad signature")
		}
		if d, err := time.ParseDuration(validity); err == nil {
			return user, time.Now().Add(d), nil
		}
		return user, time.Time{}, nil
	},
}

type sessionState struct {
	Code       kerror.Code // of the last response
	LifetimeMs int64
	Principal  string
	Admitted   string // see admitted
	HasFailed  bool
}

// run takes a script in which a word is a pause, a mechanism in upper case, or else a token.
func run(s *Session, script string, lifetime time.Duration) (state sessionState) {
	for word := range strings.FieldsSeq(script) {
		if pause, err := time.ParseDuration(word); err == nil {
			time.Sleep(pause)
		} else if word == strings.ToUpper(word) {
			resp, _ := s.Start(bearerServer, word)
			state.Code = resp.ErrorCode
		} else {
			resp, _ := s.Advance(context.Background(), "n,,\x01auth=Bearer "+word+"\x01\x01", lifetime)
			state.Code, state.LifetimeMs = resp.ErrorCode, resp.SessionLifetimeMs
		}
	}
	state.Principal, state.Admitted, state.HasFailed = s.Principal(), admitted(s.Admit, MaxRequest), s.HasFailed()
	return state
}

func TestSession(t *testing.T) {
	alice := func(lifetimeMs int64, admitted string) sessionState {
		return sessionState{LifetimeMs: lifetimeMs, Principal: "alice", Admitted: admitted}
	}
	failure := func(code kerror.Code, principal string) sessionState {
		return sessionState{Code: code, Principal: principal, HasFailed: true}
	}

	for name, test := range map[string]struct {
		script   string
		lifetime time.Duration
		want     sessionState
	}{
		"new":                          {"", 0, sessionState{Admitted: "VH"}},
		"in an exchange":               {"OAUTHBEARER", 0, sessionState{Admitted: "A"}},
		"unknown mechanism":            {"GSSAPI", 0, failure(kerror.UnsupportedSaslMechanism, "")},
		"bad token":                    {"OAUTHBEARER mallory", 0, failure(kerror.SaslAuthenticationFailed, "")},
		"no limit":                     {"OAUTHBEARER alice 1000h", 0, alice(0, "VHM")},
		"negative lifetime":            {"OAUTHBEARER alice 1000h", -1, alice(0, "VHM")},
		"just before the end":          {"OAUTHBEARER alice 999ms", time.Second, alice(1000, "VHM")},
		"at the end":                   {"OAUTHBEARER alice 1s", time.Second, alice(1000, "H")},
		"counted from the handshake":   {"OAUTHBEARER 300ms alice", time.Second, alice(700, "VHM")},
		"ended during the exchange":    {"OAUTHBEARER 2s alice", time.Second, alice(1, "H")},
		"token without a lifetime":     {"OAUTHBEARER alice+2s 2s", 0, alice(2000, "H")},
		"token ends first":             {"OAUTHBEARER alice+2s", time.Hour, alice(2000, "VHM")},
		"lifetime ends first":          {"OAUTHBEARER alice+2s", time.Second, alice(1000, "VHM")},
		"in a late renewal":            {"OAUTHBEARER alice 1h OAUTHBEARER", time.Second, alice(1000, "A")},
		"after a late renewal":         {"OAUTHBEARER alice 1h OAUTHBEARER alice", time.Second, alice(1000, "VHM")},
		"renewed without a limit":      {"OAUTHBEARER alice+1s OAUTHBEARER alice 1h", 0, alice(0, "VHM")},
		"renewed as another user":      {"OAUTHBEARER alice OAUTHBEARER bob", 0, failure(kerror.SaslAuthenticationFailed, "alice")},
		"renewed by another mechanism": {"OAUTHBEARER alice PLAIN", 0, failure(kerror.IllegalSaslState, "alice")},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				got := run(new(Session), test.script, test.lifetime)

				if diff := cmp.Diff(test.want, got); diff != "" {
					t.Errorf("(-want +got):\n%s", diff)
				}
			})
		})
	}
}

func TestSessionLimitsTheSizeOfARenewal(t *testing.T) {
	var s Session
	run(&s, "OAUTHBEARER alice", 0)

	if got := admitted(s.Admit, MaxRequest+1); got != "VM" {
		t.Errorf("admitted %s, want VM", got)
	}
}
