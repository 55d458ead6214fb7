package limits

import (
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"reflect"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/internal/testing/alloc"
	"github.com/kgen-go/kgen/internal/testing/jsonfixtures/snake"
	"github.com/kgen-go/kgen/internal/testing/messages"
)

// jsonReader names the reader that -json generates.
const jsonReader = "`UnmarshalJSON`, from `-json`"

// Valid JSON must cost no more than the invalid input that TestMemory measures.
func TestMemoryOfValidJSON(t *testing.T) {
	if alloc.Race {
		t.Skip("the race detector allocates, too")
	}
	stated := offPage[jsonReader]

	for name, test := range map[string]struct {
		message json.Unmarshaler
		input   func(testing.TB) []byte
	}{
		"largest structs": {new(snake.StreamsGroupDescribeResponse), text(`{"groups":[{"members":[`, "{},", `{}]}]}`)},
		"numbers":         {new(snake.Batch), text(`{"job_ids":[`, "0,", `0]}`)},
		"strings":         {new(snake.Batch), text(`{"hosts":[`, `"",`, `""]}`)},
		"bytes":           {new(snake.Batch), text(`{"chunks":[`, `"",`, `""]}`)},
	} {
		t.Run(name, func(t *testing.T) {
			input := test.input(t)

			var err error
			perByte := float64(alloc.Bytes(func() { err = test.message.UnmarshalJSON(input) })) / float64(len(input))

			t.Logf("%.1f bytes allocated for each byte", perByte)
			if err != nil || perByte > float64(stated) {
				t.Errorf("got %.1f bytes for each byte and error %v, but %d are stated", perByte, err, stated)
			}
		})
	}
}

func shuffledJSONTags(testing.TB) []byte {
	input := []byte(`{"unknown_tags":"`)
	for _, number := range rand.New(rand.NewPCG(1, 2)).Perm(40_000) {
		input = fmt.Appendf(input, "%d= ", number)
	}
	return append(input, `"}`...)
}

// The stated figure is measured with one message, so no other may have larger elements.
func TestJSONCostCoversEveryMessage(t *testing.T) {
	all, err := messages.Schemas()
	if err != nil {
		t.Fatal(err)
	}
	limit := offPage[jsonReader] * len("0,")

	for _, m := range all {
		if size := largestElement(reflect.TypeOf(messages.New(m.Name))); size > limit {
			t.Errorf("%s has elements of %d bytes, want at most %d", m.Name, size, limit)
		}
	}
}

// largestElement returns the size of the largest list element within a type.
func largestElement(t reflect.Type) (size int) {
	switch t.Kind() {
	case reflect.Slice:
		size = max(int(t.Elem().Size()), largestElement(t.Elem()))
	case reflect.Pointer:
		size = largestElement(t.Elem())
	case reflect.Struct:
		for _, field := range reflect.VisibleFields(t) {
			if field.IsExported() {
				size = max(size, largestElement(field.Type))
			}
		}
	}
	return size
}

// The reader stops at the first level that is too deep, even in a value that it skips.
func TestDeeplyNestedJSON(t *testing.T) {
	const maxDepth = 10_000
	read := func(depth int) error {
		input := `{"new":` + strings.Repeat("[", depth-1) + strings.Repeat("]", depth-1) + "}"
		return new(snake.Batch).UnmarshalJSONLenient([]byte(input))
	}

	if err := read(maxDepth); err != nil {
		t.Errorf("%d levels: %v", maxDepth, err)
	}
	for _, depth := range []int{maxDepth + 1, 100 * maxDepth} {
		var syntaxErr *json.SyntaxError
		if err := read(depth); !errors.As(err, &syntaxErr) || syntaxErr.Offset > 2*maxDepth {
			t.Errorf("%d levels: got error %v, want a SyntaxError near offset %d", depth, err, maxDepth)
		}
	}
}
