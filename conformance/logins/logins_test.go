// Package logins_test lets real clients authenticate to a server with kapi.Server.SASL.
package logins_test

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/conformance/internal/cluster"
	"github.com/kgen-go/kgen/examples/fakebroker"
	"github.com/kgen-go/kgen/kapi"
)

const (
	topic              = "orders"
	accepted, rejected = "accepted", "rejected"
)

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
		name     string
		lifetime time.Duration
		try      func(ctx context.Context, t *testing.T, addr string, logins []login) (outcomes map[string]string)
	}{
		{"java", 2 * time.Second, tryJava}, // it succeeds only after it has reauthenticated
		{"librdkafka", time.Hour, tryLibrdkafka},
		{"franz-go", time.Hour, oneByOne(tryFranzGo)},
		{"sarama", time.Hour, oneByOne(trySarama)},
	}
	for _, c := range clients {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			ctx, cancel := context.WithTimeout(t.Context(), cluster.Patience)
			defer cancel()
			b := startBroker(t, c.lifetime)

			outcomes := c.try(ctx, t, b.Addr().String(), logins)
			check(t, b.Shutdown(ctx))

			if diff := cmp.Diff(wantOutcomes, outcomes); diff != "" {
				t.Errorf("outcomes (-want +got):\n%s", diff)
			}
			if diff := cmp.Diff(wantPrincipals, b.principals); diff != "" {
				t.Errorf("principals of Produce requests (-want +got):\n%s", diff)
			}
		})
	}
}

type broker struct {
	*fakebroker.Broker
	mu         sync.Mutex
	principals map[string]string // by the client ID of each producer
}

func startBroker(t *testing.T, lifetime time.Duration) *broker {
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
	check(t, b.Start("127.0.0.1:0"))
	t.Cleanup(func() { b.Close() })
	return b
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
