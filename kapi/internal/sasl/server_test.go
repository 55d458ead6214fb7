package sasl

import (
	"context"
	"errors"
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
		"SCRAM needs its decoy": {func(*Server) {}, []string{SCRAM256, Plain, Bearer}},
		"no decoy":              {func(s *Server) { s.Decoy = "" }, []string{Plain, Bearer}},
		"no Lookup":             {func(s *Server) { s.Lookup = nil }, []string{Bearer}},
		"no CheckToken":         {func(s *Server) { s.CheckToken = nil }, []string{SCRAM256, Plain}},
		"restricted":            {func(s *Server) { s.Mechanisms = []string{SCRAM512, Plain} }, []string{Plain}},
	} {
		t.Run(name, func(t *testing.T) {
			s := newServer()
			test.change(s)

			var started []string
			for _, mechanism := range []string{SCRAM512, SCRAM256, Plain, Bearer, "GSSAPI"} {
				if _, err := s.Start(mechanism); err == nil {
					started = append(started, mechanism)
				}
			}

			if diff := cmp.Diff(test.want, s.Offered()) + cmp.Diff(test.want, started); diff != "" {
				t.Errorf("offered, and then started (-want +got):\n%s", diff)
			}
		})
	}
}

// firstStep replaces each "|" in token with the byte 0, and each "^" with the byte 1.
func firstStep(s *Server, mechanism, token string) (Outcome, error) {
	step, err := s.Start(mechanism)
	if err != nil {
		return Outcome{}, err
	}
	return step(context.Background(), strings.NewReplacer("|", "\x00", "^", "\x01").Replace(token))
}

func TestFirstStep(t *testing.T) {
	const accepted, challenged, rejected, unknown = "user", "challenged", "rejected", "failed lookup"
	for name, test := range map[string]struct{ mechanism, token, want string }{
		"PLAIN":                        {Plain, "|user|pencil", accepted},
		"PLAIN as itself":              {Plain, "user|user|pencil", accepted},
		"PLAIN as another":             {Plain, "admin|user|pencil", rejected},
		"wrong password":               {Plain, "|user|pen", rejected},
		"a fourth part":                {Plain, "|user|pencil|", rejected},
		"the decoy's password":         {Plain, "|nobody|pencil", rejected},
		"failed lookup":                {Plain, "|offline|pencil", unknown},
		"malformed credential":         {Plain, "|unhashed|pencil", unknown},
		"SCRAM":                        {SCRAM256, "n,,n=user,r=1", challenged},
		"SCRAM for an unknown user":    {SCRAM256, "y,,n=nobody,r=1", challenged},
		"SCRAM as another":             {SCRAM256, "n,a=admin,n=user,r=1", rejected},
		"SCRAM without a nonce":        {SCRAM256, "n,,n=user,r=", rejected},
		"SCRAM with a bad escape":      {SCRAM256, "n,,n=us=er,r=1", rejected},
		"SCRAM with channel binding":   {SCRAM256, "p=tls-unique,,n=user,r=1", rejected},
		"bearer":                       {Bearer, "n,a=user,^k=v^auth=bearer  good^^", accepted},
		"bearer as another":            {Bearer, "n,a=admin,^auth=Bearer good^^", rejected},
		"invalid token":                {Bearer, "n,,^auth=Bearer bad^^", rejected},
		"expired token":                {Bearer, "n,,^auth=Bearer expired^^", rejected},
		"token without a principal":    {Bearer, "n,,^auth=Bearer anonymous^^", rejected},
		"another scheme":               {Bearer, "n,,^auth=Basic good^^", rejected},
		"bearer with a repeated key":   {Bearer, "n,,^auth=Bearer bad^auth=Bearer good^^", rejected},
		"bearer without the last byte": {Bearer, "n,,^auth=Bearer good^", rejected},
	} {
		t.Run(name, func(t *testing.T) {
			outcome, err := firstStep(newServer(), test.mechanism, test.token)

			got := outcome.Principal
			switch {
			case errors.As(err, new(LookupError)):
				got += unknown
			case err != nil:
				got += rejected
			case outcome.Next != nil:
				got += challenged
			}
			if got != test.want {
				t.Errorf("got %q and the error %v, want %q", got, err, test.want)
			}
		})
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

		for _, mechanism := range s.Offered() {
			ClaimedUser(mechanism, first)
			outcome, _ := firstStep(s, mechanism, first)
			if outcome.Next != nil {
				outcome, _ = outcome.Next(t.Context(), second)
			}
			if outcome.Principal != "" && !hasSecret {
				t.Errorf("%s has accepted a client without a secret", mechanism)
			}
		}
	})
}
