// Package apis has what the schemas do not say about Kafka's APIs: how a request is routed, split,
// repeated and throttled. It is a table, and touches no message but to read it.
package apis
