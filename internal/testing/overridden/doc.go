// Package overridden is generated with an override that adds an unexported field to every struct.
// It has the APIs whose legacy fields mirror the element of a list, and Lease, which has nullable
// structs. The tests of packages kapi and kreflect use it.
package overridden

//go:generate go run ../../../cmd/kgen -out . -file generated.go -templates templates -schemas embedded:kafka,schemas -only FindCoordinator,LeaveGroup,OffsetFetch,Lease
