package legacy

import (
	"fmt"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi/internal/shared/apis"
	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// NewForm converts the legacy fields of m, which was decoded in the given version, in place.
func NewForm(m kwire.Message, version int16) {
	if c := conversionFor(m, version); c.fromLegacy != nil {
		c.fromLegacy(byname.Body(m), byname.Field(m, c.list))
	}
}

// OldForm returns m, or a copy that uses the legacy fields of the version. It reports values that do not fit.
func OldForm(m kwire.Message, version int16) (kwire.Message, error) {
	old, err := toLegacyFields(m, version)
	if err != nil {
		return old, err
	}
	return withGroupErrorInPartitions(old, version), nil
}

// toLegacyFields applies the conversion that m needs in a version, if any.
func toLegacyFields(m kwire.Message, version int16) (kwire.Message, error) {
	c := conversionFor(m, version)
	if c.toLegacy == nil {
		return m, nil
	}

	replacesList := formOf(m).listFrom() > 0
	list := byname.Field(m, c.list)
	var old kwire.Message
	switch {
	case !replacesList:
		old = kreflect.Clone(m)
	case list.Len() == 0:
		return m, nil // the caller uses the legacy fields
	default:
		old = byname.ShallowCopy(m)
		byname.Field(old, c.list).SetZero()
	}

	if !c.toLegacy(byname.Body(old), list) {
		return m, &kwire.Error{
			Message: m.Info().Name,
			Version: version,
			Path:    c.list,
			Offset:  -1,
			Err:     kwire.ErrFieldNotInVersion,
			Detail:  fmt.Sprintf("these elements need version %d", formOf(m).before),
		}
	}
	return old, nil
}

// conversionFor returns the conversion that m needs in a version. It is the zero
// value if the package of m has only legacy versions or only current ones.
func conversionFor(m kwire.Message, version int16) conversion {
	info := m.Info()
	key := kafka.Key(info.APIKey)
	form := formByKey(key)
	if form == nil || version >= form.before || !apis.BelongsTo(m, key) { // the slow test comes last
		return conversion{}
	}

	c := form.response
	if info.Kind == kwire.KindRequest {
		c = form.request
	}
	if version < info.Lowest || info.Highest < form.before || !byname.Field(m, c.list).IsValid() {
		return conversion{}
	}
	return c
}
