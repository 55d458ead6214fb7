package auth

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

// newServer knows the user "user" with the password "pencil", and the token "good".
func newServer() *Server {
	return &Server{
		Decoy: pencil,
		Lookup: func(_ context.Context, user string) (string, error) {
			if user == "offline" {
				return "", errors.New("the database is down")
			}
			return map[string]string{"user": pencil, "unhashed": "pencil"}[user], nil
		},
		CheckToken: func(_ context.Context, token string, _ map[string]string) (string, time.Time, error) {
			switch token {
			case "good":
				return "user", time.Time{}, nil
			case "expired":
				return "user", time.Unix(1, 0), nil
			case "anonymous":
				return "", time.Time{}, nil
			}
			return "user", time.Time{}, errors.New("bad signature")
		},
	}
}

func TestOffered(t *testing.T) {
	for name, test := range map[string]struct {
		change func(*Server)
		want   []string
	}{
		"SCRAM needs its decoy": {func(*Server) {}, []string{mechanismSCRAM256, mechanismPlain, mechanismBearer}},
		"no decoy":              {func(s *Server) { s.Decoy = "" }, []string{mechanismPlain, mechanismBearer}},
		"no Lookup":             {func(s *Server) { s.Lookup = nil }, []string{mechanismBearer}},
		"no CheckToken":         {func(s *Server) { s.CheckToken = nil }, []string{mechanismSCRAM256, mechanismPlain}},
		"restricted":            {func(s *Server) { s.Mechanisms = []string{mechanismSCRAM512, mechanismPlain} }, []string{mechanismPlain}},
	} {
		t.Run(name, func(t *testing.T) {
			s := newServer()
			test.change(s)

			var started []string
			for _, mechanism := range []string{mechanismSCRAM512, mechanismSCRAM256, mechanismPlain, mechanismBearer, "GSSAPI"} {
				if _, err := s.start(mechanism); err == nil {
					started = append(started, mechanism)
				}
			}

			if diff := cmp.Diff(test.want, s.offered()) + cmp.Diff(test.want, started); diff != "" {
				t.Errorf("offered, and then started (-want +got):\n%s", diff)
			}
		})
	}
}

// firstStep replaces each "|" in token with the byte 0, and each "^" with the byte 1.
func firstStep(s *Server, mechanism, token string) (stepOutcome, error) {
	step, err := s.start(mechanism)
	if err != nil {
		return stepOutcome{}, err
	}
	return step(context.Background(), strings.NewReplacer("|", "\x00", "^", "\x01").Replace(token))
}

func TestFirstStep(t *testing.T) {
	const accepted, challenged, rejected, unknown = "user", "challenged", "rejected", "failed lookup"
	pairs := func(n int) (list string) {
		for i := range n {
			list += fmt.Sprintf("k%d=v^", i)
		}
		return list
	}

	for name, test := range map[string]struct{ mechanism, token, want string }{
		"PLAIN":                         {mechanismPlain, "|user|pencil", accepted},
		"PLAIN as itself":               {mechanismPlain, "user|user|pencil", accepted},
		"PLAIN as another":              {mechanismPlain, "admin|user|pencil", rejected},
		"wrong password":                {mechanismPlain, "|user|pen", rejected},
		"a fourth part":                 {mechanismPlain, "|user|pencil|", rejected},
		"the decoy's password":          {mechanismPlain, "|nobody|pencil", rejected},
		"failed lookup":                 {mechanismPlain, "|offline|pencil", unknown},
		"malformed credential":          {mechanismPlain, "|unhashed|pencil", unknown},
		"SCRAM":                         {mechanismSCRAM256, "n,,n=user,r=1", challenged},
		"SCRAM for an unknown user":     {mechanismSCRAM256, "y,,n=nobody,r=1", challenged},
		"SCRAM as itself":               {mechanismSCRAM256, "n,a=user,n=user,r=1", challenged},
		"SCRAM without n=":              {mechanismSCRAM256, "n,,user,r=1", rejected},
		"SCRAM without r=":              {mechanismSCRAM256, "n,,n=user,1", rejected},
		"SCRAM without a=":              {mechanismSCRAM256, "n,user,n=user,r=1", rejected},
		"SCRAM for an empty name":       {mechanismSCRAM256, "n,,n=,r=1", rejected},
		"SCRAM as an empty name":        {mechanismSCRAM256, "n,a=,n=user,r=1", rejected},
		"SCRAM with a byte 0":           {mechanismSCRAM256, "n,,n=us|er,r=1", rejected},
		"SCRAM with half a header":      {mechanismSCRAM256, "n,", rejected},
		"SCRAM as another":              {mechanismSCRAM256, "n,a=admin,n=user,r=1", rejected},
		"SCRAM without a nonce":         {mechanismSCRAM256, "n,,n=user,r=", rejected},
		"SCRAM with a bad escape":       {mechanismSCRAM256, "n,,n=us=er,r=1", rejected},
		"SCRAM with channel binding":    {mechanismSCRAM256, "p=tls-unique,,n=user,r=1", rejected},
		"bearer":                        {mechanismBearer, "n,a=user,^k=v^auth=bearer  good^^", accepted},
		"bearer as another":             {mechanismBearer, "n,a=admin,^auth=Bearer good^^", rejected},
		"invalid token":                 {mechanismBearer, "n,,^auth=Bearer bad^^", rejected},
		"expired token":                 {mechanismBearer, "n,,^auth=Bearer expired^^", rejected},
		"token without a principal":     {mechanismBearer, "n,,^auth=Bearer anonymous^^", rejected},
		"another scheme":                {mechanismBearer, "n,,^auth=Basic good^^", rejected},
		"bearer with a bad header":      {mechanismBearer, "n,user,^auth=Bearer good^^", rejected},
		"bearer without the first byte": {mechanismBearer, "n,,auth=Bearer good^^", rejected},
		"bearer without an end":         {mechanismBearer, "n,,^auth=Bearer good", rejected},
		"bearer with an empty key":      {mechanismBearer, "n,,^=v^auth=Bearer good^^", rejected},
		"bearer with only a key":        {mechanismBearer, "n,,^k^auth=Bearer good^^", rejected},
		"bearer with 100 pairs":         {mechanismBearer, "n,,^" + pairs(99) + "auth=Bearer good^^", accepted},
		"bearer with 101 pairs":         {mechanismBearer, "n,,^" + pairs(100) + "auth=Bearer good^^", rejected},
		"bearer with a repeated key":    {mechanismBearer, "n,,^auth=Bearer bad^auth=Bearer good^^", rejected},
		"bearer without the last byte":  {mechanismBearer, "n,,^auth=Bearer good^", rejected},
	} {
		t.Run(name, func(t *testing.T) {
			outcome, err := firstStep(newServer(), test.mechanism, test.token)

			got := outcome.principal
			switch {
			case errors.As(err, new(LookupError)):
				got += unknown
			case err != nil:
				got += rejected
			case outcome.next != nil:
				got += challenged
			}
			if got != test.want {
				t.Errorf("got %q and the error %v, want %q", got, err, test.want)
			}
		})
	}
}

