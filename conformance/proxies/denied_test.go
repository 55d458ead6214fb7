package proxies_test

import (
	"context"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/conformance/internal/java"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// testDeniedTopic uses Java, which identifies topics by ID wherever it can. A check of names would miss those.
func testDeniedTopic(t *testing.T, admin *kapi.Cluster, broker string) {
	const want = `write denied: TopicAuthorizationException
read denied classic: TopicAuthorizationException
read denied consumer: TopicAuthorizationException
write open: ok
read open classic: ok
read open consumer: ok
share: UnsupportedVersionException
delete by name: TopicAuthorizationException
delete by ID: UnsupportedVersionException
`
	createTopic(t, admin, "open")
	createTopic(t, admin, "denied")

	handlers := &kapi.Server{Log: func(error) {}}
	kapi.HandleContext(handlers, forwardUnlessDenied[*kafka.ProduceRequest, *kafka.ProduceResponse])
	kapi.HandleContext(handlers, forwardUnlessDenied[*kafka.FetchRequest, *kafka.FetchResponse])
	kapi.HandleContext(handlers, forwardUnlessDenied[*kafka.DeleteTopicsRequest, *kafka.DeleteTopicsResponse])
	allow := func(_ context.Context, _ kreflect.Entity, name string) bool { return name != "denied" }

	for name, gateway := range map[string]string{
		"handlers": serveGateway(t, handlers, kapi.Gateway{}, broker),
		"Allow":    startGateway(t, kapi.Gateway{Allow: allow}, broker),
	} {
		t.Run(name, func(t *testing.T) {
			got, err := java.Output(t.Context(), "128m", "PolicyTool", broker, gateway)
			check(t, err)

			if diff := cmp.Diff(want, string(got)); diff != "" {
				t.Errorf("the results differ (-want +got):\n%s", diff)
			}
		})
	}
}

func forwardUnlessDenied[Q kapi.Request[R], R kwire.Message](ctx context.Context, h *kapi.RequestHeader, req Q, resp R) error {
	for _, name := range kapi.Names(req, h.RequestApiVersion) {
		if name == "denied" {
			return kerror.TopicAuthorizationFailed.Err()
		}
	}
	return kapi.Forward[R](ctx, h, req, resp)
}
