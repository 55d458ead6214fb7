package compat

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"regexp"
	"slices"
	"strings"
)

// A Tool runs kgen with arguments in the working directory and returns its exit code.
type Tool func(args []string, stdin io.Reader, stdout, stderr io.Writer) int

// A result is the exit code and output of a command line.
type result struct {
	code           int
	stdout, stderr string
}

// run runs a command line such as "kgen decode <request.hex". Words cannot be quoted.
func (tool Tool) run(line string) (result, error) {
	line, input, redirected := strings.Cut(line, "<")
	words := strings.Fields(line)
	if len(words) == 0 || words[0] != "kgen" {
		return result{}, fmt.Errorf("%q is not a kgen command line", line)
	}
	var stdin io.Reader = strings.NewReader("")
	if redirected {
		file, err := os.Open(strings.TrimSpace(input))
		if err != nil {
			return result{}, err
		}
		defer file.Close()
		stdin = file
	}
	var stdout, stderr strings.Builder
	code := tool(words[1:], stdin, &stdout, &stderr)
	return result{code, stdout.String(), stderr.String()}, nil
}

// An item in commands.txt is a command line, a colon, and one of these assertions.
const (
	exitCode = "exit code %d"
	// sameOutput names an equivalent command line, such as one that spells out the
	// defaults.
	sameOutput = "same output as "
	// outputFile names a golden file. Later versions must print the same, but may add JSON
	// keys.
	outputFile = "output in "
	// jsonKey describes a key of JSON output.
	jsonKey = "JSON "
)

// stableKeys lists the JSON keys whose values programs match on, such as rule IDs. All
// other strings may change.
var stableKeys = []string{"category", "class", "id", "kind", "level", "rule", "ruleId", "type"}

// jsonAssertions describes JSON output: the path and type of each key, and the values
// of stableKeys.
func jsonAssertions(output string) []string {
	values, err := jsonValues(output)
	if err != nil {
		return nil
	}
	var assertions []string
	for _, value := range values {
		assertions = appendAssertions(assertions, "", value)
	}
	slices.Sort(assertions)
	return slices.Compact(assertions)
}

// appendAssertions appends the assertions about a value. Recursive keys collapse, so
// .children.children is recorded as .children.
func appendAssertions(assertions []string, path string, value any) []string {
	switch value := value.(type) {
	case map[string]any:
		for key, inner := range value {
			assertions = appendAssertions(assertions, strings.TrimSuffix(path, "."+key)+"."+key, inner)
		}
		return assertions
	case []any:
		for _, inner := range value {
			assertions = appendAssertions(assertions, path, inner)
		}
		return assertions
	case string:
		if slices.Contains(stableKeys, path[strings.LastIndexByte(path, '.')+1:]) {
			assertions = append(assertions, fmt.Sprintf("%s%s %q", jsonKey, path, value))
		}
		return append(assertions, jsonKey+path+" string")
	case json.Number:
		return append(assertions, jsonKey+path+" number")
	case bool:
		return append(assertions, jsonKey+path+" bool")
	}
	return assertions // null
}

// jsonValues returns the JSON objects and arrays in an output, one after another.
func jsonValues(output string) (values []any, err error) {
	if !strings.HasPrefix(output, "{") && !strings.HasPrefix(output, "[") {
		return nil, errors.New("not JSON")
	}
	decoder := json.NewDecoder(strings.NewReader(output))
	decoder.UseNumber()
	for {
		var value any
		if err := decoder.Decode(&value); errors.Is(err, io.EOF) {
			return values, nil
		} else if err != nil {
			return nil, err
		}
		values = append(values, value)
	}
}

// difference describes how an output deviates from the recorded one, or returns "". New
// JSON keys are allowed.
func difference(recorded, now string) string {
	before, err := jsonValues(recorded)
	if err != nil {
		if strings.TrimSpace(recorded) == strings.TrimSpace(now) {
			return ""
		}
		return "the text differs"
	}
	after, err := jsonValues(now)
	if err != nil {
		return err.Error()
	}
	return valueDifference("", any(before), any(after))
}

func valueDifference(path string, before, after any) string {
	switch before := before.(type) {
	case map[string]any:
		object, ok := after.(map[string]any)
		if !ok {
			return fmt.Sprintf("%s is no longer an object", path)
		}
		for key, value := range before {
			now, found := object[key]
			if !found {
				return fmt.Sprintf("%s.%s is missing", path, key)
			}
			if d := valueDifference(path+"."+key, value, now); d != "" {
				return d
			}
		}
		return ""
	case []any:
		list, ok := after.([]any)
		if !ok || len(list) != len(before) {
			return fmt.Sprintf("%s has a different number of elements", path)
		}
		for i, value := range before {
			if d := valueDifference(fmt.Sprintf("%s[%d]", path, i), value, list[i]); d != "" {
				return d
			}
		}
		return ""
	}
	if before != after {
		return fmt.Sprintf("%s was %v, now %v", path, before, after)
	}
	return ""
}

