package auth

import (
	"crypto/hkdf"
	"crypto/hmac"
	"crypto/rand"
	"encoding/base64"
	"errors"
	"fmt"
	"strconv"
	"strings"
)

// A credential is the text that kapi.Credential describes.

// Hash returns the credential for a password, or "" if that is empty.
func Hash(password string) string {
	if password == "" {
		return ""
	}

	var entries []string
	for _, mechanism := range []string{mechanismSCRAM256, mechanismSCRAM512} {
		h, salt := scramHashOf(mechanism), make([]byte, 16)
		rand.Read(salt)
		clientKey, serverKey, err := h.keys(password, salt, minIterations)
		if err != nil {
			panic(err) // these parameters are valid even in FIPS mode
		}

		encode := base64.StdEncoding.EncodeToString
		entries = append(entries, fmt.Sprintf("%s$%d:%s$%s:%s",
			mechanism, minIterations, encode(salt), encode(h.digest(clientKey)), encode(serverKey)))
	}
	return strings.Join(entries, " ")
}

// A verifier is an entry of a credential.
type verifier struct {
	hash                       scramHash
	iterations                 int
	salt, storedKey, serverKey []byte
}

// errBadCredential quotes nothing, because the text may be a password.
var errBadCredential = errors.New("malformed Credential: use kapi.NewCredential to hash a password")

// verifierFor returns the entry for a mechanism, or nil.
func verifierFor(credential, mechanism string) (*verifier, error) {
	for entry := range strings.FieldsSeq(credential) {
		parts := strings.FieldsFunc(entry, func(r rune) bool { return r == '$' || r == ':' })
		if len(parts) != 5 || scramHashOf(parts[0]) == nil {
			return nil, errBadCredential
		}
		if parts[0] == mechanism || mechanism == mechanismPlain {
			return parseVerifier(parts)
		}
	}
	return nil, nil
}

func parseVerifier(parts []string) (*verifier, error) {
	iterations, countErr := strconv.Atoi(parts[1])
	salt, saltErr := base64.StdEncoding.DecodeString(parts[2])
	storedKey, storedErr := base64.StdEncoding.DecodeString(parts[3])
	serverKey, serverErr := base64.StdEncoding.DecodeString(parts[4])

	h := scramHashOf(parts[0])
	hasKeys := len(storedKey) == h().Size() && len(serverKey) == h().Size()
	isCountValid := minIterations <= iterations && iterations <= maxIterations
	if errors.Join(countErr, saltErr, storedErr, serverErr) != nil || !hasKeys || !isCountValid {
		return nil, errBadCredential
	}
	return &verifier{h, iterations, salt, storedKey, serverKey}, nil
}

// decoyFor returns a verifier that looks like v to a client, but accepts nothing. Its salt is
// always the same for a user, as a real one is.
func (v verifier) decoyFor(user string) (*verifier, error) {
	salt, err := hkdf.Expand(v.hash, v.serverKey, "salt of "+user, len(v.salt))
	v.salt, v.storedKey = salt, make([]byte, len(v.storedKey)) // no key has this digest
	return &v, err
}

// acceptsKey takes the same time for any key.
func (v *verifier) acceptsKey(clientKey []byte) bool {
	return hmac.Equal(v.hash.digest(clientKey), v.storedKey)
}
