package manual

import (
	"archive/zip"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/testing/gitrepo"
)

func schemaWorkflow(t *testing.T) string {
	return blockWith(t, workflowsPage, "name: Update the schemas")
}

// schemaLogin returns the step that gives that workflow access to a private repository.
func schemaLogin(t *testing.T) string { return blockWith(t, workflowsPage, "secrets.SCHEMAS_TOKEN") }

// provideUpstream creates a stand-in for Kafka's repository, with a release for each of the jars.
// It returns the variables to append to env so that git uses the stand-in.
func provideUpstream(t *testing.T, env []string) []string {
	t.Helper()
	skipWithout(t, "git")

	repository := t.TempDir()
	gitrepo.Git(t, repository, "init", "-q", "-b", "trunk")
	gitrepo.Git(t, repository, "config", "uploadpack.allowFilter", "true")
	for _, release := range []string{"4.0.0", "4.4.0"} {
		extractJar(t, "kafka-clients-"+release+".jar", filepath.Join(repository, "clients/src/main/resources"))
		gitrepo.Commit(t, repository)
		gitrepo.Git(t, repository, "tag", release)
	}
	gitrepo.Git(t, repository, "tag", "4.5.0-rc1")
	gitrepo.Git(t, repository, "tag", "show")

	return gitSetting(env, "url."+gitrepo.FileURL(repository)+".insteadOf", "https://github.com/apache/kafka.git")
}

// gitSetting returns the variables that add a setting to those that env already gives to git.
func gitSetting(env []string, key, value string) []string {
	count := 0
	for _, variable := range env {
		if number, found := strings.CutPrefix(variable, "GIT_CONFIG_COUNT="); found {
			count, _ = strconv.Atoi(number) // an empty value means none
		}
	}

	return []string{
		fmt.Sprintf("GIT_CONFIG_COUNT=%d", count+1),
		fmt.Sprintf("GIT_CONFIG_KEY_%d=%s", count, key),
		fmt.Sprintf("GIT_CONFIG_VALUE_%d=%s", count, value),
	}
}

func TestGitSettingKeepsEarlierOnes(t *testing.T) {
	env := []string{"GIT_CONFIG_COUNT=1", "GIT_CONFIG_KEY_0=a.b", "GIT_CONFIG_VALUE_0=c"}

	got := gitSetting(env, "x.y", "z")

	want := []string{"GIT_CONFIG_COUNT=2", "GIT_CONFIG_KEY_1=x.y", "GIT_CONFIG_VALUE_1=z"}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("variables (-want +got):\n%s", diff)
	}
}

// extractJar replaces dir with the content of one of the jars.
func extractJar(t *testing.T, name, dir string) {
	t.Helper()
	path := filepath.Join(t.TempDir(), name)
	writeJar(t, path, jars[name])
	jar, err := zip.OpenReader(path)
	if err != nil {
		t.Fatal(err)
	}
	defer jar.Close()

	if err := os.RemoveAll(dir); err != nil {
		t.Fatal(err)
	}
	if err := os.CopyFS(dir, jar); err != nil {
		t.Fatal(err)
	}
}

func TestSchemaWorkflow(t *testing.T) {
	if testing.Short() {
		t.Skip("runs the go command")
	}
	skipWithout(t, "sh")

	r := newReader(t, newFixtures(t), workflowsPage)
	const setup = `go tool kgen pull upstream 4.0.0
		go tool kgen init wire -schemas upstream -only Produce
		git init -q && git add -A && git commit -qm one
		git init -q --bare ../host && git remote add origin ../host`
	r.prepare(setup)
	r.run(setup)

	_, scripts := parseWorkflow(schemaWorkflow(t))
	runBot := func(pullRequests string) (created string) {
		r.run("RUNNER_TEMP=.. FORBIDDEN= PULL_REQUESTS=" + pullRequests + "\n: >../created\n" +
			fakeGH + "(" + scripts[0] + ") >&2\ncat ../created")
		return r.stdout
	}

	// GitHub runs a step with the shell's flag -e.
	r.check(os.WriteFile(filepath.Join(r.module, "../bot.sh"), []byte(fakeGH+scripts[0]), 0o666))
	r.run(`git show HEAD:upstream/ProduceRequest.json | sed 's/"3-12"/"4-12"/' >upstream/ProduceRequest.json
		sh -e ../bot.sh 2>&1 || echo "exit code $?"
		git checkout -q .`)
	contains(t, "the log after a conflict", r.stdout, "ProduceRequest.json: conflict", "exit code 1")

	if created := runBot("1"); created != "" {
		t.Errorf("with an existing pull request, the workflow created %q", created)
	}
	contains(t, "the pull request", runBot("0"), "Update the schemas to 4.4.0", "Produce 13")
	r.run("git -C ../host log -1 --name-only --branches='kgen-schemas-*'")
	contains(t, "the pushed commit", r.stdout, "upstream/SOURCE", "wire/produce_request.go")
	if created := runBot("0"); created != "" {
		t.Errorf("without a new release, the workflow created %q", created)
	}

	// Like pull, this git runs outside the repository. With --get-url, it does not connect.
	_, login := parseWorkflow(schemaLogin(t))
	r.run("TOKEN=secret\n" + login[0] + "git -C .. ls-remote --get-url git@example.com:team/protocol.git")
	contains(t, "the address after the login", r.stdout, "https://ci:secret@example.com/team/protocol.git")
}
