package markup

// This file converts between a question and the fragment of a URL. Users share such links, so they are a stored format:
//
//	#d=AAAAAAAA&m=HeartbeatResponse&p=0&v=1

import (
	"encoding/base64"
	"fmt"
	"net/url"
	"strconv"
	"strings"

	"github.com/kgen-go/kgen/internal/inspect/layout"
)

// maxLink limits the number of bytes in a link.
const maxLink = 6 << 10

// link returns the fragment for a question. [ParseLink] is the inverse.
func link(q *Question, data []byte) string {
	if len(data) > maxLink {
		return ""
	}

	values := url.Values{"d": {base64.RawURLEncoding.EncodeToString(data)}}
	if q.Message != "" || q.Parts == layout.WithHeader {
		values.Set("p", strconv.Itoa(int(q.Parts)))
	}
	if q.Message != "" {
		values.Set("m", q.Message)
		if q.Version >= 0 {
			values.Set("v", strconv.Itoa(q.Version))
		}
	}
	return "#" + values.Encode()
}

// ParseLink returns the question in the fragment of a URL. Its bytes are
// hexadecimal digits.
func ParseLink(fragment string) (*Question, error) {
	values, err := url.ParseQuery(strings.TrimPrefix(fragment, "#"))
	if err != nil {
		return nil, corruptLink("it has a stray % or ;")
	}
	data, err := base64.RawURLEncoding.DecodeString(values.Get("d"))
	if err != nil {
		return nil, corruptLink("its bytes cannot be read")
	}

	q := &Question{Message: values.Get("m"), Version: -1, Data: fmt.Appendf(nil, "%x", data)}
	if v := values.Get("v"); v != "" {
		q.Version, err = strconv.Atoi(v)
		if err != nil {
			return nil, corruptLink(fmt.Sprintf("%q is not a version", v))
		}
	}
	if p := values.Get("p"); p != "" {
		n, err := strconv.ParseUint(p, 10, 8)
		if err != nil || layout.Parts(n) > layout.WholeFrame {
			return nil, corruptLink(fmt.Sprintf(`%q is not a choice for "Input has"`, p))
		}
		q.Parts = layout.Parts(n)
	}
	return q, nil
}

// corruptLink returns the error for a link with the given fault.
func corruptLink(fault string) error {
	return fmt.Errorf("the link is corrupt: %s; copy all of it, without any punctuation that follows it", fault)
}
