package server_test

import (
	"context"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kwire"
)

func TestBareTokensAfterHandshake0(t *testing.T) {
	metadata := string(FrameToAnswer(kafka.NewMetadataRequest(), 9))
	for name, test := range map[string]struct{ mechanism, token, principal string }{
		"right password":   {"PLAIN", "\x00alice\x00pear", "alice"},
		"wrong password":   {"PLAIN", "\x00alice\x00plum", ""},
		"empty token":      {"PLAIN", "", ""},
		"huge token":       {"PLAIN", strings.Repeat("x", 512<<10), ""},
		"a request":        {"PLAIN", metadata, ""},
		"half of SCRAM":    {"SCRAM-SHA-256", "n,,n=alice,r=abc", ""},
		"bearer":           {"OAUTHBEARER", "n,,\x01auth=Bearer vF9dft4qmTc2Nvb3RlckBhbHRhdmlzdGEuY29tCg==\x01\x01", "user@"},
		"rejected bearer":  {"OAUTHBEARER", "n,,\x01auth=Bearer forged\x01\x01", ""},
		"other mechanisms": {"GSSAPI", "", ""},
	} {
		RunInBubble(t, name, func(t *testing.T) {
			s := AuthenticatingServer()
			s.Log = func(err error) {
				if strings.Contains(err.Error(), "plum") || strings.Contains(err.Error(), "panic") {
					t.Errorf("logged %v", err)
				}
			}
			c := NewPipeClient(t, s)
			c.Exchange(ChooseMechanism(test.mechanism), 0)

			c.ExchangeBare([]byte(test.token))

			if got := c.WhoAmI(); got != test.principal {
				t.Errorf("got the principal %q, want %q", got, test.principal)
			}
		})
	}
}

func gatewayTo(broker *kapi.Server, own *kapi.ServerSASL) *kapi.Server {
	server, options := &kapi.Server{SASL: own}, kapi.Gateway{Addrs: []string{"memory:0"}, Dial: PipeTo(broker)}
	LogOf(server)
	if own != nil {
		options.Credentials = func(_ context.Context, principal string) (kapi.SASL, error) {
			return kapi.SASL{Mechanism: "PLAIN", User: principal, Password: "pear"}, nil
		}
	}
	Must(0, server.Forward(options))
	return server
}

func TestBareTokensReachEveryKindOfServer(t *testing.T) {
	servers := map[string]func() *kapi.Server{
		"server":      AuthenticatingServer,
		"relay":       func() *kapi.Server { return gatewayTo(AuthenticatingServer(), nil) },
		"Credentials": func() *kapi.Server { return gatewayTo(AuthenticatingServer(), AuthenticatingServer().SASL) },
	}
	logins := map[string]func(c *PipeClient, password string) error{
		"PLAIN": func(c *PipeClient, password string) error {
			_, err := c.ExchangeBare([]byte("\x00alice\x00" + password))
			return err
		},
		"SCRAM-SHA-256": func(c *PipeClient, password string) error {
			return ExchangeScram("alice", password, c.ExchangeBare)
		},
	}
	for kind, newServer := range servers {
		for mechanism, logIn := range logins {
			for password, want := range map[string]string{"pear": "alice", "plum": ""} {
				RunInBubble(t, kind+" "+mechanism+" "+password, func(t *testing.T) {
					c := NewPipeClient(t, newServer())
					c.Exchange(ChooseMechanism(mechanism), 0)

					err := logIn(c, password)

					if got := c.WhoAmI(); got != want || (err == nil) != (want != "") {
						t.Errorf("the login returned %v, and the principal is %q, want %q", err, got, want)
					}
				})
			}
		}
	}
}

// Kafka sends nothing for the last token of Kerberos, and the client would take a reply for its next response.
func TestBareKerberosEndsWithoutReply(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		broker := NewPipedBroker()
		kapi.Handle(broker, func(_ *Header, _ *kafka.SaslHandshakeRequest, resp *kafka.SaslHandshakeResponse) error {
			resp.Mechanisms = []string{"GSSAPI"}
			return nil
		})
		kapi.Handle(broker, func(_ *Header, req *kafka.SaslAuthenticateRequest, resp *kafka.SaslAuthenticateResponse) error {
			resp.AuthBytes = []byte(map[string]string{"ticket": "proof", "": "layers"}[string(req.AuthBytes)])
			return nil
		})
		c := NewPipeClient(t, gatewayTo(broker, nil))
		c.Exchange(ChooseMechanism("GSSAPI"), 0)

		proof, layers := Must(c.ExchangeBare([]byte("ticket"))), Must(c.ExchangeBare(nil))
		c.PostBare("choice")
		c.Post(RequestFrameOf(kafka.NewListGroupsRequest(), 0))
		next := Must(kwire.ReadFrame(c, nil, 1<<20))

		if string(proof) != "proof" || string(layers) != "layers" {
			t.Errorf("got the tokens %q and %q", proof, layers)
		}
		if _, err := kafka.DecodeResponse(next, kafka.NewListGroupsResponse(), 0); err != nil {
			t.Errorf("the frame after the login is no response: %v", err)
		}
	})
}

func TestWrongBareTokenIsLoggedOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := AuthenticatingServer()
		log := LogOf(s)
		c := NewPipeClient(t, s)
		c.Exchange(ChooseMechanism("PLAIN"), 0)

		c.PostBare("\x00alice\x00plum")

		if !c.HasEnded() {
			t.Error("the connection is still open")
		}
		log.Want(t, `wrong password for user "alice"`)
	})
}
