package messages_test

import (
	"testing"

	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
)

func TestPackages(t *testing.T) {
	WithPrunedPackages(t, map[string]func(*testing.T){
		"Forms":                TestForms,
		"OldFormLosesNothing":  TestOldFormLosesNothing,
		"Pick":                 TestPick,
		"PickRefusesNewValues": TestPickRefusesNewValues,
		"Addresses":            TestAddresses,
		"Embedded":             TestEmbedded,
		"LogShowsEmbedded":     TestLogShowsEmbedded,
	})
}
