package kapitest

import (
	"crypto/hmac"
	"crypto/pbkdf2"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/base64"
	"fmt"
	"strings"
)

// ExchangeScram is the client's side of SCRAM-SHA-256 (RFC 5802), with a fixed nonce.
func ExchangeScram(user, password string, send func([]byte) ([]byte, error)) error {
	first := "n=" + strings.NewReplacer("=", "=3D", ",", "=2C").Replace(user) + ",r=nonce"
	challenge, err := send([]byte("n,," + first))
	if err != nil {
		return err
	}
	var nonce, salt string
	var iterations int
	if _, err := fmt.Sscanf(strings.ReplaceAll(string(challenge), ",", " "), "r=%s s=%s i=%d", &nonce, &salt, &iterations); err != nil {
		return fmt.Errorf("challenge %q: %w", challenge, err)
	}

	sign := func(key []byte, text string) []byte {
		mac := hmac.New(sha256.New, key)
		mac.Write([]byte(text))
		return mac.Sum(nil)
	}
	salted := Must(pbkdf2.Key(sha256.New, password, Must(base64.StdEncoding.DecodeString(salt)), iterations, sha256.Size))
	final := "c=biws,r=" + nonce
	transcript := first + "," + string(challenge) + "," + final
	proof := sign(salted, "Client Key")
	stored := sha256.Sum256(proof)
	subtle.XORBytes(proof, proof, sign(stored[:], transcript))

	verifier, err := send([]byte(final + ",p=" + base64.StdEncoding.EncodeToString(proof)))
	if want := "v=" + base64.StdEncoding.EncodeToString(sign(sign(salted, "Server Key"), transcript)); err == nil && string(verifier) != want {
		return fmt.Errorf("the server's signature is %q, want %q", verifier, want)
	}
	return err
}
