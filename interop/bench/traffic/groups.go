package traffic

import (
	"reflect"
	"strings"

	"github.com/kgen-go/kgen/kwire"
)

// A Group is the part of the sample that one row of the published table covers.
type Group struct {
	Name string
	has  predicate
}

type predicate func(Frame, kwire.Message) bool

// Groups lists the rows of the table.
var Groups = []Group{
	{"all frames", func(Frame, kwire.Message) bool { return true }},
	{"Java", ofClient("Java")},
	{"librdkafka", ofClient("librdkafka")},
	{"franz-go", ofClient("franz-go")},
	{"sarama", ofClient("sarama")},
	{"Produce requests", ofType("ProduceRequest")},
	{"Produce responses", ofType("ProduceResponse")},
	{"Fetch requests", ofType("FetchRequest")},
	{"Fetch responses", ofType("FetchResponse")},
	{"at most one partition", func(_ Frame, m kwire.Message) bool { return partitions(reflect.ValueOf(m).Elem()) <= 1 }},
}

// ID returns the name of the group in benchmarks.
func (g Group) ID() string { return strings.ReplaceAll(g.Name, " ", "-") }

// Select returns the frames that are in the group.
func (g Group) Select(frames []Frame) ([]Frame, error) {
	var selected []Frame
	for _, f := range frames {
		m, err := f.decode()
		if err != nil {
			return nil, err
		}
		if g.has(f, m) {
			selected = append(selected, f)
		}
	}
	return selected, nil
}

func ofClient(name string) predicate {
	return func(f Frame, _ kwire.Message) bool { return f.Client == name }
}

func ofType(name string) predicate {
	return func(_ Frame, m kwire.Message) bool { return m.Info().Name == name }
}

// partitions counts the elements of all arrays in a struct that have names such as
// Partitions or PartitionData.
func partitions(v reflect.Value) (n int) {
	for field, list := range v.Fields() {
		if list.Kind() != reflect.Slice {
			continue
		}
		if strings.HasPrefix(field.Name, "Partition") {
			n += list.Len()
		} else if field.Type.Elem().Kind() == reflect.Struct {
			for i := range list.Len() {
				n += partitions(list.Index(i))
			}
		}
	}
	return n
}
