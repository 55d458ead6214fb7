// Package schemacmd implements kgen lint and compare.
package schemacmd
