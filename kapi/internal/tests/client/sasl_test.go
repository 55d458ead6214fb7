package client_test

import (
	"cmp"
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"math"
	"net"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/testing/hextest"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// A loginServer lets clients authenticate with the message "\x00u\x00p", and answers
// Metadata requests. Its counters can be read while it runs.
type loginServer struct {
	kapi.Server
	logins   atomic.Int32
	lifetime time.Duration
}

func newLoginServer(mechanism string) *loginServer {
	s := &loginServer{}
	kapi.Handle(&s.Server, func(_ *Header, req *kafka.SaslHandshakeRequest, resp *kafka.SaslHandshakeResponse) error {
		resp.Mechanisms = []string{mechanism}
		if req.Mechanism != mechanism {
			resp.ErrorCode = kerror.UnsupportedSaslMechanism
		}
		return nil
	})
	kapi.Handle(&s.Server,
		func(_ *Header, req *kafka.SaslAuthenticateRequest, resp *kafka.SaslAuthenticateResponse) error {
			resp.SessionLifetimeMs = s.lifetime.Milliseconds()
			if string(req.AuthBytes) != "\x00u\x00p" {
				resp.ErrorCode = kerror.SaslAuthenticationFailed
				resp.ErrorMessage = kwire.StringOf("invalid credentials")
				return nil
			}
			s.logins.Add(1)
			return nil
		})
	kapi.Handle(&s.Server, func(*Header, *kafka.MetadataRequest, *kafka.MetadataResponse) error { return nil })
	return s
}

func TestPlain(t *testing.T) {
	s := newLoginServer("PLAIN")
	addr := Listen(t, &s.Server, nil)
	config := kapi.Config{Addrs: []string{addr}, SASL: kapi.SASL{Mechanism: "PLAIN", User: "u", Password: "p"}}

	c, err := config.Connect(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	if _, err := c.Metadata(t.Context()); err != nil || s.logins.Load() != 1 {
		t.Errorf("error %v after %d logins, want one login", err, s.logins.Load())
	}

	config.SASL.Password = "wrong"
	_, err = config.Connect(t.Context())
	const want = `SASL PLAIN as "u": Kafka error 58, SASL_AUTHENTICATION_FAILED: invalid credentials`
	if !errors.Is(err, kerror.SaslAuthenticationFailed.Err()) || err.Error() != want {
		t.Errorf("wrong password: got error %v, want %s", err, want)
	}

	config.SASL.Mechanism = "SCRAM-SHA-256"
	_, err = config.Connect(t.Context())
	if !errors.Is(err, kerror.UnsupportedSaslMechanism.Err()) || !strings.Contains(err.Error(), "only supports PLAIN") {
		t.Errorf("unsupported mechanism: got error %v, want one that names PLAIN", err)
	}
}

// A session that ends must be renewed before the next request (KIP-368).
func TestSessionIsRenewed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newLoginServer("PLAIN")
		s.lifetime = time.Hour
		conn, err := kapi.Config{SASL: plainSASL, Dial: PipeTo(&s.Server)}.Open(t.Context(), "memory:0")
		if err != nil {
			t.Fatal(err)
		}
		defer conn.Close()

		for i, idle := range []time.Duration{0, 50 * time.Minute, 4 * time.Minute} {
			time.Sleep(idle)
			if _, err := kapi.Do(conn, kafka.NewMetadataRequest()); err != nil {
				t.Fatal(err)
			}
			if got, want := s.logins.Load(), []int32{1, 1, 2}[i]; got != want {
				t.Errorf("after another %s: %d logins, want %d", idle, got, want)
			}
		}
	})
}

func TestCallRenewsOnlyOnceIfTheLoginOutlastsTheSession(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const lifetime = 2 * time.Second
		slow := kapi.SASL{Mechanism: "PLAIN", Exchange: func(_ context.Context, _ string, send func([]byte) ([]byte, error)) error {
			defer time.Sleep(2 * lifetime)
			return ErrOf(send([]byte("\x00u\x00p")))
		}}
		config, logins := acceptAnyone(slow, lifetime.Milliseconds())
		conn := Must(config.Open(t.Context(), config.Addrs[0]))
		defer conn.Close()
		time.Sleep(lifetime)

		_, err := kapi.Do(conn, kafka.NewMetadataRequest())

		if err != nil || len(logins) != 2 {
			t.Errorf("got %v after %d logins, want success after 2", err, len(logins))
		}
	})
}

