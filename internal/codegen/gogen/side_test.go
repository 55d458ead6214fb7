package gogen

import (
	"testing"

	"github.com/kgen-go/kgen/internal/model"
)

// TestDirections: only requests and responses must depend on the side.
func TestDirections(t *testing.T) {
	for _, test := range []struct {
		side             Side
		kind             model.MessageType
		encodes, decodes bool
	}{
		{BothSides, model.Request, true, true},
		{BothSides, model.Response, true, true},
		{ClientSide, model.Request, true, false},
		{ClientSide, model.Response, false, true},
		{ServerSide, model.Request, false, true},
		{ServerSide, model.Response, true, false},
		{ClientSide, model.Header, true, true},
		{ServerSide, model.Data, true, true},
	} {
		if encodes, decodes := test.side.Directions(test.kind); encodes != test.encodes || decodes != test.decodes {
			t.Errorf("side %q, %s: encodes %v, decodes %v", test.side, test.kind, encodes, decodes)
		}
	}
}
