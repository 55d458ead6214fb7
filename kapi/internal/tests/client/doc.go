// Package client tests kapi's Conn and Cluster through the public API.
package client
