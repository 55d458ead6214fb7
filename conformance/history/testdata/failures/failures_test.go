package failures

import (
	"encoding/hex"
	"fmt"
	"maps"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/scratch/wire"
)

// expected lists the fields in which kreflect.ErrorResponse may differ from Kafka 3.9,
// with the reason.
var expected = map[string]string{
	"ErrorMessage":                        "in all APIs: the text repeats the code, and is not part of the protocol",
	"CreateDelegationToken.PrincipalType": "the server does not know who has asked",
	"CreateDelegationToken.PrincipalName": "the server does not know who has asked",
	"Fetch.Records":                       "empty instead of null, as in Kafka 4, because some clients reject null",
}

// regrouped lists the APIs for which Kafka collects the partitions in a hash table. That
// changes their order, merges duplicates and drops topics without partitions.
var regrouped = map[wire.Key]bool{wire.KeyProduce: true, wire.KeyOffsetFetch: true, wire.KeyWriteTxnMarkers: true}

// responses.txt has the output of FailureTool.
func TestErrorResponse(t *testing.T) {
	text, err := os.ReadFile("responses.txt")
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(text)) {
		var key wire.Key
		var version int16
		if _, err := fmt.Sscan(line, &key, &version); err != nil {
			t.Fatal(err)
		}
		words := strings.Split(strings.TrimSuffix(line, "\n"), " ")
		req, want := decode(t, key.String()+"Request", version, words[2]), decode(t, key.String()+"Response", version, words[3])
		got := kreflect.Clone(want)
		kreflect.ErrorResponse(got, req, version, kerror.UnsupportedVersion)
		if _, err := got.Encode(nil, version); err != nil {
			t.Error(err)
		}
		if regrouped[key] {
			if got, want := partitionsOf(got), partitionsOf(want); !maps.Equal(got, want) {
				t.Errorf("%s v%d: got partitions %v, want %v", key, version, got, want)
			}
			continue
		}
		for _, d := range kreflect.Diff(want, got, version) {
			if expected[d.Field.Name] == "" && expected[key.String()+"."+d.Field.Name] == "" {
				t.Errorf("%s v%d: %v", key, version, d)
			}
		}
	}
}

func decode(t *testing.T, name string, version int16, text string) kwire.Message {
	t.Helper()
	m := wire.NewMessage(name)
	data, err := hex.DecodeString(text)
	if err == nil {
		err = m.Decode(data, version)
	}
	if err != nil {
		t.Fatal(err)
	}
	return m
}

// partitionsOf returns the text of each innermost element of m, preceded by the other
// fields of the elements around it.
func partitionsOf(m kwire.Message) map[string]bool {
	all := map[string]bool{}
	var visit func(v reflect.Value, text string)
	visit = func(v reflect.Value, text string) {
		var nested reflect.Value
		for i := range v.NumField() {
			name := v.Type().Field(i).Name
			if slices.Contains([]string{"Responses", "PartitionResponses", "Markers", "Topics", "Partitions"}, name) {
				nested = v.Field(i)
			} else if f := v.Field(i); f.CanInt() || f.Kind() == reflect.String {
				text += fmt.Sprint(" ", name, "=", f)
			}
		}
		if !nested.IsValid() {
			all[text] = true
			return
		}
		for i := range nested.Len() {
			visit(nested.Index(i), text)
		}
	}
	visit(reflect.ValueOf(m).Elem(), "")
	return all
}
