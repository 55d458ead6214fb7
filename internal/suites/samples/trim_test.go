package samples_test

import (
	"testing"

	"github.com/kgen-go/kgen/internal/testing/generated"
)

// The schemas in testdata/trim have structs that are nullable only in some versions, with records
// in them. The test in that directory calls kreflect.Trim on the generated messages.
func TestTrimWithNullDefaults(t *testing.T) {
	if testing.Short() {
		t.Skip("starts the go command")
	}

	testInGeneratedPackage(t, "testdata/trim", "testdata/trim", generated.Flags{})
}
