package apis

import (
	"reflect"

	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kenum"
)

// The functions below are the values of API.Repeatable. Each reports whether the change in a
// request is harmless to execute twice.

func always(reflect.Value) bool { return true }

// withoutDeletions excludes the credentials that a second attempt would not find.
func withoutDeletions(req reflect.Value) bool { return !byname.IsSet(req.FieldByName("Deletions")) }

// withoutCancellations excludes the reassignments that a second attempt would not find.
func withoutCancellations(req reflect.Value) bool {
	return byname.Every(req, "Topics.Partitions", func(p reflect.Value) bool {
		return byname.IsSet(p.FieldByName("Replicas"))
	})
}

// withoutAppends excludes the values that old brokers would append twice.
func withoutAppends(req reflect.Value) bool {
	return byname.Every(req, "Resources.Configs", func(config reflect.Value) bool {
		return byname.Int(config.FieldByName("ConfigOperation")) != int64(kenum.ConfigOperationAppend)
	})
}
