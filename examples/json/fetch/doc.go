// Package fetch is an example of a package that is generated with -json. Its Examples read
// a FetchRequest from JSON.
package fetch

//go:generate go tool kgen -only Fetch -versions Fetch=12 -side client -json snake -file messages.gen.go
