package split

import (
	"reflect"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// A Response is one broker's response to a request that every broker has received.
type Response struct {
	Addr    string
	Message kwire.Message
}

// Concat concatenates the lists in the responses. The other fields come from the
// first response with an error code, or else from the first response. uniqueBy is the path of
// the field that identifies duplicates, if any.
func Concat(responses []Response, uniqueBy string) kwire.Message {
	if len(responses) == 0 {
		return nil
	}

	failed := slices.IndexFunc(responses, func(r Response) bool { return byname.IsSet(byname.Field(r.Message, "ErrorCode")) })
	base := responses[max(0, failed)]

	// The schema also names the fields of a message that the response only embeds.
	schema, _ := kreflect.Of(base.Message) // checking the response has already needed it
	for _, f := range schema.Body.Fields {
		list := byname.Field(base.Message, f.GoName)
		if list.Kind() != reflect.Slice {
			continue
		}

		seen := map[string]bool{base.Addr: true} // a test server can have several node IDs
		for _, r := range responses {
			if !seen[r.Addr] {
				seen[r.Addr] = true
				list.Set(reflect.AppendSlice(list, byname.Field(r.Message, f.GoName)))
			}
		}
		if listName, id, _ := strings.Cut(uniqueBy, "."); f.GoName == listName {
			removeDuplicates(list, id)
		}
	}
	return base.Message
}

// removeDuplicates keeps the first element with each ID. Two brokers list the same group
// or transaction while its coordinator moves.
func removeDuplicates(list reflect.Value, idField string) {
	seen := map[string]bool{}
	for i := range list.Len() {
		if id := byname.FieldOrSelf(list.Index(i), idField).String(); !seen[id] {
			list.Index(len(seen)).Set(list.Index(i))
			seen[id] = true
		}
	}
	list.SetLen(len(seen))
}
