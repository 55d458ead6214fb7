// Package directive finds go:generate directives and understands them as the
// command "go generate" does.
//
// [List] asks the go command which files count and what variables hold. It
// reads the files itself only for what that command does not print: where
// quoted arguments begin and end, and the directives that a build constraint
// hides. A [Replica] runs directives in a copy of their repository.
package directive
