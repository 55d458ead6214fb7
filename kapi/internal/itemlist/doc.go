// Package itemlist takes a message apart into its items or results, and puts some of them together again.
// It changes only copies of messages, and knows no API of Kafka's.
package itemlist
