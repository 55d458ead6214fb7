package server_test

import (
	"context"
	"errors"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// saslToken replaces each "|" with the byte 0, and each "^" with the byte 1.
func saslToken(text string) kwire.Message {
	return &kafka.SaslAuthenticateRequest{AuthBytes: []byte(strings.NewReplacer("|", "\x00", "^", "\x01").Replace(text))}
}

func bearerToken(token string) kwire.Message { return saslToken("n,,^auth=Bearer " + token + "^^") }

func TestServerAuthenticatesOurClient(t *testing.T) {
	s := AuthenticatingServer()
	if err := s.Start("127.0.0.1:0"); err != nil {
		t.Fatal(err)
	}
	defer s.Close()

	for _, mechanism := range []string{"PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"} {
		for _, user := range []string{"alice", "a,b=c"} {
			config := kapi.Config{SASL: kapi.SASL{Mechanism: mechanism, User: user, Password: "pear"}}
			conn, err := config.Open(t.Context(), s.Addr().String())
			if err != nil {
				t.Fatal(err)
			}
			defer conn.Close()

			if got := Must(kapi.DoContext(t.Context(), conn, kafka.NewMetadataRequest())).ClusterId.Value; got != user {
				t.Errorf("%s: the principal is %q, want %q", mechanism, got, user)
			}
		}
	}
}

func TestServerEnforcesTheExchange(t *testing.T) {
	type steps = []kwire.Message
	const ok, failed = "NONE", "SASL_AUTHENTICATION_FAILED"
	var (
		plain, scram, oauth = ChooseMechanism("PLAIN"), ChooseMechanism("SCRAM-SHA-256"), ChooseMechanism("OAUTHBEARER")
		alice, first        = saslToken("|alice|pear"), saslToken("n,,n=alice,r=abc")
		versions            = kafka.NewApiVersionsRequest()
		rfc7628             = saslToken("n,a=user@example.com,^host=server.example.com^port=143^" +
			"auth=Bearer vF9dft4qmTc2Nvb3RlckBhbHRhdmlzdGEuY29tCg==^^")
	)
	tests := []struct {
		name      string
		steps     steps
		codes     []string // until the connection ends
		principal string
	}{
		{"PLAIN of RFC 4616", steps{versions, plain, saslToken("|tim|tanstaaftanstaaf")}, []string{ok, ok, ok}, "tim"},
		{"other identity of RFC 4616", steps{plain, saslToken("Ursel|Kurt|xipj3plmq")}, []string{ok, failed}, ""},
		{"OAUTHBEARER of RFC 7628", steps{oauth, rfc7628}, []string{ok, ok}, "user@example.com"},
		{"own identity", steps{plain, saslToken("alice|alice|pear")}, []string{ok, ok}, "alice"},
		{"imported credential", steps{plain, saslToken("|user|pencil")}, []string{ok, ok}, "user"},
		{"renewal", steps{plain, alice, plain, alice}, []string{ok, ok, ok, ok}, "alice"},

		{"nothing", nil, nil, ""},
		{"no handshake", steps{alice}, nil, ""},
		{"token before the handshake", steps{alice, plain}, nil, ""},
		{"only a handshake", steps{plain}, []string{ok}, ""},
		{"repeated handshake", steps{plain, plain, alice}, []string{ok}, ""},
		{"ApiVersions inside the exchange", steps{plain, versions, alice}, []string{ok}, ""},
		{"repeated token", steps{plain, alice, alice}, []string{ok, ok}, ""},
		{"unknown mechanism", steps{ChooseMechanism("GSSAPI"), plain, alice}, []string{"UNSUPPORTED_SASL_MECHANISM"}, ""},
		{"token of another mechanism", steps{scram, alice}, []string{ok, failed}, ""},
		{"second guess", steps{plain, saslToken("|alice|plum"), plain, alice}, []string{ok, failed}, ""},
		{"unknown user", steps{plain, saslToken("|carol|pear")}, []string{ok, failed}, ""},
		{"padded password", steps{plain, saslToken("|alice|pear|")}, []string{ok, failed}, ""},
		{"empty token", steps{plain, saslToken("")}, []string{ok, failed}, ""},
		{"huge token", steps{plain, saslToken(strings.Repeat("x", 512<<10))}, []string{ok}, ""},
		{"failed lookup", steps{plain, saslToken("|offline|pear")}, []string{ok}, ""},
		{"password as a credential", steps{plain, saslToken("|unhashed|secret")}, []string{ok}, ""},

		{"half of SCRAM", steps{scram, first}, []string{ok, ok}, ""},
		{"repeated start of SCRAM", steps{scram, first, first}, []string{ok, ok, failed}, ""},
		{"SCRAM without its start", steps{scram, saslToken("c=biws,r=abc,p=AAAA")}, []string{ok, failed}, ""},
		{"SCRAM as another user", steps{scram, saslToken("n,a=bob,n=alice,r=abc")}, []string{ok, failed}, ""},
		{"mandatory extension", steps{scram, saslToken("n,,m=x,n=alice,r=abc")}, []string{ok, failed}, ""},
		{"channel binding", steps{scram, saslToken("p=tls-unique,,n=alice,r=abc")}, []string{ok, failed}, ""},

		{"bad token", steps{oauth, bearerToken("forged")}, []string{ok, failed}, ""},
		{"token after a rejection", steps{oauth, bearerToken("forged"), bearerToken("forever")}, []string{ok, failed}, ""},
		{"expired token", steps{oauth, bearerToken("expired")}, []string{ok, failed}, ""},
		{"token without a principal", steps{oauth, bearerToken("nobody")}, []string{ok, failed}, ""},
		{"token as another user", steps{oauth, saslToken("n,a=bob,^auth=Bearer forever^^")}, []string{ok, failed}, ""},

		{"half of a renewal", steps{plain, alice, plain}, []string{ok, ok, ok}, ""},
		{"renewal as another user", steps{plain, alice, plain, saslToken("|bob|pear")}, []string{ok, ok, ok, failed}, ""},
		{"renewal with another mechanism", steps{plain, alice, oauth}, []string{ok, ok, "ILLEGAL_SASL_STATE"}, ""},
	}
	for _, test := range tests {
		RunInBubble(t, test.name, func(t *testing.T) {
			s := AuthenticatingServer()
			s.OptionalSASL = true // has no effect
			log, c := LogOf(s), NewPipeClient(t, s)

			var codes []string
			for _, req := range test.steps {
				if resp, isServed := c.Exchange(req, 1); isServed {
					code, _ := kreflect.ErrorCode(resp)
					codes = append(codes, code.String())
				}
			}
			principal := c.WhoAmI()

			if !slices.Equal(codes, test.codes) || principal != test.principal {
				t.Errorf("got the codes %v and the principal %q, want %v and %q", codes, principal, test.codes, test.principal)
			}
			if isRefused := test.principal == ""; c.HasEnded() != isRefused || (len(log.Errors) > 0) != isRefused {
				t.Errorf("the connection has ended = %v, and Log got %q", c.HasEnded(), log.Errors)
			}
			if secrets := regexp.MustCompile("pear|plum|secret|forged"); log.Errors != nil && secrets.MatchString(log.Errors[0].Error()) {
				t.Errorf("Log got a secret: %v", log.Errors[0])
			}
		})
	}
}

func TestServerRefusesAReplayedProof(t *testing.T) {
	s := AuthenticatingServer()
	victim := NewPipeClient(t, s)
	sent, _, err := victim.ScramLogin("alice", "pear")
	if err != nil || victim.WhoAmI() != "alice" {
		t.Fatalf("the first client has not authenticated: %v", err)
	}

	for name, c := range map[string]*PipeClient{"another connection": NewPipeClient(t, s), "the same connection": victim} {
		c.Exchange(ChooseMechanism("SCRAM-SHA-256"), 1)
		c.Exchange(saslToken(sent[0]), 2)
		c.Exchange(saslToken(sent[1]), 2)

		if got := c.WhoAmI(); got != "" {
			t.Errorf("a replay on %s is served as %q", name, got)
		}
	}
}

func TestServerHidesWhetherAUserExists(t *testing.T) {
	challenge := regexp.MustCompile(`^r=nonce\w{26},s=(.{22}==),i=4096$`)
	attempt := func(user string, decoy kapi.Credential) (salt, verdict string) {
		s := AuthenticatingServer()
		s.SASL.Decoy = decoy
		_, received, err := NewPipeClient(t, s).ScramLogin(user, "pencil2")
		if !errors.Is(err, kerror.SaslAuthenticationFailed.Err()) || len(received) != 2 || !challenge.MatchString(received[0]) {
			t.Fatalf("%s got %q and the error %v, want a challenge and a failure", user, received, err)
		}
		return challenge.FindStringSubmatch(received[0])[1], received[1]
	}

	_, known := attempt("alice", LoginDecoy())
	salt, unknown := attempt("carol", LoginDecoy())
	again, _ := attempt("carol", LoginDecoy())
	other, _ := attempt("dave", LoginDecoy())
	stable, _ := attempt("carol", Pencil)

	if known != unknown {
		t.Errorf("a wrong password gets %q, but an unknown user gets %q", known, unknown)
	}
	if salt != again || salt == other {
		t.Errorf("got the salts %s and %s for one user, and %s for another", salt, again, other)
	}
	if want := "kyBsadpn5vfhZDAWyBMAAg=="; stable != want { // from Python's hmac
		t.Errorf("with a Decoy, the salt is %s, want %s in every process", stable, want)
	}
}

// Any salt that the server made up by itself would change with a restart, unlike those of real users.
func TestServerOffersSCRAMOnlyWithADecoy(t *testing.T) {
	for decoy, want := range map[kapi.Credential][]string{"": {"PLAIN"}, Pencil: {"SCRAM-SHA-256", "PLAIN"}} {
		s := AuthenticatingServer()
		s.SASL.CheckToken, s.SASL.Decoy = nil, decoy
		log := LogOf(s)

		resp, _ := NewPipeClient(t, s).Exchange(ChooseMechanism("SCRAM-SHA-512"), 1)

		if got := resp.(*kafka.SaslHandshakeResponse); got.ErrorCode != kerror.UnsupportedSaslMechanism || !slices.Equal(got.Mechanisms, want) {
			t.Errorf("got %v, want UNSUPPORTED_SASL_MECHANISM and %q", kapi.Log(got), want)
		}
		log.Want(t, "ServerSASL.Decoy")
	}
}

func TestEmptyPasswordOpensNothing(t *testing.T) {
	_, _, err := NewPipeClient(t, AuthenticatingServer()).ScramLogin("blank", "")

	WantError(t, err, kerror.SaslAuthenticationFailed.Err())
}

func TestRejectedTokenIsLoggedOnce(t *testing.T) {
	s := AuthenticatingServer()
	log, c := LogOf(s), NewPipeClient(t, s)

	c.Exchange(ChooseMechanism("OAUTHBEARER"), 1)
	c.Exchange(bearerToken("forged"), 2)
	log.Want(t, "bad signature") // the client may leave at this point

	c.Exchange(saslToken("^"), 2)
	log.Want(t, "bad signature")
}

func TestWithheldProofCannotProlongAccess(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := NewPipeClient(t, AuthenticatingServer())
		_, _, err := c.ScramLogin("alice", "pear")
		WantError(t, err, nil)

		c.Exchange(ChooseMechanism("SCRAM-SHA-256"), 1)
		ExchangeScram("alice", "pear", func(token []byte) ([]byte, error) {
			if strings.Contains(string(token), ",p=") {
				time.Sleep(LoginLifetime) // the user may have been removed since the lookup
			}
			resp, _ := c.Exchange(&kafka.SaslAuthenticateRequest{AuthBytes: token}, 2)
			return resp.(*kafka.SaslAuthenticateResponse).AuthBytes, nil
		})

		if got := c.WhoAmI(); got != "" {
			t.Errorf("the client is served as %q, a lifetime after the last lookup", got)
		}
	})
}

