package vet

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
)

// A groupingIdiom is the body of a loop that groups partitions by topic. The loop has looked up
// "t, ok := topics[name]". ADD adds a topic and stores it in t and in the map. WRITE adds a
// partition through t, and ends the body unless it appears earlier.
type groupingIdiom struct {
	name, body string
	losesWrite bool
}

var groupingIdioms = []groupingIdiom{
	{"if without else", `if !ok { ADD }`, true},
	{"add in else", `if ok { hits++ } else { ADD }`, true},
	{"add before else", `if !ok { ADD } else { hits++ }`, true},
	{"empty else", `if !ok { ADD } else { }`, true},
	{"adding branch ends in a call", `if ok { hits++ } else { ADD; note() }`, true},
	{"else looks up again", `if !ok { ADD } else { t = topics[name] }`, true},
	{"else prints", `if !ok { ADD } else { fmt.Println(name) }`, true},
	{"else calls a standard method", `if !ok { ADD } else { log.Default().Print(name) }`, true},
	{"else calls a built-in", `if !ok { ADD } else { delete(ignored, name) }`, true},
	{"else may return", `if !ok { ADD } else { if never { return } }`, true},
	{"else returns in one of two branches", `if !ok { ADD } else { if never { return } else { hits++ } }`, true},
	{"else breaks out of its own loop", `if !ok { ADD } else { for range 2 { break } }`, true},
	{"else-if after add", `if !ok { ADD } else if t.Name != name { return }`, true},
	{"else-if before add", `if name == "" { continue } else if !ok { ADD }`, true},
	{"else-if after a lookup in another map",
		`if _, skip := ignored[name]; skip { continue } else if !ok { ADD }`, true},
	{"one of three branches stays", `if never { return } else if ok { hits++ } else { ADD }`, true},
	{"nested get-or-add", `if never { continue } else { if ok { hits++ } else { ADD } }`, true},
	{"switch with default", `switch { case ok: hits++; default: ADD }`, true},
	{"switch without default", `switch t { case nil: ADD }`, true},
	{"switch without default whose other case leaves", `switch { case !ok: ADD; case never: return }`, true},
	{"type switch without default", `switch any(name).(type) { case int: ADD; case string: if !ok { ADD } }`, true},
	{"break out of the switch", `switch { case ok: break; default: ADD }`, true},
	{"labeled break out of the switch", `choose: switch { case ok: break choose; default: ADD }`, true},
	{"break in a nested if", `switch { default: if ok { break } else { ADD } }`, true},
	{"fallthrough to a case that stays", `switch { case !ok: ADD; fallthrough; default: hits++ }`, true},
	{"select", `select { case <-readyIf(ok): hits++; default: ADD }`, true},

	{"return", `if ok { return } else { ADD }`, false},
	{"continue", `if ok { hits++; continue } else { ADD }`, false},
	{"goto", `if ok { goto next } else { ADD }; WRITE; next: hits++`, false},
	{"break", `if ok { break } else { ADD }`, false},
	{"labeled break out of the loop", `once: for range 1 { switch { case ok: break once; default: ADD }; WRITE }`, false},
	{"break skips the write in its case", `switch { default: if ok { break } else { ADD }; WRITE }`, false},
	{"panic", `if ok { panic(name) } else { ADD }`, false},
	{"os.Exit", `if ok { os.Exit(1) } else { ADD }`, false},
	{"log.Fatalf", `if ok { log.Fatalf("duplicate %s", name) } else { ADD }`, false},
	{"Logger.Panicln", `if ok { log.Default().Panicln(name) } else { ADD }`, false},
	{"runtime.Goexit", `if ok { runtime.Goexit() } else { ADD }`, false},
	{"TB.FailNow", `if ok { testing.TB(new(testing.T)).FailNow() } else { ADD }`, false},
	{"own function exits", `if ok { fatal() } else { ADD }`, false},
	{"function value exits", `if exit := fatal; ok { exit() } else { ADD }`, false},
	{"both branches add", `if ok { hits++; ADD } else { ADD }`, false},
	{"else finds the element again", `if !ok { ADD } else { t = find(name) }`, false},
	{"all nested branches leave", `if ok { if never { return } else { continue } } else { ADD }`, false},
	{"nested branches add or leave", `if ok { if never { return } else { ADD } } else { ADD }`, false},
	{"else-if after a test for nil", `if t != nil { continue } else if name != "" { ADD }`, false},
	{"else-if after a test of ok", `if ok || never { continue } else if name != "" { ADD }`, false},
	{"default leaves", `switch t { case nil: ADD; default: continue }`, false},
	{"case for a duplicate leaves", `switch { case ok: continue; case !ok: ADD }`, false},
	{"case true leaves", `switch ok { case true: continue; case false: ADD }`, false},
	{"fallthrough to a case that adds", `switch { case ok: hits++; fallthrough; default: ADD }`, false},
	{"type switch whose default leaves", `switch any(name).(type) { case string: ADD; default: return }`, false},
	{"select without default", `select { case <-readyIf(ok): continue; case <-readyIf(!ok): ADD }`, false},

	// Each correct idiom is followed by a similar one that loses a write.
	{"guard before a switch", `if ok { continue }; switch name { case "a": ADD; case "b": ADD }`, false},
	{"unrelated guard before a switch",
		`if never { continue }; switch { case !ok && name == "a": ADD; case !ok && name == "b": ADD }`, true},
	{"guard before an else-if",
		`if ok { return }; if name == "a" { ADD } else if name == "b" { ADD }`, false},
	{"unrelated guard before an else-if",
		`if never { return }; if !ok && name == "a" { ADD } else if !ok { ADD }`, true},
	{"guard before a second test", `if ok { continue }; if t == nil { ADD } else { hits++ }`, false},
	{"guard after the write", `if t == nil { ADD } else { hits++ }; WRITE; if ok { continue }`, true},
	{"switch and write only for a new key",
		`if !ok { switch name { case "a": ADD; case "b": ADD }; WRITE }`, false},
	{"switch and write for every key", `if !never { switch t { case nil: ADD }; WRITE }`, true},
	{"switch in else", `if ok { continue } else { switch name { case "a": ADD; case "b": ADD } }`, false},
	{"switch in else of a branch that stays",
		`if ok { hits++ } else { switch name { case "a": ADD; case "b": ADD } }`, true},
	{"last branch sees only new keys", `if ok { continue } else if name != "" { ADD } else { hits++ }`, false},
	{"last branch sees found keys", `if never { continue } else if !ok { ADD } else { hits++ }`, true},
	{"write only for a new key", `if ok { hits++ } else { ADD }; if !ok { WRITE }`, false},
	{"write after a second test", `if ok { hits++ } else { ADD }; if !ok { t.Name = name }; WRITE`, true},
	{"error returns",
		`var err error; if ok { err = errors.New(name) } else { ADD }; if err != nil { return }`, false},
	{"error is printed",
		`var err error; if ok { err = errors.New(name) } else { ADD }; if err != nil { log.Print(err) }`, true},
	{"function checks the error",
		`var err error; if ok { err = errors.New(name) } else { ADD }; check(err)`, false},
	{"function checks the error too late",
		`var err error; if ok { err = errors.New(name) } else { ADD }; WRITE; check(err)`, true},
	{"flag skips the write", `dup := false; if ok { dup = true } else { ADD }; if dup { continue }`, false},
	{"flag is counted", `dup := false; if ok { dup = true } else { ADD }; if dup { hits++ }`, true},
	{"nested flag skips the write",
		`if never { return } else { dup := false; if ok { dup = true } else { ADD }; if dup { continue } }`, false},
	{"nested flag is counted",
		`if never { return } else { dup := false; if ok { dup = true } else { ADD }; if dup { hits++ } }`, true},
	{"duplicate empties the inner loop",
		`n := 1; if ok { n = 0 } else { ADD }; for range n { WRITE }`, false},
	{"duplicate empties a counting loop",
		`n := 1; if ok { n = 0 } else { ADD }; for i := 0; i < n; i++ { WRITE }`, false},
	{"counting loop only for a new key",
		`if ok { hits++ } else { ADD }; for i := 0; i < 1 && !ok; i++ { WRITE }`, false},
	{"write in a counting loop", `n := 1; if ok { hits++ } else { ADD }; for i := 0; i < n; i++ { WRITE }`, true},
	{"case for a full topic leaves", `switch { case ok && len(t.Partitions) >= 100: return; case !ok: ADD }`, true},
	{"two cases share the found keys",
		`switch { case ok && t.Name == name: continue; case ok && t.Name != name: return; case !ok: ADD }`, false},
	{"else-if after a full topic", `if t != nil && len(t.Partitions) >= 100 { return } else if t == nil { ADD }`, true},
	{"write in an inner loop", `n := 1; if ok { hits++ } else { ADD }; for range n { WRITE }`, true},
	{"nil != t", `if nil != t { continue } else if name != "" { ADD }`, false},
	{"nil == t", `if nil == t { ADD } else if name == "" { continue }`, true},
	{"ok == true", `if ok == true { continue } else if name != "" { ADD }`, false},
	{"ok == false", `if ok == false { ADD } else if name == "" { continue }`, true},
	{"double negation", `if !(t == nil) { continue } else if name != "" { ADD }`, false},
	{"ok != true", `if ok != true { ADD } else if name == "" { continue }`, true},
	{"ok as an operand of &&", `if len(topics) > 0 && ok { continue } else if name != "" { ADD }`, false},
	{"!ok as an operand of &&", `if name != "" && !ok { ADD } else if never { continue }`, true},
	{"test in a variable", `dup := t != nil; if dup { continue } else if name != "" { ADD }`, false},
	{"other condition in a variable", `skip := name == ""; if skip { continue } else if t == nil { ADD }`, true},
	{"cases true and false", `switch t == nil { case true: ADD; case false: continue }`, false},
	{"only case true", `switch t == nil { case true: ADD }`, true},
	{"search refreshes the pointer",
		`if ok { for _, old := range req.Topics { if old.Name == name { t = find(name) } } } else { ADD }`, false},
	{"add through another variable",
		`if ok { hits++ } else { added := kwire.Add(&req.Topics); topics[name] = added; t = added }`, true},
	{"later if refreshes the pointer", `if ok { hits++ } else { ADD }; if hits > 0 { t = find(name) }`, false},
	{"pointer is refreshed too late", `if ok { hits++ } else { ADD }; WRITE; if hits > 0 { t = find(name) }`, true},
	{"endless loop", `if ok { for { return } } else { ADD }`, false},
	{"loop with a condition", `if ok { for never { return } } else { ADD }`, true},
	{"flag skips a second lookup",
		`dup := false; if ok { dup = true } else { ADD }; if dup { continue }; t = topics[name]`, false},
	{"second lookup", `if ok { hits++ } else { ADD }; t = topics[name]`, true},
}

