package auth

import "strings"

// escapeName escapes the characters that separate attributes.
func escapeName(name string) string {
	return strings.NewReplacer("=", "=3D", ",", "=2C").Replace(name)
}

func unescapeName(escaped string) (name string, isValid bool) {
	name = strings.NewReplacer("=3D", "=", "=2C", ",").Replace(escaped)
	return name, name != "" && !strings.Contains(name, "\x00") && escapeName(name) == escaped
}

// cutAttribute removes the first of a list of attributes, which must start with prefix.
func cutAttribute(list, prefix string) (value, rest string, found bool) {
	list, found = strings.CutPrefix(list, prefix)
	value, rest, _ = strings.Cut(list, ",")
	return value, rest, found
}

// A clientFirst is the first token of SCRAM. bare is the part after its GS2 header.
type clientFirst struct{ actAs, user, nonce, bare string }

// parseClientFirst takes "n,,n=USER,r=NONCE", and ignores optional extensions after it. It returns nothing of an invalid token.
func parseClientFirst(token string) (_ clientFirst, isValid bool) {
	actAs, bare, hasHeader := cutGS2Header(token)
	name, rest, hasName := cutAttribute(bare, "n=")
	nonce, _, hasNonce := cutAttribute(rest, "r=")
	user, isName := unescapeName(name)
	if !hasHeader || !hasName || !isName || !hasNonce || nonce == "" {
		return clientFirst{}, false
	}
	return clientFirst{actAs: actAs, user: user, nonce: nonce, bare: bare}, true
}

// cutGS2Header removes "n,," or "n,a=NAME," (RFC 5801). A "y" stands for a client that would have
// used channel binding, which Kafka's mechanisms lack.
func cutGS2Header(message string) (actAs, rest string, isValid bool) {
	parts := strings.SplitN(message, ",", 3)
	if len(parts) != 3 || parts[0] != "n" && parts[0] != "y" {
		return "", "", false
	}
	if parts[1] == "" {
		return "", parts[2], true
	}

	name, hasName := strings.CutPrefix(parts[1], "a=")
	actAs, isName := unescapeName(name)
	return actAs, parts[2], hasName && isName
}
