package manual

import (
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"testing"
)

// TestModfileWithClone runs the commands that use kgen.mod while kgen is unpublished. TestRelease runs them after a release.
func TestModfileWithClone(t *testing.T) {
	if testing.Short() || runtime.GOOS == "windows" {
		t.Skip("runs bash and the go command")
	}
	if isPublished(t, root) {
		t.Skip("templates.md no longer uses a clone")
	}
	t.Parallel()

	clone, err := filepath.Abs(root)
	if err != nil {
		t.Fatal(err)
	}
	setup := strings.Replace(blockWith(t, "templates.md", "cp go.mod kgen.mod"), "clone=../kgen", "clone='"+clone+"'", 1)
	m := newLocalMachine(t)
	m.env = append(m.env, "GOARCH=") // go generate runs the tools that it builds
	followModfile(t, m, clone, setup)
}

// followModfile runs the script that creates kgen.mod in a new module, and then the commands that use that file.
func followModfile(t *testing.T, m *machine, repository, setup string) {
	const module = "library"
	sarama := repository + "/examples/templates/sarama"
	if err := os.CopyFS(filepath.Join(m.home, module, "_kgen"), os.DirFS(sarama)); err != nil {
		t.Fatal(err)
	}
	goMod := m.run(module, "go mod init example.com/library\ncat go.mod")
	m.run(module, setup)

	m.write(module+"/generate.go", blockIn(t, sarama+"/README.md", "//go:generate"))
	m.run(module, "go generate .")
	m.expect(module, "cut -f1 testdata/kafka_vectors.tsv | uniq", "DescribeTopicPartitionsRequest")

	check := blockIn(t, sarama+"/README.md", "-check")
	m.run(module, check)
	m.run(module, "echo '// edited' >>describe_topic_partitions_request.go")
	m.expect(module, strings.TrimSpace(check)+" 2>&1 || true", "changed describe_topic_partitions_request.go")

	directive := regexp.MustCompile(`//go:generate (.*)`).FindStringSubmatch(readPage(t, repository+"/cmd/kgen-vectors/main.go"))
	if directive == nil {
		t.Fatal("the comment of kgen-vectors has no directive")
	}
	m.write(module+"/codec_test.go", "package sarama\n\nconst tested = \"HeartbeatRequest\"\n")
	for _, command := range []string{blockIn(t, repository+"/examples/vectors/README.md", "kgen-vectors"), directive[1]} {
		m.run(module, command)
		m.expect(module, "cut -f1 testdata/vectors.tsv | uniq && rm testdata/vectors.tsv", "HeartbeatRequest")
	}

	if got := m.run(module, "cat go.mod"); got != goMod {
		t.Errorf("go.mod changed from\n%sto\n%s", goMod, got)
	}
}
