// Package monitor is an example to copy: it exports the requests of a kapi client or server to
// Prometheus and OpenTelemetry. [Metrics] and [Spans] each return a function for the field Observe.
// To use both, or to log too, call them from a function of your own.
//
// Observe reports single requests. Measure other things as follows:
//
//   - A whole call, with its backoff and its wait for a connection: time your call of Ask, Produce
//     or Fetch.
//   - A client's open connections: return your own net.Conn from Config.Dial.
//   - A server's requests in progress, or its traffic for each topic: count them in your handlers.
//   - A server's connected clients: increment a gauge in ConnContext, and decrement it with
//     context.AfterFunc. The gauge can drop as soon as a client disconnects, while its handler still
//     runs and its socket is open. To count sockets, decrement it in the first Close of a wrapper,
//     which costs a copy of the records in each response.
//   - How long handlers wait for Server.Lock, or hold it: set Lock to your own sync.Locker, which
//     times a mutex.
package monitor

import (
	"context"
	"errors"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"

	"github.com/kgen-go/kgen/kapi"
)

// Metrics registers metrics whose names start with prefix, such as "kafka_client". It returns a
// function for Config.Observe or Server.Observe.
//
// Requests are counted by the label "error". Its value is CANCELED for context.Canceled, which is
// routine, FAILED for any other Err, and otherwise the name of the error code.
func Metrics(registry prometheus.Registerer, prefix string) func(context.Context, kapi.RequestStats) {
	factory := promauto.With(registry)
	counter := func(name, help string, labels ...string) *prometheus.CounterVec {
		return factory.NewCounterVec(prometheus.CounterOpts{Namespace: prefix, Name: name, Help: help}, labels)
	}

	requests := counter("requests_total", "Requests, by their first error code.", "api", "broker", "error")
	requestBytes := counter("request_bytes_total", "Size of requests.", "api", "broker")
	responseBytes := counter("response_bytes_total", "Size of responses.", "api", "broker")
	throttle := counter("throttle_seconds_total", "Throttle time in responses.", "api", "broker")
	duration := factory.NewHistogramVec(prometheus.HistogramOpts{
		Namespace: prefix,
		Name:      "request_duration_seconds",
		Help:      "Time from a request to its response.",
		Buckets:   prometheus.ExponentialBuckets(100e-6, 2.5, 15), // 100 µs to 37 s
	}, []string{"api", "broker"})

	return func(_ context.Context, s kapi.RequestStats) {
		requests.WithLabelValues(s.API, s.Broker, outcome(s)).Inc()
		requestBytes.WithLabelValues(s.API, s.Broker).Add(float64(s.RequestBytes))
		responseBytes.WithLabelValues(s.API, s.Broker).Add(float64(s.ResponseBytes))
		throttle.WithLabelValues(s.API, s.Broker).Add(s.Throttle.Seconds())
		duration.WithLabelValues(s.API, s.Broker).Observe(s.Duration.Seconds())
	}
}

// outcome returns the label "error". The text of s.Err would create a time series for each failure.
func outcome(s kapi.RequestStats) string {
	switch {
	case errors.Is(s.Err, context.Canceled):
		return "CANCELED" // routine: the client has disconnected, or has canceled its call
	case s.Err != nil:
		return "FAILED"
	}
	return s.Code.String()
}
