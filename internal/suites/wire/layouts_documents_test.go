package wire

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// checkDocuments compares the table of layouts with the documents in dir.
func checkDocuments(t *testing.T, dir string) {
	var table []string
	for _, l := range layouts {
		for _, leaf := range l.leaves {
			name := leaf.path[strings.LastIndexByte(leaf.path, '.')+1:]
			table = append(table, fmt.Sprintf("%04x %d %s %s %s",
				leaf.offset, leaf.length, name, leaf.kind, leaf.value))
		}
	}
	if len(table) == 0 {
		t.Fatal("the table is empty")
	}

	if diff := cmp.Diff(documentedLeaves(t, dir), table); diff != "" {
		t.Errorf("leaves (-documented +table):\n%s", diff)
	}
}

// treeNode matches a line of a document's tree: "+-- NAME TYPE = VALUE REMARK [0xOFFSET, LENGTHB]".
var treeNode = regexp.MustCompile(`\+-- (\w+) (\w+) = (\S+)([^\[]*)\[0x([0-9a-f]{4}), (\d+)B\]`)

// documentedLeaves returns "OFFSET LENGTH NAME TYPE VALUE" for each leaf of the documents in dir.
func documentedLeaves(t *testing.T, dir string) []string {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(dir, "*.txt"))
	if err != nil {
		t.Fatal(err)
	}

	var leaves []string
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}

		for _, match := range treeNode.FindAllStringSubmatch(string(text), -1) {
			name, kind, value, remark, offset, length := match[1], match[2], match[3], match[4], match[5], match[6]
			if isArray := strings.Contains(remark, "element"); !isArray {
				leaves = append(leaves, strings.Join([]string{offset, length, name, kind, value}, " "))
			}
		}
	}
	return leaves
}
