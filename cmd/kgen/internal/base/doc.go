// Package base has what all commands of kgen share: the command type, flags and errors.
package base
