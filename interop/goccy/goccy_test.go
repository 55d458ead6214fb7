// Package goccy_test tests records with goccy/go-json, a replacement for encoding/json.
// That library nests an embedded struct that has a MarshalJSONTo method, and then reads it back as zero.
package goccy_test

import (
	"reflect"
	"testing"

	goccy "github.com/goccy/go-json"
	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/kwire/records"
)

type ByValue struct {
	Topic string
	records.Record
}

type ByPointer struct {
	Topic string
	*records.Record
}

type Twice struct{ ByValue }

func TestEmbeddedRecordSurvives(t *testing.T) {
	const want = `{"Topic":"orders","Offset":7,"Timestamp":0,"Key":"aw==","Value":null,"Headers":[{"Key":"h","Value":null}],"Attributes":1}`
	tombstone := records.Record{
		Offset:     7,
		Key:        []byte("k"),
		Headers:    []records.Header{{Key: "h"}},
		Attributes: records.Attributes(records.Gzip),
	}

	for name, value := range map[string]any{
		"by_value":   &ByValue{"orders", tombstone},
		"by_pointer": &ByPointer{"orders", &tombstone},
		"twice":      &Twice{ByValue{"orders", tombstone}},
	} {
		t.Run(name, func(t *testing.T) {
			text, err := goccy.Marshal(value)
			if string(text) != want {
				t.Errorf("got %s, %v; want %s", text, err, want)
			}

			got := reflect.New(reflect.TypeOf(value).Elem()).Interface()
			if err := goccy.Unmarshal(text, got); err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(value, got); diff != "" {
				t.Errorf("after %s (-want +got):\n%s", text, diff)
			}
		})
	}
}
