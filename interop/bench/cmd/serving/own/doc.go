// Package own stands for a package that a user has generated.
package own

// This module lacks the requirements of kgen, so the directive runs it in the root.
//go:generate go -C ../../../../.. run ./cmd/kgen -out interop/bench/cmd/serving/own -file generated.go -side server -only Produce,Fetch,OffsetCommit,OffsetFetch
