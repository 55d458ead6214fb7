package kapi

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"runtime"
	"syscall"

	"github.com/kgen-go/kgen/gen/kafka"
)

// A Config describes how to connect to brokers, for example with TLS and a
// password. [Connect] and [Dial] are shortcuts for brokers that need neither.
type Config struct {
	// Addrs are the addresses of some brokers, such as "localhost:9092".
	// [Config.Connect] needs at least one, and uses the first one that answers.
	// The cluster returns to them if the addresses that it has learned are wrong.
	Addrs []string
	// ClientID names the program in the broker's logs and quotas.
	ClientID string
	// TLS is the configuration for encrypted connections. Nil means no TLS. If it
	// has no ServerName, the certificate must be valid for the broker's address.
	TLS *tls.Config
	// SASL is used to log in. The zero value means no login.
	SASL SASL
	// Dial opens a network connection. Nil means TCP. If TLS is set, it is added
	// to the connection, so Dial must not add it.
	Dial func(ctx context.Context, addr string) (net.Conn, error)
	// Limits restricts the versions that are used, including that of the first
	// request, ApiVersions. See [Conn.Limits].
	Limits Versions
}

// Connect connects to the first broker in Addrs that answers. It finds the
// other brokers of the cluster when they are needed. The context only limits
// the time to connect. If no broker answers, the error contains the error of
// each; see [Config.Open].
func (cfg Config) Connect(ctx context.Context) (*Cluster, error) {
	c := newCluster(cfg)
	_, err := c.Any(ctx)
	return c, err
}

// Open connects to one broker, logs in, and asks which versions the broker
// supports. It does not use Addrs. The context limits the time for all of this.
//
// Open fails with a network error, with a [*kerror.Error] if the broker returns
// an error code, for example for a wrong password, or if a response is invalid.
func (cfg Config) Open(ctx context.Context, addr string) (*Conn, error) {
	return cfg.openNode(ctx, addr, node{})
}

// openNode is like Open but fails with REBOOTSTRAP_REQUIRED if the address leads to
// a broker other than n. Brokers before Kafka 4.4 do not check this.
func (cfg Config) openNode(ctx context.Context, addr string, n node) (*Conn, error) {
	return cfg.open(ctx, cfg.dial, addr, n)
}

// A dialFunc opens a network connection.
type dialFunc = func(ctx context.Context, addr string) (net.Conn, error)

func dialTCP(ctx context.Context, addr string) (net.Conn, error) {
	return new(net.Dialer).DialContext(ctx, "tcp", addr)
}

// open is like openNode but connects with dial, so that programs that only call
// [Dial] do not link the TLS client.
func (cfg Config) open(ctx context.Context, dial dialFunc, addr string, n node) (*Conn, error) {
	info := (*kafka.ApiVersionsRequest)(nil).Info()
	version := info.HighestStable()
	if limit, limited := cfg.Limits[kafka.KeyApiVersions]; limited {
		version = max(min(version, limit.Highest), info.Lowest)
	}
	conn, first := cfg.openWith(ctx, dial, addr, n, version)
	// Some brokers and proxies do not answer a new version of ApiVersions with an
	// error, but close the connection.
	err := first
	for version > 0 && errors.Is(err, errClosedEarly) && ctx.Err() == nil {
		if version > 3 {
			version = 3
		} else {
			version = 0
		}
		conn, err = cfg.openWith(ctx, dial, addr, n, version)
	}
	if errors.Is(err, errClosedEarly) {
		return nil, first
	}
	return conn, err
}

// errClosedEarly means that a broker has closed the connection instead of
// answering the first request.
var errClosedEarly = errors.New("the broker closed the connection at the first request: the port may expect TLS or another protocol")

// openWith is like open but sends the first request in the given version.
func (cfg Config) openWith(ctx context.Context, dial dialFunc, addr string, n node, version int16) (*Conn, error) {
	nc, err := dial(ctx, addr)
	if err != nil {
		return nil, err
	}
	stop := context.AfterFunc(ctx, func() { nc.Close() })
	c := &Conn{Conn: nc, Limits: cfg.Limits, clientID: cfg.ClientID, addr: addr}
	if cfg.SASL.Mechanism != "" || cfg.SASL.Exchange != nil {
		c.sasl = &cfg.SASL
	}
	if err = c.negotiate(n, version); err != nil && closed(err) && ctx.Err() == nil {
		err = fmt.Errorf("%w (%w)", errClosedEarly, err)
	}
	if err == nil {
		err = c.logIn(ctx)
	}
	if !stop() {
		err = withCause(ctx.Err(), err)
	}
	if err != nil {
		nc.Close()
		return nil, err
	}
	return c, nil
}

// closed reports whether err means that the other side has closed the
// connection.
func closed(err error) bool {
	var code syscall.Errno
	if runtime.GOOS == "windows" && errors.As(err, &code) {
		const aborted, reset = 10053, 10054 // package syscall has their names only for Windows
		return code == aborted || code == reset
	}
	return errors.Is(err, io.EOF) || errors.Is(err, syscall.ECONNRESET) || errors.Is(err, syscall.EPIPE)
}

// dial opens a network connection, with TLS if it is configured.
func (cfg Config) dial(ctx context.Context, addr string) (net.Conn, error) {
	dial := cfg.Dial
	if dial == nil {
		dial = dialTCP
	}
	nc, err := dial(ctx, addr)
	if err != nil || cfg.TLS == nil {
		return nc, err
	}
	config := cfg.TLS
	if config.ServerName == "" {
		host, _, err := net.SplitHostPort(addr)
		if err != nil {
			host = addr
		}
		config = config.Clone()
		config.ServerName = host
	}
	secure := tls.Client(nc, config)
	if err := secure.HandshakeContext(ctx); err != nil {
		nc.Close()
		var notTLS tls.RecordHeaderError
		if closed(err) || errors.As(err, &notTLS) {
			return nil, fmt.Errorf("TLS handshake with %s: the port may not use TLS: %w", addr, err)
		}
		return nil, fmt.Errorf("TLS handshake with %s: %w", addr, err)
	}
	return secure, nil
}