func TestPasswordOfTheDecoyOpensNothing(t *testing.T) {
	s := AuthenticatingServer()
	s.SASL.Decoy = Pencil

	if _, _, err := NewPipeClient(t, s).ScramLogin("carol", "pencil"); !errors.Is(err, kerror.SaslAuthenticationFailed.Err()) {
		t.Errorf("got the error %v, want SASL_AUTHENTICATION_FAILED", err)
	}
}

func TestSessionEndsInTime(t *testing.T) {
	for token, lifetime := range map[string]time.Duration{"forever": LoginLifetime, "minute": time.Minute} {
		RunInBubble(t, token, func(t *testing.T) {
			s := AuthenticatingServer()
			log, c := LogOf(s), NewPipeClient(t, s)
			login := func() int64 {
				c.Exchange(ChooseMechanism("OAUTHBEARER"), 1)
				resp, _ := c.Exchange(bearerToken(token), 2)
				return resp.(*kafka.SaslAuthenticateResponse).SessionLifetimeMs
			}

			login()
			time.Sleep(2 * lifetime) // an idle client may renew its session late
			announced := login()
			time.Sleep(lifetime - time.Millisecond)
			before := c.WhoAmI()
			time.Sleep(time.Millisecond)
			after := c.WhoAmI()

			if announced != lifetime.Milliseconds() || before != "alice" || after != "" {
				t.Errorf("the session has %d ms, and the principal is %q before its end and %q after it", announced, before, after)
			}
			log.Want(t, `the session of "alice" has expired`)
		})
	}
}

