package kapi_test

import "testing"

func TestPackagesOfMessages(t *testing.T) {
	withPrunedPackages(t, map[string]func(*testing.T){
		"Forms":                TestForms,
		"OldFormLosesNothing":  TestOldFormLosesNothing,
		"Pick":                 TestPick,
		"PickRefusesNewValues": TestPickRefusesNewValues,
		"Addresses":            TestAddresses,
		"Embedded":             TestEmbedded,
		"LogShowsEmbedded":     TestLogShowsEmbedded,
	})
}
