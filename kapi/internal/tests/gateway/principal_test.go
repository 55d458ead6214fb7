package gateway_test

import (
	"context"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

func TestGatewayTakesPrincipalOnlyFromAcceptedLogin(t *testing.T) {
	type step struct{ token, reply string } // the broker rejects the token if the reply is "no"
	scram := func(first string) []step {
		return []step{{first, "r=ab,s=c2FsdA==,i=4096"}, {"c=biws,r=ab,p=cA==", "v=dg=="}}
	}
	for name, c := range map[string]struct {
		mechanism string
		steps     []step
		want      string
	}{
		"PLAIN":                 {"PLAIN", []step{{"\x00ann\x00pw", ""}}, "ann"},
		"PLAIN, rejected":       {"PLAIN", []step{{"\x00ann\x00pw", "no"}}, ""},
		"PLAIN, for another":    {"PLAIN", []step{{"bob\x00ann\x00pw", ""}}, ""},
		"PLAIN, a stray token":  {"PLAIN", []step{{"\x00ann\x00pw", ""}, {"\x00bob\x00pw", ""}}, "ann"},
		"SCRAM":                 {"SCRAM-SHA-512", scram("n,,n=ann,r=a"), "ann"},
		"SCRAM, escaped":        {"SCRAM-SHA-256", scram("n,,n=a=2Cb=3D,r=a"), "a,b="},
		"SCRAM, unfinished":     {"SCRAM-SHA-256", scram("n,,n=ann,r=a")[:1], ""},
		"SCRAM, for another":    {"SCRAM-SHA-256", scram("n,a=bob,n=ann,r=a"), ""},
		"delegation token":      {"SCRAM-SHA-256", scram("n,,n=ann,r=a,tokenauth=true"), ""},
		"OAUTHBEARER, any name": {"OAUTHBEARER", []step{{"n,a=ann,\x01auth=Bearer t\x01\x01", ""}}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			principals, replies := make(chan string, 1), make(chan string, 1)
			inspect := func(ctx context.Context, _ *Header, _ kwire.Message) (func(kwire.Message) error, error) {
				principals <- kapi.Principal(ctx)
				return nil, nil
			}
			g := newPipedGateway(t, kapi.Gateway{Inspect: inspect}, func(h *Header, req kwire.Message) kwire.Message {
				switch req.(type) {
				case *kafka.SaslHandshakeRequest:
					return &kafka.SaslHandshakeResponse{Mechanisms: []string{c.mechanism}}
				case *kafka.SaslAuthenticateRequest:
					if reply := <-replies; reply != "no" {
						return &kafka.SaslAuthenticateResponse{AuthBytes: []byte(reply)}
					}
					return &kafka.SaslAuthenticateResponse{ErrorCode: kerror.SaslAuthenticationFailed}
				}
				return emptyResponse(h, req)
			})

			Must(g, g.call(ChooseMechanism(c.mechanism), kafka.NewSaslHandshakeResponse(), 1))
			for _, s := range c.steps {
				replies <- s.reply
				Must(g, g.call(&kafka.SaslAuthenticateRequest{AuthBytes: []byte(s.token)}, kafka.NewSaslAuthenticateResponse(), 1))
			}
			Must(g, g.call(kafka.NewListGroupsRequest(), kafka.NewListGroupsResponse(), 0))

			if got := <-principals; got != c.want {
				t.Errorf("Principal is %q, want %q", got, c.want)
			}
		})
	}
}
