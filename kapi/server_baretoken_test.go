package kapi_test

import (
	"context"
	"encoding/binary"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kwire"
)

func (c *pipeClient) postBare(token string) {
	c.post(append(binary.BigEndian.AppendUint32(nil, uint32(len(token))), token...))
}

func (c *pipeClient) exchangeBare(token []byte) ([]byte, error) {
	c.postBare(string(token))
	return kwire.ReadFrame(c, nil, 1<<20)
}

func TestBareTokensAfterHandshake0(t *testing.T) {
	metadata := string(frameToAnswer(kafka.NewMetadataRequest(), 9))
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
		runInBubble(t, name, func(t *testing.T) {
			s := authenticatingServer()
			s.Log = func(err error) {
				if strings.Contains(err.Error(), "plum") || strings.Contains(err.Error(), "panic") {
					t.Errorf("logged %v", err)
				}
			}
			c := newPipeClient(t, s)
			c.exchange(chooseMechanism(test.mechanism), 0)

			c.exchangeBare([]byte(test.token))

			if got := c.whoAmI(); got != test.principal {
				t.Errorf("got the principal %q, want %q", got, test.principal)
			}
		})
	}
}

func gatewayTo(broker *kapi.Server, own *kapi.ServerSASL) *kapi.Server {
	server, options := &kapi.Server{SASL: own}, kapi.Gateway{Addrs: []string{"memory:0"}, Dial: pipeTo(broker)}
	logOf(server)
	if own != nil {
		options.Credentials = func(_ context.Context, principal string) (kapi.SASL, error) {
			return kapi.SASL{Mechanism: "PLAIN", User: principal, Password: "pear"}, nil
		}
	}
	must(0, server.Forward(options))
	return server
}

func TestBareTokensReachEveryKindOfServer(t *testing.T) {
	servers := map[string]func() *kapi.Server{
		"server":      authenticatingServer,
		"relay":       func() *kapi.Server { return gatewayTo(authenticatingServer(), nil) },
		"Credentials": func() *kapi.Server { return gatewayTo(authenticatingServer(), authenticatingServer().SASL) },
	}
	logins := map[string]func(c *pipeClient, password string) error{
		"PLAIN": func(c *pipeClient, password string) error {
			_, err := c.exchangeBare([]byte("\x00alice\x00" + password))
			return err
		},
		"SCRAM-SHA-256": func(c *pipeClient, password string) error {
			return exchangeScram("alice", password, c.exchangeBare)
		},
	}
	for kind, newServer := range servers {
		for mechanism, logIn := range logins {
			for password, want := range map[string]string{"pear": "alice", "plum": ""} {
				runInBubble(t, kind+" "+mechanism+" "+password, func(t *testing.T) {
					c := newPipeClient(t, newServer())
					c.exchange(chooseMechanism(mechanism), 0)

					err := logIn(c, password)

					if got := c.whoAmI(); got != want || (err == nil) != (want != "") {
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
		broker := newPipedBroker()
		kapi.Handle(broker, func(_ *header, _ *kafka.SaslHandshakeRequest, resp *kafka.SaslHandshakeResponse) error {
			resp.Mechanisms = []string{"GSSAPI"}
			return nil
		})
		kapi.Handle(broker, func(_ *header, req *kafka.SaslAuthenticateRequest, resp *kafka.SaslAuthenticateResponse) error {
			resp.AuthBytes = []byte(map[string]string{"ticket": "proof", "": "layers"}[string(req.AuthBytes)])
			return nil
		})
		c := newPipeClient(t, gatewayTo(broker, nil))
		c.exchange(chooseMechanism("GSSAPI"), 0)

		proof, layers := must(c.exchangeBare([]byte("ticket"))), must(c.exchangeBare(nil))
		c.postBare("choice")
		c.post(requestFrameOf(kafka.NewListGroupsRequest(), 0))
		next := must(kwire.ReadFrame(c, nil, 1<<20))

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
		s := authenticatingServer()
		log := logOf(s)
		c := newPipeClient(t, s)
		c.exchange(chooseMechanism("PLAIN"), 0)

		c.postBare("\x00alice\x00plum")

		if !c.hasEnded() {
			t.Error("the connection is still open")
		}
		log.want(t, `wrong password for user "alice"`)
	})
}
