package byaddress

import (
	"reflect"
	"testing"

	"github.com/google/go-cmp/cmp"
)

type code int16

type partition struct {
	Index int32
	Code  code
	Epoch int64
}

func (p *partition) SetDefaults() { *p = partition{Epoch: -1} }

type topic struct {
	Name       struct{ Value string }
	Leader     *partition
	Partitions []partition
}

var (
	topicType     = TypeOf(reflect.TypeFor[topic]())
	partitionType = TypeOf(reflect.TypeFor[partition]())
	partitions, _ = FindList(topicType, 2)
	leader, _     = FindReference(topicType, 1)
)

func rowOf(t *topic) Row { return topicType.Target(t).At(0) }

func fits[T any](t *Type, index ...int) bool {
	f, fits := FindField[T](t, index...)
	return fits || f.Exists()
}

func isList(t *Type, index ...int) bool {
	_, fits := FindList(t, index...)
	return fits
}

func isReference(t *Type, index ...int) bool {
	_, fits := FindReference(t, index...)
	return fits
}

func TestOnlyFieldsThatFitAreFound(t *testing.T) {
	for name, test := range map[string]struct{ got, want bool }{
		"same_type":            {fits[int32](partitionType, 0), true},
		"same_integer":         {fits[int16](partitionType, 1), true},
		"nested":               {fits[string](topicType, 0, 0), true},
		"whole_value":          {fits[partition](partitionType), true},
		"list":                 {isList(topicType, 2), true},
		"wider_integer":        {fits[int64](partitionType, 0), false},
		"other_kind":           {fits[float64](partitionType, 2), false},
		"other_slice":          {fits[[]byte](topicType, 2), false},
		"through_pointer":      {fits[int32](topicType, 1, 0), false},
		"behind_the_last":      {fits[int32](partitionType, 3), false},
		"list_that_is_pointer": {isList(topicType, 1), false},
		"reference_to_one":     {isReference(topicType, 1), true},
		"reference_to_many":    {isReference(topicType, 2), true},
		"reference_in_place":   {isReference(topicType, 0), false},
		"missing_reference":    {isReference(topicType, 3), false},
		"missing_list":         {isList(topicType, 3), false},
	} {
		t.Run(name, func(t *testing.T) {
			if test.got != test.want {
				t.Errorf("found: %v, want %v", test.got, test.want)
			}
		})
	}
}

func TestMisusePanics(t *testing.T) {
	index, _ := FindField[int32](partitionType, 0)
	row := rowOf(&topic{Partitions: make([]partition, 2)})
	rows := partitions.In(row)

	for name, misuse := range map[string]func(){
		"field_of_other_struct":     func() { index.In(row) },
		"field_of_no_row":           func() { index.In(Row{}) },
		"column_of_other_struct":    func() { index.Of(topicType.Target(new(topic))) },
		"cell_behind_the_last":      func() { index.Of(rows).At(2) },
		"list_of_other_struct":      func() { partitions.In(rows.At(0)) },
		"value_of_other_type":       func() { topicType.Single(reflect.ValueOf(new(partition)).Elem()) },
		"pointer_to_other_type":     func() { topicType.Target(new(partition)) },
		"elements_of_other_type":    func() { partitions.Set(row, topicType.Single(row.Reflect())) },
		"reference_of_other_struct": func() { leader.ForEach(rows, func(Rows) {}) },
		"row_behind_the_last":       func() { rows.At(2) },
		"negative_row":              func() { rows.At(-1) },
		"cut_behind_the_last":       func() { rows.Cut(3) },
	} {
		t.Run(name, func(t *testing.T) {
			defer func() {
				if got := recover(); got != panicText {
					t.Errorf("the panic is %v, want %q", got, panicText)
				}
			}()
			misuse()
		})
	}
}

func TestListsThatShareAnAllocationGrowApart(t *testing.T) {
	var first, second, third topic
	index, _ := FindField[int32](partitionType, 0)

	all := partitions.Make(rowOf(&first), 3)
	all.SetDefaults()
	for i := range all.Len() {
		*index.Of(all).At(i) = int32(i)
	}
	head, rest := all.Cut(1)
	partitions.Set(rowOf(&first), head)
	partitions.Set(rowOf(&second), rest)
	partitions.Set(rowOf(&third), Rows{})
	first.Partitions = append(first.Partitions, partition{Index: 7})

	got := [][]partition{first.Partitions, second.Partitions, third.Partitions}
	want := [][]partition{{{Epoch: -1}, {Index: 7}}, {{Index: 1, Epoch: -1}, {Index: 2, Epoch: -1}}, {}}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("partitions (-want +got):\n%s", diff)
	}
}

func TestReferencesLeadToAllTargets(t *testing.T) {
	topics := []topic{
		{},
		{Leader: &partition{Index: 1}, Partitions: []partition{{Index: 9}}[:0]},
		{Partitions: []partition{{Index: 2}, {Index: 3}, {Index: 9}}[:2]},
		{Leader: &partition{Index: 4}, Partitions: []partition{{Index: 5}}},
	}
	listType := TypeOf(reflect.TypeOf(topics))
	list, _ := FindList(listType)
	followers, _ := FindReference(topicType, 2)
	index, _ := FindField[int32](partitionType, 0)

	var got [][]int32
	for _, ref := range []*Reference{leader, followers} {
		ref.ForEach(list.In(listType.Target(&topics).At(0)), func(targets Rows) {
			var indexes []int32
			for i := range targets.Len() {
				indexes = append(indexes, *index.In(targets.At(i)))
			}
			got = append(got, indexes)
		})
	}

	if diff := cmp.Diff([][]int32{{1}, {4}, {2, 3}, {5}}, got); diff != "" {
		t.Errorf("indexes (-want +got):\n%s", diff)
	}
}
