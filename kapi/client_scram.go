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

// scram logs in with SCRAM (RFC 5802), without sending the password.
type scram struct {
	user, password string
	hash           func() hash.Hash
}

// maxIterations limits the work that a broker can demand. Kafka's own maximum is
// 16384.
const maxIterations = 1 << 20

func (s scram) exchange(_ context.Context, _ string, send func([]byte) ([]byte, error)) error {
	return s.exchangeWith(rand.Text(), send)
}

// exchangeWith logs in with the given nonce, a random text.
func (s scram) exchangeWith(nonce string, send func([]byte) ([]byte, error)) error {
	first := "n=" + strings.NewReplacer("=", "=3D", ",", "=2C").Replace(s.user) + ",r=" + nonce
	answer, err := send([]byte("n,," + first))
	if err != nil {
		return err
	}
	challenge := scramFields(answer)
	salt, err := base64.StdEncoding.DecodeString(challenge["s"])
	if err != nil {
		return fmt.Errorf("invalid salt: %w", err)
	}
	iterations, err := strconv.Atoi(challenge["i"])
	if err != nil || iterations < 1 || iterations > maxIterations {
		return fmt.Errorf("invalid number of iterations %q", challenge["i"])
	}
	if !strings.HasPrefix(challenge["r"], nonce) {
		return errors.New("the broker's nonce does not start with the client's")
	}
	salted, err := pbkdf2.Key(s.hash, s.password, salt, iterations, s.hash().Size())
	if err != nil {
		return err
	}
	last := "c=biws,r=" + challenge["r"] // biws is "n,," in base64
	signed := first + "," + string(answer) + "," + last
	clientKey := s.sign(salted, "Client Key")
	digest := s.hash()
	digest.Write(clientKey)
	proof := s.sign(digest.Sum(nil), signed)
	subtle.XORBytes(proof, proof, clientKey)
	answer, err = send([]byte(last + ",p=" + base64.StdEncoding.EncodeToString(proof)))
	if err != nil {
		return err
	}
	// Only a broker that knows the password can compute this signature.
	want := base64.StdEncoding.EncodeToString(s.sign(s.sign(salted, "Server Key"), signed))
	if final := scramFields(answer); final["v"] != want {
		return fmt.Errorf("the broker does not know the password: invalid signature %s", final["e"])
	}
	return nil
}

func (s scram) sign(key []byte, text string) []byte {
	h := hmac.New(s.hash, key)
	h.Write([]byte(text))
	return h.Sum(nil)
}

// scramFields returns the fields of a message such as "r=abc,i=4096".
func scramFields(message []byte) map[string]string {
	fields := map[string]string{}
	for part := range strings.SplitSeq(string(message), ",") {
		name, value, _ := strings.Cut(part, "=")
		fields[name] = value
	}
	return fields
}
