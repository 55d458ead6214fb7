// Package base has what all commands of kgen share: the command type, flags, errors and
// the loading of schemas.
package base
