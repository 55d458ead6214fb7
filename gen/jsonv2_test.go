package gen_test

import (
	"bytes"
	jsonv1 "encoding/json"
	"encoding/json/v2"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/model/schemacheck"
	"github.com/kgen-go/kgen/internal/testing/generated"
	"github.com/kgen-go/kgen/internal/testing/messages"
	"github.com/kgen-go/kgen/internal/testing/randomvalue"
	"github.com/kgen-go/kgen/internal/testing/values"
	"github.com/kgen-go/kgen/kwire"
)

var keepNull = json.FormatNilSliceAsNull(true)

// allTopics returns a request in which null and empty have opposite meanings.
func allTopics() *kafka.MetadataRequest {
	req := kafka.NewMetadataRequest()
	req.Topics = nil
	return req
}

func TestJSONv2RefusesToLoseNull(t *testing.T) {
	produce := kafka.NewProduceRequest()
	kwire.Add(&kwire.Add(&produce.TopicData).PartitionData)

	for name, test := range map[string]struct {
		value any
		where string
	}{
		"pointer":            {allTopics(), "MetadataRequest"},
		"value":              {*allTopics(), "MetadataRequest"},
		"in_map":             {map[string]kafka.MetadataRequest{"a": *allTopics()}, `"/a"`},
		"nested":             {produce, `"/TopicData/0/PartitionData/0"`},
		"second_of_two":      {kafka.FetchResponsePartitionData{AbortedTransactions: []kafka.FetchResponseAbortedTransaction{}}, "PartitionData"},
		"default_of_records": {kafka.FetchSnapshotResponsePartitionSnapshot{}, "PartitionSnapshot"},
	} {
		t.Run(name, func(t *testing.T) {
			text, err := json.Marshal(test.value)

			if err == nil || !strings.Contains(err.Error(), "json.FormatNilSliceAsNull(true)") || !strings.Contains(err.Error(), test.where) {
				t.Errorf("got %s, %v; want an error that names the option and %s", text, err, test.where)
			}
		})
	}
}

func TestJSONWritesWhatLosesNoNull(t *testing.T) {
	type job struct {
		ID int
		*kafka.MetadataRequest
	}
	v2 := func(v any) ([]byte, error) { return json.Marshal(v) }
	v2WithOption := func(v any) ([]byte, error) { return json.Marshal(v, keepNull) }

	for name, test := range map[string]struct {
		marshal func(any) ([]byte, error)
		value   any
		prefix  string
	}{
		"v2_empty":        {v2, kafka.NewMetadataRequest(), `{"Topics":[],`},
		"v2_not_nullable": {v2, kafka.DeleteGroupsRequest{}, `{"GroupsNames":[],`},
		"v2_option":       {v2WithOption, allTopics(), `{"Topics":null,`},
		"v1":              {jsonv1.Marshal, allTopics(), `{"Topics":null,`},
		"v1_embedded":     {jsonv1.Marshal, job{7, allTopics()}, `{"ID":7,"Topics":null,`},
		"v1_embedded_nil": {jsonv1.Marshal, job{ID: 7}, `{"ID":7}`},
		"v1_own_method":   {jsonv1.Marshal, summary{allTopics()}, `"all topics"`},
	} {
		t.Run(name, func(t *testing.T) {
			text, err := test.marshal(test.value)

			if err != nil || !strings.HasPrefix(string(text), test.prefix) {
				t.Errorf("got %s, %v; want %s...", text, err, test.prefix)
			}
		})
	}
}

// A summary inherits MarshalJSONTo, which package json prefers to MarshalJSON.
type summary struct{ *kafka.MetadataRequest }

func (summary) MarshalJSON() ([]byte, error) { return []byte(`"all topics"`), nil }

// A method that wrote the message would silently drop the other fields of such a struct.
func TestJSONv2RefusesEmbeddedMessage(t *testing.T) {
	job := struct {
		ID int
		*kafka.MetadataRequest
	}{7, allTopics()}

	if text, err := json.Marshal(job, keepNull); err == nil {
		t.Errorf("got %s, want an error", text)
	}
}

func TestJSONv2ChangesNoMessage(t *testing.T) {
	for _, pkg := range messages.Packages {
		_, set, err := generated.Load(pkg.Schemas, schemacheck.Options{})
		if err != nil {
			t.Fatal(err)
		}

		for _, schema := range set.Messages {
			random := rand.New(rand.NewPCG(uint64(schema.APIKey), 0))
			for version := schema.Valid.Low; version <= schema.Valid.High; version++ {
				sent := pkg.New(schema.Name)
				if err := values.Fill(sent, randomvalue.Message(random, schema, version)); err != nil {
					t.Fatal(err)
				}
				if err := survivesOrFails(sent, pkg.New(schema.Name), version); err != nil {
					t.Errorf("%s v%d: %v", schema.Name, version, err)
				}
			}
		}
	}
}

// survivesOrFails returns an error if the default options of json/v2 turn sent into a message with other bytes.
func survivesOrFails(sent, received kwire.Message, version int16) error {
	text, err := json.Marshal(sent)
	if err != nil {
		return nil // for a null, or for what JSON cannot hold, such as NaN
	}
	if err := json.Unmarshal(text, received); err != nil {
		return err
	}

	want, err := sent.Encode(nil, version)
	if err != nil {
		return err
	}
	if got, err := received.Encode(nil, version); err != nil || !bytes.Equal(got, want) {
		return fmt.Errorf("after %s, Encode returns %x, %v; want %x", text, got, err, want)
	}
	return nil
}
