package pull

// Checkouts and editors add CRLF and byte order marks. This file keeps those from counting as edits.

import (
	"crypto/sha256"
	"fmt"
	"strings"
)

const byteOrderMark = "\uFEFF"

// plain returns text with LF and without a byte order mark.
func plain(text string) string {
	return strings.ReplaceAll(strings.TrimPrefix(text, byteOrderMark), "\r\n", "\n")
}

// styledLike returns text with the line ends and the byte order mark of old.
func styledLike(old, text string) string {
	text = plain(text)
	if strings.Contains(old, "\r\n") {
		text = strings.ReplaceAll(text, "\n", "\r\n")
	}
	if strings.HasPrefix(old, byteOrderMark) {
		text = byteOrderMark + text
	}
	return text
}

// checksum is part of the record's format, and so cannot change.
func checksum(text string) string { return fmt.Sprintf("%.8x", sha256.Sum256([]byte(plain(text)))) }
