// Package kgen is not for users. It embeds the source files that kgen -standalone
// copies, which only a package at the root of the module can reach.
//
// The command is [github.com/kgen-go/kgen/cmd/kgen], and the generated code for the
// Kafka protocol is [github.com/kgen-go/kgen/gen/kafka].
package kgen

import "embed"

// RuntimeSource holds the license and the packages that generated code imports.
// Its contents can change in any release.
//
//go:embed LICENSE NOTICE kerror/*.go kwire/*.go kwire/codec/*.go kwire/internal/*/*.go
var RuntimeSource embed.FS