// groupingProgram runs the function in idioms that its argument selects.
const groupingProgram = `package main

import (
	"errors"
	"fmt"
	"log"
	"os"
	"runtime"
	"strconv"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
)

var (
	idioms       []func()
	hits, writes int
	never        bool
	ignored      map[string]bool
)

func main() {
	i, _ := strconv.Atoi(os.Args[1])
	idioms[i]()
}

func note()  {}
func fatal() { os.Exit(1) }

func check(err error) {
	if err != nil {
		fatal()
	}
}

func readyIf(ready bool) chan bool {
	c := make(chan bool)
	if ready {
		close(c)
	}
	return c
}

// verify prints whether req has a partition for each write so far.
func verify(req *kafka.DeleteRecordsRequest) {
	writes++
	partitions := 0
	for _, t := range req.Topics {
		partitions += len(t.Partitions)
	}
	fmt.Printf("write %d kept: %t\n", writes, partitions == writes)
}
`

// function returns the idiom as a declaration for groupingProgram.
func (idiom groupingIdiom) function() string {
	body := idiom.body
	if !strings.Contains(body, "WRITE") {
		body += "; WRITE"
	}
	body = strings.NewReplacer(
		"ADD", "t = kwire.Add(&req.Topics); t.Name = name; topics[name] = t",
		"WRITE", "kwire.Add(&t.Partitions); verify(req)",
	).Replace(body)
	return `
func init() {
	idioms = append(idioms, func() {
		req := kafka.NewDeleteRecordsRequest()
		topics := map[string]*kafka.DeleteRecordsRequestTopic{}
		find := func(name string) *kafka.DeleteRecordsRequestTopic { return &req.Topics[name[0]-'a'] }
		for _, name := range []string{"a", "b", "a"} {
			t, ok := topics[name]
			_, _ = ok, find
			` + body + `
		}
	})
}
`
}

