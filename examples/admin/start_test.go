package main

import (
	"strings"
	"testing"

	"github.com/kgen-go/kgen/internal/testing/offsetlog"
	"github.com/kgen-go/kgen/kapi"
)

func TestOffsetsStartAtFirstRecord(t *testing.T) {
	const start = 5 // all earlier records have expired
	addr := offsetlog.Serve(t, start, offsetlog.Commit(t, start, "survivor"))

	var out strings.Builder
	err := run(t.Context(), &out, kapi.Config{}, []string{addr, "offsets"})

	if err != nil || !strings.Contains(out.String(), "survivor") {
		t.Errorf("run() = %v with the output %q, want the commit of the group survivor", err, &out)
	}
}
