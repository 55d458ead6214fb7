package kapitest

import (
	"context"
	"encoding/json"
	"fmt"
	"sync/atomic"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kapi/internal/fixtures/clientside"
	"github.com/kgen-go/kgen/kapi/internal/fixtures/serverside"
	"github.com/kgen-go/kgen/kapi/internal/fixtures/someapis"
	"github.com/kgen-go/kgen/kwire"
)

// conditions are those of the running test. Programs can use packages that were generated with -only
// and -side instead of package kafka, and the other side can be old. Some tests run again under these
// conditions. They have messages of package kafka, which the functions below convert.
var conditions struct {
	// pruned selects the packages in internal/fixtures.
	pruned bool
	// age is the number of new versions that servers do not support.
	age int16
	// older is set by servers that could support fewer versions.
	older bool
}

// conversions counts the messages that have been converted to a pruned package.
var conversions atomic.Int32

// WithPrunedPackages runs each test with the packages in internal/fixtures.
func WithPrunedPackages(t *testing.T, tests map[string]func(*testing.T)) {
	conditions.pruned = true
	defer func() { conditions.pruned = false }()
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			conversions.Store(0)
			test(t)
			if conversions.Load() == 0 {
				t.Error("the test has used no message of a pruned package")
			}
		})
	}
}

// WithOldServers runs each test repeatedly. The servers support fewer versions each time, until only
// the oldest one is left.
func WithOldServers(t *testing.T, tests map[string]func(*testing.T)) {
	defer func() { conditions.pruned, conditions.age = false, 0 }()
	for name, test := range tests {
		for _, conditions.pruned = range []bool{false, true} {
			conditions.older = true
			for conditions.age = 0; conditions.older; conditions.age++ {
				conditions.older = false
				t.Run(fmt.Sprintf("%s/pruned=%v/age=%d", name, conditions.pruned, conditions.age), test)
			}
		}
	}
}

// Sent returns m with the type that its sender uses.
func Sent(m kwire.Message) kwire.Message { return converted(m, m.Info().Kind == kwire.KindRequest) }

// Received returns m with the type that its receiver uses.
func Received(m kwire.Message) kwire.Message {
	return converted(m, m.Info().Kind == kwire.KindResponse)
}

func converted(m kwire.Message, forClient bool) kwire.Message {
	create := serverside.NewMessage
	if forClient {
		create = clientside.NewMessage
	}

	other := create(m.Info().Name)
	if other == nil {
		other = someapis.NewMessage(m.Info().Name)
	}
	if !conditions.pruned || other == nil {
		return m
	}
	conversions.Add(1)
	Convert(other, m)
	return other
}

// Convert sets a message to the same message of another package.
func Convert(to, from kwire.Message) {
	data, err := json.Marshal(from)
	if err == nil {
		err = json.Unmarshal(data, to)
	}
	if err != nil {
		panic(err)
	}
}

// Handle is like kapi.Handle.
func Handle[Req kapi.Request[Resp], Resp kwire.Message](
	s *kapi.Server, f func(h *kafka.RequestHeader, req Req, resp Resp) error,
) {
	var req Req
	reqType := Received(kafka.NewMessage(req.Info().Name))
	HandleAny(s, reqType, func(h *kafka.RequestHeader, in, out kwire.Message) error {
		req, resp := kafka.NewMessage(in.Info().Name), kafka.NewMessage(out.Info().Name)
		Convert(req, in)
		Convert(resp, out)
		defer Convert(out, resp)
		return f(h, req.(Req), resp.(Resp))
	})

	info := reqType.Info()
	key := kafka.Key(info.APIKey)
	lowest := max(oldest[key], info.Lowest)
	highest := max(lowest, info.HighestStable()-conditions.age)
	conditions.older = conditions.older || highest > lowest
	if conditions.age > 0 {
		if s.Limits == nil {
			s.Limits = kapi.Versions{}
		}
		s.Limits[key] = kapi.Range{Highest: highest}
	}
}

// oldest lists the versions with which a client can use a cluster. Version 0 has no
// controller, and no coordinators of transactions.
var oldest = map[kafka.Key]int16{kafka.KeyMetadata: 1, kafka.KeyFindCoordinator: 1}

// Do is like kapi.Do.
func Do[R kwire.Message](c *kapi.Conn, req kapi.Request[R]) (R, error) {
	resp := req.NewResponse()
	answer := Received(resp)
	err := c.RoundTrip(Sent(req), answer)
	Convert(resp, answer)
	return resp, err
}

// Call is like kapi.Call.
func Call[R kwire.Message](c *kapi.Conn, req kapi.Request[R]) (R, error) {
	resp, err := Do(c, req)
	if err == nil {
		err = kapi.Err(Received(resp))
	}
	return resp, err
}

// Ask is like kapi.Ask.
func Ask[R kwire.Message](ctx context.Context, c *kapi.Cluster, req kapi.Request[R]) (resp R, err error) {
	answer, err := AskAny(ctx, c, Sent(req))
	if answer != nil {
		resp = req.NewResponse()
		Convert(resp, answer)
	}
	return resp, err
}
