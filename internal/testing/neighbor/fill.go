package neighbor

import (
	"iter"
	"reflect"
	"strings"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

// Names has one name of each kind.
type Names struct{ Topic, Group, TransactionalID string }

// Of returns the name that suits a field, or "" if the field holds none.
func (n Names) Of(f *kreflect.Field) string {
	switch {
	case f.Kind != kreflect.String:
		return ""
	case f.Entity == kreflect.TopicName || strings.HasPrefix(f.GoName, "ResourceName"):
		return n.Topic
	case f.Entity == kreflect.GroupID || f.GoName == "Key" || f.GoName == "CoordinatorKeys":
		return n.Group
	case f.Entity == kreflect.TransactionalID:
		return n.TransactionalID
	}
	return ""
}

// A Slot is a field in one struct of a message.
type Slot struct {
	*kreflect.Field
	Path          string // without indexes, as in "Topics.Name"
	Value, Parent reflect.Value
}

// Slots iterates over the fields that m has in a version. It enters a struct or a list after it has yielded it.
func Slots(m kwire.Message, version int16) iter.Seq[Slot] {
	return func(yield func(Slot) bool) {
		eachSlot(reflect.ValueOf(m), must(kreflect.Of(m)).Body, "", version, yield)
	}
}

func eachSlot(v reflect.Value, s *kreflect.Struct, path string, version int16, yield func(Slot) bool) (more bool) {
	switch v = reflect.Indirect(v); v.Kind() {
	case reflect.Slice:
		for i := range v.Len() {
			if !eachSlot(v.Index(i), s, path, version, yield) {
				return false
			}
		}
	case reflect.Struct:
		for _, f := range s.Fields {
			if !f.Versions.Contains(version) {
				continue
			}
			slot := Slot{Field: f, Path: path + f.GoName, Value: v.FieldByName(f.GoName), Parent: v}
			if !yield(slot) || f.Struct != nil && !eachSlot(slot.Value, f.Struct, slot.Path+".", version, yield) {
				return false
			}
		}
	}
	return true
}

// SetText makes text the only value of a field with strings.
func (s Slot) SetText(text string) {
	switch p := s.Value.Addr().Interface().(type) {
	case *string:
		*p = text
	case *kwire.NullString:
		*p = kwire.StringOf(text)
	case *[]string:
		*p = []string{text}
	}
}

// Texts returns the strings in a field.
func (s Slot) Texts() []string {
	switch p := s.Value.Addr().Interface().(type) {
	case *string:
		return []string{*p}
	case *kwire.NullString:
		if p.Valid {
			return []string{p.Value}
		}
	case *[]string:
		return *p
	}
	return nil
}

// Fill gives each list in m one element, and sets the names and whatever else a broker needs to act on them.
func Fill(m kwire.Message, version int16, names Names) kwire.Message {
	for s := range Slots(m, version) {
		switch {
		case s.Struct != nil:
			grow(s.Value)
		case names.Of(s.Field) != "":
			s.SetText(names.Of(s.Field))
		case s.GoName == "ProtocolType":
			s.SetText("consumer")
		case s.Kind == kreflect.Records:
			s.Value.SetBytes(must(records.Build(nil, records.Record{Value: []byte("value")})))
		case s.Array && s.Kind == kreflect.Int32 && strings.HasPrefix(s.GoName, "Partition"):
			s.Value.Set(reflect.MakeSlice(s.Value.Type(), 1, 1))
		case !s.Array && s.Value.CanInt() && numbers[s.GoName] != 0:
			s.Value.SetInt(numbers[s.GoName])
		}
	}
	SetMemberTopics(m, names.Topic)
	return m
}

var numbers = map[string]int64{
	"Acks":                 1,
	"ResourceType":         2, // topic
	"ResourceTypeFilter":   2,
	"PartitionMaxBytes":    1 << 20,
	"TimeoutMs":            5000,
	"TransactionTimeoutMs": 60_000,
}

// grow gives a list one element, or a pointer its struct.
func grow(v reflect.Value) {
	switch v.Kind() {
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		v = v.Index(0)
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		v = v.Elem()
	}
	v.Addr().Interface().(interface{ SetDefaults() }).SetDefaults()
}

// SetMemberTopics makes each subscription and assignment in m list the topics, and reports whether m has any.
func SetMemberTopics(m kwire.Message, topics ...string) (found bool) {
	for data := range kapi.Embedded(m) {
		*data.Bytes = []byte("\x00\x00" + "\x00\x00\x00\x00" + "\xff\xff\xff\xff") // empty in both formats
		inner, _, _ := data.Decode()
		switch inner := inner.(type) {
		case *kafka.ConsumerProtocolSubscription:
			inner.Topics = topics
		case *kafka.ConsumerProtocolAssignment:
			for _, topic := range topics {
				kwire.Add(&inner.AssignedPartitions).Topic = topic
			}
		}
		*data.Bytes, found = must(kwire.AppendVersioned(nil, inner, 0)), true
	}
	return found
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}
