// Package schemacmd implements kgen pull, lint and compare.
package schemacmd
