package proxies_test

import (
	"context"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kreflect"
)

// testBearer lets Java log in as intern with OAUTHBEARER, which does not show a gateway the user.
func testBearer(t *testing.T, admin *kapi.Cluster, broker string) {
	for topic, c := range map[string]struct {
		allow          func(context.Context, kreflect.Entity, string) bool
		want           string
		wantDisconnect bool
	}{
		"ignores-user": {
			allow: func(_ context.Context, _ kreflect.Entity, name string) bool { return name != "salaries" },
			want:  "read a pear\nwrote at 1\n",
		},
		"refuses-user": {
			allow: func(ctx context.Context, kind kreflect.Entity, _ string) bool {
				return kind != kreflect.TopicName || kapi.Principal(ctx) != "intern"
			},
			want:           "read nothing\n",
			wantDisconnect: true,
		},
	} {
		t.Run(topic, func(t *testing.T) {
			t.Parallel()
			createTopic(t, admin, topic)
			writePear(t, admin, topic)

			// Java only retries, so it has to be told when to give up.
			const attempts = 4
			var disconnects atomic.Int32
			refused, giveUp := context.WithCancel(t.Context())
			defer giveUp()
			server := &kapi.Server{
				Observe: func(ctx context.Context, _ kapi.RequestStats) { kapi.Principal(ctx) },
				Log: func(err error) {
					if strings.Contains(err.Error(), "cannot tell who has logged in") && disconnects.Add(1) == attempts {
						giveUp()
					}
				},
			}
			tool := startTool(t, "BearerTool", serveGateway(t, server, kapi.Gateway{Allow: c.allow}, broker), "intern", topic)
			context.AfterFunc(refused, tool.endInput)

			got := tool.rest(t)

			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Errorf("the output differs (-want +got):\n%s", diff)
			}
			if n := disconnects.Load(); (n > 0) != c.wantDisconnect {
				t.Errorf("the gateway has disconnected the client %d times", n)
			}
		})
	}
}