// Each idiom is both checked and run, so the program itself shows whether vet is right.
func TestStaleReportsIdiomsThatLoseWrites(t *testing.T) {
	if testing.Short() {
		t.Skip("builds a program")
	}
	if _, err := exec.LookPath("go"); err != nil {
		t.Skip("needs the go command")
	}

	source := groupingProgram
	idiomAtLine := map[int]int{}
	for i, idiom := range groupingIdioms {
		firstLine := strings.Count(source, "\n") + 1
		source += idiom.function()
		for line := firstLine; line <= strings.Count(source, "\n"); line++ {
			idiomAtLine[line] = i
		}
	}

	dir := t.TempDir()
	path, program := filepath.Join(dir, "main.go"), filepath.Join(dir, "main.exe")
	if err := os.WriteFile(path, []byte(source), 0o666); err != nil {
		t.Fatal(err)
	}
	if out, err := exec.Command("go", "build", "-o", program, path).CombinedOutput(); err != nil {
		t.Fatalf("go build: %v\n%s", err, out)
	}

	reported := map[int]bool{}
	for _, d := range checkFile(t, path) {
		if d.Rule == ruleStale {
			reported[idiomAtLine[d.Pos.Line]] = true
		}
	}

	for i, idiom := range groupingIdioms {
		t.Run(idiom.name, func(t *testing.T) {
			out, err := exec.Command(program, strconv.Itoa(i)).CombinedOutput() // some idioms exit or panic
			result := fmt.Sprintf("%s\nended with error %v after printing:\n%s", idiom.body, err, out)

			if !strings.Contains(string(out), "write 2 kept: true") {
				t.Fatalf("the program did not reach the duplicate topic:\n%s", result)
			}
			if lost := strings.Contains(string(out), "kept: false"); lost != idiom.losesWrite {
				t.Fatalf("the program lost a write: %t, want %t:\n%s", lost, idiom.losesWrite, result)
			}
			if reported[i] != idiom.losesWrite {
				t.Errorf("Check reported a stale pointer: %t, want %t:\n%s", reported[i], idiom.losesWrite, result)
			}
		})
	}
}