func TestBearer(t *testing.T) {
	var got []string
	var s kapi.Server
	kapi.Handle(&s, func(_ *Header, req *kafka.SaslHandshakeRequest, resp *kafka.SaslHandshakeResponse) error {
		return acceptMechanism(0, req, resp)
	})
	kapi.Handle(&s, func(_ *Header, req *kafka.SaslAuthenticateRequest, resp *kafka.SaslAuthenticateResponse) error {
		got = append(got, string(req.AuthBytes))
		switch string(req.AuthBytes) {
		case "n,,\x01auth=Bearer good\x01\x01":
		case "\x01":
			resp.ErrorCode = kerror.SaslAuthenticationFailed
		default:
			resp.AuthBytes = []byte(`{"status":"invalid_token"}`)
		}
		return nil
	})

	addr := Listen(t, &s, nil)
	token := "good"
	config := kapi.Config{SASL: kapi.SASL{
		Mechanism: "OAUTHBEARER",
		Token:     func(context.Context) (string, error) { return token, nil },
	}}

	if conn, err := config.Open(t.Context(), addr); err != nil {
		t.Errorf("%v after the messages %q", err, got)
	} else {
		conn.Close()
	}

	token = "bad"
	_, err := config.Open(t.Context(), addr)
	if !errors.Is(err, kerror.SaslAuthenticationFailed.Err()) || !strings.Contains(err.Error(), "invalid_token") {
		t.Errorf("got error %v, want the broker's reason", err)
	}

	config.SASL.Token = nil
	if _, err := config.Open(t.Context(), addr); err == nil || !strings.Contains(err.Error(), "Token") {
		t.Errorf("without Token: got error %v", err)
	}
}

// A function of the program can authenticate with any mechanism.
func TestExchange(t *testing.T) {
	s := newLoginServer("CUSTOM")
	addr := Listen(t, &s.Server, nil)
	config := kapi.Config{SASL: kapi.SASL{
		Mechanism: "CUSTOM",
		Exchange: func(_ context.Context, to string, send func([]byte) ([]byte, error)) error {
			if to != addr {
				t.Errorf("got address %s, want %s", to, addr)
			}
			_, err := send([]byte("\x00u\x00p"))
			return err
		},
	}}

	conn, err := config.Open(t.Context(), addr)
	if err != nil {
		t.Fatal(err)
	}
	conn.Close()
}

// A port with SASL closes the connection at the first request. The error must say
// what may be missing.
func TestMissingLogin(t *testing.T) {
	conn, err := kapi.Config{
		Dial: func(context.Context, string) (net.Conn, error) {
			ours, theirs := net.Pipe()
			go func() {
				defer theirs.Close()
				for range 2 {
					frame, err := kwire.ReadFrame(theirs, nil, 1<<10)
					if err != nil || frame[1] != byte(kafka.KeyApiVersions) {
						return
					}
					theirs.Write(hextest.Bytes(t, "00000016 00000001 0000 00000002 0003 0000 0005 0011 0000 0001"))
				}
			}()
			return ours, nil
		},
		Limits: kapi.Versions{kafka.KeyApiVersions: {}},
	}.Open(t.Context(), "")
	if err != nil {
		t.Fatal(err)
	}

	if _, err := kapi.Do(conn, kafka.NewMetadataRequest()); err == nil || !strings.Contains(err.Error(), "SASL") {
		t.Errorf("got error %v, want one that mentions SASL", err)
	}
}

// Open must return the reasons why authentication fails.
func TestLoginErrors(t *testing.T) {
	var s kapi.Server
	code, answer := kerror.None, []byte(nil)
	kapi.Handle(&s, func(_ *Header, req *kafka.SaslHandshakeRequest, resp *kafka.SaslHandshakeResponse) error {
		if resp.ErrorCode = code; code == kerror.None {
			resp.Mechanisms = []string{req.Mechanism}
		}
		return nil
	})
	kapi.Handle(&s, func(_ *Header, _ *kafka.SaslAuthenticateRequest, resp *kafka.SaslAuthenticateResponse) error {
		resp.AuthBytes = answer
		return nil
	})
	addr := Listen(t, &s, nil)

	var noToken error
	config := kapi.Config{SASL: kapi.SASL{
		Mechanism: "OAUTHBEARER",
		Token:     func(context.Context) (string, error) { return "token", noToken },
	}}
	check := func(want string) {
		t.Helper()
		if _, err := config.Open(t.Context(), addr); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got error %v, want %q", err, want)
		}
	}

	noToken = errors.New("the file is missing")
	check("SASL OAUTHBEARER: the file is missing")

	noToken, answer = nil, []byte("expired")
	check("the broker rejected the token: expired") // also if it accepts the message after that

	code = kerror.IllegalSaslState
	check("the port does not use SASL, so remove Config.SASL")

	code = kerror.InvalidRequest
	check("INVALID_REQUEST")
}

