package respond

import (
	"fmt"
	"reflect"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi/internal/shared/apis"
	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kwire"
)

// checkAPIVersions returns an error if resp responds to ApiVersions, and lacks a field that the server needs to hide versions.
func checkAPIVersions(resp kwire.Message) error {
	if !apis.BelongsTo(resp, kafka.KeyApiVersions) {
		return nil
	}

	body := reflect.TypeOf(resp).Elem()
	list, exists := byname.FindList(body, byname.PathOf(body, "ApiKeys"))
	if !exists {
		return fmt.Errorf("%v lacks Kafka's field ApiKeys", body)
	}
	for _, name := range []string{"ApiKey", "MinVersion", "MaxVersion"} {
		if field, exists := list.Elem().Reflect().FieldByName(name); !exists || !reflect.Zero(field.Type).CanInt() {
			return fmt.Errorf("%v lacks Kafka's field %s", body, name)
		}
	}
	return nil
}
