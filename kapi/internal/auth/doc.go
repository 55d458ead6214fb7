// Package auth follows the authentication of one connection, in the messages SaslHandshake and SaslAuthenticate.
//
//	LogIn       a client authenticates to a broker
//	Session     a server authenticates a client
//	Gate        a program's handlers do, and the server infers their decision
//	Relay       a gateway's broker does, and the gateway learns the user
//	Admission   how long the gateway may then rely on the broker's decision
//
// It reads the clock, but touches no connection. Package sasl has the mechanisms.
package auth
