// Addall builds every version of every request and response with the constructor and
// kwire.Add, and encodes it. TestAddEncodesInEveryVersion supplies registerAll.
package main

import (
	"fmt"
	"log"
	"reflect"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// adders holds an instance of kwire.Add for each element type, because reflection cannot create one.
var adders = map[reflect.Type]func(list any) any{}

func register[E any]() {
	adders[reflect.TypeFor[[]E]()] = func(list any) any { return kwire.Add(list.(*[]E)) }
}

func main() {
	registerAll()
	versions := 0
	for _, key := range kafka.Keys() {
		info, found := kafka.RequestInfo(key)
		for version := info.Lowest; found && version <= info.Highest; version++ {
			for _, kind := range []string{"Request", "Response"} {
				check(key.String()+kind, version)
				versions++
			}
		}
	}
	fmt.Println(versions)
}

func check(name string, version int16) {
	m := kafka.NewMessage(name)
	facts, err := kreflect.Of(m)
	if err != nil {
		log.Fatal(err)
	}
	addElements(facts.Body, reflect.ValueOf(m).Elem(), version)

	body, err := m.Encode(nil, version)
	if err != nil {
		fmt.Println(err)
		return
	}

	decoded := kafka.NewMessage(name)
	if err := decoded.Decode(body, version); err != nil || !kreflect.Equal(m, decoded, version) {
		fmt.Printf("%s v%d: decoded %+v, %v, want %+v\n", name, version, decoded, err, m)
	}
}

// addElements adds one element to each array of structs that the version has, at any depth.
func addElements(s *kreflect.Struct, v reflect.Value, version int16) {
	for _, f := range s.Fields {
		if f.Struct == nil || !f.Versions.Contains(version) {
			continue
		}
		inner := v.FieldByName(f.GoName)
		switch {
		case f.Array:
			inner = reflect.ValueOf(adders[inner.Type()](inner.Addr().Interface()))
		case inner.Kind() == reflect.Pointer:
			inner.Set(reflect.New(inner.Type().Elem()))
			inner.Interface().(interface{ SetDefaults() }).SetDefaults()
		}
		addElements(f.Struct, reflect.Indirect(inner), version)
	}
}
