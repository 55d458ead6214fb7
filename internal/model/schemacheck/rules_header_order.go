package schemacheck

import (
	"slices"

	"github.com/kgen-go/kgen/internal/model"
)

// checkHeaderOrder reports the first field of a header that is not where the functions for frames read it.
func checkHeaderOrder(c *checker, m *messageSpec) {
	wanted := model.FrameFields(m.name.value)
	if !m.is(model.Header) || m.valid.Empty() || !hasFrameFields(m, wanted) {
		return // the package has no such functions
	}

	// Tagged fields follow all others, wherever the schema declares them.
	inline := slices.DeleteFunc(slices.Clone(m.body.fields), func(f *fieldSpec) bool {
		return f.onWire().Empty() || (!isFrameField(f, wanted) && f.tagged.Intersect(f.onWire()) == f.onWire())
	})

	for i, want := range wanted {
		switch f := inline[i]; {
		case !want.IsLeading:
			return
		case f.name.value != want.Name:
			c.report(f.namePos(), "%s precedes %s, which kgen finds by its position in a frame; move it further down", f, want.Name)
			return
		case f.everTagged() || f.onWire() != m.valid.Versions:
			c.report(f.namePos(), "%s must be in every version and not tagged, because kgen finds it by its position in a frame", f)
			return
		}
	}
}

// hasFrameFields reports whether the header m has all the wanted fields.
func hasFrameFields(m *messageSpec, wanted []model.FrameField) bool {
	for _, want := range wanted {
		matches := func(f *fieldSpec) bool {
			isUsable := !f.onWire().Empty() && (want.Kind != model.String || !f.nullable.Empty())
			return isUsable && f.name.value == want.Name && f.typ.kindOrArray() == want.Kind
		}
		if !slices.ContainsFunc(m.body.fields, matches) {
			return false
		}
	}
	return true
}

func isFrameField(f *fieldSpec, wanted []model.FrameField) bool {
	return slices.ContainsFunc(wanted, func(want model.FrameField) bool { return want.Name == f.name.value })
}
