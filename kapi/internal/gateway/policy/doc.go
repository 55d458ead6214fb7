// Package policy keeps a gateway's client to some names, for Gateway.Allow and Gateway.Tenant. For the tenant red:
//
//	the client sends    DeleteGroups [a]       the broker gets    [red.a]
//	the broker sends    ListGroups [red.a b]   the client gets    [a]
//
// It also keeps out the requests that reach more than they name, and decides which versions a gateway offers.
// It works on messages alone, and its only state is the fetch session of a connection.
package policy
