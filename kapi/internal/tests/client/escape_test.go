package client_test

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net"
	"strings"
	"testing"
	"unicode"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// A peer's text with a line break and a terminal command, and how an error must show it.
const (
	forged        = "a\nFAKE \x1b[31m"
	forgedEscaped = `a\nFAKE \x1b[31m`
)

func wantEscaped(t *testing.T, err error) {
	t.Helper()
	WantErrorText(t, err, forgedEscaped)
	if err != nil && strings.ContainsFunc(err.Error(), unicode.IsControl) {
		t.Errorf("the error has control characters: %q", err)
	}
}

// connectWithoutRetries connects to broker 0 of n, with a configuration that adjust may change.
func connectWithoutRetries(t *testing.T, n *network, adjust func(*kapi.Config)) (*kapi.Cluster, error) {
	config := n.config()
	config.Addrs = config.Addrs[:1]
	if adjust != nil {
		adjust(&config)
	}

	c, err := config.Connect(t.Context())
	t.Cleanup(func() { c.Close() })
	c.Patience = -1
	return c, err
}

func TestErrEscapesOnlyNonprintingCharacters(t *testing.T) {
	const prefix = "FindCoordinatorResponse: ErrorCode: Kafka error 42, INVALID_REQUEST: "
	for name, test := range map[string]struct{ message, want string }{
		"line break and escape": {forged, forgedEscaped},
		"invalid UTF-8":         {"a\xff", `a\xff`},
		"printable":             {`"größe" \n 100% 名前`, `"größe" \n 100% 名前`},
	} {
		t.Run(name, func(t *testing.T) {
			resp := kafka.NewFindCoordinatorResponse()
			resp.ErrorCode, resp.ErrorMessage = kerror.InvalidRequest, kwire.StringOf(test.message)

			err := kapi.Err(resp)

			if !errors.Is(err, kerror.InvalidRequest.Err()) || err.Error() != prefix+test.want {
				t.Errorf("Err() = %q, want %q", err, prefix+test.want)
			}
		})
	}
}

func TestSASLErrorsEscapeBrokersText(t *testing.T) {
	token := func(context.Context) (string, error) { return "t", nil }
	for name, test := range map[string]struct {
		sasl         kapi.SASL
		handshake    kafka.SaslHandshakeResponse
		authenticate kafka.SaslAuthenticateResponse
	}{
		"mechanisms": {
			sasl:      plainSASL,
			handshake: kafka.SaslHandshakeResponse{ErrorCode: kerror.UnsupportedSaslMechanism, Mechanisms: []string{forged}},
		},
		"message": {
			sasl:         plainSASL,
			authenticate: kafka.SaslAuthenticateResponse{ErrorCode: kerror.SaslAuthenticationFailed, ErrorMessage: kwire.StringOf(forged)},
		},
		"reason for rejecting a token": {
			sasl:         kapi.SASL{Mechanism: "OAUTHBEARER", Token: token},
			authenticate: kafka.SaslAuthenticateResponse{AuthBytes: []byte(forged)},
		},
	} {
		t.Run(name, func(t *testing.T) {
			n := newNetwork()
			for i := range n.brokers {
				n.brokers[i].OptionalSASL = true // the handshake lists no valid mechanism
			}
			on(n, func(_ int32, _ *kafka.SaslHandshakeRequest, resp *kafka.SaslHandshakeResponse) error {
				*resp = test.handshake
				return nil
			})
			on(n, func(_ int32, _ *kafka.SaslAuthenticateRequest, resp *kafka.SaslAuthenticateResponse) error {
				*resp = test.authenticate
				return nil
			})

			_, err := connectWithoutRetries(t, n, func(config *kapi.Config) { config.SASL = test.sasl })

			wantEscaped(t, err)
		})
	}
}

func TestProduceEscapesReasonForRecord(t *testing.T) {
	n := newNetwork()
	on(n, func(_ int32, _ *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
		result := &resp.Responses[0].PartitionResponses[0]
		result.ErrorCode = kerror.InvalidRecord
		kwire.Add(&result.RecordErrors).BatchIndexErrorMessage = kwire.StringOf(forged)
		return nil
	})

	_, err := Must(connectWithoutRetries(t, n, nil)).Produce(t.Context(), "orders", 0, nil)

	wantEscaped(t, err)
}

