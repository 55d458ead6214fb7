package legacy

import (
	"reflect"
	"slices"

	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kenum"
)

// unwrapElement copies the fields of the list's only element to m.
func unwrapElement(m, list reflect.Value) bool { return unwrapExcept(m, list, "UnknownTags") }

// unwrapResult is like unwrapElement for a response. If m has an error of its own, it keeps
// the code and the message that explains it.
func unwrapResult(m, list reflect.Value) bool {
	code := byname.Int(m.FieldByName("ErrorCode"))
	if code == 0 || code == byname.Int(list.Index(0).FieldByName("ErrorCode")) {
		return unwrapElement(m, list)
	}
	return unwrapExcept(m, list, "UnknownTags", "ErrorCode", "ErrorMessage")
}

func unwrapExcept(m, list reflect.Value, kept ...string) bool {
	elem := list.Index(0)
	for _, f := range byname.Matches(elem.Type(), m.Type()) {
		if !slices.Contains(kept, f.Name) {
			byname.Assign(m.FieldByIndex(f.Other), elem.FieldByIndex(f.Own))
		}
	}
	return list.Len() == 1
}

// wrapElement moves fields of m to the only element of a new list.
func wrapElement(m, list reflect.Value) {
	elem := byname.NewElement(list)
	for _, f := range byname.Matches(elem.Type(), m.Type()) {
		if old := m.FieldByIndex(f.Other); f.Name != "UnknownTags" {
			byname.Assign(elem.FieldByIndex(f.Own), old)
			old.SetZero()
		}
	}
	list.Set(byname.ListOf(list, elem))
}

func wrapGroup(m, groups reflect.Value) {
	wrapElement(m, groups)
	toEmptyTopics(m, groups) // null is not the default, so current versions would reject it
}

func unwrapKey(m, keys reflect.Value) bool {
	m.FieldByName("Key").Set(keys.Index(0))
	return keys.Len() == 1
}

func wrapKey(m, keys reflect.Value) {
	key := m.FieldByName("Key")
	keys.Set(byname.ListOf(keys, key))
	key.SetZero()
}

func unwrapMember(m, members reflect.Value) bool {
	static := byname.String(members.Index(0).FieldByName("GroupInstanceId")).Valid
	return !static && unwrapElement(m, members)
}

func unwrapErrorCode(m, members reflect.Value) bool {
	if code := m.FieldByName("ErrorCode"); code.IsZero() {
		code.Set(members.Index(0).FieldByName("ErrorCode"))
	}
	return members.Len() == 1
}

func toTopicNames(m, topics reflect.Value) bool {
	names := byname.FieldPointer[[]string](m, "TopicNames")
	*names = slices.Clip(*names) // the array belongs to the caller
	listed := make(map[string]bool, len(*names))
	for _, name := range *names {
		listed[name] = true
	}

	for i := range topics.Len() {
		name := byname.String(topics.Index(i).FieldByName("Name"))
		if !name.Valid {
			return false
		}
		if !listed[name.Value] { // brokers reject duplicates
			*names = append(*names, name.Value)
		}
	}
	return true
}

func fromTopicNames(m, topics reflect.Value) {
	names := m.FieldByName("TopicNames")
	topics.Set(reflect.MakeSlice(topics.Type(), names.Len(), names.Len()))
	for i := range names.Len() {
		byname.Assign(topics.Index(i).FieldByName("Name"), names.Index(i))
	}
	names.SetZero()
}

func toEmptyTopics(m, _ reflect.Value) bool {
	if topics := m.FieldByName("Topics"); topics.IsNil() {
		topics.Set(reflect.MakeSlice(topics.Type(), 0, 0))
	}
	return true
}

func fromEmptyTopics(_, topics reflect.Value) {
	if topics.Len() == 0 {
		topics.SetZero()
	}
}

// toMaxNumOffsets requests one offset where a struct literal would request none.
func toMaxNumOffsets(m, _ reflect.Value) bool {
	byname.ForEach(m, "Topics.Partitions", func(p reflect.Value) {
		if n := p.FieldByName("MaxNumOffsets"); !byname.IsSet(n) {
			byname.SetInt(n, 1)
		}
	})
	return true
}

func toOldStyleOffsets(m, _ reflect.Value) bool {
	byname.ForEach(m, "Topics.Partitions", func(p reflect.Value) {
		offset := byname.Int(p.FieldByName("Offset"))
		found := offset >= 0 && !byname.IsSet(p.FieldByName("ErrorCode"))
		if old := byname.FieldPointer[[]int64](p, "OldStyleOffsets"); found && old != nil && len(*old) == 0 {
			*old = []int64{offset}
		}

		for _, name := range []string{"Offset", "Timestamp", "LeaderEpoch"} {
			byname.SetInt(p.FieldByName(name), -1)
		}
	})
	return true
}

func fromOldStyleOffsets(m, _ reflect.Value) {
	byname.ForEach(m, "Topics.Partitions", func(p reflect.Value) {
		if old := p.FieldByName("OldStyleOffsets"); byname.IsSet(old) {
			byname.SetInt(p.FieldByName("Offset"), old.Index(0).Int())
		}
	})
}

func toClientMetrics(m, _ reflect.Value) bool {
	types := byname.FieldPointer[[]int8](m, "ResourceTypes")
	*types = slices.DeleteFunc(*types, func(t int8) bool { return t == int8(kenum.ConfigResourceTypeClientMetrics) })
	return len(*types) == 0
}

func fromClientMetrics(_, types reflect.Value) {
	byname.Assign(types, reflect.ValueOf([]int8{int8(kenum.ConfigResourceTypeClientMetrics)}))
}

func toIsDefault(m, _ reflect.Value) bool {
	byname.ForEach(m, "Results.Configs", func(config reflect.Value) {
		source := kenum.ConfigSource(byname.Int(config.FieldByName("ConfigSource")))
		if old := config.FieldByName("IsDefault"); old.IsValid() && source == kenum.ConfigSourceDefaultConfig {
			old.SetBool(true)
		}
	})
	return true
}

// fromIsDefault infers the source of each value. Brokers that have only version 0
// predate dynamic broker configuration.
func fromIsDefault(m, _ reflect.Value) {
	byname.ForEach(m, "Results", func(result reflect.Value) {
		resource := kenum.ConfigResourceType(byname.Int(result.FieldByName("ResourceType")))
		byname.ForEach(result, "Configs", func(config reflect.Value) {
			source := config.FieldByName("ConfigSource")
			switch {
			case byname.IsSet(config.FieldByName("IsDefault")):
				byname.SetInt(source, int64(kenum.ConfigSourceDefaultConfig))
			case resource == kenum.ConfigResourceTypeTopic:
				byname.SetInt(source, int64(kenum.ConfigSourceDynamicTopicConfig))
			case resource == kenum.ConfigResourceTypeBroker:
				byname.SetInt(source, int64(kenum.ConfigSourceStaticBrokerConfig))
			}
		})
	})
}
