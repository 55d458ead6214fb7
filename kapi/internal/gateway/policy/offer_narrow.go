package policy

import (
	"reflect"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi/internal/shared/apis"
	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// An API is one that a gateway can serve.
type API struct {
	Key       kafka.Key
	Versions  apis.Range
	IsOwn     bool // the gateway serves it without the broker, as it does with Server.SASL
	IsPrivate bool // likewise, unless the broker lists it
}

// Narrow reduces a broker's response to ApiVersions to what the gateway can serve. A later version
// or API could have an address that the gateway does not see. resp can be from any generated package.
//
// It calls onShared with the broker's versions of each API that it narrows.
func Narrow(resp kwire.Message, ours []API, onShared func(key kafka.Key, broker apis.Range)) {
	theirs := versionsIn(resp)
	isComplete := kerror.Code(byname.Int(byname.Field(resp, "ErrorCode"))) == kerror.None

	list, hidesTransactions := byname.Field(resp, "ApiKeys"), false
	list.SetZero()
	for _, api := range ours {
		r := api.Versions
		if lastOld := apis.ByKey(api.Key).LastTxnV1; lastOld > 0 && r.Highest <= lastOld {
			hidesTransactions = true
		}

		broker, isListed := theirs[api.Key]
		needsNoBroker := api.IsOwn || !isListed && api.IsPrivate
		switch {
		case needsNoBroker && isComplete:
		case isListed:
			onShared(api.Key, broker)
			r = r.Common(broker)
		default:
			continue
		}
		if !r.Empty() {
			elem := byname.Push(list, reflect.Zero(list.Type().Elem()))
			byname.SetInt(elem.FieldByName("ApiKey"), int64(api.Key))
			byname.SetInt(elem.FieldByName("MinVersion"), int64(r.Lowest))
			byname.SetInt(elem.FieldByName("MaxVersion"), int64(r.Highest))
		}
	}

	if hidesTransactions { // or producers would rely on versions that they cannot send (KIP-890)
		hideFeature(resp, "transaction.version")
	}
}

func versionsIn(resp kwire.Message) map[kafka.Key]apis.Range {
	versions := map[kafka.Key]apis.Range{}
	byname.ForEach(byname.Body(resp), "ApiKeys", func(api reflect.Value) {
		number := func(name string) int16 { return int16(byname.Int(api.FieldByName(name))) }
		versions[kafka.Key(number("ApiKey"))] = apis.Range{Lowest: number("MinVersion"), Highest: number("MaxVersion")}
	})
	return versions
}

func hideFeature(resp kwire.Message, name string) {
	byname.DeleteFunc(byname.Field(resp, "FinalizedFeatures"), func(f reflect.Value) bool { return f.FieldByName("Name").String() == name })
}
