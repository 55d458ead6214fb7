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

// onlyGoAndGit hides all other commands from the rest of a script.
const onlyGoAndGit = `
	go() (PATH=$original; exec go "$@")
	git() (PATH=$original; exec git "$@")
	original=$PATH PATH=/nonexistent
`

// newGatedReader returns a reader in an empty module. Beside the module, gate.sh has the steps of the workflow,
// and compare.sh runs only the last, as on a machine that has no other tools than Go and git.
func newGatedReader(t *testing.T, page string) *reader {
	t.Helper()
	if testing.Short() {
		t.Skip("runs the go command")
	}
	for _, tool := range []string{"sh", "git"} {
		skipWithout(t, tool)
	}
	t.Parallel()

	r := newReader(t, newFixtures(t), page)
	r.prepare("")
	r.env = append(r.env, "DEFAULT_BRANCH=main")
	_, steps := parseWorkflow(checkWorkflow(t))
	r.check(os.WriteFile(filepath.Join(r.module, "../gate.sh"), []byte(strings.Join(steps, "\n")), 0o666))
	r.check(os.WriteFile(filepath.Join(r.module, "../compare.sh"), []byte(onlyGoAndGit+steps[len(steps)-1]), 0o666))
	return r
}

// runGateInClone runs the workflow as for a push to a branch, and returns its log.
func (r *reader) runGateInClone(branch string) string {
	r.run("unset GITHUB_BASE_REF GITHUB_REF; branch=" + branch + `
		rm -rf ../clone && git clone -q -b $branch . ../clone
		(cd ../clone && sh -e ../gate.sh 2>&1) && echo "the job passes" || echo "the job fails with $?"`)
	return r.stdout
}

func TestCheckWorkflow(t *testing.T) {
	r := newGatedReader(t, "ci.md")
	r.run(branches)

	// After a push to main, the base branch has the change too.
	r.run(`git clone -q . ../pushed && (cd ../pushed && git reset -q --hard origin/incompatible && git update-ref refs/remotes/origin/main HEAD
		BEFORE=$(git rev-parse HEAD~2) GITHUB_BASE_REF= GITHUB_REF=refs/heads/main sh -e ../gate.sh 2>&1) || echo "the job fails with $?"`)
	contains(t, "the log of main", r.stdout, "TimeoutMs: type uint32, was int32", "the job fails with 1")

	for branch, want := range map[string][]string{
		"compatible":   {"Versions: Job 2", "the job passes"},
		"outdated":     {"wire/job.go", "the job fails with 1"},
		"incompatible": {"TimeoutMs: type uint32, was int32", "the job fails with 1"},
	} {
		contains(t, "the log of "+branch, r.runGateInClone(branch), want...)
	}
}

func TestWorkflowTakesAnyDefaultBranch(t *testing.T) {
	r := newGatedReader(t, "ci.md")
	contains(t, "the workflow", checkWorkflow(t), "DEFAULT_BRANCH: ${{ github.event.repository.default_branch }}\n")
	const name = "team/$(false);x" // the shell must take it as text
	r.env = append(r.env, "DEFAULT_BRANCH="+name)
	r.run(branches + `
		git branch -m main "$DEFAULT_BRANCH"`)

	contains(t, "the log of a compatible branch", r.runGateInClone("compatible"), "the job passes")
	contains(t, "the log of an incompatible branch", r.runGateInClone("incompatible"), "type uint32, was int32", "the job fails with 1")

	// A push to the default branch is not compared with itself.
	r.run(`git checkout -q incompatible && git update-ref "refs/remotes/origin/$DEFAULT_BRANCH" HEAD
		export BEFORE="$(git rev-parse HEAD~2)" GITHUB_BASE_REF= GITHUB_REF="refs/heads/$DEFAULT_BRANCH"
		sh -e ../compare.sh 2>&1 || echo "the job fails with $?"`)
	contains(t, "the log of an incompatible push", r.stdout, "type uint32, was int32", "the job fails with 1")

	r.run(`git checkout -q compatible && git update-ref "refs/remotes/origin/$DEFAULT_BRANCH" HEAD
		export BEFORE="$(git rev-parse HEAD~2)" GITHUB_BASE_REF= GITHUB_REF="refs/heads/$DEFAULT_BRANCH"
		sh -e ../compare.sh 2>&1`)
	contains(t, "the log of a compatible push", r.stdout, "Versions: Job 2")
}

