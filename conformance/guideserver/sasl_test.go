package guideserver_test

import (
	"context"
	"errors"
	"fmt"
	"net"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
	"github.com/twmb/franz-go/pkg/sasl/plain"

	"github.com/kgen-go/kgen/conformance/internal/cluster"
)

const (
	rightPassword   = "pear"
	sessionLifetime = 4 * time.Second
)

func TestSASLServer(t *testing.T) {
	addr := startSASLServer(t)

	t.Run("right password", func(t *testing.T) {
		check(t, newSASLClient(t, addr, rightPassword).findCoordinator(t))
	})

	t.Run("wrong password", func(t *testing.T) {
		const reason = "wrong user or password"

		err := newSASLClient(t, addr, "plum").findCoordinator(t)

		if !errors.Is(err, kerr.SaslAuthenticationFailed) || !strings.Contains(err.Error(), reason) {
			t.Errorf("got error %v, want SASL_AUTHENTICATION_FAILED with %q", err, reason)
		}
	})

	t.Run("after the lifetime", func(t *testing.T) {
		client := newSASLClient(t, addr, rightPassword)
		check(t, client.findCoordinator(t))
		client.dials.Store(0)
		client.authentications.Store(0)

		time.Sleep(sessionLifetime)
		check(t, client.findCoordinator(t))

		if client.authentications.Load() == 0 {
			t.Error("the client did not authenticate again")
		}
		if client.dials.Load() != 0 {
			t.Error("the client needed a new connection")
		}
	})
}

// startSASLServer starts the guide's program with a limit on sessions, and one API to protect.
func startSASLServer(t *testing.T) (addr string) {
	withLifetime := edit{
		old: "func main() {",
		new: fmt.Sprintf("func main() { sessionLifetime = %d", sessionLifetime),
	}
	withHandler := edit{
		old: "// Register your handlers here.",
		new: "server.Coordinate(1) //",
	}
	printingAddr := edit{
		old: "select {}",
		new: `os.Stdout.WriteString("listening on " + server.Addr().String() + "\n"); select {}`,
	}

	t.Setenv("APP_PASSWORD", rightPassword)
	return startBroker(t, buildPageProgram(t, "sasl/main.go", onFreePort, withLifetime, withHandler, printingAddr))
}

// A saslClient is a franz-go client that counts its connections and its attempts to authenticate.
type saslClient struct {
	broker                 *kgo.Broker // does not retry, so a refusal shows
	dials, authentications atomic.Int32
}

func newSASLClient(t *testing.T, addr, password string) *saslClient {
	c := new(saslClient)
	dial := func(ctx context.Context, network, addr string) (net.Conn, error) {
		c.dials.Add(1)
		return new(net.Dialer).DialContext(ctx, network, addr)
	}
	credentials := func(context.Context) (plain.Auth, error) {
		c.authentications.Add(1)
		return plain.Auth{User: "app", Pass: password}, nil
	}

	client, err := kgo.NewClient(kgo.SeedBrokers(addr), kgo.Dialer(dial), kgo.SASL(plain.Plain(credentials)))
	check(t, err)
	t.Cleanup(client.Close)
	c.broker = client.SeedBrokers()[0]
	return c
}

// findCoordinator sends a request that only an authenticated client may send.
func (c *saslClient) findCoordinator(t *testing.T) error {
	ctx, cancel := context.WithTimeout(t.Context(), cluster.Patience)
	defer cancel()
	req := kmsg.NewPtrFindCoordinatorRequest()
	req.CoordinatorKeys = []string{"billing"}

	resp, err := req.RequestWith(ctx, c.broker)
	if err != nil {
		return err
	}
	if len(resp.Coordinators) != 1 {
		return fmt.Errorf("FindCoordinator returned %+v, want one coordinator", resp)
	}
	return kerr.ErrorForCode(resp.Coordinators[0].ErrorCode)
}