func TestSlowRequestCannotOutliveItsSession(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, frame := NewPipeClient(t, AuthenticatingServer()), RequestFrameOf(kafka.NewMetadataRequest(), 9)
		c.Exchange(ChooseMechanism("OAUTHBEARER"), 1)
		c.Exchange(bearerToken("minute"), 2)

		c.Post(frame[:10])
		time.Sleep(time.Minute)
		c.Post(frame[10:])

		if c.Receive(kafka.NewMetadataResponse(), 9) {
			t.Error("the request is served")
		}
	})
}

func TestClientMustAuthenticateInTime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := AuthenticatingServer()
		s.IdleTimeout = time.Hour
		log, c := LogOf(s), NewPipeClient(t, s)

		time.Sleep(29 * time.Second)
		_, isServed := c.Exchange(kafka.NewApiVersionsRequest(), 0)
		time.Sleep(time.Second)

		if !isServed || !c.HasEnded() {
			t.Errorf("served after 29 seconds = %v, ended after 30 = %v, want both", isServed, c.HasEnded())
		}
		log.Want(t, "has not authenticated within 30s")
	})
}

func TestServerOffersOnlyItsMechanisms(t *testing.T) {
	s := AuthenticatingServer()
	s.SASL.CheckToken, s.SASL.Mechanisms = nil, []string{"SCRAM-SHA-512", "OAUTHBEARER"}

	for version, code := range []kerror.Code{kerror.UnsupportedSaslMechanism, kerror.UnsupportedSaslMechanism} {
		resp, _ := NewPipeClient(t, s).Exchange(ChooseMechanism("PLAIN"), int16(version))

		if got := resp.(*kafka.SaslHandshakeResponse); got.ErrorCode != code || !slices.Equal(got.Mechanisms, []string{"SCRAM-SHA-512"}) {
			t.Errorf("version %d returned %v, want %v and only SCRAM-SHA-512", version, kapi.Log(got), code)
		}
	}
}