// A session without an end must not be renewed.
func TestSessionWithoutEnd(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newLoginServer("PLAIN")
		conn, err := kapi.Config{SASL: plainSASL, Dial: PipeTo(&s.Server)}.Open(t.Context(), "memory:0")
		if err != nil {
			t.Fatal(err)
		}
		defer conn.Close()

		ask := func(want int32) {
			t.Helper()
			time.Sleep(2 * time.Hour)
			if _, err := kapi.Do(conn, kafka.NewMetadataRequest()); err != nil || s.logins.Load() != want {
				t.Errorf("error %v after %d logins, want %d", err, s.logins.Load(), want)
			}
		}

		ask(1)
		ask(1)
	})
}

// If authentication cannot be renewed, the request must fail, and the next one use a new
// connection.
func TestRejectedRenewal(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newLoginServer("PLAIN")
		s.lifetime = 2 * time.Minute

		refuse := false
		c, err := kapi.Config{
			Addrs: []string{"memory:0"},
			Dial:  PipeTo(&s.Server),
			SASL: kapi.SASL{
				Mechanism: "PLAIN",
				Exchange: func(_ context.Context, _ string, send func([]byte) ([]byte, error)) error {
					message := "\x00u\x00p"
					if refuse {
						message = "\x00u\x00expired"
					}
					_, err := send([]byte(message))
					return err
				},
			},
		}.Connect(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		defer c.Close()
		c.Patience = -1

		first, err := c.Any(t.Context())
		if err != nil {
			t.Fatal(err)
		}

		time.Sleep(3 * time.Minute)
		refuse = true
		if _, err := kapi.Do(first, kafka.NewMetadataRequest()); !errors.Is(err, kerror.SaslAuthenticationFailed.Err()) {
			t.Errorf("Do: got error %v, want SASL_AUTHENTICATION_FAILED", err)
		}
		if _, err := c.Metadata(t.Context()); !errors.Is(err, kerror.SaslAuthenticationFailed.Err()) {
			t.Errorf("got error %v, want SASL_AUTHENTICATION_FAILED", err)
		}

		refuse = false
		if _, err := c.Metadata(t.Context()); err != nil {
			t.Errorf("after the failure: %v", err)
		}
		if second, err := c.Any(t.Context()); err != nil || second == first {
			t.Errorf("got the same connection, or error %v", err)
		}
	})
}

// acceptAnyone returns the configuration for a cluster that accepts any first SASL message,
// and the messages it gets.
func acceptAnyone(sasl kapi.SASL, lifetimeMs int64) (kapi.Config, chan string) {
	n, messages := newNetwork(), make(chan string, 10)
	on(n, acceptMechanism)
	on(n, func(_ int32, req *kafka.SaslAuthenticateRequest, resp *kafka.SaslAuthenticateResponse) error {
		messages <- string(req.AuthBytes)
		resp.SessionLifetimeMs = lifetimeMs
		return nil
	})

	config := n.config()
	config.SASL = sasl
	return config, messages
}

func TestExtensions(t *testing.T) {
	token := func(context.Context) (string, error) { return "abc", nil }
	for _, test := range []struct {
		mechanism  string
		extensions map[string]string
		want       string // a pattern for the first message, or empty if none may be sent
	}{
		{"SCRAM-SHA-256", map[string]string{"tokenauth": "true"}, `^n,,n=id,r=\w+,tokenauth=true$`},
		{
			"OAUTHBEARER",
			map[string]string{"pool": "a,b", "cluster": "c"},
			"^n,,\x01auth=Bearer abc\x01cluster=c\x01pool=a,b\x01\x01$",
		},
		{"SCRAM-SHA-256", map[string]string{"key": "a,b"}, ""},
		{"SCRAM-SHA-256", map[string]string{"a=b": "c"}, ""},
		{"OAUTHBEARER", map[string]string{"auth": "x"}, ""},
		{"OAUTHBEARER", map[string]string{"key": "a\x01"}, ""},
		{"PLAIN", map[string]string{"tokenauth": "true"}, ""},
	} {
		config, messages := acceptAnyone(kapi.SASL{
			Mechanism:  test.mechanism,
			User:       "id",
			Token:      token,
			Extensions: test.extensions,
		}, 0)

		c, err := config.Connect(t.Context())
		c.Close()
		close(messages)

		if got := <-messages; !regexp.MustCompile(cmp.Or(test.want, "^$")).MatchString(got) {
			t.Errorf("%s with %q: sent %q, want %q", test.mechanism, test.extensions, got, test.want)
		}
		if test.want == "" {
			WantErrorText(t, err, "extension")
		}
	}
}

