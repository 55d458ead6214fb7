package policy

import (
	"fmt"
	"reflect"
	"slices"

	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// CheckType returns an error if the type of m embeds a message and shadows one of its fields. A Call
// finds fields by their names, so it would not judge the one that is on the wire.
func CheckType(m kwire.Message) error {
	schema, err := kreflect.Of(m)
	if err != nil { // names.Rename refuses such a message
		return nil
	}
	fields := []string{"UnknownTags"}
	for _, f := range schema.Body.Fields {
		fields = append(fields, f.GoName)
	}

	body := reflect.TypeOf(m).Elem()
	for _, embedded := range reflect.VisibleFields(body) {
		t := embedded.Type
		if t.Kind() == reflect.Pointer {
			t = t.Elem()
		}
		if !embedded.Anonymous || t.Kind() != reflect.Struct || !reflect.PointerTo(t).Implements(reflect.TypeFor[kwire.Message]()) {
			continue
		}
		for _, name := range fields {
			if path := byname.PathOf(t, name); path != nil && !slices.Equal(byname.PathOf(body, name), slices.Concat(embedded.Index, path)) {
				return fmt.Errorf("request refused, because %T shadows the field %s of %v, "+
					"which Gateway.Allow and Gateway.Tenant then cannot check: rename your field", m, name, t)
			}
		}
	}
	return nil
}
