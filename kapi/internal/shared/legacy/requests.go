package legacy

import (
	"reflect"

	"github.com/kgen-go/kgen/kapi/internal/shared/apis"
	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kwire"
)

// This file handles the legacy fields in the requests that programs pass to a client.

// CheckNull fails if req relies on a null in a legacy list, which current versions would drop.
func CheckNull(req kwire.Message, version int16) error {
	form := formOf(req)
	if form == nil || form.nullInLiteral == "" || version < form.before {
		return nil
	}
	list := byname.Field(req, form.nullInLiteral)
	if !list.IsValid() || !list.IsNil() || byname.IsSet(byname.Field(req, form.request.list)) {
		return nil
	}

	return &kwire.Error{
		Message: req.Info().Name,
		Version: version,
		Path:    form.nullInLiteral,
		Offset:  -1,
		Err:     kwire.ErrFieldNotInVersion,
		Detail:  "null requests all topics, but this version needs that in an element of " + form.request.list,
	}
}

// WithNamesListed returns req, or a copy whose current list also has the names in its
// legacy list, so that each of them is an item.
func WithNamesListed(req kwire.Message) kwire.Message {
	form := formOf(req)
	names := form.unlistedNames(req)
	if len(names) == 0 {
		return req
	}

	req = byname.ShallowCopy(req)
	byname.Field(req, form.replaced).SetZero()
	list := byname.Field(req, form.request.list)
	list.SetCap(list.Len()) // the array belongs to the caller
	for _, name := range names {
		byname.Assign(byname.Push(list, byname.NewElement(list)).FieldByName(apis.Of(req).Items.Request.Name), reflect.ValueOf(name))
	}
	return req
}

// IsNeeded reports whether only a legacy field of req names one of its items.
func IsNeeded(req kwire.Message) bool {
	form := formOf(req)
	if form.listFrom() == 0 || !byname.IsSet(byname.Field(req, form.replaced)) {
		return false
	}
	return !byname.IsSet(byname.Field(req, form.request.list)) || len(form.unlistedNames(req)) > 0
}

// AnswerInKind copies the only result of resp to its legacy fields if req used those.
// The list keeps it too, because a program that reads an emptied form would see no result and no error.
func AnswerInKind(req, resp kwire.Message) {
	form := formOf(req)
	if IsNeeded(req) && form.response.fromLegacy != nil {
		if results := byname.Field(resp, form.response.list); byname.Len(results) == 1 {
			unwrapResult(byname.Body(resp), results)
		}
	}
}
