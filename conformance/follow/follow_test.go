package main

import (
	"archive/zip"
	"bytes"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/conformance/internal/jars"
	"github.com/kgen-go/kgen/schemas"
)

// release writes the jars of a made-up release 9.9.9. They have the schemas of
// this project, and those in changed instead of or in addition to them.
func release(t *testing.T, changed map[string]string) {
	t.Helper()
	dir := t.TempDir()
	t.Setenv("KGEN_KAFKA_JARS", dir)
	for _, set := range jars.Sets() {
		files := map[string]string{}
		names, err := fs.Glob(schemas.FS(), set.Name+"/*.json")
		if err != nil {
			t.Fatal(err)
		}
		for _, name := range names {
			text, err := fs.ReadFile(schemas.FS(), name)
			if err != nil {
				t.Fatal(err)
			}
			files[name] = string(text)
		}
		for name, text := range changed {
			if path.Dir(name) == set.Name {
				files[name] = text
			}
		}

		var jar bytes.Buffer
		z := zip.NewWriter(&jar)
		for name, text := range files {
			w, err := z.Create("common/message/" + path.Base(name))
			if err != nil {
				t.Fatal(err)
			}
			if _, err := w.Write([]byte(text)); err != nil {
				t.Fatal(err)
			}
		}
		if err := z.Close(); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(filepath.Join(dir, set.Artifact+"-9.9.9.jar"), jar.Bytes(), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

// run compares with the newest release, which is 9.9.9. It returns the printed
// text and the list of tasks.
func run(t *testing.T) (out, list string) {
	t.Helper()
	work := t.TempDir()
	var printed strings.Builder
	lists := func(version string) ([]string, error) {
		return []string{"a list without the new entries of " + version}, nil
	}
	if err := follow("newest", work, &printed, lists); err != nil {
		t.Fatal(err)
	}

	text, err := os.ReadFile(filepath.Join(work, "follow-9.9.9.md"))
	if err != nil {
		t.Fatal(err)
	}
	return printed.String(), string(text)
}

// tables is the section that every new release line adds to the list.
const tables = `
## Tables and lists in the code

- [ ] ` + "`kafka.version` in `conformance/internal/java/pom.xml` and `conformance/internal/java/generator.xml`: set it to 9.9.9" + `
- [ ] ` + "`conformance/internal/jars/releases.go`: add 9.9.9, then run `make releases`" + `
- [ ] a list without the new entries of 9.9.9
`

func TestNothingToDo(t *testing.T) {
	release(t, nil)
	out, list := run(t)
	if n := strings.Count(out, ", differences 0\n"); n != len(jars.Sets()) {
		t.Errorf("%d sets without differences, want all %d:\n%s", n, len(jars.Sets()), out)
	}
	if want := "words.\n" + tables; !strings.HasSuffix(list, want) {
		t.Errorf("the list must have no section about a set; it is:\n%s", list)
	}
}

func TestNewRelease(t *testing.T) {
	text, err := fs.ReadFile(schemas.FS(), "raft/QuorumStateData.json")
	if err != nil {
		t.Fatal(err)
	}
	quorum := strings.Replace(string(text), `"fields": [`, `"fields": [
    { "name": "Marks", "type": "[]Mark", "versions": "1+", "fields": [
      { "name": "Size", "type": "int8", "versions": "1+" } ] },`, 1)
	quorum = strings.Replace(quorum, `"validVersions": "0-1"`, `"validVersions": "0-2"`, 1)
	release(t, map[string]string{
		"raft/QuorumStateData.json": quorum,
		"raft/Extra.json": `{ "type": "data", "name": "Extra", "validVersions": "0-1", "flexibleVersions": "0+", "fields": [
  { "name": "A", "type": "int8", "versions": "0+", "entityType": "rackId" },
  { "name": "B", "type": "C", "versions": "1+", "fields": [ { "name": "D", "type": "int8", "versions": "1+" } ] } ] }`,
	})

	out, list := run(t)
	want := `
  Extra: message added: data, versions 0-1 [message-added]
  QuorumStateData: valid versions 0-2, was 0-1 [valid-versions]
  QuorumStateData.Marks: field added: []Mark, versions 1+ [field-added]
`
	if !strings.Contains(out, want) {
		t.Errorf("the output is\n%s\nand must contain%s", out, want)
	}

	wantList := `# Schemas of Kafka 9.9.9: tasks

These tasks are part of the recipe "A Kafka release" in ` + "`internal/README.md`" + `.
A released set keeps its facts, so make these changes in a copy, which becomes a new set.
Copy the facts from Kafka's schemas, but write all descriptions in your own words.

## A copy of schemas/raft

### New messages

- [ ] ` + "`Extra.json`" + `: data, versions 0-1; describe its purpose and what each version changes
  - [ ] ` + "`about` of `Extra.A`" + `, versions 0-1
  - [ ] ` + "`about` of `Extra.B`" + `, versions 1
  - [ ] ` + "`about` of `Extra.B.D`" + `, versions 1

### New fields, which need an ` + "`about`" + `

- [ ] ` + "`about` of `QuorumStateData.Marks`" + `, versions 1-2
  - [ ] ` + "`about` of `QuorumStateData.Marks.Size`" + `, versions 1-2

### Changed facts

- [ ] ` + "`QuorumStateData`" + `: valid versions 0-2, was 0-1; describe in the comment what the new versions change

### Errors from kgen's rules

- [ ] ` + "`Extra.json`: field A: unknown entityType \"rackId\", which does not affect the bytes; kgen knows brokerId, groupId, producerId, topicName and transactionalId [unknown-entity]" + `

### For ` + "`CHANGELOG.md`" + `: what breaks if users select the new set

- [ ] ` + "`QuorumStateData.Marks`" + `: field added: []Mark, versions 1+
` + tables
	if d := cmp.Diff(strings.Split(wantList, "\n"), strings.Split(list, "\n")); d != "" {
		t.Errorf("list (-want +got):\n%s", d)
	}
}

func TestTasksForAPIs(t *testing.T) {
	const (
		heartbeat = "kafka/HeartbeatRequest.json"
		response  = "kafka/HeartbeatResponse.json"
	)
	changed := map[string]string{
		"kafka/ExtraRequest.json": `{ "type": "request", "apiKey": 900, "listeners": ["broker"], "name": "ExtraRequest",
  "validVersions": "0", "flexibleVersions": "0+", "fields": [] }`,
		"kafka/ExtraResponse.json": `{ "type": "response", "apiKey": 900, "name": "ExtraResponse",
  "validVersions": "0", "flexibleVersions": "0+", "fields": [] }`,
	}

	validVersions := regexp.MustCompile(`"validVersions": "[^"]*"`)
	for _, name := range []string{heartbeat, response} {
		text, err := fs.ReadFile(schemas.FS(), name)
		if err != nil {
			t.Fatal(err)
		}
		changed[name] = validVersions.ReplaceAllString(string(text), `"validVersions": "0-99"`)
	}
	changed[heartbeat] = strings.Replace(changed[heartbeat], `"name": "GenerationId"`, `"name": "Epoch"`, 1)

	release(t, changed)
	_, list := run(t)
	want := "\n### APIs for `kapi/internal/shared/apis/table.go`\n\n" +
		"- [ ] `Extra`: add a row; unless Kafka's admin client sends it, also add it to `conformance/routes/testdata/senders.txt`\n" +
		"- [ ] `Heartbeat`: check that its row suits versions 0-99, and still suits the released ones\n" +
		"\n### For `CHANGELOG.md`: what breaks if users select the new set\n\n" +
		"- [ ] `HeartbeatRequest.Epoch`: name Epoch, was GenerationId\n" + tables
	if !strings.HasSuffix(list, want) {
		t.Errorf("the list is\n%s\nand must end with%s", list, want)
	}
}

// Only a new release line changes the release table.
func TestTasksForKnownLines(t *testing.T) {
	releases := jars.Releases()
	current := releases[len(releases)-1]
	lists := func(string) ([]string, error) { return []string{"an outdated list"}, nil }
	for name, test := range map[string]struct {
		version string
		want    []string
	}{
		"older release":   {releases[len(releases)-2], nil},
		"current release": {current, []string{"an outdated list"}},
		"patch release":   {jars.Line(current) + ".9", []string{"an outdated list"}},
	} {
		t.Run(name, func(t *testing.T) {
			got, err := tableTasks(test.version, lists)
			if err != nil || !slices.Equal(got, test.want) {
				t.Errorf("tableTasks(%q) = %q, %v, want %q", test.version, got, err, test.want)
			}
		})
	}
}

func TestInvalidVersion(t *testing.T) {
	t.Setenv("KGEN_KAFKA_JARS", t.TempDir()) // a directory without releases
	for _, version := range []string{"", "newest", "4.5", "4", "../4.4.0", "4.4.0/../x", "-rf"} {
		if err := follow(version, t.TempDir(), &strings.Builder{}, nil); err == nil {
			t.Errorf("no error for version %q", version)
		}
	}
}
