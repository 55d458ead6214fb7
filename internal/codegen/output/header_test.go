package output

import "testing"

func TestLicenseIsNotABuildConstraint(t *testing.T) {
	got := string(Below("Use the\n+build suffix.\ngo:build ignore", "a.go", nil))
	if want := "// Use the\n// + build suffix.\n// go:build ignore\n\n"; got != want {
		t.Errorf("Below() = %q, want %q", got, want)
	}
}

func TestByteOrderMarkIsIgnored(t *testing.T) {
	file := contents(1, "old")[0]
	dir := writeTree(t, map[string]string{file.Name: "\ufeff" + string(file.Content)})
	if plan := compare(t, dir, file); !plan.UpToDate() {
		t.Errorf("same content: actions = %v, want none", actions(plan))
	}
	if plan := compare(t, dir, contents(1, "new")...); plan.Count(Update) != 1 {
		t.Errorf("new content: actions = %v, want an update", actions(plan))
	}
}
