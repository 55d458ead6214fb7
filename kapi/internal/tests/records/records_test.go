package records_test

import (
	"fmt"
	"strings"
	"testing"

	standin "github.com/kgen-go/kgen/kapi/internal/tests/records"
	"github.com/kgen-go/kgen/kwire/records"
)

// Readers copy the examples, which must then compile with the real package.
func TestSignaturesAreThoseOfRealPackage(t *testing.T) {
	var ours standin.Record
	var theirs records.Record
	for name, pair := range map[string][2]any{
		"Build":      {standin.Build, records.Build},
		"Iterate":    {standin.Iterate, records.Iterate},
		"Scan":       {standin.Scan, records.Scan},
		"Log.Append": {(*standin.Log).Append, (*records.Log).Append},
		"Offset":     {ours.Offset, theirs.Offset},
		"Timestamp":  {ours.Timestamp, theirs.Timestamp},
		"Key":        {ours.Key, theirs.Key},
		"Value":      {ours.Value, theirs.Value},
	} {
		got, want := strings.ReplaceAll(fmt.Sprintf("%T", pair[0]), "kapi/internal/tests", "kwire"), fmt.Sprintf("%T", pair[1])
		if got != want {
			t.Errorf("%s is a %s, want %s", name, got, want)
		}
	}
}

func TestRealPackageReadsBatch(t *testing.T) {
	batch, err := standin.Build(nil, standin.Record{Value: []byte("a pear")})
	if err != nil {
		t.Fatal(err)
	}

	var got string
	for record, err := range records.Iterate(batch, nil) {
		got += fmt.Sprintf("%d %s %v;", record.Offset, record.Value, err)
	}

	if want := "0 a pear <nil>;"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