// record runs a script line and returns the items to record. A line has one of these
// forms:
//
//	kgen lint schemas                          for the exit code and the keys of JSON
//	kgen model -schemas schemas > model.json   for the whole output
//	kgen lint a == kgen lint -format text a    for equal output
func (tool Tool) record(line string) ([]string, error) {
	command, same, compared := strings.Cut(line, "==")
	command, file, stored := strings.Cut(command, ">")
	command, same, file = strings.TrimSpace(command), strings.TrimSpace(same), strings.TrimSpace(file)
	r, err := tool.run(command)
	if err != nil {
		return nil, err
	}
	assertions := []string{fmt.Sprintf(exitCode, r.code)}
	switch {
	case compared:
		other, err := tool.run(same)
		if err != nil {
			return nil, err
		}
		if other.stdout != r.stdout || r.stdout == "" {
			return nil, fmt.Errorf("%s\nand\n%s\nhave different output", command, same)
		}
		assertions = append(assertions, sameOutput+same)
	case stored:
		if r.stdout == "" {
			return nil, fmt.Errorf("%s prints nothing: %s", command, r.stderr)
		}
		if err := os.WriteFile(file, []byte(r.stdout), 0o644); err != nil {
			return nil, err
		}
		assertions = append(assertions, outputFile+file)
	default:
		assertions = append(assertions, jsonAssertions(r.stdout)...)
	}
	for i, assertion := range assertions {
		assertions[i] = command + ": " + assertion
	}
	return assertions, nil
}

// broken maps each item that no longer holds to the current behavior. Items about the
// same command line must be adjacent.
func (tool Tool) broken(items []string) (map[string]string, error) {
	list := map[string]string{}
	var last string
	var r result
	var keys []string
	for _, item := range items {
		command, assertion, _ := strings.Cut(item, ": ")
		if command != last {
			var err error
			r, err = tool.run(command)
			if err != nil {
				return nil, err
			}
			last, keys = command, jsonAssertions(r.stdout)
		}
		if now, err := tool.verify(r, assertion, keys); err != nil {
			return nil, err
		} else if now != "" {
			list[item] = now
		}
	}
	return list, nil
}

// verify returns "" if the assertion holds for r, and the current behavior otherwise.
func (tool Tool) verify(r result, assertion string, keys []string) (string, error) {
	if command, found := strings.CutPrefix(assertion, sameOutput); found {
		other, err := tool.run(command)
		if err != nil || other.stdout == r.stdout {
			return "", err
		}
		return "the outputs differ", nil
	}
	if file, found := strings.CutPrefix(assertion, outputFile); found {
		recorded, err := os.ReadFile(file)
		if err != nil {
			return "", err
		}
		return difference(string(recorded), r.stdout), nil
	}
	if strings.HasPrefix(assertion, jsonKey) {
		if _, found := slices.BinarySearch(keys, assertion); !found {
			return "missing from the output", nil
		}
		return "", nil
	}
	if now := fmt.Sprintf(exitCode, r.code); now != assertion {
		return strings.TrimSpace(now + "\n" + firstLines(r.stderr)), nil
	}
	return "", nil
}

// firstLines returns the first lines of a text, enough to see what is wrong.
func firstLines(text string) string {
	lines := bytes.SplitAfterN([]byte(text), []byte("\n"), 4)
	return string(bytes.Join(lines[:min(3, len(lines))], nil))
}

var (
	commandLine = regexp.MustCompile(`(?m)^\t([a-z]+)  `)
	flagLine    = regexp.MustCompile(`(?m)^(?:\t|  )(-[a-z-]+)`)
)

// unusedFlags returns the flags that the help lists and no line of the script uses.
func (tool Tool) unusedFlags(script []string) ([]string, error) {
	used := map[string]bool{}
	for _, line := range script {
		words := strings.Fields(line)
		for _, w := range words {
			used[words[min(1, len(words)-1)]+" "+w] = true
		}
	}
	overview, err := tool.run("kgen help")
	if err != nil {
		return nil, err
	}
	commands := commandLine.FindAllStringSubmatch(overview.stdout, -1)
	if len(commands) == 0 {
		return nil, errors.New("kgen help lists no commands")
	}
	var list []string
	for _, found := range commands {
		command := found[1]
		help, err := tool.run("kgen help " + command)
		if err != nil {
			return nil, err
		}
		for _, match := range flagLine.FindAllStringSubmatch(help.stdout, -1) {
			if !used[command+" "+match[1]] {
				list = append(list, "kgen "+command+" "+match[1])
			}
		}
	}
	return list, nil
}
