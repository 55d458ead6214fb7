package monitor

import (
	"cmp"
	"context"
	"net"
	"strconv"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/codes"
	"go.opentelemetry.io/otel/trace"

	"github.com/kgen-go/kgen/kapi"
)

// Spans returns a function for Config.Observe. It records each request as a child of the span in
// the call's context. It is only for clients, so do not use it for Server.Observe.
//
// Each span has the standard attributes server.address and server.port. A failed one also has
// error.type, which is _OTHER for any Err, and otherwise the name of the error code.
func Spans(tracer trace.Tracer) func(context.Context, kapi.RequestStats) {
	return func(ctx context.Context, s kapi.RequestStats) {
		_, span := tracer.Start(ctx, cmp.Or(s.API, "dial"),
			trace.WithTimestamp(s.Start),
			trace.WithSpanKind(trace.SpanKindClient),
			trace.WithAttributes(attribute.String("kafka.broker", s.Broker)),
			trace.WithAttributes(serverAttributes(s.Broker)...))
		if err := cmp.Or(s.Err, s.Code.Err()); err != nil {
			span.SetStatus(codes.Error, err.Error())
			span.SetAttributes(attribute.String("error.type", errorType(s)))
		}
		span.End(trace.WithTimestamp(s.Start.Add(s.Duration)))
	}
}

// serverAttributes returns the standard attributes for a broker's address. With Config.Dial,
// the address need not have a port.
func serverAttributes(addr string) []attribute.KeyValue {
	host, portText, _ := net.SplitHostPort(addr)
	port, err := strconv.Atoi(portText)
	if err != nil {
		return []attribute.KeyValue{attribute.String("server.address", addr)}
	}
	return []attribute.KeyValue{attribute.String("server.address", host), attribute.Int("server.port", port)}
}

// errorType returns the attribute error.type, which must have few possible values.
func errorType(s kapi.RequestStats) string {
	if s.Err != nil {
		return "_OTHER" // the standard value for an error without a name
	}
	return s.Code.String()
}
