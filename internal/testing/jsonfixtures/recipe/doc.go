// Package recipe has a Fetch request with the templates that preceded -json, as a baseline for benchmarks.
package recipe

//go:generate go run ../../../../cmd/kgen -out . -file generated.go -templates ../../../../examples/templates/json -only FetchRequest -versions FetchRequest=18 -side client
