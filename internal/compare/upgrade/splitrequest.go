package upgrade

// This file compares the APIs that SplitRequest accepts. They include those that -only omits,
// so they can change while no declaration does, as after "kgen pull -only".

import (
	"fmt"
	"go/ast"
	"slices"
	"strconv"
	"strings"

	"github.com/kgen-go/kgen/internal/codegen/gogen"
	"github.com/kgen-go/kgen/internal/compare"
	"github.com/kgen-go/kgen/internal/kafkadata/releases"
	"github.com/kgen-go/kgen/internal/model"
)

// splitKeysOf returns the API keys that a generated SplitRequest has cases for, in order.
func splitKeysOf(f *ast.FuncDecl) []int16 {
	var keys []int16
	for node := range ast.Preorder(f) {
		clause, isCase := node.(*ast.CaseClause)
		if !isCase {
			continue
		}
		for _, value := range clause.List {
			if key, err := strconv.ParseInt(expr(value), 10, 16); err == nil {
				keys = append(keys, int16(key))
			}
		}
	}
	slices.Sort(keys)
	return keys
}

// compareSplitKeys returns the difference for the APIs that only the old SplitRequest accepts, if there are any.
func compareSplitKeys(from, to *Package) []compare.Difference {
	if len(to.splitKeys) == 0 {
		return nil // if the function is gone, that is a difference of its own
	}

	var lost []string
	for _, key := range from.splitKeys {
		if !slices.Contains(to.splitKeys, key) {
			lost = append(lost, from.describeKey(key))
		}
	}
	if len(lost) == 0 {
		return nil
	}

	old := from.locationOf(gogen.SplitRequest)
	old.Value = strings.Join(lost, ", ")
	return []compare.Difference{{
		Kind:     SplitAPIsRemoved,
		Class:    compare.Drops,
		API:      WholePackage,
		Message:  gogen.SplitRequest,
		Versions: model.None,
		Old:      old,
	}}
}

// describeKey returns a text such as "Metadata (key 3)". The code has no names for the APIs that
// it omits, so those are Kafka's if the package has one of Kafka's APIs, and otherwise unknown.
func (p *Package) describeKey(key int16) string {
	isKafka := false
	for _, m := range p.Set.Messages {
		if m.Type != model.Request {
			continue
		}
		if m.APIKey == key {
			return fmt.Sprintf("%s (key %d)", m.APIName(), key)
		}
		isKafka = isKafka || releases.Lookup(m.APIName(), m.APIKey) != nil
	}

	if name := latestKafkaName(key); isKafka && name != "" {
		return fmt.Sprintf("%s (key %d)", name, key)
	}
	return fmt.Sprint("key ", key)
}

// latestKafkaName returns the name of an API in the last release of Kafka that has it, or "".
func latestKafkaName(key int16) string {
	for release := range slices.Backward(releases.Names()) {
		for _, api := range releases.APIs() {
			if api.Key == key && !api.Ranges[release].Empty() {
				return api.Name
			}
		}
	}
	return ""
}
