// Package names walks the topics, groups and transactional IDs in a message, and replaces or removes them.
// It also finds the topics in the data of a group's members. It works on messages and frames alone, and has no opinion on any name.
package names

import (
	"errors"
	"fmt"
	"reflect"
	"slices"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/text/schemafacts"
	"github.com/kgen-go/kgen/kapi/internal/shared/apis"
	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kapi/internal/shared/legacy"
	"github.com/kgen-go/kgen/kenum"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// A Func returns the replacement for a name, or false to remove the list element that has it.
type Func func(kind kreflect.Entity, name string) (renamed string, keep bool)

// A renamer replaces or removes the names in messages.
type renamer struct {
	version int16
	rename  Func
	keyKind kreflect.Entity // of the keys in FindCoordinator
}

var coordinatorKinds = map[kenum.CoordinatorType]kreflect.Entity{
	kenum.CoordinatorTypeGroup:       kreflect.GroupID,
	kenum.CoordinatorTypeTransaction: kreflect.TransactionalID,
}

// resourceKinds covers both ACLs and configurations, which share only the number for topics.
var resourceKinds = map[int64]kreflect.Entity{
	schemafacts.TopicResourceType:            kreflect.TopicName,
	int64(kenum.ResourceTypeGroup):           kreflect.GroupID,
	int64(kenum.ResourceTypeTransactionalId): kreflect.TransactionalID,
	int64(kenum.ConfigResourceTypeGroup):     kreflect.GroupID,
}

// CoordinatedKind returns the kind of the keys in a FindCoordinator request, or "" if they are not names.
func CoordinatedKind(req kwire.Message) kreflect.Entity {
	return coordinatorKinds[kenum.CoordinatorType(byname.Int(byname.Field(req, "KeyType")))]
}

// Rename returns a copy of m, which is req or its response, without the list elements whose names are not kept.
// The copy shares with m whatever has no names, such as records.
func Rename(m, req kwire.Message, version int16, rename Func) (kwire.Message, error) {
	r := renamer{version: version, rename: rename}
	if apis.BelongsTo(req, kafka.KeyFindCoordinator) {
		r.keyKind = CoordinatedKind(req)
	}

	m, err := legacy.OldForm(m, r.version) // so that the fields of the version are exactly those with names
	if err != nil {
		return nil, err
	}
	m = byname.ShallowCopy(m)
	if !r.message(m) {
		return nil, fmt.Errorf("%s has a name that can be neither kept nor removed", m.Info().Name)
	}
	legacy.NewForm(m, r.version)

	if !layoutOf(m).hasMembers || byname.String(byname.Field(req, "ProtocolType")).Or(consumerType) != consumerType {
		return m, nil
	}
	m = kreflect.Clone(m)
	for data := range MemberDataIn(m) {
		if failure := r.memberData(data, apis.BelongsTo(m, kafka.KeyJoinGroup)); failure != nil {
			err = fmt.Errorf("cannot check a member's topics: %w", failure) // kapi.Names still wants those of the others
		}
	}
	return m, err
}

// memberData renames the topics in a subscription or an assignment, which brokers read too.
//
// Old versions of SyncGroup do not say whether the data is a consumer's. So unless isConsumers is set, data that does
// not decode stays as it is. Other data keeps all its bytes but the names, so that the way back restores it.
// The exception is a negative length, which stands for null and becomes -1.
func (r renamer) memberData(data MemberData, isConsumers bool) error {
	if len(*data.Bytes) < 2 { // it names no topic
		return nil
	}
	m, version, rest, err := data.salvage()
	if err != nil && (isConsumers || errors.Is(err, kwire.ErrTooManyElements)) {
		return err
	} else if err != nil {
		return nil
	}

	isChanged, rename := false, r.rename
	r.version, r.rename = version, func(kind kreflect.Entity, name string) (string, bool) {
		renamed, keep := rename(kind, name)
		isChanged = isChanged || renamed != name || !keep
		return renamed, keep
	}
	if r.message(m); !isChanged {
		return nil
	}

	front, err := m.Encode(slices.Clone((*data.Bytes)[:2]), version)
	if err == nil {
		*data.Bytes = append(front, rest...)
	}
	return err
}

func (r *renamer) message(m kwire.Message) (keep bool) {
	l := layoutOf(m)
	return l.hasSchema && r.fields(byname.Body(m), l.places)
}

// fields renames within the struct v, which the caller has copied, and reports whether to keep it.
func (r *renamer) fields(v reflect.Value, places []place) (keep bool) {
	for i := range places {
		p := &places[i]
		kind := r.kindOf(p, v)
		if !p.Versions.Contains(r.version) || p.Struct == nil && kind == "" {
			continue
		}

		if value := v.FieldByIndex(p.path); p.Array {
			byname.DeleteFunc(value, func(elem reflect.Value) bool { return !r.value(elem, p, kind) })
		} else if !r.value(value, p, kind) {
			return false
		}
	}
	return true
}

// value is like fields for the value at a place, or for one of its elements.
func (r *renamer) value(v reflect.Value, p *place, kind kreflect.Entity) (keep bool) {
	switch {
	case p.Struct == nil:
		return r.text(v, kind)
	case v.Kind() == reflect.Pointer && v.IsNil():
		return true
	case v.Kind() == reflect.Pointer:
		v.Set(byname.CopyStruct(v))
		v = v.Elem()
	}
	return v.Kind() == reflect.Struct && r.fields(v, p.inner) // in anything else, nobody has looked for names
}

// kindOf returns the kind of the names at a place in v, or "" if they are of no kind that we know.
func (r *renamer) kindOf(p *place, v reflect.Value) kreflect.Entity {
	switch {
	case p.resourceType != nil:
		return resourceKinds[byname.Int(v.FieldByIndex(p.resourceType))]
	case p.isKey:
		return r.keyKind
	}
	return p.kind
}

func (r *renamer) text(v reflect.Value, kind kreflect.Entity) (keep bool) {
	if v.Kind() == reflect.String {
		renamed, keep := r.rename(kind, v.String())
		v.SetString(renamed)
		return keep
	}

	name, isNullString := reflect.TypeAssert[*kwire.NullString](v.Addr())
	if !isNullString || !name.Valid {
		return true
	}
	name.Value, keep = r.rename(kind, name.Value)
	return keep
}
