package layout

import (
	"encoding/binary"
	"fmt"
	"hash/crc32"
)

// Versioned decodes src as the given message with its version before it. Some
// files and the values of records have this form. It returns an error if the
// message or its version is unknown.
func (c *Catalog) Versioned(src []byte, name string, opts Options) (*Tree, error) {
	m := c.Message(name)
	if m == nil {
		return nil, fmt.Errorf("unknown message %s", name)
	}
	content := versionBefore(m, src)
	if content == nil || content.Message == nil {
		if content == nil {
			content = unknown("it is empty")
		}
		return nil, fmt.Errorf("%s: %s", name, content.Why)
	}
	r := &reader{src: src, opts: opts, catalog: c, message: m, version: content.Version, category: bodyCategory(m)}
	root := r.begin(name, fmt.Sprintf("message v%d", content.Version), "")
	r.int("version", 2, "version of the message")
	body := r.begin(name, "struct", "")
	r.structure(m.Body)
	r.end(body)
	r.checkCRC(body)
	t := &Tree{Bytes: src}
	r.finish(root, t)
	return t, nil
}

// checkCRC compares the checksum at the start of a producer state snapshot.
func (r *reader) checkCRC(body *Node) {
	const at, end = 2, 6
	if r.fault != nil || r.message.Name != "ProducerSnapshot" {
		return
	}
	stored, computed := binary.BigEndian.Uint32(r.src[at:]), crc32.Checksum(r.src[end:], crc32.MakeTable(crc32.Castagnoli))
	if stored != computed {
		n := body.Children[0]
		n.Fault = checksumFault(at, fmt.Sprint(stored), fmt.Sprint(computed))
		r.corrupt = append(r.corrupt, n.Fault)
	}
}
