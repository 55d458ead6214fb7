package manual

import (
	"archive/zip"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/kgen-go/kgen/internal/testing/gitrepo"
)

func schemaWorkflow(t *testing.T) string {
	return blockWith(t, "upstream.md", "name: Update the schemas")
}

// provideUpstream redirects git to a stand-in for Kafka's repository, with a release for each of the jars.
func (r *reader) provideUpstream() {
	if _, err := exec.LookPath("git"); err != nil {
		r.t.Skip("needs git")
	}

	repository := r.t.TempDir()
	gitrepo.Git(r.t, repository, "init", "-q", "-b", "trunk")
	gitrepo.Git(r.t, repository, "config", "uploadpack.allowFilter", "true")
	for _, release := range []string{"4.0.0", "4.4.0"} {
		r.extractJar("kafka-clients-"+release+".jar", filepath.Join(repository, "clients/src/main/resources"))
		gitrepo.Commit(r.t, repository)
		gitrepo.Git(r.t, repository, "tag", release)
	}
	gitrepo.Git(r.t, repository, "tag", "4.5.0-rc1")
	gitrepo.Git(r.t, repository, "tag", "show")

	r.env = []string{
		"GIT_ALLOW_PROTOCOL=file",
		"GIT_CONFIG_COUNT=1",
		"GIT_CONFIG_KEY_0=url." + gitrepo.FileURL(repository) + ".insteadOf",
		"GIT_CONFIG_VALUE_0=https://github.com/apache/kafka.git",
	}
}

// extractJar replaces dir with the content of one of the jars.
func (r *reader) extractJar(name, dir string) {
	path := filepath.Join(r.t.TempDir(), name)
	writeJar(r.t, path, jars[name])
	jar, err := zip.OpenReader(path)
	r.check(err)
	defer jar.Close()

	r.check(os.RemoveAll(dir))
	r.check(os.CopyFS(dir, jar))
}

func TestSchemaWorkflow(t *testing.T) {
	if testing.Short() {
		t.Skip("runs the go command")
	}
	if _, err := exec.LookPath("sh"); err != nil {
		t.Skip("needs sh")
	}
	r := newReader(t, newFixtures(t), "upstream.md")
	blocks := parseBlocks(readPage(t, docs+r.page))
	r.prepare(testedCode(blocks))
	r.applyAll(blocks)
	r.run("git init -q && git add -A && git commit -qm one && git init -q --bare ../host && git remote add origin ../host")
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
	if created := runBot("0"); created != "" {
		t.Errorf("without a new release, the workflow created %q", created)
	}
}
