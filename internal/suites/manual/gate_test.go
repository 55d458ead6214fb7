package manual

// This file runs the commands of ci.md that must make CI fail.

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

func checkWorkflow(t *testing.T) string { return blockWith(t, "ci.md", "name: Check generated code") }

// branches makes a module with a schema, and a branch for each kind of change. Then main moves on.
const branches = `
	schema() { # VERSIONS TYPE [FIELD]
		echo '{"type": "data", "name": "Job", "validVersions": "'$1'", "flexibleVersions": "none",
			"fields": [{"name": "TimeoutMs", "type": "'$2'", "versions": "0+"}'"${3:-}"']}' >schemas/Job.json
	}
	commit() { git add -A && git commit -q --allow-empty -m change; }
	regenerate() { go tool kgen -update ./... && commit; }

	mkdir schemas && schema 0-1 int32
	go tool kgen init wire -schemas schemas
	git init -q -b main && commit

	git checkout -qb compatible main
	schema 0-2 int32 ', {"name": "Retries", "type": "int8", "versions": "2+"}' && commit
	git branch outdated
	regenerate

	git checkout -qb incompatible main
	schema 0-1 uint32 && regenerate
	commit # the change need not be in the last commit

	git checkout -q main
	schema 0-3 int32 && regenerate`

func TestCheckWorkflow(t *testing.T) {
	if testing.Short() {
		t.Skip("runs the go command")
	}
	skipWithout(t, "sh")
	skipWithout(t, "git")
	t.Parallel()

	r := newReader(t, newFixtures(t), "ci.md")
	r.prepare("")
	r.run(branches)
	_, steps := parseWorkflow(checkWorkflow(t))
	r.check(os.WriteFile(filepath.Join(r.module, "../gate.sh"), []byte(strings.Join(steps, "\n")), 0o666))

	// After a push to main, the base branch has the change too.
	r.run(`git clone -q . ../pushed && (cd ../pushed && git reset -q --hard origin/incompatible && git update-ref refs/remotes/origin/main HEAD
		BEFORE=$(git rev-parse HEAD~2) GITHUB_BASE_REF= GITHUB_REF=refs/heads/main sh -e ../gate.sh 2>&1) || echo "the job fails with $?"`)
	contains(t, "the log of main", r.stdout, "TimeoutMs: type uint32, was int32", "the job fails with 1")

	for branch, want := range map[string][]string{
		"compatible":   {"Versions: Job 2", "the job passes"},
		"outdated":     {"wire/job.go", "the job fails with 1"},
		"incompatible": {"TimeoutMs: type uint32, was int32", "the job fails with 1"},
	} {
		r.run("unset GITHUB_BASE_REF GITHUB_REF; branch=" + branch + `
			git clone -q -b $branch . ../$branch
			(cd ../$branch && sh -e ../gate.sh 2>&1) && echo "the job passes" || echo "the job fails with $?"`)

		contains(t, "the log of "+branch, r.stdout, want...)
	}
}

func TestCheckOfAScriptStopsTheJob(t *testing.T) {
	skipWithout(t, "sh")
	check := blockWith(t, "ci.md", "git status --porcelain")

	for name, tt := range map[string]struct {
		goBody, gitBody string
		wantPass        bool
	}{
		"current":     {"true", "true", true},
		"outdated":    {"true", "echo ' M wire/job.go'", false},
		"scriptFails": {"false", "true", false},
		"gitFails":    {"true", "false", false},
	} {
		t.Run(name, func(t *testing.T) {
			job := "go() { " + tt.goBody + "; }\ngit() { " + tt.gitBody + "; }\n" + check + "\necho a later command"

			err := exec.Command("sh", "-ec", job).Run()

			if (err == nil) != tt.wantPass {
				t.Errorf("got %v, want to pass: %t", err, tt.wantPass)
			}
		})
	}
}
