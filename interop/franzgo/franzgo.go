// Package franzgo sends messages that kgen has generated with franz-go's client,
// kgo. Copy it into programs that need a full client: kgo produces and consumes,
// and this package adds all other requests.
package franzgo

import (
	"context"

	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kwire"
)

// Do sends a request and returns its response. client is a [*kgo.Client], which
// sends the request to the controller or any broker. For requests that only a
// specific broker can serve, pass the [*kgo.Broker] instead.
func Do[R kwire.Message](ctx context.Context, client kmsg.Requestor, req kapi.Request[R]) (R, error) {
	resp := req.NewResponse()
	m := &message{request: req, response: resp}
	var wrapped kmsg.Request = request{m}
	if kapi.Route(kafka.Key(m.Key())) == kapi.Controller {
		wrapped = controllerRequest{request{m}}
	}

	_, err := client.Request(ctx, wrapped)
	if m.err != nil {
		err = m.err // the broker has received an incomplete request
	}
	return resp, err
}

// message has the methods that kmsg requires of both requests and responses.
type message struct {
	request, response kwire.Message
	version           int16
	err               error // from encoding, because AppendTo cannot return it
}

func (m *message) Key() int16               { return m.request.Info().APIKey }
func (m *message) MaxVersion() int16        { return m.request.Info().HighestStable() }
func (m *message) SetVersion(version int16) { m.version = version }
func (m *message) GetVersion() int16        { return m.version }
func (m *message) IsFlexible() bool         { return m.request.Info().Flexible(m.version) }

func (m *message) AppendTo(b []byte) []byte {
	b, m.err = kapi.OldForm(m.request, m.version).Encode(b, m.version)
	return b
}

func (m *message) ReadFrom(b []byte) error {
	if err := m.response.Decode(b, m.version); err != nil {
		return err
	}
	kapi.NewForm(m.response, m.version)
	return nil
}

type request struct{ *message }

func (r request) ResponseKind() kmsg.Response { return response(r) }

type response struct{ *message }

func (r response) RequestKind() kmsg.Request { return request(r) }

type controllerRequest struct{ request }

func (controllerRequest) IsAdminRequest() {}
