package names

import (
	"reflect"
	"slices"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/byaddress"
	"github.com/kgen-go/kgen/internal/text/schemafacts"
	"github.com/kgen-go/kgen/kapi/internal/shared/apis"
	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// A layout says where one type of message has names. That of an OffsetCommit request has the places
//
//	GroupId
//	Topics, with the inner place Name
type layout struct {
	hasSchema  bool
	hasMembers bool // whose data has more names
	places     []place
}

// A place is a field that holds names, or structs with names.
type place struct {
	*kreflect.Field
	path  byname.Path
	inner []place

	// The first of these that is set decides the kind of the names.
	resourceType byname.Path // of a field in the same struct
	isKey        bool        // of a coordinator
	kind         kreflect.Entity
}

var layouts byaddress.Cache[*layout]

func layoutOf(m kwire.Message) *layout {
	if known, found := layouts.Load(m); found {
		return known
	}

	schema, err := kreflect.Of(m)
	if err != nil {
		return &layout{}
	}
	return layouts.Add(m, &layout{
		hasSchema:  true,
		hasMembers: mayHaveMemberData(m),
		places:     findPlaces(reflect.TypeOf(m), schema.Body, apis.BelongsTo(m, kafka.KeyFindCoordinator)),
	})
}

// findPlaces returns the places in the structs s that a value of type t holds. The schemas do not mark a coordinator's keys.
func findPlaces(t reflect.Type, s *kreflect.Struct, hasKeys bool) (places []place) {
	for t.Kind() == reflect.Slice || t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	if t.Kind() != reflect.Struct { // a struct that embeds a message has shadowed its field
		return nil
	}

	for _, f := range s.Fields {
		goField, exists := t.FieldByName(f.GoName)
		if !exists || !leadsToNames(f, hasKeys) {
			continue
		}

		p := place{Field: f, path: goField.Index}
		switch typeField, isResource := resourceTypeField(f); {
		case f.Struct != nil:
			p.inner = findPlaces(goField.Type, f.Struct, hasKeys)
		case isResource && markedKind(f) == "": // a fork's resource types need not be Kafka's
			p.resourceType = byname.PathOf(t, typeField)
		default:
			p.isKey, p.kind = isCoordinatorKey(f), markedKind(f)
		}
		places = append(places, p)
	}
	return places
}

func leadsToNames(f *kreflect.Field, hasKeys bool) bool {
	if f.Struct != nil {
		return slices.ContainsFunc(f.Struct.Fields, func(inner *kreflect.Field) bool { return leadsToNames(inner, hasKeys) })
	}
	_, isResource := resourceTypeField(f)
	isName := markedKind(f) != "" || hasKeys && isCoordinatorKey(f) || isResource
	return f.Kind == kreflect.String && isName
}

// resourceTypeField also accepts a list of names, such as a fork's ResourceNameList beside ResourceTypeList.
func resourceTypeField(f *kreflect.Field) (name string, isResource bool) {
	return schemafacts.ResourceTypeField(f.GoName, f.Kind.String())
}

// Kinds are the kinds of name that this package finds.
var Kinds = [...]kreflect.Entity{kreflect.TopicName, kreflect.GroupID, kreflect.TransactionalID}

// markedKind returns the kind of name that a field always holds, or "".
func markedKind(f *kreflect.Field) kreflect.Entity {
	switch {
	case slices.Contains(Kinds[:], f.Entity):
		return f.Entity
	case f.Name == "GroupId": // the requests for the state of share groups lack the mark
		return kreflect.GroupID
	}
	return ""
}

func isCoordinatorKey(f *kreflect.Field) bool {
	return f.Entity == "" && (f.Name == "Key" || f.Name == "CoordinatorKeys")
}
