package binding

import (
	"fmt"
	"reflect"
	"strings"
	"sync"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi/internal/shared/apis"
	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kapi/internal/shared/legacy"
	"github.com/kgen-go/kgen/kwire"
)

// This file matches the field names in this package's tables with the Go type of a message, once
// for each type. A package that was generated from another release may have renamed a field. Ask
// would read such a field as empty, and might send the request to the wrong broker.

// A Binding is what the client knows about the type of a request or response.
type Binding struct {
	Missing error // the type lacks a field that Ask needs
	rules   []boundRule
}

type boundRule struct {
	rule
	field boundField
}

var bindings sync.Map // bindingKey -> *binding

// Of returns the binding for the type of m.
func Of(m kwire.Message) *Binding {
	t, a := reflect.TypeOf(m), apis.Of(m)
	if !a.IsKafkas() {
		return &unbound
	}

	// A type that embeds the interface Message has no fields of its own, and can belong to any API.
	key := bindingKey{t, a}
	cached, found := bindings.Load(key)
	if !found {
		cached, _ = bindings.LoadOrStore(key, bind(m, a))
	}
	return cached.(*Binding)
}

type bindingKey struct {
	t reflect.Type
	a *apis.API
}

var unbound Binding

func bind(m kwire.Message, a *apis.API) *Binding {
	t, info := reflect.TypeOf(m), m.Info()
	b := new(Binding)
	needed := responseFields(m, a)
	if info.Kind == kwire.KindRequest {
		needed = requestFields(m, a)
		for _, r := range rules[kafka.Key(info.APIKey)] {
			if f, found := bindField(t, r.path); found {
				b.rules = append(b.rules, boundRule{rule: r, field: f})
			}
		}
	}

	for _, path := range needed {
		if _, found := bindField(t, path); !found {
			b.Missing = missingField(t, info, path)
			break
		}
	}
	return b
}

func missingField(t reflect.Type, info kwire.Info, path string) error {
	if t.Kind() != reflect.Pointer {
		return fmt.Errorf("%s cannot be routed because %s is not a pointer", info.Name, t)
	}
	return fmt.Errorf("%s cannot be routed because it has no field %s: "+
		"restore that name in the schema, or use Cluster.Broker and DoContext", info.Name, path)
}

// requestFields returns the paths of the fields that Ask needs in a request of the type of req.
func requestFields(req kwire.Message, a *apis.API) (paths []string) {
	t, info := reflect.TypeOf(req), req.Info()
	replaced, listFrom := legacy.ReplacedField(req)
	if listFrom > info.Lowest {
		paths = append(paths, replaced)
	}
	if a.Items != nil && listFrom <= info.Highest {
		paths = append(paths, a.Items.Request.Paths()...)
	}
	if a.Items == nil && a.Target == apis.GroupCoordinator {
		paths = append(paths, "GroupId")
	}
	if kafka.Key(info.APIKey) == kafka.KeyAddPartitionsToTxn && info.Lowest <= 3 {
		if _, hasOldName := bindField(t, "TransactionalId"); !hasOldName { // before Kafka 3.5
			paths = append(paths, "V3AndBelowTransactionalId")
		}
	}

	for _, f := range a.Reads {
		if f.Since <= info.Highest {
			paths = append(paths, f.Path)
		}
	}
	return paths
}

// responseFields is like requestFields for a response.
func responseFields(resp kwire.Message, a *apis.API) (paths []string) {
	if a.Items != nil && legacy.ListFrom(resp) <= resp.Info().Highest {
		paths = append(paths, a.Items.Response.Paths()...)
	}
	if a.UniqueBy != "" {
		paths = append(paths, a.UniqueBy)
	}
	if a.Paged {
		paths = append(paths, "NextCursor", "Topics.Name", "Topics.Partitions")
	}
	return paths
}

// A boundField locates a field, which may be inside lists. It has an element for each list,
// and one for the field.
type boundField []byname.Path

// bindField finds a path such as "Topics.Partitions.Offset" in the struct that t points to.
func bindField(t reflect.Type, path string) (bound boundField, found bool) {
	container := reflect.Pointer
	for name := range strings.SplitSeq(path, ".") {
		if t.Kind() != container || t.Elem().Kind() != reflect.Struct {
			return nil, false
		}
		f, found := t.Elem().FieldByName(name)
		if !found {
			return nil, false
		}
		bound, t, container = append(bound, f.Index), f.Type, reflect.Slice
	}
	return bound, true
}

// any reports whether the condition holds for the field anywhere in the struct v.
func (b boundField) any(v reflect.Value, holds condition) bool {
	f := v.FieldByIndex(b[0])
	if len(b) == 1 {
		return holds(f, v)
	}
	for i := range f.Len() {
		if b[1:].any(f.Index(i), holds) {
			return true
		}
	}
	return false
}

// update calls set for the field everywhere in the struct v. It first copies the lists that contain
// the field, which belong to the caller.
func (b boundField) update(v reflect.Value, set func(f, in reflect.Value)) {
	f := v.FieldByIndex(b[0])
	if len(b) == 1 {
		set(f, v)
		return
	}

	f.Set(reflect.AppendSlice(f.Slice3(0, 0, 0), f))
	for i := range f.Len() {
		b[1:].update(f.Index(i), set)
	}
}
