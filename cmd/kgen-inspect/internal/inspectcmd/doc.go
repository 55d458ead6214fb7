// Package inspectcmd implements the commands of kgen-inspect: decode, encode, layout, tap and docs.
package inspectcmd
