package main

// The tool depends on every package that generated code imports, so that go mod vendor
// copies them before any code has been generated.
import (
	_ "github.com/kgen-go/kgen/kerror"
	_ "github.com/kgen-go/kgen/kwire"
	_ "github.com/kgen-go/kgen/kwire/codec"
)
