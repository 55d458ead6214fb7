package main

import (
	"context"
	"errors"
	"expvar"
	"log/slog"
	"net"
	"sync/atomic"
	"syscall"

	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
)

// maxConns must be high enough for all clients. A kapi.Cluster opens several connections to each
// broker (see kapi.Config.MaxConnsPerBroker), and a call can fail, rather than wait, if one is refused.
const maxConns = 1000

var (
	openConns atomic.Int64

	requests = expvar.NewMap("requests") // by API
	failures = expvar.NewMap("failures") // by API
	seconds  = expvar.NewMap("seconds")  // by API
	stored   = expvar.NewMap("records")  // by user
)

func init() {
	expvar.Publish("connections", expvar.Func(func() any { return openConns.Load() }))
}

type clientKey struct{}

// admit rejects a client if maxConns others are connected, and adds its address to the context.
// netutil.LimitListener would not do, because it hides the method CloseWrite, which Shutdown needs.
//
// A connection stops counting when its context is canceled, although its socket and its request
// remain until the handler has returned. So a handler should return at that point. For a strict
// limit, count down in the first Close of a wrapper that embeds *net.TCPConn.
func admit(ctx context.Context, conn net.Conn) context.Context {
	client := conn.RemoteAddr().String()
	if openConns.Add(1) > maxConns {
		slog.Warn("too many connections", "client", client)
		conn.Close()
	}
	context.AfterFunc(ctx, func() { openConns.Add(-1) })
	return context.WithValue(ctx, clientKey{}, client)
}

// observe counts each request, and logs it if it has failed.
func observe(ctx context.Context, s kapi.RequestStats) {
	requests.Add(s.API, 1)
	seconds.AddFloat(s.API, s.Duration.Seconds())

	succeeded := s.Code == kerror.None && s.Err == nil
	disconnected := errors.Is(s.Err, context.Canceled)
	if succeeded || disconnected {
		return
	}

	failures.Add(s.API, 1)
	slog.Warn("request failed",
		"client", ctx.Value(clientKey{}),
		"user", kapi.Principal(ctx),
		"client_id", s.ClientID,
		"api", s.API,
		"code", s.Code.String(), // JSON would otherwise have only the number
		"err", s.Err)
}

func logError(err error) {
	// On Windows, check for syscall.WSAECONNRESET and syscall.WSAECONNABORTED instead.
	disconnected := errors.Is(err, syscall.EPIPE) || errors.Is(err, syscall.ECONNRESET)
	if !disconnected {
		slog.Error("server error", "err", err)
	}
}
