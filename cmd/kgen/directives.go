package main

import "github.com/kgen-go/kgen/cmd/kgen/internal/gencmd"

// A check validates the command names in directives, but gencmd cannot import the list.
func init() { gencmd.FindCommand = findCommand }
