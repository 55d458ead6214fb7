// Package itemlist takes a message apart into its items or results, and puts some of them together again.
// Apart from SetName, it changes only copies of messages. It knows no API of Kafka's.
package itemlist
