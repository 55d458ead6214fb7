package monitor

import (
	"cmp"
	"context"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/codes"
	"go.opentelemetry.io/otel/trace"

	"github.com/kgen-go/kgen/kapi"
)

// Spans returns a function for Config.Observe. It records each request as a child of the span in
// the call's context.
func Spans(tracer trace.Tracer) func(context.Context, kapi.RequestStats) {
	return func(ctx context.Context, s kapi.RequestStats) {
		_, span := tracer.Start(ctx, cmp.Or(s.API, "dial"),
			trace.WithTimestamp(s.Start),
			trace.WithSpanKind(trace.SpanKindClient),
			trace.WithAttributes(attribute.String("kafka.broker", s.Broker)))
		if err := cmp.Or(s.Err, s.Code.Err()); err != nil {
			span.SetStatus(codes.Error, err.Error())
		}
		span.End(trace.WithTimestamp(s.Start.Add(s.Duration)))
	}
}
