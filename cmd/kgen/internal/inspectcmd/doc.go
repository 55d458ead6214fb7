// Package inspectcmd implements kgen decode, encode, layout, tap and docs.
package inspectcmd
