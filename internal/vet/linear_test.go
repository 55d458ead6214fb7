package vet

import (
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
)

// longFunctions has the bodies of functions that the stale and reader rules must check in linear time.
// Each repeats a statement, in which # stands for the number of the repetition.
var longFunctions = []struct{ start, repeated, end string }{
	{repeated: "t# := req.Topics[#]; use(t#.Name)"},
	{repeated: `t# := req.Topics[#]; t#.Name = ""`},
	{repeated: "t# := req.Topics[#]; kwire.Add(&t#.Partitions)"},
	{repeated: `t# := byName["#"]; t#.Name += "."; byName["#"] = t#`},
	{repeated: `for _, t := range req.Topics { t.Name = "#" }`},
	{start: "t := req.Topics[0]", repeated: `t.Name = t.Name + "#"`},
	{repeated: `t# := kwire.Add(&req.Topics); kwire.Add(&req.Topics); t#.Name = ""`},
	{start: "t := kwire.Add(&req.Topics)", repeated: `t = kwire.Add(&req.Topics); t.Name = "#"`},
	{
		start:    "for _, name := range names {",
		repeated: "if pointers[name] == nil { pointers[name] = kwire.Add(&req.Topics) }; kwire.Add(&pointers[name].Partitions)",
		end:      "}",
	},
	{start: "for {", repeated: "r# := cluster.Reader(names[0], #); r#.Fetch(nil, offset)", end: "}"},
	{start: "var r *kapi.Reader; for {", repeated: "r = cluster.Reader(names[0], #); r.Fetch(nil, offset)", end: "}"},
	{start: "var p int32; for {", repeated: "for p = range 9 { cluster.Reader(names[#], p).Fetch(nil, offset) }", end: "}"},
}

const longFunctionsHeader = `package p

import (
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kwire"
)

var (
	cluster  *kapi.Cluster
	offset   int64
	names    []string
	byName   map[string]kafka.DeleteRecordsRequestTopic
	pointers map[string]*kafka.DeleteRecordsRequestTopic
)

func use(string) {}
`

var repetitions = flag.Int("repetitions", 0, "make TestWorkIsLinear only check functions of this length")

// The test counts work instead of measuring time. It runs itself with coverage counters, on
// functions of two lengths. Twice the length must not make any block run four times as often.
func TestWorkIsLinear(t *testing.T) {
	if *repetitions > 0 {
		checkLongFunctions(t, *repetitions)
		return
	}
	if testing.Short() {
		t.Skip("builds a program")
	}
	if _, err := exec.LookPath("go"); err != nil {
		t.Skip("needs the go command")
	}

	program := filepath.Join(t.TempDir(), "vet.exe")
	build := exec.Command("go", "test", "-c", "-vet=off", "-covermode=count", "-o", program)
	if out, err := build.CombinedOutput(); err != nil {
		t.Fatalf("%s: %v\n%s", build, err, out)
	}

	const n = 100
	short, long := countBlocks(t, program, n), countBlocks(t, program, 2*n)

	for block, count := range long {
		if count > n*n && count > 3*short[block] {
			t.Errorf("%s runs %d times for %d repetitions, but %d times for %d", block, short[block], n, count, 2*n)
		}
	}
}

func checkLongFunctions(t *testing.T, n int) {
	var source strings.Builder
	source.WriteString(longFunctionsHeader)
	for _, f := range longFunctions {
		source.WriteString("func _(req *kafka.DeleteRecordsRequest) {\n" + f.start + "\n")
		for i := range n {
			source.WriteString(strings.ReplaceAll(f.repeated, "#", strconv.Itoa(i)) + "\n")
		}
		source.WriteString(f.end + "}\n")
	}

	path := filepath.Join(t.TempDir(), "p.go")
	if err := os.WriteFile(path, []byte(source.String()), 0o666); err != nil {
		t.Fatal(err)
	}

	if got := len(checkFile(t, path)); got < n {
		t.Errorf("Check reported %d diagnostics, want at least %d", got, n)
	}
}

// countBlocks returns how often each block of this package runs for n repetitions, by its position.
func countBlocks(t *testing.T, program string, n int) map[string]int {
	t.Helper()
	path := filepath.Join(t.TempDir(), "profile")
	run := exec.Command(program, "-test.run=^TestWorkIsLinear$", "-test.coverprofile="+path, "-repetitions="+strconv.Itoa(n))
	if out, err := run.CombinedOutput(); err != nil {
		t.Fatalf("%s: %v\n%s", run, err, out)
	}
	profile, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}

	// After the mode, each line has a position, a number of statements and a count.
	counts := map[string]int{}
	for _, line := range strings.Split(strings.TrimSpace(string(profile)), "\n")[1:] {
		fields := strings.Fields(line)
		if counts[fields[0]], err = strconv.Atoi(fields[2]); err != nil {
			t.Fatal(err)
		}
	}
	return counts
}
