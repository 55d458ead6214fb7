package main

import (
	"path/filepath"
	"regexp"
	"testing"

	"github.com/kgen-go/kgen/conformance/internal/jars"
	"github.com/kgen-go/kgen/conformance/internal/kgencmd"
	"github.com/kgen-go/kgen/internal/codegen/output"
	"github.com/kgen-go/kgen/internal/compare/upgrade"
	"github.com/kgen-go/kgen/internal/model"
)

// suggestedPin matches the line of a text report that has the value of -versions to paste.
var suggestedPin = regexp.MustCompile(`(?m)^ +-versions (\S+)$`)

// A client negotiates the highest stable version of each request. So a pin keeps a program
// working only if it changes none of them: EndTxn 5 does not work like EndTxn 4, for example.
func TestSuggestedPinKeepsTheNegotiatedVersions(t *testing.T) {
	kgen := kgencmd.Build(t)

	for _, move := range []struct{ from, to string }{
		{"3.9.1", "4.4.0"},
		{"4.0.0", "4.1.0"}, // renames an API
	} {
		t.Run(move.from+"_to_"+move.to, func(t *testing.T) {
			oldJar, oldRequests := requestsIn(t, move.from)
			newJar, newRequests := requestsIn(t, move.to)
			dir := t.TempDir()
			runIn(t, dir, 0, "go", "mod", "init", "example.com/app")
			runIn(t, dir, 0, kgen, "-schemas", oldJar, "-out", "wire")

			report := runIn(t, dir, 1, kgen, "-check", "-report", "text", "-schemas", newJar, "./wire")
			pin := suggestedPin.FindStringSubmatch(report)
			if pin == nil {
				t.Fatalf("the report suggests no pin:\n%s", report)
			}
			runIn(t, dir, 0, kgen, "-schemas", newJar, "-versions", pin[1], "-out", "wire")

			pinned := generatedRequests(t, filepath.Join(dir, "wire"))
			for key, old := range oldRequests {
				want := highestStable(old)
				if current := newRequests[key]; current == nil || !current.Valid.Contains(want) {
					continue
				}

				if pinned[key] == nil {
					t.Errorf("the pin omits %s", old.Name)
				} else if got := highestStable(pinned[key]); got != want {
					t.Errorf("the highest stable version of %s is %d, want %d", old.Name, got, want)
				}
			}
		})
	}
}

// requestsIn returns the jar of a release, and the requests that its schemas define.
func requestsIn(t *testing.T, release string) (jar string, requests map[int16]*model.Message) {
	t.Helper()
	jar, err := jars.Fetch("../work", "kafka-clients", release)
	if err == nil {
		jar, err = filepath.Abs(jar)
	}
	if err != nil {
		t.Fatal(err)
	}

	set, err := load("../work", release)
	if err != nil {
		t.Fatal(err)
	}
	return jar, requestsByKey(t, set)
}

// generatedRequests returns the requests of the generated package in dir.
func generatedRequests(t *testing.T, dir string) map[int16]*model.Message {
	t.Helper()
	files, err := output.ReadOwn(dir)
	if err != nil {
		t.Fatal(err)
	}

	pkg, err := upgrade.Read(dir, files)
	if err != nil {
		t.Fatal(err)
	}
	return requestsByKey(t, pkg.Set)
}

// requestsByKey returns the requests of set that have a stable version. It uses
// their API keys, because a name can change between releases.
func requestsByKey(t *testing.T, set *model.Set) map[int16]*model.Message {
	t.Helper()
	requests := map[int16]*model.Message{}
	for _, m := range set.Messages {
		if m.Type == model.Request && m.Valid.Contains(highestStable(m)) {
			requests[m.APIKey] = m
		}
	}

	if len(requests) == 0 {
		t.Fatal("no request has a stable version")
	}
	return requests
}

func highestStable(request *model.Message) int16 {
	if request.Unstable {
		return request.Valid.High - 1
	}
	return request.Valid.High
}
