package auth

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/internal/text/printable"
)

// A Client has the fields of kapi.SASL. Unlike that, it does not hide its password from package fmt.
type Client struct {
	Mechanism      string
	User, Password string
	Token          func(ctx context.Context) (string, error)
	Exchange       exchangeFunc
	Extensions     map[string]string
}

type (
	// A sendFunc sends one token to a broker.
	sendFunc = func(token []byte) (reply []byte, err error)
	// An exchangeFunc authenticates to the broker at addr.
	exchangeFunc = func(ctx context.Context, addr string, send sendFunc) error
)

// choose returns the implementation of the client's mechanism.
func (c Client) choose() (exchangeFunc, error) {
	switch {
	case c.Exchange != nil:
		return c.Exchange, nil
	case c.Mechanism == mechanismPlain:
		return c.plain, nil
	case scramHashOf(c.Mechanism) != nil:
		return c.scram, nil
	case c.Mechanism == mechanismBearer && c.Token != nil:
		return c.bearer, nil
	case c.Mechanism == mechanismBearer:
		return nil, errors.New("SASL OAUTHBEARER needs a Token function")
	}
	return nil, fmt.Errorf(
		"unknown SASL mechanism %q: set Exchange, or use PLAIN, SCRAM-SHA-256, SCRAM-SHA-512 or OAUTHBEARER",
		c.Mechanism)
}

// encodeExtensions returns the extensions in key order, each preceded by separator. It
// rejects those that would change the structure of the message.
func (c Client) encodeExtensions(separator string, reserved ...string) (string, error) {
	notLetter := func(r rune) bool { return (r < 'a' || r > 'z') && (r < 'A' || r > 'Z') }
	var b strings.Builder
	for _, key := range slices.Sorted(maps.Keys(c.Extensions)) {
		value := c.Extensions[key]
		if key == "" || strings.ContainsFunc(key, notLetter) || slices.Contains(reserved, key) {
			return "", fmt.Errorf("invalid extension name %q", key)
		}
		if value == "" || strings.ContainsAny(value, separator+"\x00") {
			return "", fmt.Errorf("invalid extension %q: the value is empty or contains %q or NUL", key, separator)
		}
		b.WriteString(separator + key + "=" + value)
	}
	return b.String(), nil
}

// plain implements RFC 4616.
func (c Client) plain(_ context.Context, _ string, send sendFunc) error {
	if len(c.Extensions) > 0 {
		return errors.New("extensions need SCRAM or OAUTHBEARER")
	}
	_, err := send([]byte("\x00" + c.User + "\x00" + c.Password))
	return err
}

// bearer implements RFC 7628.
func (c Client) bearer(ctx context.Context, _ string, send sendFunc) error {
	extensions, err := c.encodeExtensions("\x01", "auth")
	if err != nil {
		return err
	}
	token, err := c.Token(ctx)
	if err != nil {
		return err
	}

	reply, err := send([]byte("n,,\x01auth=Bearer " + token + extensions + "\x01\x01"))
	if err != nil || len(reply) == 0 {
		return err
	}

	// The reply is the reason for a rejection, as JSON. The error code only follows
	// once the client has acknowledged it.
	_, err = send([]byte{1})
	return fmt.Errorf("%w: %s", cmp.Or(err, errors.New("the broker rejected the token")), printable.Line(string(reply)))
}
