package apis

import (
	"fmt"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
)

// RequestHeaderVersion returns the version of [kafka.RequestHeader] that encodes the
// header of req. Version 3 only adds a tagged field, so version 2 stands in for it and
// keeps that field in UnknownTags.
func RequestHeaderVersion(req kwire.Message, version int16) (int16, error) {
	info := req.Info()
	header := info.HeaderVersion(version)
	if header < 1 || header > 3 {
		return 0, fmt.Errorf("%s v%d uses request header v%d, but kapi supports only v1 to v3: %w",
			info.Name, version, header, kwire.ErrUnsupportedVersion)
	}
	return min(header, (*kafka.RequestHeader)(nil).Info().Highest), nil
}
