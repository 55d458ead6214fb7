package kapitest

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kwire"
)

// UsersWithPassword accepts the users, whose password is their name in capitals.
func UsersWithPassword(users ...string) *kapi.ServerSASL {
	return &kapi.ServerSASL{Decoy: LoginDecoy(), Lookup: func(_ context.Context, user string) (kapi.Credential, error) {
		if !slices.Contains(users, user) {
			return "", nil
		}
		return kapi.NewCredential(strings.ToUpper(user)), nil
	}}
}

// Pencil is the credential in the example of RFC 7677. Python's hashlib has computed the keys.
const Pencil = "SCRAM-SHA-256$4096:W22ZaJ0SNY7soEsUEjb6gQ==$" +
	"WG5d8oPm3OtcPnkdi4Uo7BkeZkBFzpcXkuLmtbsT4qY=:wfPLwcE6nTWhTAmQ7tl2KeoiWGPlZqQxSrmfPwDl2dU="

const LoginLifetime = time.Hour

var loginUsers = sync.OnceValue(func() map[string]kapi.Credential {
	pear := kapi.NewCredential("pear")
	return map[string]kapi.Credential{
		"alice":    pear,
		"bob":      pear,
		"a,b=c":    pear,
		"user":     Pencil,
		"tim":      kapi.NewCredential("tanstaaftanstaaf"),
		"Kurt":     kapi.NewCredential("xipj3plmq"),
		"unhashed": "secret",
		"blank":    kapi.NewCredential(""),
	}
})

var LoginDecoy = sync.OnceValue(func() kapi.Credential { return kapi.NewCredential("decoy") })

// AuthenticatingServer tells a client its principal in the ClusterId of Metadata.
func AuthenticatingServer() *kapi.Server {
	s := &kapi.Server{Log: func(error) {}, SASL: &kapi.ServerSASL{Lifetime: LoginLifetime, CheckToken: checkTestToken, Decoy: LoginDecoy()}}
	s.SASL.Lookup = func(_ context.Context, user string) (kapi.Credential, error) {
		if user == "offline" {
			return "", errors.New("the database is down")
		}
		return loginUsers()[user], nil
	}
	kapi.HandleContext(s, func(ctx context.Context, _ *Header, _ *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
		resp.ClusterId = kwire.StringOf(kapi.Principal(ctx))
		return nil
	})
	return s
}

func checkTestToken(_ context.Context, token string, extensions map[string]string) (string, time.Time, error) {
	switch token {
	case "vF9dft4qmTc2Nvb3RlckBhbHRhdmlzdGEuY29tCg==": // from RFC 7628
		return "user@" + strings.TrimPrefix(extensions["host"], "server."), time.Time{}, nil
	case "forever":
		return "alice", time.Time{}, nil
	case "minute":
		return "alice", time.Now().Add(time.Minute), nil
	case "expired":
		return "alice", time.Now(), nil
	case "nobody":
		return "", time.Time{}, nil
	}
	return "alice", time.Time{}, errors.New("bad signature")
}

func ChooseMechanism(name string) kwire.Message { return &kafka.SaslHandshakeRequest{Mechanism: name} }

// WhoAmI returns "" if the server does not serve the client.
func (c *PipeClient) WhoAmI() string {
	resp, _ := c.Exchange(kafka.NewMetadataRequest(), 9)
	return resp.(*kafka.MetadataResponse).ClusterId.Value
}

// ScramLogin returns the tokens of both sides.
func (c *PipeClient) ScramLogin(user, password string) (sent, received []string, err error) {
	c.Exchange(ChooseMechanism("SCRAM-SHA-256"), 1)
	err = ExchangeScram(user, password, func(token []byte) ([]byte, error) {
		m, _ := c.Exchange(&kafka.SaslAuthenticateRequest{AuthBytes: token}, 2)
		resp := m.(*kafka.SaslAuthenticateResponse)
		sent, received = append(sent, string(token)), append(received, string(resp.AuthBytes)+resp.ErrorMessage.Value)
		return resp.AuthBytes, resp.ErrorCode.Err()
	})
	return sent, received, err
}
