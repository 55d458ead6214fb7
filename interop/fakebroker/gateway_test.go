package fakebroker_test

import (
	"context"
	"errors"
	"fmt"
	"net"
	"slices"
	"testing"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/sasl"
	"github.com/twmb/franz-go/pkg/sasl/plain"
	"github.com/twmb/franz-go/pkg/sasl/scram"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
)

// startGateway makes server a gateway to three of franz-go's fake brokers, which need SASL. It returns
// an option that keeps a client from dialing those.
func startGateway(t *testing.T, server *kapi.Server, g kapi.Gateway) kgo.Opt {
	t.Helper()
	brokers, err := kfake.NewCluster(kfake.NumBrokers(3), kfake.SeedTopics(6, "orders"), kfake.EnableSASL(),
		kfake.Superuser("PLAIN", "alice", "pear"), kfake.Superuser("SCRAM-SHA-512", "bob", "plum"))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(brokers.Close)

	g.Addrs, server.Log = brokers.ListenAddrs(), func(error) {}
	if err := errors.Join(server.Forward(g), server.Start("127.0.0.1:0")); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { server.Close() })

	return kgo.Dialer(func(ctx context.Context, network, addr string) (net.Conn, error) {
		if slices.Contains(g.Addrs, addr) {
			return nil, fmt.Errorf("the client has learned the address of a broker, %s", addr)
		}
		return new(net.Dialer).DialContext(ctx, network, addr)
	})
}

// ping returns the result of a new client's first request.
func ping(t *testing.T, server *kapi.Server, options ...kgo.Opt) error {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	cl, err := kgo.NewClient(append(options, kgo.SeedBrokers(server.Addr().String()))...)
	if err != nil {
		t.Fatal(err)
	}
	defer cl.Close()
	return cl.Ping(ctx)
}

func TestFranzAuthenticatesThroughGateway(t *testing.T) {
	for _, mechanism := range []sasl.Mechanism{
		plain.Auth{User: "alice", Pass: "pear"}.AsMechanism(),
		scram.Auth{User: "bob", Pass: "plum"}.AsSha512Mechanism(),
	} {
		t.Run(mechanism.Name(), func(t *testing.T) {
			server := new(kapi.Server)
			// Before a handler runs, the gateway asks whether the broker serves the client.
			kapi.HandleContext(server,
				func(ctx context.Context, h *kapi.RequestHeader, req *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
					return kapi.Forward(ctx, h, req, resp)
				})
			dialer := startGateway(t, server, kapi.Gateway{})

			franz(t, server.Addr().String(), "orders", dialer, kgo.SASL(mechanism))

			if ping(t, server) == nil {
				t.Error("an anonymous client was served")
			}
		})
	}
}

func TestFranzAuthenticatesToGateway(t *testing.T) {
	credential := kapi.NewCredential("fig")
	server := &kapi.Server{SASL: &kapi.ServerSASL{
		Lookup: func(context.Context, string) (kapi.Credential, error) { return credential, nil },
		Decoy:  kapi.NewCredential("quince"),
	}}
	logins := map[string]kapi.SASL{"carol": {Mechanism: "SCRAM-SHA-512", User: "bob", Password: "plum"}}
	dialer := startGateway(t, server, kapi.Gateway{
		Credentials: func(_ context.Context, principal string) (kapi.SASL, error) { return logins[principal], nil },
	})
	as := func(user, password string) kgo.Opt {
		return kgo.SASL(scram.Auth{User: user, Pass: password}.AsSha256Mechanism())
	}

	franz(t, server.Addr().String(), "orders", dialer, as("carol", "fig"))

	if err := ping(t, server, as("carol", "plum")); !errors.Is(err, kerr.SaslAuthenticationFailed) {
		t.Errorf("a wrong password got %v, want SASL_AUTHENTICATION_FAILED", err)
	}
	if ping(t, server, as("dave", "fig")) == nil {
		t.Error("a principal without credentials for the brokers was served")
	}
}
