package server_test

import (
	"context"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// gatedServer offers four mechanisms. It rejects the token "wrong", and repeats any other as its own.
func gatedServer() *kapi.Server {
	s := &kapi.Server{Log: func(error) {}}
	kapi.Handle(s, func(_ *Header, req *kafka.SaslHandshakeRequest, resp *kafka.SaslHandshakeResponse) error {
		resp.Mechanisms = []string{"PLAIN", "SCRAM-SHA-256", "OAUTHBEARER", "AWS_MSK_IAM"}
		if req.Mechanism == "unlisted" {
			resp.Mechanisms = nil
		}
		if req.Mechanism == "rejected" {
			return kerror.UnsupportedSaslMechanism.Err()
		}
		return nil
	})
	kapi.Handle(s, func(_ *Header, req *kafka.SaslAuthenticateRequest, resp *kafka.SaslAuthenticateResponse) error {
		if resp.AuthBytes = req.AuthBytes; string(req.AuthBytes) == "wrong" {
			resp.ErrorCode = kerror.SaslAuthenticationFailed
		}
		return nil
	})
	kapi.Handle(s, AcknowledgeAll)
	return s
}

func TestServerThatHandlesSASLEnforcesIt(t *testing.T) {
	type steps = []kwire.Message
	choose := func(mechanism string) kwire.Message { return &kafka.SaslHandshakeRequest{Mechanism: mechanism} }
	token := func(text string) kwire.Message { return &kafka.SaslAuthenticateRequest{AuthBytes: []byte(text)} }
	plain, scram, oauth, iam := choose("PLAIN"), choose("SCRAM-SHA-256"), choose("OAUTHBEARER"), choose("AWS_MSK_IAM")
	tests := []struct {
		name    string
		steps   steps
		mayPass bool
	}{
		{"PLAIN", steps{kafka.NewApiVersionsRequest(), plain, token("")}, true},
		{"AWS_MSK_IAM", steps{iam, token(`{"version":"2020_10_22","request-id":"1"}`)}, true},
		{"SCRAM", steps{scram, token("r=1"), token("v=1")}, true},
		{"OAUTHBEARER", steps{oauth, token("")}, true},
		{"reauthentication", steps{plain, token(""), plain, token("")}, true},
		{"nothing", nil, false},
		{"only a handshake", steps{plain}, false},
		{"no handshake", steps{token("")}, false},
		{"rejected mechanism", steps{choose("rejected"), token("")}, false},
		{"mechanism that is not offered", steps{choose("GSSAPI"), token("")}, false},
		{"no mechanism is offered", steps{choose("unlisted"), token("")}, false},
		{"challenge of SCRAM under PLAIN", steps{plain, token("r=1")}, false},
		{"challenge of OAUTHBEARER under AWS_MSK_IAM", steps{iam, token(`{"status":"invalid_token"}`)}, false},
		{"wrong password", steps{plain, token("wrong")}, false},
		{"second guess", steps{plain, token("wrong"), plain, token("")}, false},
		{"half of SCRAM", steps{scram, token("r=1")}, false},
		{"SCRAM without a verifier", steps{scram, token("")}, false},
		{"guess after an error of SCRAM", steps{scram, token("e=invalid-proof"), token("v=1")}, false},
		{"error challenge of OAUTHBEARER", steps{oauth, token(`{"status":"invalid_token"}`)}, false},
		{"failed reauthentication", steps{plain, token(""), plain, token("wrong")}, false},
		{"half of a reauthentication", steps{plain, token(""), scram, token("r=1")}, false},
		{"huge token", steps{plain, token(strings.Repeat("x", 512<<10))}, false},
	}
	for _, test := range tests {
		RunInBubble(t, test.name, func(t *testing.T) {
			s := gatedServer()
			s.CheckRequest = func(context.Context, kafka.Key, int16, int) error { return nil } // such as a rate limit
			c := NewPipeClient(t, s)

			for _, req := range test.steps {
				c.Exchange(req, 1)
			}

			if _, isServed := c.Exchange(SequencedRequest(-1, 0, 1), 9); isServed != test.mayPass {
				t.Errorf("Produce is served = %v, want %v", isServed, test.mayPass)
			}
		})
	}
}

func TestOptionalSASL(t *testing.T) {
	for _, isOptional := range []bool{false, true} {
		s, stats := gatedServer(), make(chan kapi.RequestStats, 1)
		s.OptionalSASL = isOptional
		s.Observe = func(_ context.Context, s kapi.RequestStats) { stats <- s }

		_, isServed := NewPipeClient(t, s).Exchange(SequencedRequest(-1, 0, 1), 9)

		if got := <-stats; isServed != isOptional || got.API != "Produce" || (got.Err == nil) != isOptional {
			t.Errorf("with OptionalSASL = %v, Produce is served = %v, and Observe got %+v", isOptional, isServed, got)
		}
	}
}
