// Package auth follows the authentication of one connection, in the messages SaslHandshake and SaslAuthenticate.
//
//	LogIn       a client authenticates to a broker
//	Session     a server authenticates a client
//	Gate        a program's handlers do, and the server infers their decision
//	Relay       a gateway's broker does, and the gateway learns the user
//	Admission   how long the gateway may then rely on the broker's decision
//
// It reads the clock, but touches no connection.
//
// The files that start with sasl have the mechanisms PLAIN, SCRAM and OAUTHBEARER: for a [Client], for a [Server]
// and for whoever watches the two. They turn tokens into tokens, and know none of Kafka's messages.
package auth
