package compat

import (
	"cmp"
	"encoding/hex"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"testing"

	"github.com/kgen-go/kgen/internal/testvector"
)

// lastWithoutJSONFlag is the last release whose users needed templates for JSON keys.
const lastWithoutJSONFlag release = "06b752f9"

var jsonStyles = []string{"snake", "camel", "go"}

// Each style of -json preserves Kafka's vectors, reads all JSON that users may have stored, and
// keeps its keys. With KGEN_ALL=1, that covers every message, with the oldest Go and the newest.
func TestJSONFlag(t *testing.T) {
	if testing.Short() {
		t.Skip("starts the go command")
	}
	t.Parallel()

	inputs := storedJSON(t)
	inputs["vectors"] = kafkaVectors(t)
	if buildsAll() {
		// In a subtest, because it is skipped if kgen has been renamed.
		t.Run(string(lastWithoutJSONFlag), func(t *testing.T) {
			inputs["vectors_without_flag"] = writtenByRelease(t, inputs["vectors"])
			inputs["vectors_with_recipe"] = writtenByRelease(t, inputs["vectors"], "-templates", "recipe")
		})
	}

	for _, style := range jsonStyles {
		t.Run(style, func(t *testing.T) {
			module := converterModule(t, workingTree, "-json", style)
			for _, toolchain := range toolchains(t) {
				t.Run(toolchain, func(t *testing.T) {
					c := buildConverter(t, module, toolchain)

					for _, name := range slices.Sorted(maps.Keys(inputs)) {
						t.Run(name, func(t *testing.T) { c.checkReads(t, convertible(inputs[name])) })
					}
					t.Run("writes", func(t *testing.T) { c.checkWrites(t, inputs[style]) })
				})
			}
		})
	}
}

// checkReads checks that each message encodes to its bytes after Unmarshal.
func (c converter) checkReads(t *testing.T, list []storedMessage) {
	for i, got := range c.convert(t, list) {
		if want := list[i]; got.Bytes != want.Bytes {
			t.Fatalf("%s v%d: Encode() = %s, want %s\n%s", want.Message, want.Version, got.Bytes, want.Bytes, restoreData)
		}
	}
	t.Logf("%d messages are identical", len(list))
}

// checkWrites checks that each message marshals to its JSON. Even an added key is a
// difference, because a package from an earlier release would reject it.
func (c converter) checkWrites(t *testing.T, list []storedMessage) {
	for i, m := range c.convert(t, list) {
		got, want := string(m.JSON), string(list[i].JSON)
		if d := cmp.Or(difference(want, got), difference(got, want)); d != "" {
			t.Errorf("%s: %s\ngot  %s\nwant %s\n%s", m.Message, d, got, want, restoreData)
		}
	}
}

// storedJSON returns the messages in testdata, by the form of their JSON.
func storedJSON(t *testing.T) map[string][]storedMessage {
	forms := map[string][]storedMessage{
		"first_form": readLines[storedMessage](t, firstRelease.path("messages.jsonl")),
		"recipe":     readLines[storedMessage](t, lastWithoutJSONFlag.path("recipe.jsonl")),
	}
	for _, r := range releases {
		forms["second_form"] = append(forms["second_form"], readLines[storedMessage](t, r.path("messages.jsonl"))...)
	}
	for _, style := range jsonStyles {
		forms[style] = readLines[storedMessage](t, "testdata/jsonflag/"+style+".jsonl")
	}
	return forms
}

// kafkaVectors returns the vectors of all versions, as messages without JSON.
func kafkaVectors(t *testing.T) []storedMessage {
	current, err := testvector.All()
	check(t, err)
	dropped, err := testvector.History()
	check(t, err)

	var list []storedMessage
	for _, v := range slices.Concat(current, dropped) {
		list = append(list, storedMessage{Message: v.Message, Version: v.Version, Bytes: hex.EncodeToString(v.Hex)})
	}
	return list
}

// writtenByRelease returns the JSON that lastWithoutJSONFlag writes for vectors. The bytes are
// those that it reads back, because its recipe drops unknown tagged fields.
func writtenByRelease(t *testing.T, vectors []storedMessage, flags ...string) []storedMessage {
	module := converterModule(t, lastWithoutJSONFlag.checkOut(t), flags...)
	return buildConverter(t, module, defaultGo).convert(t, vectors)
}

// toolchains returns the versions of Go to test. Package json has a new implementation from Go 1.27.
func toolchains(t *testing.T) []string {
	if !buildsAll() {
		return []string{defaultGo}
	}

	versionAfter := func(prefix, file string) string {
		line := regexp.MustCompile(`(?m)^` + prefix + `([\d.]+)$`)
		match := line.FindStringSubmatch(readFile(t, filepath.Join(workingTree.dir, file)))
		if match == nil {
			t.Fatalf("%s has no line that matches %s", file, line)
		}
		return "go" + match[1]
	}
	return []string{versionAfter("go ", "go.mod"), versionAfter("STABLE = go", "Makefile")}
}
