package auth

import (
	"crypto/hmac"
	"crypto/pbkdf2"
	"crypto/sha256"
	"crypto/sha512"
	"crypto/subtle"
	"hash"
)

// This file has the arithmetic of SCRAM (RFC 5802), for both the client and the server.

// Too few iterations would let an impostor guess the password from the client's proof,
// and too many would tie up the client. Kafka allows 4,096 to 16,384.
const minIterations, maxIterations = 4096, 1 << 20

// A scramHash is the hash function of a SCRAM mechanism.
type scramHash func() hash.Hash

// scramHashOf returns nil for any other mechanism.
func scramHashOf(mechanism string) scramHash {
	switch mechanism {
	case mechanismSCRAM256:
		return sha256.New
	case mechanismSCRAM512:
		return sha512.New
	}
	return nil
}

// keys derives the keys of a password. A server stores only the digest of the client's key.
func (h scramHash) keys(password string, salt []byte, iterations int) (clientKey, serverKey []byte, err error) {
	salted, err := pbkdf2.Key(h, password, salt, iterations, h().Size())
	if err != nil {
		return nil, nil, err
	}
	return h.sign(salted, "Client Key"), h.sign(salted, "Server Key"), nil
}

// mask turns the client's key into its proof for a transcript, and that proof back into the key.
// data must have the size of a digest.
func (h scramHash) mask(data, storedKey []byte, transcript string) []byte {
	masked := h.sign(storedKey, transcript)
	subtle.XORBytes(masked, masked, data)
	return masked
}

func (h scramHash) sign(key []byte, text string) []byte {
	mac := hmac.New(h, key)
	mac.Write([]byte(text))
	return mac.Sum(nil)
}

func (h scramHash) digest(data []byte) []byte {
	d := h()
	d.Write(data)
	return d.Sum(nil)
}