// removals makes a module with two APIs, and branches that drop a version. Most have another change too.
const removals = `
	api() { # NAME KEY
		for type in request:Request response:Response; do
			echo '{"type": "'${type%:*}'", "name": "'$1${type#*:}'", "apiKey": '$2', "validVersions": "0-1", "flexibleVersions": "0+",
				"fields": [{"name": "Count", "type": "int32", "versions": "0+"}]}' >schemas/$1${type#*:}.json
		done
		edit $1Request 's/"apiKey"/"listeners": ["broker"], &/'
	}
	edit() { for file in schemas/$1*; do sed "$2" $file >../edited && cat ../edited >$file; done; }
	commit() { go tool kgen -update ./... && git add -A && git commit -qm change; }
	list() { echo "$1" >>schemas/removed.txt; }
	branch() { git checkout -q -b "$@"; }
	tag=', {"name": "TraceId", "type": "int64", "versions": "0+", "taggedVersions": "0+", "tag": 0}'
	unstable='s/"apiKey"/"latestVersionUnstable": true, &/'

	mkdir schemas && api Ping 9001 && api Pong 9002
	edit PingRequest "s/]}$/$tag]}/"
	go tool kgen init wire -schemas schemas,embedded:headers
	git init -q -b main && commit

	branch unapproved main && edit Ping 's/"0-1"/"1"/' && commit
	branch approved && cp ../example.txt schemas/removed.txt && commit

	branch retyped approved && edit Ping s/int32/int64/ && commit
	branch other_api approved && edit Pong 's/"0-1"/"1"/' && commit
	branch deleted approved && rm schemas/Pong* && list "Pong 0-1" && commit
	branch untagged approved && edit Ping "s/$tag//" && commit
	branch unstable approved && edit PingRequest "$unstable" && commit
	branch reverted main && edit Ping 's/"0-1"/"0"/' && list "Ping 1" && commit
	git checkout -q main`

func TestWorkflowApprovesOnlyTheListedRemoval(t *testing.T) {
	r := newGatedReader(t, "ci.md")
	r.check(os.WriteFile(filepath.Join(r.module, "../example.txt"), []byte(blockWith(t, "ci.md", "Ping 0  #")), 0o666))
	r.run(removals)

	const passes, fails = "the job passes", "the job fails with 1"
	for branch, want := range map[string][]string{
		"unapproved": {"version 0 removed", blockWith(t, "ci.md", "add these lines") + fails},
		"approved":   {"version 0 removed", passes},
		"retyped":    {"Count: type int64, was int32", "make the change in a new version", fails},
		"other_api":  {"schemas/removed.txt:\nPong 0\n", fails},
		"deleted":    {"set their validVersions to none", fails},
		"untagged":   {"Removed tags", fails},
		"unstable":   {"no longer stable", fails},
		"reverted":   {"keep the highest version", fails},
	} {
		contains(t, "the log of "+branch, r.runGateInClone(branch), want...)
	}

	// The command to run before a push prints the same lines.
	r.run("git checkout -q unapproved\n(" + blockWith(t, "ci.md", "main:./schemas") + ") && exit 1\ngit checkout -q main")
	contains(t, "the error output", r.stderr, blockWith(t, "ci.md", "add these lines"))

	// The workflow runs again on main, which has moved on.
	r.run("git commit -q --allow-empty -m other && git tag before")
	const squash = "git merge -q --squash origin/approved && git commit -qm 'Only the title'"
	for _, push := range []struct {
		name, script string
		want         []string
	}{
		{"a merge commit", "git merge -q --no-ff --no-edit origin/approved", []string{"version 0 removed", passes}},
		{"a squash", squash, []string{"version 0 removed", passes}},
		{"a rebase", "git reset -q --hard origin/approved && git rebase -q --no-keep-empty before", []string{"version 0 removed", passes}},
		{"an unapproved removal", "git merge -q --no-edit origin/unapproved", []string{"removed.txt:\nPing 0\n", fails}},
		{"a revert", squash + " && git tag -f before && git revert --no-edit HEAD", []string{"Ping 0", passes}},
		{"a return", squash + " && git tag -f before && git checkout HEAD~ schemas/Ping*", []string{"removed.txt:1: Ping has version 0", fails}},
	} {
		contains(t, "the log of "+push.name, r.compareOnMain(push.script), push.want...)
	}
}

