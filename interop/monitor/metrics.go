// Package monitor is an example to copy: it exports the requests of a kapi client or server to
// Prometheus and OpenTelemetry.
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
