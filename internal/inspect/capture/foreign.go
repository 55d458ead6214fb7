package capture

import (
	"bytes"
	"fmt"
)

// IsTLS reports whether data begins with a TLS record: a handshake, an alert or
// application data in SSL 3.0 to TLS 1.3.
func IsTLS(first []byte) bool {
	if len(first) < 3 {
		return false
	}
	knownType := 0x14 <= first[0] && first[0] <= 0x17
	knownVersion := first[1] == 3 && first[2] <= 4
	return knownType && knownVersion
}

// protocol returns the name of another protocol, if the first bytes of a
// connection show one.
func protocol(first []byte) string {
	if IsTLS(first) {
		return "TLS"
	}

	httpPrefixes := []string{
		"GET ", "POST ", "PUT ", "HEAD ", "DELETE ", "OPTIONS ", "CONNECT ", "PATCH ", "HTTP/", "PRI * HTTP/2",
	}
	for _, start := range httpPrefixes {
		if bytes.HasPrefix(first, []byte(start)) {
			return "HTTP"
		}
	}
	return ""
}

// foreign describes n bytes of another protocol.
func foreign(kind string, n int) string {
	switch kind {
	case "TLS":
		return fmt.Sprintf("%d bytes of TLS, which is encrypted", n)
	case "":
		return fmt.Sprintf("%d bytes without a Kafka request", n)
	}
	return fmt.Sprintf("%d bytes of %s, not Kafka", n, kind)
}