// reverts makes a module in which only version 1 of Lease has WaitMs. A branch of two commits drops version 0.
// The default of WaitMs matters only to that version, so it may change after the removal.
const reverts = `
	mkdir schemas && cat >schemas/Lease.json <<-EOF
	{"type": "data", "name": "Lease", "flexibleVersions": "none",
	"validVersions": "0-1",
	"fields": [
	{"name": "TtlMs", "type": "int32", "versions": "0+"},
	{"name": "WaitMs", "type": "int32", "versions": "1+", "default": "100"}]}
	EOF
	go tool kgen init wire -schemas schemas
	git init -q -b main && git add -A && git commit -qm 'Add Lease'

	git checkout -qb drop
	sed 's/"0-1"/"1"/' schemas/Lease.json >../edited && cat ../edited >schemas/Lease.json && git commit -qam 'Drop version 0'
	echo "Lease 0" >schemas/removed.txt && git add -A && git commit -qm 'List the removal'

	git checkout -q main && git commit -q --allow-empty -m other && git tag before`

func TestWorkflowChecksTheRevertOfARemoval(t *testing.T) {
	r := newGatedReader(t, "ci.md")
	r.run(reverts)

	const (
		startPush     = " && git tag -f before && "
		changeDefault = `sed 's/"100"/"5000"/' schemas/Lease.json >../edited && cat ../edited >schemas/Lease.json && git commit -qam 'Wait longer'`
	)
	for _, landing := range []struct{ name, land, revert string }{
		{"a merge commit", "git merge -q --no-ff --no-edit origin/drop", "git revert --no-edit -m 1 landed"},
		{"a squash", "git merge -q --squash origin/drop && git commit -qm 'Only the title'", "git revert --no-edit landed"},
		{"a rebase", "git reset -q --hard origin/drop && git rebase -q before", "git revert --no-edit landed landed~"},
	} {
		land := landing.land + " && git tag landed"

		log := r.compareOnMain(land + startPush + landing.revert)
		contains(t, "the log of the revert of "+landing.name, log, "Versions: Lease 0", "the job passes")

		log = r.compareOnMain(land + startPush + changeDefault)
		contains(t, "the log of a new default after "+landing.name, log, "the job passes")

		log = r.compareOnMain(land + " && " + changeDefault + startPush + landing.revert)
		contains(t, "the log of the late revert of "+landing.name, log,
			"from before the removal: cannot approve Lease.WaitMs: default 5000, was 100", "the job fails with 1")
	}
}

// compareOnMain changes a clone of main with a script. It then runs the last step of the workflow
// as for a push that has moved main from the tag "before", and returns its log.
func (r *reader) compareOnMain(script string) string {
	r.run(`rm -rf ../clone && git clone -q -b main . ../clone
		(cd ../clone && ` + script + `) >&2
		export BEFORE="$(git -C ../clone rev-parse before)" GITHUB_BASE_REF= GITHUB_REF=refs/heads/main
		(cd ../clone && sh -e ../compare.sh 2>&1) && echo "the job passes" || echo "the job fails with $?"`)
	return r.stdout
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