// FuzzLogin sends the lines of a script: "H" and a mechanism, "A" and a token, or anything else for Metadata.
// A client may be served only if it has sent a secret. It cannot know the nonce that SCRAM needs.
func FuzzLogin(f *testing.F) {
	f.Add("HPLAIN\nA|user|pencil\nM\nHPLAIN\nA|user|pen\nM", Pencil)
	f.Add("HSCRAM-SHA-256\nAn,a=user,n=user,r=abc,x=y\nAc=biws,r=abc,p=dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=", Pencil)
	f.Add("HSCRAM-SHA-512\nAy,,n=a=2Cb,r=abc\nM", "SCRAM-SHA-512$4096:AA==$:")
	f.Add("HOAUTHBEARER\nAn,,^auth=Bearer forever^k=v^^\nM\nHOAUTHBEARER\nAn,,^auth=Bearer x^^\nA^", "")
	f.Fuzz(func(t *testing.T, script, credential string) {
		s := AuthenticatingServer()
		s.SASL.Lookup = func(context.Context, string) (kapi.Credential, error) { return kapi.Credential(credential), nil }
		s.Log = func(err error) {
			if strings.HasPrefix(err.Error(), "kapi: panic") {
				t.Error(err)
			}
		}
		c, hasSentSecret := NewPipeClient(t, s), false

		lines := strings.Split(script, "\n")
		for _, line := range append(lines[:min(len(lines), 20)], "M") {
			switch line = line[:min(len(line), 1000)]; {
			case strings.HasPrefix(line, "H"):
				hasSentSecret = false
				c.Exchange(ChooseMechanism(line[1:]), 1)
			case strings.HasPrefix(line, "A"):
				hasSentSecret = regexp.MustCompile("pencil|forever|minute|vF9dft4").MatchString(line)
				c.Exchange(saslToken(line[1:]), 2)
			default:
				if _, isServed := c.Exchange(kafka.NewMetadataRequest(), 9); isServed && !hasSentSecret {
					t.Fatal("a client is served without a secret")
				}
			}
		}
	})
}

func TestServerWithoutLookupOffersOnlyTokens(t *testing.T) {
	s := AuthenticatingServer()
	s.SASL.Lookup = nil

	resp, _ := NewPipeClient(t, s).Exchange(ChooseMechanism("PLAIN"), 1)

	if got := resp.(*kafka.SaslHandshakeResponse).Mechanisms; !slices.Equal(got, []string{"OAUTHBEARER"}) {
		t.Errorf("the server offers %q, want only OAUTHBEARER", got)
	}
}

func TestHandshakeDoesNotStopTheTimeToAuthenticate(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := NewPipeClient(t, AuthenticatingServer())

		c.Exchange(ChooseMechanism("PLAIN"), 1)

		if time.Sleep(30 * time.Second); !c.HasEnded() {
			t.Error("the client is still connected after 30 seconds")
		}
	})
}

func TestAnswerAuthenticatesNobody(t *testing.T) {
	_, err := AuthenticatingServer().Answer(FrameToAnswer(saslToken("^alice^pear"), 1))

	WantErrorText(t, err, "authentication needs a connection")
}

func TestLargeTokenNeedsNoHandler(t *testing.T) {
	c := NewPipeClient(t, AuthenticatingServer())

	c.Exchange(ChooseMechanism("OAUTHBEARER"), 1)
	c.Exchange(saslToken("n,,^padding="+strings.Repeat("x", 100<<10)+"^auth=Bearer forever^^"), 1)

	if got := c.WhoAmI(); got != "alice" {
		t.Errorf("the principal is %q, want alice", got)
	}
}