func TestStuckCursorEscapesTopic(t *testing.T) {
	n := newNetwork()
	on(n, func(_ int32, _ *kafka.DescribeTopicPartitionsRequest, resp *kafka.DescribeTopicPartitionsResponse) error {
		resp.NextCursor = &kafka.DescribeTopicPartitionsResponseCursor{TopicName: forged}
		return nil
	})

	_, err := kapi.Ask(t.Context(), Must(connectWithoutRetries(t, n, nil)), kafka.NewDescribeTopicPartitionsRequest())

	wantEscaped(t, err)
}

// Programs take the names of topics from a broker's list.
func TestPartitionErrorsEscapeTopic(t *testing.T) {
	for name, test := range map[string]struct {
		leader, partition int32
		want              kerror.Code
	}{
		"no leader":         {leader: -1, want: kerror.LeaderNotAvailable},
		"unknown partition": {partition: 9, want: kerror.UnknownTopicOrPartition},
		"code in response":  {want: kerror.OffsetOutOfRange},
	} {
		t.Run(name, func(t *testing.T) {
			n := newNetwork()
			on(n, func(_ int32, _ *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
				resp.Brokers = []kafka.MetadataResponseBroker{{Host: "memory"}}
				kwire.Add(&resp.Topics[0].Partitions).LeaderId = test.leader
				return nil
			})
			on(n, func(_ int32, _ *kafka.FetchRequest, resp *kafka.FetchResponse) error {
				resp.Responses[0].Partitions[0].ErrorCode = kerror.OffsetOutOfRange
				return nil
			})

			_, err := Must(connectWithoutRetries(t, n, nil)).Reader(forged, test.partition).Fetch(t.Context(), 0)

			wantEscaped(t, err)
			if !errors.Is(err, test.want.Err()) {
				t.Errorf("Fetch() = %v, want %v", err, test.want)
			}
		})
	}
}

func TestCoordinatorErrorEscapesGroup(t *testing.T) {
	n := newNetwork()
	on(n, func(_ int32, _ *kafka.FindCoordinatorRequest, resp *kafka.FindCoordinatorResponse) error {
		resp.Coordinators[0].ErrorCode = kerror.GroupAuthorizationFailed
		return nil
	})

	_, err := kapi.Ask(t.Context(), Must(connectWithoutRetries(t, n, nil)), &kafka.HeartbeatRequest{GroupId: forged})

	wantEscaped(t, err)
}

func TestMissingResultEscapesTopic(t *testing.T) {
	n := newNetwork()
	on(n, func(_ int32, _ *kafka.ListOffsetsRequest, resp *kafka.ListOffsetsResponse) error {
		resp.Topics = nil
		return nil
	})
	req := kafka.NewListOffsetsRequest()
	topic := kwire.Add(&req.Topics)
	topic.Name = forged
	kwire.Add(&topic.Partitions)

	_, err := kapi.Ask(t.Context(), Must(connectWithoutRetries(t, n, nil)), req)

	wantEscaped(t, err)
}

// withForgedCoordinator returns a cluster whose coordinators have a forged host.
// A dial to that host returns the result of fail.
func withForgedCoordinator(t *testing.T, fail func(ctx context.Context, addr string) error) *kapi.Cluster {
	n := newNetwork()
	on(n, func(_ int32, _ *kafka.FindCoordinatorRequest, resp *kafka.FindCoordinatorResponse) error {
		resp.Coordinators[0].Host = forged
		return nil
	})
	dial := func(ctx context.Context, addr string) (net.Conn, error) {
		if strings.HasPrefix(addr, "memory:") {
			return n.dial(ctx, addr)
		}
		return nil, fail(ctx, addr)
	}
	return Must(connectWithoutRetries(t, n, func(config *kapi.Config) { config.Dial = dial }))
}

func TestCanceledDialEscapesAdvertisedHost(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	c := withForgedCoordinator(t, func(dialCtx context.Context, _ string) error {
		cancel()
		<-dialCtx.Done()
		return dialCtx.Err()
	})

	_, err := kapi.Ask(ctx, c, &kafka.HeartbeatRequest{GroupId: "g"})

	wantEscaped(t, err)
}

