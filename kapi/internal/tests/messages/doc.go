// Package messages tests kapi's functions on messages: legacy fields, versions, embedded messages and addresses.
package messages