func TestLongSessionIsNotRenewedEarly(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const year = 365 * 86_400_000
		for _, lifetimeMs := range []int64{5 * year, 20 * year, 290 * year, 300 * year, math.MaxInt64} {
			config, messages := acceptAnyone(kapi.SASL{Mechanism: "PLAIN"}, lifetimeMs)
			conn := Must(config.Open(t.Context(), config.Addrs[0]))

			time.Sleep(4 * year * time.Millisecond)
			Must(kapi.Do(conn, kafka.NewMetadataRequest()))
			conn.Close()

			if len(messages) != 1 {
				t.Errorf("lifetime %d ms: authenticated %d times, want 1", lifetimeMs, len(messages))
			}
		}
	})
}

func TestPasswordIsNeverPrinted(t *testing.T) {
	const password = "plum-7-pear"
	config, _ := acceptAnyone(kapi.SASL{Mechanism: "PLAIN", User: "alice", Password: password}, 0)
	c := Must(config.Connect(t.Context()))
	defer c.Close()

	for _, value := range []any{config, &config, config.SASL, &config.SASL, c, Must(c.Any(t.Context()))} {
		for verb := range strings.FieldsSeq("%v %+v %#v %s %q %x %d %t %f %c") {
			text := fmt.Sprintf(verb, value)
			asBytes := strings.Trim(strings.TrimPrefix(fmt.Sprintf(verb, []byte(password)), "[]byte"), `[]{}"`)
			if strings.Contains(text, password) || strings.Contains(text, asBytes) {
				t.Errorf("%s of %T reveals the password", verb, value)
			}
		}
	}
}

func TestConnectionsHoldNoPrintablePassword(t *testing.T) {
	const password = "plum-7-pear"
	config, _ := acceptAnyone(kapi.SASL{Mechanism: "PLAIN", User: "alice", Password: password}, 0)
	c := Must(config.Connect(t.Context()))
	defer c.Close()
	conn := Must(c.Any(t.Context()))
	Must(kapi.Do(conn, &kafka.SaslAuthenticateRequest{AuthBytes: []byte("\x00alice\x00" + password)}))

	type service struct {
		cluster *kapi.Cluster
		conn    *kapi.Conn
	}
	asBytes := strings.Trim(fmt.Sprint([]byte(password)), "[]")
	for _, value := range []any{c, conn, service{c, conn}} {
		for verb := range strings.FieldsSeq("%v %+v %s %d %p %w") {
			text := fmt.Sprintf(verb, value)
			if strings.Contains(text, password) || strings.Contains(text, asBytes) {
				t.Errorf("%s of %T reveals the password", verb, value)
			}
		}
	}
}

// stuckRenewal returns a configuration whose second call to Token waits for its context.
func stuckRenewal() (config kapi.Config, stuck func() bool) {
	var calls atomic.Int32
	config, _ = acceptAnyone(kapi.SASL{Mechanism: "OAUTHBEARER", Token: func(ctx context.Context) (string, error) {
		if calls.Add(1) > 1 {
			<-ctx.Done()
		}
		return "token", ctx.Err()
	}}, 60_000)
	return config, func() bool { return calls.Load() > 1 }
}

func TestCloseEndsRenewal(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		config, stuck := stuckRenewal()
		c := Must(config.Connect(t.Context()))
		c.Timeout = time.Hour
		time.Sleep(time.Minute)

		wait := Background(t, 1, func(int) { WantError(t, ErrOf(c.Metadata(t.Context())), net.ErrClosed) })
		Eventually(t, "the renewal starts", stuck)

		c.Close()
		wait()
	})
}

func TestStuckRenewalTimesOutAndClosesConn(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		config, _ := stuckRenewal()
		conn := Must(config.Open(t.Context(), "memory:0"))
		conn.Timeout = 20 * time.Millisecond
		time.Sleep(time.Minute)

		Background(t, 1, func(int) {
			WantErrorText(t, ErrOf(kapi.Do(conn, kafka.NewMetadataRequest())), "SASL OAUTHBEARER")
			WantError(t, ErrOf(conn.Write([]byte{0})), io.ErrClosedPipe)
		})()
	})
}

var plainSASL = kapi.SASL{Mechanism: "PLAIN", User: "u", Password: "p"}