func TestDialErrorEscapesAdvertisedHost(t *testing.T) {
	c := withForgedCoordinator(t, func(_ context.Context, addr string) error {
		return &net.DNSError{Err: "no such host", Name: addr}
	})

	_, err := kapi.Ask(t.Context(), c, &kafka.HeartbeatRequest{GroupId: "g"})

	wantEscaped(t, err)
	if !errors.As(err, new(*net.DNSError)) {
		t.Errorf("Ask() = %v, want it to wrap the error of the dial", err)
	}
}

// A twoTextError prints one text with %v, and returns another from Error.
type twoTextError struct{ formatted, returned string }

func (e *twoTextError) Error() string              { return e.returned }
func (e *twoTextError) Format(f fmt.State, _ rune) { io.WriteString(f, e.formatted) }

func TestDialErrorIsEscapedByTextOfErrorMethod(t *testing.T) {
	openWith := func(dialErr error) error {
		config := kapi.Config{Dial: func(context.Context, string) (net.Conn, error) { return nil, dialErr }}
		_, err := config.Open(t.Context(), forged+":0")
		return err
	}

	t.Run("only Error has a line break", func(t *testing.T) {
		wantEscaped(t, openWith(&twoTextError{formatted: "no route", returned: "no route to " + forged}))
	})
	t.Run("only Format has a line break", func(t *testing.T) {
		want := &twoTextError{formatted: "no route\nin dial", returned: "no route"}
		if err := openWith(want); err != want {
			t.Errorf("Open() returned a %T, want the dial's own error", err)
		}
	})
}

// Programs may compare the error of their own dial function, or assert its type.
func TestDialErrorIsNotWrappedForPrintableAddress(t *testing.T) {
	want := errors.New("all proxies failed:\nconnection refused") // has a line break, because a printable error is never wrapped
	config := kapi.Config{Dial: func(context.Context, string) (net.Conn, error) { return nil, want }}

	_, err := config.Open(t.Context(), "memory:0")

	if err != want {
		t.Errorf("Open() = %q (%[1]T), want the dial's own error, %q (%[2]T)", err, want)
	}
}

func TestMovedBrokerErrorEscapesAdvertisedHost(t *testing.T) {
	n := newNetwork()
	on(n, func(_ int32, _ *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
		resp.ClusterId = kwire.StringOf("cluster")
		resp.Brokers = []kafka.MetadataResponseBroker{{NodeId: 1, Host: forged, Port: 2}} // the port leads to broker 2
		return nil
	})
	kapi.Handle(&n.brokers[2], func(*Header, *kafka.ApiVersionsRequest, *kafka.ApiVersionsResponse) error {
		return kerror.RebootstrapRequired.Err()
	})

	_, err := Must(connectWithoutRetries(t, n, nil)).Broker(t.Context(), 1)

	wantEscaped(t, err)
	WantErrorText(t, err, "now leads to a different broker")
}

func TestTLSErrorEscapesNameInCertificate(t *testing.T) {
	cert, roots := Certificate(t)
	addr := Listen(t, new(kapi.Server), &tls.Config{Certificates: []tls.Certificate{cert}})
	wrongName := func(tls.ConnectionState) error {
		return x509.HostnameError{Certificate: &x509.Certificate{DNSNames: []string{forged}}, Host: "broker"}
	}
	config := kapi.Config{TLS: &tls.Config{RootCAs: roots, VerifyConnection: wrongName}}

	_, err := config.Open(t.Context(), addr)

	wantEscaped(t, err)
	if !errors.As(err, new(x509.HostnameError)) {
		t.Errorf("Open() = %v, want it to wrap the error of the verification", err)
	}
}

func TestServerEscapesValueOfPanic(t *testing.T) {
	logged := make(chan error, 1)
	s := &kapi.Server{Log: func(err error) { logged <- err }}
	kapi.Handle(s, func(_ *Header, req *kafka.HeartbeatRequest, _ *kafka.HeartbeatResponse) error {
		panic("unknown group " + req.GroupId)
	})
	conn := Must(kapi.Dial(t.Context(), Listen(t, s, nil), "test"))
	defer conn.Close()

	kapi.Do(conn, &kafka.HeartbeatRequest{GroupId: forged}) // fails, because the server hangs up

	WantErrorText(t, <-logged, "unknown group "+forgedEscaped+"\ngoroutine ")
}
