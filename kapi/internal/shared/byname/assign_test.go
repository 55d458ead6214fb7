package byname

import (
	"reflect"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/kwire"
)

func TestAssignMatchesFieldsByName(t *testing.T) {
	type level int8
	type oldPartition struct{ Index, Epoch int32 }
	type sameFields struct{ Index, Epoch int32 }
	type otherOrder struct{ Epoch, Index int32 }
	type oldTopic struct {
		Name, Rack      string
		Same, Reordered []oldPartition
		Leader          oldPartition
		Dropped         bool
		private         int
	}
	type topic struct {
		Added     int64
		Name      string
		Rack      kwire.NullString
		Same      []sameFields
		Reordered []otherOrder
		Leader    otherOrder
		private   int
	}
	partitions := []oldPartition{{1, 2}, {3, 4}}

	for name, test := range map[string]struct{ src, want any }{
		"nil":           {[]oldTopic(nil), []topic(nil)},
		"empty":         {[]oldTopic{}, []topic{}},
		"named_numbers": {[]int8{1, 2}, []level{1, 2}},
		"struct":        {oldPartition{1, 2}, otherOrder{2, 1}},
		"nested": {
			[]oldTopic{
				{Name: "a", Same: []oldPartition{}, Reordered: []oldPartition{}, private: 1},
				{Name: "b", Rack: "r", Same: partitions, Reordered: partitions, Leader: partitions[1]},
				{Name: "c", Dropped: true},
			},
			[]topic{
				{Name: "a", Rack: kwire.StringOf(""), Same: []sameFields{}, Reordered: []otherOrder{}, private: 0},
				{
					Name:      "b",
					Rack:      kwire.StringOf("r"),
					Same:      []sameFields{{1, 2}, {3, 4}},
					Reordered: []otherOrder{{2, 1}, {4, 3}},
					Leader:    otherOrder{4, 3},
				},
				{Name: "c", Rack: kwire.StringOf("")},
			},
		},
	} {
		t.Run(name, func(t *testing.T) {
			dst := reflect.New(reflect.TypeOf(test.want)).Elem()

			Assign(dst, reflect.ValueOf(test.src))

			if diff := cmp.Diff(test.want, dst.Interface(), cmp.AllowUnexported(topic{})); diff != "" {
				t.Errorf("the result (-want +got):\n%s", diff)
			}
		})
	}
}
