// Package server tests kapi's Server through the public API.
package server
