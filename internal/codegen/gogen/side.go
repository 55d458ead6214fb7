package gogen

import "github.com/kgen-go/kgen/internal/model"

// A Side is the side of a connection that uses the generated package. Clients
// encode requests and decode responses; servers do the opposite.
type Side string

const (
	BothSides  Side = ""
	ClientSide Side = "client"
	ServerSide Side = "server"
)

// Directions reports whether the side encodes and decodes messages of type t.
// Both sides encode and decode everything except requests and responses.
func (s Side) Directions(t model.MessageType) (encodes, decodes bool) {
	switch {
	case s == BothSides || (t != model.Request && t != model.Response):
		return true, true
	case t == model.Request:
		return s == ClientSide, s == ServerSide
	}
	return s == ServerSide, s == ClientSide
}
