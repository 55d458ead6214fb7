package lists_test

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/conformance/internal/java"
	"github.com/kgen-go/kgen/kerror"
)

// Package kerror must have Kafka's error codes, with the same names and the
// same retriable ones.
func TestErrorCodes(t *testing.T) {
	out, err := java.Output(t.Context(), "256m", "SerdeTool", "errors")
	if err != nil {
		t.Fatal(err)
	}

	const entry = `"code": %d, "name": %q, "retriable": %v`
	ours := map[int]string{}
	for _, code := range kerror.Codes() {
		ours[int(code)] = fmt.Sprintf(entry, int(code), code.String(), code.Retriable())
	}

	for line := range strings.Lines(string(out)) {
		columns := strings.Fields(line)
		code := must(strconv.Atoi(columns[0]))
		if want := fmt.Sprintf(entry, code, columns[1], columns[2]); ours[code] != want {
			t.Errorf("Kafka has the error `%s`: put it in kerror/codes.json, then run make generate", want)
		}
		delete(ours, code)
	}

	for _, extra := range ours {
		t.Errorf("kerror/codes.json has `%s`, but Kafka has no such code: keep it if it is released, and exempt it here", extra)
	}
}
