// Package base has what all commands of kgen and kgen-inspect share: the command type, flags and errors.
package base

// Program is the name of the running tool, for its help and its messages.
var Program = "kgen"
