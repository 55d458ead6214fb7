package byname

import (
	"reflect"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
)

// A reading is what a table says about a Metadata response.
type reading struct {
	Controller int32
	Topics     []string
	Misfit     bool
}

func read(m kwire.Message) (r reading) {
	t := FindTable(reflect.TypeOf(m).Elem(), "Topics", "Partitions")
	controller, name := OfBody[int32](&t, "ControllerId"), OfTopics[string](&t, "Name")

	if id := controller.In(m); id != nil {
		r.Controller = *id
	}
	for names, i := name.Of(t.Topics.In(m)), 0; i < names.Len(); i++ {
		r.Topics = append(r.Topics, *names.At(i))
	}
	r.Misfit = t.Misfit != nil
	return r
}

func TestTableReadsAnyEmbedding(t *testing.T) {
	type (
		response = kafka.MetadataResponse
		byValue  struct {
			_ int64
			response
		}
		byPointer struct {
			_ int64
			*response
		}
		twice       struct{ *byPointer }
		shadowsList struct {
			response
			Topics int
		}
		shadowsNumber struct {
			response
			ControllerId string
		}
	)
	m := response{ControllerId: 7, Topics: []kafka.MetadataResponseTopic{{Name: kwire.StringOf("a")}, {}}}
	whole := reading{Controller: 7, Topics: []string{"a", ""}}

	for name, test := range map[string]struct {
		message kwire.Message
		want    reading
	}{
		"message":         {&m, whole},
		"by_value":        {&byValue{response: m}, whole},
		"by_pointer":      {&byPointer{response: &m}, whole},
		"twice":           {&twice{&byPointer{response: &m}}, whole},
		"nil":             {(*response)(nil), reading{}},
		"nil_wrapper":     {(*byPointer)(nil), reading{}},
		"embeds_nil":      {new(twice), reading{}},
		"other_message":   {new(kafka.HeartbeatResponse), reading{}},
		"shadowed_list":   {&shadowsList{response: m}, reading{Controller: 7}},
		"shadowed_number": {&shadowsNumber{response: m}, reading{Topics: whole.Topics, Misfit: true}},
	} {
		t.Run(name, func(t *testing.T) {
			if diff := cmp.Diff(test.want, read(test.message)); diff != "" {
				t.Errorf("reading (-want +got):\n%s", diff)
			}
		})
	}
}
