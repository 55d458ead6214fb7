// Package logins_test lets real clients authenticate to a server with kapi.Server.SASL, directly and through gateways.
package logins_test

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/conformance/internal/cluster"
	"github.com/kgen-go/kgen/examples/fakebroker"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
)

const (
	topic              = "orders"
	accepted, rejected = "accepted", "rejected"
)

// These are the routes from a client to the broker.
const direct, relayed, withCredentials = "direct", "relayed", "Credentials"

// A login is one attempt of a client. OAUTHBEARER sends an unsigned token for the user.
type login struct{ clientID, mechanism, user, password string }

func TestClientsAuthenticate(t *testing.T) {
	var logins []login
	wantOutcomes, wantPrincipals := map[string]string{}, map[string]string{}
	for _, m := range []string{"PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512", "OAUTHBEARER"} {
		logins = append(logins, login{m, m, "alice", "pear"}, login{m + "-unknown", m, "carol", "pear"})
		wantOutcomes[m], wantOutcomes[m+"-unknown"], wantPrincipals[m] = accepted, rejected, "alice"
		if m != "OAUTHBEARER" {
			logins = append(logins, login{m + "-wrong", m, "alice", "plum"})
			wantOutcomes[m+"-wrong"] = rejected
		}
	}

	clients := []struct {
		name         string
		lifetime     time.Duration
		try          tryFunc
		isHandshake0 bool
	}{
		{name: "java", lifetime: 2 * time.Second, try: tryJava}, // it succeeds only after it has reauthenticated
		{name: "librdkafka", lifetime: time.Hour, try: tryLibrdkafka},
		{name: "franz-go", lifetime: time.Hour, try: oneByOne(tryFranzGo)},
		{name: "sarama", lifetime: time.Hour, try: oneByOne(trySarama)},
		{name: "aiokafka", lifetime: time.Hour, try: tryOldClient("aiokafka"), isHandshake0: true},
		{name: "kafka-python", lifetime: time.Hour, try: tryOldClient("kafka-python"), isHandshake0: true},
	}
	for _, c := range clients {
		routes := []string{direct}
		if c.isHandshake0 { // a gateway translates their tokens
			routes = append(routes, relayed, withCredentials)
		}
		for _, route := range routes {
			t.Run(c.name+"/"+route, func(t *testing.T) {
				t.Parallel()
				ctx, cancel := context.WithTimeout(t.Context(), cluster.Patience)
				defer cancel()
				b := newBroker(t, c.lifetime)
				front, usedHandshake0 := b.start(t, route)

				outcomes := c.try(ctx, t, front.Addr().String(), logins)
				check(t, errors.Join(front.Shutdown(ctx), b.Shutdown(ctx)))

				if diff := cmp.Diff(wantOutcomes, outcomes); diff != "" {
					t.Errorf("outcomes (-want +got):\n%s", diff)
				}
				if diff := cmp.Diff(wantPrincipals, b.principals); diff != "" {
					t.Errorf("principals of Produce requests (-want +got):\n%s", diff)
				}
				if got := usedHandshake0.Load(); got != c.isHandshake0 {
					t.Errorf("the client has sent SaslHandshake 0: %v, want %v", got, c.isHandshake0)
				}
			})
		}
	}
}

type broker struct {
	*fakebroker.Broker
	mu         sync.Mutex
	principals map[string]string // by the client ID of each producer
}

func newBroker(t *testing.T, lifetime time.Duration) *broker {
	b := &broker{Broker: fakebroker.NewUnstarted(), principals: map[string]string{}}
	users := map[string]kapi.Credential{"alice": kapi.NewCredential("pear")}
	b.SASL = &kapi.ServerSASL{
		Lookup:     func(_ context.Context, user string) (kapi.Credential, error) { return users[user], nil },
		Decoy:      kapi.NewCredential("decoy"),
		CheckToken: checkUnsignedToken,
		Lifetime:   lifetime,
	}
	b.Log = func(err error) { t.Log(err) }
	b.Observe = func(ctx context.Context, s kapi.RequestStats) {
		b.mu.Lock()
		defer b.mu.Unlock()
		if s.API == "Produce" && s.Err == nil {
			b.principals[s.ClientID] = kapi.Principal(ctx)
		}
	}

	b.AddTopic(topic, 1)
	return b
}

// start runs the broker and any gateway on the route, and returns the server that clients connect to.
func (b *broker) start(t *testing.T, route string) (front *kapi.Server, usedHandshake0 *atomic.Bool) {
	front, usedHandshake0 = &b.Server, new(atomic.Bool)
	if route != direct {
		front = &kapi.Server{Log: b.Log}
	}
	front.CheckRequest = func(_ context.Context, key kafka.Key, version int16, _ int) error {
		if key == kafka.KeySaslHandshake && version == 0 {
			usedHandshake0.Store(true)
		}
		return nil
	}
	check(t, b.Start("127.0.0.1:0"))
	t.Cleanup(func() { b.Close() })
	if route == direct {
		return front, usedHandshake0
	}

	gateway := kapi.Gateway{Addrs: []string{b.Addr().String()}}
	if route == withCredentials {
		front.SASL = b.SASL
		gateway.Credentials = func(_ context.Context, principal string) (kapi.SASL, error) {
			return kapi.SASL{Mechanism: "SCRAM-SHA-256", User: principal, Password: "pear"}, nil
		}
	}
	check(t, front.Forward(gateway))
	check(t, front.Start("127.0.0.1:0"))
	t.Cleanup(func() { front.Close() })
	return front, usedHandshake0
}

func unsignedToken(user string) string {
	encode := base64.RawURLEncoding.EncodeToString
	return encode([]byte(`{"alg":"none"}`)) + "." + encode([]byte(`{"sub":"`+user+`"}`)) + "."
}

func checkUnsignedToken(_ context.Context, token string, _ map[string]string) (string, time.Time, error) {
	_, rest, _ := strings.Cut(token, ".")
	text, _ := base64.RawURLEncoding.DecodeString(strings.TrimSuffix(rest, "."))
	var claims struct{ Sub string }
	if err := json.Unmarshal(text, &claims); err != nil || claims.Sub != "alice" {
		return "", time.Time{}, errors.Join(errors.New("not a token for alice"), err)
	}
	return claims.Sub, time.Time{}, nil
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
