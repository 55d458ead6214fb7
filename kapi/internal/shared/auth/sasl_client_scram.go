package auth

import (
	"context"
	"crypto/hmac"
	"crypto/rand"
	"encoding/base64"
	"errors"
	"fmt"
	"strconv"
	"strings"
)

// scram implements RFC 5802.
func (c Client) scram(_ context.Context, _ string, send sendFunc) error {
	return c.scramWith(rand.Text(), send)
}

func (c Client) scramWith(nonce string, send sendFunc) error {
	extensions, err := c.encodeExtensions(",", "a", "c", "e", "i", "m", "n", "p", "r", "s", "v")
	if err != nil {
		return err
	}
	first := "n=" + escapeName(c.User) + ",r=" + nonce + extensions
	reply, err := send([]byte("n,," + first))
	if err != nil {
		return err
	}

	h := scramHashOf(c.Mechanism)
	asked, err := parseChallenge(string(reply), nonce)
	if err != nil {
		return err
	}
	clientKey, serverKey, err := h.keys(c.Password, asked.salt, asked.iterations)
	if err != nil {
		return err
	}

	last := "c=biws,r=" + asked.nonce // biws is "n,," in base64
	signed := first + "," + string(reply) + "," + last
	proof := h.mask(clientKey, h.digest(clientKey), signed)

	reply, err = send([]byte(last + ",p=" + base64.StdEncoding.EncodeToString(proof)))
	if err != nil {
		return err
	}

	// Only a broker that knows the password can compute this signature.
	want := base64.StdEncoding.EncodeToString(h.sign(serverKey, signed))
	verdict, _, _ := strings.Cut(string(reply), ",")
	if reason, failed := strings.CutPrefix(verdict, "e="); failed {
		return fmt.Errorf("the broker rejected the proof: %q", reason)
	}
	if !hmac.Equal([]byte(verdict), []byte("v="+want)) {
		return errors.New("the broker does not know the password: invalid signature")
	}
	return nil
}

// A challenge is the server's first message.
type challenge struct {
	nonce      string
	salt       []byte
	iterations int
}

// parseChallenge parses "r=NONCE,s=SALT,i=COUNT" and ignores optional extensions after it.
func parseChallenge(text, clientNonce string) (challenge, error) {
	if strings.HasPrefix(text, "m=") {
		return challenge{}, errors.New("the broker requires an unsupported SCRAM extension")
	}

	var values [3]string
	for i, prefix := range []string{"r=", "s=", "i="} {
		var found bool
		if values[i], text, found = cutAttribute(text, prefix); !found {
			return challenge{}, fmt.Errorf("malformed challenge: attribute %d does not start with %q", i+1, prefix)
		}
	}

	nonce := values[0]
	if !strings.HasPrefix(nonce, clientNonce) || nonce == clientNonce {
		return challenge{}, errors.New("the broker's nonce does not extend the client's")
	}

	salt, err := base64.StdEncoding.DecodeString(values[1])
	if err != nil || len(salt) == 0 {
		return challenge{}, fmt.Errorf("invalid salt %.40q", values[1])
	}

	iterations, err := strconv.ParseUint(values[2], 10, 32)
	if err != nil || iterations < minIterations || iterations > maxIterations {
		return challenge{}, fmt.Errorf("invalid number of iterations %.40q: want %d to %d",
			values[2], minIterations, maxIterations)
	}
	return challenge{nonce, salt, int(iterations)}, nil
}
