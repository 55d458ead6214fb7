package rules

import (
	"encoding/json"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
)

type call struct {
	req   create
	tries int
}

type embeddingCall struct {
	kafka.CreateTopicsRequest
	tries int
}

func lostInWrappers(conn *kapi.Conn, pending []call) {
	a := call{tries: 1} // want a.req lacks the default TimeoutMs: 60000 [default] no fix
	a.req.ValidateOnly = true
	a.req.Encode(nil, negotiated)
	pending[0] = a

	var b call // want b.req lacks
	kapi.Do(conn, &b.req)

	c := &embeddingCall{tries: 1} // want c.CreateTopicsRequest lacks
	c.ValidateOnly = true
	c.Encode(nil, negotiated)

	d := new(embeddingCall) // want d.CreateTopicsRequest lacks
	kafka.AppendRequest(nil, 1, "", &d.CreateTopicsRequest, negotiated)
}

func (c *call) load(from *call) { *c = *from }

func wrapperIsFilledOrNotSent(other call, data []byte) {
	var notSent, loaded, parsed, copied, late call
	notSent.req.ValidateOnly = true
	notSent.req.EncodedSize(negotiated)
	other.req.Encode(nil, negotiated)

	loaded.load(&other)
	loaded.req.Encode(nil, negotiated)
	json.Unmarshal(data, &parsed)
	parsed.req.Encode(nil, negotiated)
	copied = other
	copied.req.Encode(nil, negotiated)
	defer func() { late.req.Encode(nil, negotiated) }()
	late = other

	built := call{req: *kafka.NewCreateTopicsRequest()}
	built.req.Encode(nil, negotiated)
	unkeyed := call{other.req, 1}
	unkeyed.req.Encode(nil, negotiated)
}

func wrappedMessageIsCompleted(other create) {
	var named struct{ set, reset, decoded, replaced create }
	named.set.TimeoutMs = 1
	named.set.Encode(nil, negotiated)
	named.reset.SetDefaults()
	named.reset.Encode(nil, negotiated)
	named.decoded.Decode(nil, negotiated)
	named.decoded.Encode(nil, negotiated)
	named.replaced = other
	named.replaced.Encode(nil, negotiated)

	var set, reset, replaced struct{ create }
	set.TimeoutMs = 1
	set.Encode(nil, negotiated)
	reset.SetDefaults()
	reset.Encode(nil, negotiated)
	replaced.create = other
	replaced.Encode(nil, negotiated)
}
