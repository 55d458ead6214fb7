package layout

import (
	"encoding/binary"

	"github.com/kgen-go/kgen/internal/kafkadata/payloads"
	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/model/value"
)

// bytesField is a field whose bytes contain a message.
type bytesField struct{ message, field string }

// bytesMessages has the messages in bytes fields. A field is shown as a message
// only if all of its bytes can be decoded.
var bytesMessages = func() map[bytesField]payloads.Field {
	fields := map[bytesField]payloads.Field{}
	for _, f := range payloads.Fields {
		fields[bytesField{f.Message, f.Name}] = f
	}
	return fields
}()

// bytesContent describes the message in the bytes of field f. It returns nil if
// there is none.
func (r *reader) bytesContent(f *model.Field, content []byte) *Content {
	known := bytesMessages[bytesField{r.message.Name, f.Name}]
	m := r.catalog.Message(known.Holds)
	if m == nil || (r.protocol != "" && r.protocol != payloads.ConsumerGroups) {
		return nil
	}

	found := versionInside(m, content)
	if known.VersionFirst {
		found = versionBefore(m, content)
	}
	if found == nil || found.Message == nil {
		return nil
	}

	// Try it without nodes first, because the field may hold anything.
	body := found.Body(content)
	trial := &reader{src: body, catalog: r.catalog, message: found.Message, version: found.Version, hidden: 1}
	trial.structure(found.Message.Body)
	if trial.fault != nil || trial.left() > 0 {
		return nil
	}
	return found
}

// versionInside describes a message whose first field is its version.
func versionInside(m *model.Message, data []byte) *Content {
	if len(data) < 4 {
		return nil
	}
	version := int32(binary.BigEndian.Uint32(data))
	if !m.Valid.Contains(int16(version)) || int32(int16(version)) != version {
		return nil
	}
	return &Content{Message: m, Version: int16(version)}
}

// openBytes adds nodes to n for the message in the bytes of field f. start is
// the offset of the bytes.
func (r *reader) openBytes(n *Node, f *model.Field, start int, content []byte) {
	if holdsRequest(f) {
		r.openRequest(n, f, start, content)
	} else {
		r.explain(r.newBytesPart(n, f, start, content), r.bytesContent(f, content))
	}
}

func holdsRequest(f *model.Field) bool { return f.Name == "RequestData" }

func (r *reader) newBytesPart(n *Node, f *model.Field, start int, content []byte) bytesPart {
	length := &Node{}
	r.describeLength(length, f, len(content))
	return bytesPart{node: n, start: start, content: content, length: length}
}

// maxForwarded limits the nesting of requests within Envelope requests. Deeper ones are shown
// as bytes, because each level indents all lines below it.
const maxForwarded = 8

// openRequest adds nodes to n for a complete request in the bytes of field f.
func (r *reader) openRequest(n *Node, f *model.Field, start int, content []byte) {
	if r.forwarded == maxForwarded {
		return
	}

	m, version, err := r.catalog.Identify(content, WithHeader)
	if err != nil {
		return
	}
	header, err := r.catalog.Header(m, version)
	if err != nil {
		return
	}

	read := func(r *reader) {
		r.rpcHeader(header, m.HeaderVersion(version))
		r.message, r.version, r.category = m, version, RequestBody
		body := r.begin(m.Name, "struct", "the forwarded request")
		r.structure(m.Body)
		r.end(body)
	}

	trial := &reader{src: content, opts: Options{NoTree: true}, catalog: r.catalog, hidden: 1}
	read(trial)
	if trial.fault != nil || trial.left() > 0 {
		return
	}

	part := r.newBytesPart(n, f, start, content)
	part.appendLength()
	inside := r.child(n, start, start+len(content))
	inside.forwarded++
	read(inside)
	r.join(inside)
}

// metadataTopicID is the fixed ID of the metadata log's topic.
var metadataTopicID = value.UUID{15: 1}

// rememberTopicID stores the topic of the next records, if f is the ID of a
// topic.
func (r *reader) rememberTopicID(f *model.Field, id value.UUID) {
	if f.Name != "TopicId" {
		return
	}
	r.topic = ""
	if id == metadataTopicID {
		r.topic = MetadataTopic
	}
}

// rememberString stores the topic or the type of the group, if f has one.
func (r *reader) rememberString(f *model.Field, content []byte) {
	switch {
	case f.Name == "ProtocolType" || f.Name == "protocolType":
		r.protocol = string(content)
	case f.EntityType == "topicName":
		r.topic = string(content)
	}
}
