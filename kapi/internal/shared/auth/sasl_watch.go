package auth

import (
	"bytes"
	"strings"
)

// This file reads the tokens of an exchange between two other parties.

// claimedUser returns the user in a client's first token, or "" if only the server can tell.
func claimedUser(mechanism, token string) string {
	var actAs, user string
	if parts := strings.Split(token, "\x00"); mechanism == mechanismPlain && len(parts) == 3 {
		actAs, user = parts[0], parts[1]
	} else if scramHashOf(mechanism) != nil && !strings.Contains(token, ",tokenauth=") { // that name is a delegation token's
		first, _ := parseClientFirst(token) // Kafka accepts more, so a token that does not parse names nobody
		actAs, user = first.actAs, first.user
	}
	if actAs != "" && actAs != user {
		return ""
	}
	return user
}

// A tokenVerdict is what a server's token says about the exchange.
type tokenVerdict int

// The verdicts.
const (
	verdictUndecided tokenVerdict = iota
	verdictAccepted
	verdictRejected
)

// verdictOf judges a token that a server sends without an error code. The client has chosen the
// mechanism, so no rule may take a challenge of another mechanism for the last token.
func verdictOf(mechanism string, token []byte) tokenVerdict {
	isLast := len(token) == 0 // any other is a challenge
	switch {
	case mechanism == "AWS_MSK_IAM": // it can end with a receipt in JSON
		isLast = isLast || bytes.HasPrefix(token, []byte("{")) && bytes.Contains(token, []byte(`"request-id"`))
	case strings.HasPrefix(mechanism, "SCRAM-"): // it ends with the server's error or verifier (RFC 5802)
		if bytes.HasPrefix(token, []byte("e=")) {
			return verdictRejected
		}
		isLast = bytes.HasPrefix(token, []byte("v="))
	}

	if isLast {
		return verdictAccepted
	}
	return verdictUndecided
}
