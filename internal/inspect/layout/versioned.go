package layout

import "fmt"

// Versioned decodes src as the given message with its version before it. Some
// files and the values of records are stored that way. It returns an error if the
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

	r := &reader{
		src:      src,
		opts:     opts,
		catalog:  c,
		message:  m,
		version:  content.Version,
		category: bodyCategory(m),
	}
	root := r.begin(name, fmt.Sprintf("message v%d", content.Version), "")
	r.int("version", 2, "version of the message")
	body := r.begin(name, "struct", "")
	r.structure(m.Body)
	r.end(body)
	r.checkSnapshotCRC(body)

	t := &Tree{Bytes: src}
	r.finish(root, t)
	return t, nil
}
