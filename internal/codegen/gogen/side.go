package gogen

import (
	"slices"

	"github.com/kgen-go/kgen/internal/model"
)

// A Side is the side of a connection that uses the generated package. Clients
// encode requests and decode responses; servers do the opposite.
type Side string

const (
	BothSides  Side = ""
	ClientSide Side = "client"
	ServerSide Side = "server"
)

// directions reports whether the side encodes and decodes messages of type t.
// Both sides encode and decode everything except requests and responses.
func (s Side) directions(t model.MessageType) (encodes, decodes bool) {
	switch {
	case s == BothSides || (t != model.Request && t != model.Response):
		return true, true
	case t == model.Request:
		return s == ClientSide, s == ServerSide
	}
	return s == ServerSide, s == ClientSide
}

// decodingPackages reports which packages are used by a message that only has
// code for decoding. That depends on the plan, because fields outside arrays
// are decoded by functions of package codec.
func (d *messageData) decodingPackages() (usesBinary, usesMath bool) {
	usesBinary = d.decodesInline(func(f scalar) bool { return f.Bits > 8 && f.Kind != "kwire.UUID" })
	usesMath = d.decodesInline(func(f scalar) bool { return f.Kind == "float64" })
	for _, s := range append(slices.Clone(d.Structs), d.Body) {
		for _, v := range s.Defaults {
			usesMath = usesMath || slices.Contains([]string{"nan", "inf", "-inf", "-0"}, v.Value.Kind)
		}
	}
	return usesBinary, usesMath
}

// decodesInline reports whether the code for decoding contains inline code for
// a fixed-width field that matches.
func (d *messageData) decodesInline(is func(scalar) bool) bool {
	var readsInline func(*step) bool
	readsInline = func(st *step) bool {
		switch {
		case st.Run != nil && !st.Run.ReadsEach():
			return slices.ContainsFunc(st.Run.Fields, is)
		case st.Array != nil:
			return slices.ContainsFunc(st.Array.Loops, func(l loop) bool { return l.Body != nil && anyStep(l.Body.Decode, readsInline) })
		}
		return false
	}
	return slices.ContainsFunc(append(slices.Clone(d.Structs), d.Body), func(s *structData) bool {
		return slices.ContainsFunc(s.Functions, func(f functionData) bool {
			return f.Body != nil && anyStep(f.Body.Decode, readsInline)
		})
	})
}
