package kapi

import (
	"context"
	"crypto/hmac"
	"crypto/pbkdf2"
	"crypto/rand"
	"crypto/subtle"
	"encoding/base64"
	"errors"
	"fmt"
	"hash"
	"strconv"
	"strings"
)

// scram implements RFC 5802.
type scram struct {
	config SASL
	hash   func() hash.Hash
}

// Too few iterations would let an impostor guess the password from the client's proof,
// and too many would tie up the client. Kafka allows 4,096 to 16,384.
const minIterations, maxIterations = 4096, 1 << 20

func (s scram) exchange(_ context.Context, _ string, send sendFunc) error {
	return s.exchangeWith(rand.Text(), send)
}

func (s scram) exchangeWith(nonce string, send sendFunc) error {
	extensions, err := s.config.encodeExtensions(",", "a", "c", "e", "i", "m", "n", "p", "r", "s", "v")
	if err != nil {
		return err
	}
	first := "n=" + strings.NewReplacer("=", "=3D", ",", "=2C").Replace(s.config.User) + ",r=" + nonce + extensions
	reply, err := send([]byte("n,," + first))
	if err != nil {
		return err
	}

	c, err := parseChallenge(string(reply), nonce)
	if err != nil {
		return err
	}
	salted, err := pbkdf2.Key(s.hash, s.config.Password, c.salt, c.iterations, s.hash().Size())
	if err != nil {
		return err
	}

	last := "c=biws,r=" + c.nonce // biws is "n,," in base64
	signed := first + "," + string(reply) + "," + last
	clientKey := s.sign(salted, "Client Key")
	digest := s.hash()
	digest.Write(clientKey)
	proof := s.sign(digest.Sum(nil), signed)
	subtle.XORBytes(proof, proof, clientKey)

	reply, err = send([]byte(last + ",p=" + base64.StdEncoding.EncodeToString(proof)))
	if err != nil {
		return err
	}

	// Only a broker that knows the password can compute this signature.
	want := base64.StdEncoding.EncodeToString(s.sign(s.sign(salted, "Server Key"), signed))
	verdict, _, _ := strings.Cut(string(reply), ",")
	if reason, failed := strings.CutPrefix(verdict, "e="); failed {
		return fmt.Errorf("the broker rejected the proof: %q", reason)
	}
	if !hmac.Equal([]byte(verdict), []byte("v="+want)) {
		return errors.New("the broker does not know the password: invalid signature")
	}
	return nil
}

func (s scram) sign(key []byte, text string) []byte {
	h := hmac.New(s.hash, key)
	h.Write([]byte(text))
	return h.Sum(nil)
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
		rest, found := strings.CutPrefix(text, prefix)
		if !found {
			return challenge{}, fmt.Errorf("malformed challenge: attribute %d does not start with %q", i+1, prefix)
		}
		values[i], text, _ = strings.Cut(rest, ",")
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
