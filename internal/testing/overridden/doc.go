// Package overridden is generated with an override that adds fields to every struct, two of them unexported.
// It has the APIs whose legacy fields mirror the element of a list, and Lease, which has nullable
// structs. The tests of packages kapi and kreflect use it.
package overridden

import "github.com/kgen-go/kgen/kwire"

//go:generate go run ../../../cmd/kgen -out . -file generated.go -templates templates -schemas embedded:kafka,schemas -only FindCoordinator,LeaveGroup,OffsetFetch,Lease

// The override embeds this type. It embeds a message, but is not one, because its Info is a field.
type embedded struct {
	kwire.Message
	Info struct{}
}
