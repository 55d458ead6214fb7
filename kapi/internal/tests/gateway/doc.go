// Package gateway tests kapi's Gateway through the public API.
package gateway
