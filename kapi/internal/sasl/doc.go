// Package sasl has the mechanisms PLAIN, SCRAM and OAUTHBEARER, for a client, for a server and for
// whoever watches the two.
//
// It turns tokens into tokens. It knows neither connections nor Kafka's messages, in which package auth carries them.
package sasl

// The names of the mechanisms.
const (
	Plain    = "PLAIN"
	SCRAM256 = "SCRAM-SHA-256"
	SCRAM512 = "SCRAM-SHA-512"
	Bearer   = "OAUTHBEARER"
)
