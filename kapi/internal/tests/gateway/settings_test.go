package gateway_test

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"net"
	"strings"
	"sync"
	"testing"

	"github.com/kgen-go/kgen/examples/fakebroker"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
)

func TestGatewayUsesTLSOnBothSides(t *testing.T) {
	cert, pool := Certificate(t)
	serving, trusting := &tls.Config{Certificates: []tls.Certificate{cert}}, &tls.Config{RootCAs: pool}
	broker := fakebroker.NewUnstarted()
	broker.AddTopic("orders", 1)
	LogOf(&broker.Server)
	brokerAddr := Listen(t, &broker.Server, serving)
	defer broker.Close()
	connect := func(config *tls.Config) (*kapi.Cluster, *ServerLog, error) {
		server := new(kapi.Server)
		log := LogOf(server)
		t.Cleanup(func() { server.Close() })
		err := server.Forward(kapi.Gateway{Addrs: []string{brokerAddr}, TLS: config, Listen: func(int32) (net.Listener, string, error) {
			l, err := tls.Listen("tcp", "127.0.0.1:0", serving)
			return l, "", err
		}})
		if err != nil {
			t.Fatal(err)
		}
		c, err := kapi.Config{Addrs: []string{Listen(t, server, serving)}, TLS: trusting}.Connect(t.Context())
		return c, log, err
	}

	c, log, err := connect(trusting)
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	req := orderRequest(-1, strings.Repeat("large", 120<<10)) // which is encoded in several parts
	Must(kapi.Call(Must(c.Broker(t.Context(), 1)), req))
	sent := req.TopicData[0].PartitionData[0].Records
	if got := Must(c.Reader("orders", 0).Fetch(t.Context(), 0)); len(got) != len(sent) || !bytes.HasSuffix(got, sent[100:]) {
		t.Errorf("the %d fetched bytes differ from the %d produced ones", len(got), len(sent))
	}
	log.Want(t)

	if _, log, err = connect(&tls.Config{RootCAs: x509.NewCertPool()}); err == nil {
		t.Error("the gateway has trusted an unknown certificate")
	}
	log.Mu.Lock()
	defer log.Mu.Unlock()
	if !errors.As(errors.Join(log.Errors...), new(x509.UnknownAuthorityError)) {
		t.Errorf("Log got %q, want an unknown authority", log.Errors)
	}
}

func TestGatewaySkipsDeadBootstrapServer(t *testing.T) {
	r := newGatewayRig(t)
	r.options.Addrs = []string{"dead"}
	r.options.Dial = func(ctx context.Context, addr string) (net.Conn, error) {
		if addr == "dead" {
			return nil, errors.New("connection refused")
		}
		return new(net.Dialer).DialContext(ctx, "tcp", addr)
	}

	if _, err := r.start().open(kapi.SASL{}); err != nil {
		t.Error(err)
	}
}

func TestForwardRefusesUnsafeSettings(t *testing.T) {
	addrs := []string{"memory:0"}
	credentials := func(context.Context, string) (kapi.SASL, error) { return loginOf("admin"), nil }
	certificate := func(*tls.CertificateRequestInfo) (*tls.Certificate, error) { return new(tls.Certificate), nil }
	for want, c := range map[string]struct {
		server  *kapi.Server
		gateway kapi.Gateway
	}{
		"Addrs is empty":            {new(kapi.Server), kapi.Gateway{}},
		"client certificate":        {new(kapi.Server), kapi.Gateway{Addrs: addrs, TLS: &tls.Config{Certificates: make([]tls.Certificate, 1)}}},
		"needs Server.SASL":         {new(kapi.Server), kapi.Gateway{Addrs: addrs, Credentials: credentials}},
		"needs Gateway.Credentials": {&kapi.Server{SASL: UsersWithPassword()}, kapi.Gateway{Addrs: addrs}},
		"Gateway.TLS":               {new(kapi.Server), kapi.Gateway{Addrs: addrs, TLS: &tls.Config{GetClientCertificate: certificate}}},
		"needs Gateway.Listen":      {new(kapi.Server), kapi.Gateway{Addrs: addrs, Nodes: []int32{1}}},
		"already a gateway":         {newPipedRig(t).start().server, kapi.Gateway{Addrs: addrs}},
		"Server.Lock":               {&kapi.Server{Lock: new(sync.Mutex)}, kapi.Gateway{Addrs: addrs}},
	} {
		if err := c.server.Forward(c.gateway); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("Forward returned %v, want an error with %q", err, want)
		}
	}
}
