package auth

import (
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"strings"
)

// A scramServer is one exchange of RFC 5802.
type scramServer struct {
	server    *Server
	mechanism string
	ownNonce  string

	// challenge sets these.
	header, user, clientNonce, transcript string
	verifier                              *verifier
	rejection                             error
}

// challenge takes the client's first token.
func (s *scramServer) challenge(ctx context.Context, token string) (_ stepOutcome, err error) {
	first, isValid := parseClientFirst(token)
	if !isValid {
		return stepOutcome{}, errMalformedToken
	}
	if first.actAs != "" && first.actAs != first.user {
		return stepOutcome{}, errOtherIdentity
	}

	if s.verifier, s.rejection, err = s.server.verifierOf(ctx, first.user, s.mechanism); err != nil {
		return stepOutcome{}, err
	}
	salt := base64.StdEncoding.EncodeToString(s.verifier.salt)
	reply := fmt.Sprintf("r=%s%s,s=%s,i=%d", first.nonce, s.ownNonce, salt, s.verifier.iterations)
	s.header, s.user, s.clientNonce = strings.TrimSuffix(token, first.bare), first.user, first.nonce
	s.transcript = first.bare + "," + reply
	return stepOutcome{reply: reply, next: s.verify}, nil
}

// verify takes "c=HEADER,r=NONCE,p=PROOF", which may have extensions before the proof.
func (s *scramServer) verify(_ context.Context, token string) (stepOutcome, error) {
	v, encode := s.verifier, base64.StdEncoding.EncodeToString
	last, encodedProof, _ := strings.Cut(token, ",p=")
	header, rest, hasHeader := cutAttribute(last, "c=")
	nonce, _, hasNonce := cutAttribute(rest, "r=")
	proof, err := base64.StdEncoding.DecodeString(encodedProof)
	if !hasHeader || header != encode([]byte(s.header)) || !hasNonce || err != nil || len(proof) != v.hash().Size() {
		return stepOutcome{}, errMalformedToken
	}

	// Older versions of librdkafka repeat their own part.
	if want := s.clientNonce + s.ownNonce; nonce != want && nonce != s.clientNonce+want {
		return stepOutcome{}, errors.New("the proof is for another exchange")
	}

	transcript := s.transcript + "," + last
	if !v.acceptsKey(v.hash.mask(proof, v.storedKey, transcript)) {
		return stepOutcome{}, s.rejection
	}
	return stepOutcome{reply: "v=" + encode(v.hash.sign(v.serverKey, transcript)), principal: s.user}, nil
}
