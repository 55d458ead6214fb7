package manual

import (
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/internal/gotool/gomod"
	"github.com/kgen-go/kgen/internal/testing/gitrepo"
)

// decodeHeartbeat is a command of kgen-inspect, and decodedGroup a part of its output.
const (
	decodeHeartbeat = " decode -message HeartbeatRequest -version 0 <<<'000167 00000007 00016d'"
	decodedGroup    = `GroupId string = "g"`
)

// newMachineWithRelease returns a machine whose module proxy has this checkout as testVersion.
func newMachineWithRelease(t *testing.T) *machine {
	t.Helper()
	m := newMachine(t, t.TempDir())
	m.env = append(m.env, "GOARCH=") // go install rejects GOBIN when it cross-compiles

	repository := t.TempDir()
	gitrepo.Publish(t, root, repository)
	gitrepo.Git(t, repository, "tag", testVersion)
	m.serve(repository, testVersion)
	return m
}

// TestToolsDownloadLittle logs the sizes that the README and performance.md quote.
func TestToolsDownloadLittle(t *testing.T) {
	if os.Getenv("KGEN_ALL") != "1" {
		t.Skip("make releasecheck runs this test")
	}
	t.Parallel()
	const limit = 15e6
	m := newMachineWithRelease(t)
	m.run(".", "mkdir app && go -C app mod init example.com/app")

	m.run("app", "go get -tool "+gomod.KgenTool+"@latest\ngo mod tidy")

	own, others := m.downloaded()
	t.Logf("kgen: %.1f MB; its dependencies: %.1f MB", own/1e6, others/1e6)
	if others == 0 || others > limit {
		t.Errorf("go mod tidy downloads %.0f bytes besides kgen, want some, and at most %.0f", others, limit)
	}

	m.run("app", blockWith(t, "decoding.md", "go mod edit -tool"))
	_, withInspect := m.downloaded()
	t.Logf("kgen-inspect adds %.1f MB", (withInspect-others)/1e6)
}

// downloaded returns the bytes in the zip files of the module cache: those of kgen, and those of other modules.
func (m *machine) downloaded() (own, others float64) {
	m.t.Helper()
	cache := os.DirFS(filepath.Join(m.home, "modules", "cache", "download"))
	err := fs.WalkDir(cache, ".", func(path string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(path, ".zip") {
			return err
		}
		info, err := fs.Stat(cache, path)
		switch {
		case err != nil:
			return err
		case strings.HasSuffix(path, "/"+testVersion+".zip"): // the cache escapes capital letters in a module's path
			own += float64(info.Size())
		default:
			others += float64(info.Size())
		}
		return nil
	})
	if err != nil {
		m.t.Fatal(err)
	}
	return own, others
}

// The installed kgen creates a standalone module, which then runs both tools at that version.
func TestToolsWorkFromAModuleZip(t *testing.T) {
	if os.Getenv("KGEN_ALL") != "1" {
		t.Skip("make releasecheck runs this test")
	}
	t.Parallel()
	m := newMachineWithRelease(t)

	m.run(".", "go install "+gomod.KgenTool+"@latest "+gomod.KgenTool+"-inspect@latest")
	m.expect(".", "bin/kgen-inspect"+decodeHeartbeat, decodedGroup)

	m.run(".", "mkdir lib && go -C lib mod init example.com/lib")
	m.run("lib", "../bin/kgen init wire -standalone -only Heartbeat")
	m.run("lib", blockWith(t, "standalone.md", "_run inspect"))
	m.expect("lib", launcher+" inspect version", testVersion)
	m.run("lib", launcher+" -check ./...\ngo build ./...")
	if goMod := m.run("lib", "cat go.mod"); strings.Contains(goMod, "require") {
		t.Errorf("the standalone module has requirements:\n%s", goMod)
	}
}

// The module gets kgen-inspect by running the commands that kgen prints.
func TestToolsWorkFromAGitHost(t *testing.T) {
	if os.Getenv("KGEN_ALL") != "1" {
		t.Skip("make releasecheck runs this test")
	}
	if isPublished(t, root) {
		t.Skip("ci.md no longer pins a clone")
	}
	t.Parallel()
	host := t.TempDir()
	commit := gitrepo.Publish(t, root, filepath.Join(host, "team", "kgen.git"))
	m := newMachine(t, host)

	m.run(".", blockWith(t, "ci.md", "GOPRIVATE=")+"mkdir app && go -C app mod init example.com/app")
	m.run("app", blockWith(t, "ci.md", "go mod edit -replace")+"go tool kgen init wire -only Heartbeat")
	hint := m.run("app", "! go tool kgen decode 2>&1")
	_, commands, _ := strings.Cut(strings.ReplaceAll(hint, "kgen: ", ""), "\n")

	m.expect("app", strings.TrimSuffix(commands, " decode\n")+decodeHeartbeat, decodedGroup)
	m.expect("app", "go tool kgen-inspect version", commit)
	m.run("app", "go tool kgen -check ./...")
}