// A program may have hashed an empty password elsewhere, or accept any token.
func TestEmptyNameOrSecretReachesNoCallback(t *testing.T) {
	s := &Server{
		Lookup: func(context.Context, string) (string, error) { return "", errors.New("Lookup is called") },
		CheckToken: func(context.Context, string, map[string]string) (string, time.Time, error) {
			return "user", time.Time{}, nil
		},
	}
	for token, mechanism := range map[string]string{"||pencil": mechanismPlain, "|user|": mechanismPlain, "n,,^auth=Bearer ^^": mechanismBearer} {
		if _, err := firstStep(s, mechanism, token); err != errMalformedToken {
			t.Errorf("%s gets %v, want %v", token, err, errMalformedToken)
		}
	}
}

func TestExtensionsLackTheToken(t *testing.T) {
	var got map[string]string
	s := &Server{CheckToken: func(_ context.Context, _ string, extensions map[string]string) (string, time.Time, error) {
		got = extensions
		return "user", time.Time{}, nil
	}}

	firstStep(s, mechanismBearer, "n,,^k=v^auth=Bearer good^^")

	if diff := cmp.Diff(map[string]string{"k": "v"}, got); diff != "" {
		t.Errorf("extensions (-want +got):\n%s", diff)
	}
}

func TestMalformedCredentialIsRefused(t *testing.T) {
	for name, test := range map[string]struct{ part, replacement string }{
		"unknown mechanism":   {"SHA-256", "SHA-1"},
		"too few iterations":  {"$4096:", "$4095:"},
		"too many iterations": {"$4096:", "$2000000000:"},
		"bad salt":            {"W22Z", "W22!"},
		"short stored key":    {"WG5d", ""},
		"short server key":    {"wfPL", ""},
	} {
		t.Run(name, func(t *testing.T) {
			credential := strings.Replace(pencil, test.part, test.replacement, 1)

			_, err := verifierFor(credential, mechanismPlain)

			if err != errBadCredential {
				t.Errorf("got %v, want %v", err, errBadCredential)
			}
		})
	}
}

func TestMalformedDecoyFailsTheLookup(t *testing.T) {
	s := newServer()
	s.Decoy = "pencil"

	_, err := firstStep(s, mechanismPlain, "|user|pencil")

	if !errors.As(err, new(LookupError)) {
		t.Errorf("got %v, want a LookupError", err)
	}
}

func TestEachHashHasItsOwnSalt(t *testing.T) {
	if first, second := Hash("pencil"), Hash("pencil"); first == second {
		t.Errorf("got %s twice", first)
	}
}

func FuzzServer(f *testing.F) {
	f.Add("|user|pencil", "", pencil)
	f.Add("n,a=user,n=user,r=abc,x=y", "c=biws,r=abc,p=dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=", pencil)
	f.Add("n,,^auth=Bearer good^k=v^^", "", "SCRAM-SHA-512$4096:AA==$:")
	f.Fuzz(func(t *testing.T, first, second, credential string) {
		s := newServer()
		s.Lookup = func(context.Context, string) (string, error) { return credential, nil }
		hasSecret := strings.Contains(first, "pencil") || strings.Contains(first, "good")

		for _, mechanism := range s.offered() {
			claimedUser(mechanism, first)
			outcome, _ := firstStep(s, mechanism, first)
			if outcome.next != nil {
				outcome, _ = outcome.next(t.Context(), second)
			}
			if outcome.principal != "" && !hasSecret {
				t.Errorf("%s has accepted a client without a secret", mechanism)
			}
		}
	})
}