func acceptMechanism(_ int32, req *kafka.SaslHandshakeRequest, resp *kafka.SaslHandshakeResponse) error {
	resp.Mechanisms = []string{req.Mechanism}
	return nil
}

func TestFailedHandshakeReportsCauseAndClosesConn(t *testing.T) {
	for _, test := range []struct {
		name    string
		prepare func(*network)
		want    error
	}{
		{"no SASL APIs", func(*network) {}, kwire.ErrUnsupportedVersion},
		{"no SaslAuthenticate", func(n *network) { on(n, acceptMechanism) }, kwire.ErrUnsupportedVersion},
		{"ApiVersions fails", func(n *network) {
			on(n, func(int32, *kafka.ApiVersionsRequest, *kafka.ApiVersionsResponse) error {
				return kerror.InvalidRequest.Err()
			})
		}, kerror.InvalidRequest.Err()},
		{"broker hangs up", func(n *network) {
			on(n, acceptMechanism)
			on(n, func(int32, *kafka.SaslAuthenticateRequest, *kafka.SaslAuthenticateResponse) error {
				return ErrHangUp
			})
		}, io.EOF},
	} {
		t.Run(test.name, func(t *testing.T) {
			n := newNetwork()
			test.prepare(n)

			WantError(t, ErrOf(kapi.Config{Dial: n.dial, SASL: plainSASL}.Open(t.Context(), "memory:0")), test.want)
			if !n.allClosed() {
				t.Error("the connection is still open")
			}
		})
	}
}

func TestRejectedPasswordIsNotRetried(t *testing.T) {
	n := newNetwork()
	on(n, acceptMechanism)
	var attempts atomic.Int32
	on(n, func(node int32, _ *kafka.SaslAuthenticateRequest, _ *kafka.SaslAuthenticateResponse) error {
		if node == 1 && attempts.Add(1) == 1 {
			return kerror.SaslAuthenticationFailed.Err()
		}
		return nil
	})

	config := n.config()
	config.SASL = plainSASL
	c := Must(config.Connect(t.Context()))
	defer c.Close()

	_, err := kapi.Ask(t.Context(), c, &kafka.HeartbeatRequest{GroupId: "g1"})
	WantError(t, err, kerror.SaslAuthenticationFailed.Err())
}

func TestScramUsesNamedHashAndReportsRejection(t *testing.T) {
	for mechanism, bits := range map[string]int{"SCRAM-SHA-256": 256, "SCRAM-SHA-512": 512} {
		n := newNetwork()
		on(n, acceptMechanism)
		var proof []byte
		on(n, func(_ int32, req *kafka.SaslAuthenticateRequest, resp *kafka.SaslAuthenticateResponse) error {
			if nonce, first := strings.CutPrefix(string(req.AuthBytes), "n,,n=u,r="); first {
				resp.AuthBytes = []byte("r=" + nonce + "1,s=c2FsdA==,i=4096")
				return nil
			}
			_, encoded, _ := strings.Cut(string(req.AuthBytes), ",p=")
			proof, resp.AuthBytes = Must(base64.StdEncoding.DecodeString(encoded)), []byte("e=invalid-proof")
			return nil
		})

		config := kapi.Config{Dial: n.dial, SASL: kapi.SASL{Mechanism: mechanism, User: "u", Password: "p"}}
		WantErrorText(t, ErrOf(config.Open(t.Context(), "memory:0")), `rejected the proof: "invalid-proof"`)
		if 8*len(proof) != bits {
			t.Errorf("%s: the proof has %d bits", mechanism, 8*len(proof))
		}
	}
}

func TestConnectCopiesExtensions(t *testing.T) {
	token := func(context.Context) (string, error) { return "abc", nil }
	extensions := map[string]string{"pool": "a"}
	config, messages := acceptAnyone(kapi.SASL{Mechanism: "OAUTHBEARER", Token: token, Extensions: extensions}, 0)
	c := Must(config.Connect(t.Context()))
	defer c.Close()

	extensions["pool"] = "b"
	Must(c.Broker(t.Context(), 1))

	first, second := <-messages, <-messages
	if second != first {
		t.Errorf("the second connection sent %q, want %q", second, first)
	}
}

func TestExchangeWithoutMechanismIsNotIgnored(t *testing.T) {
	config, _ := acceptAnyone(kapi.SASL{
		Exchange: func(context.Context, string, func([]byte) ([]byte, error)) error { return io.ErrNoProgress },
	}, 0)

	conn, err := config.Open(t.Context(), "memory:0")

	if err == nil {
		conn.Close()
		t.Error("the connection was opened without a login")
	}
}
