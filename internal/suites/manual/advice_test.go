package manual

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"golang.org/x/tools/txtar"

	"github.com/kgen-go/kgen/gen/kafka"
)

// A reader whose go.mod has a later version would be downgraded. kgen prints a command that has only what is missing.
func TestPagesDoNotGetFixedVersions(t *testing.T) {
	fixedVersion := regexp.MustCompile(`go get .*@v?\d.*`)
	for _, page := range pages(t) {
		if command := fixedVersion.FindString(readPage(t, page)); command != "" {
			t.Errorf("%s: %q can lower a version", page, command)
		}
	}
}

func TestPortingGuideQuotesDefaults(t *testing.T) {
	var (
		join     kafka.JoinGroupRequest
		metadata kafka.MetadataRequest
	)
	if err := join.Decode(make([]byte, 14), 0); err != nil {
		t.Fatal(err)
	}
	if err := metadata.Decode(make([]byte, 4), 0); err != nil {
		t.Fatal(err)
	}

	contains(t, "porting-handlers.md", collapseSpace(readPage(t, docs+"porting-handlers.md")),
		fmt.Sprintf("`RebalanceTimeoutMs` is %d", join.RebalanceTimeoutMs),
		fmt.Sprintf("`AllowAutoTopicCreation` is %t", metadata.AllowAutoTopicCreation),
		fmt.Sprintf("`MaxBytes` is %d", kafka.NewFetchRequest().MaxBytes),
		fmt.Sprintf("`ControllerId` starts at %d", kafka.NewMetadataResponse().ControllerId),
	)
}

// The checklist must name every API and range of versions that kapi converts.
func TestPortingGuideListsLegacyVersions(t *testing.T) {
	comment, _, _ := strings.Cut(readPage(t, root+"/kapi/legacy.go"), "// OldForm does not modify")
	converted := regexp.MustCompile(`[A-Z]\w+ 0(-\d+)?`).FindAllString(comment, -1)
	if len(converted) == 0 {
		t.Fatal("the comment of kapi.OldForm lists no APIs")
	}
	converted = slices.DeleteFunc(converted, func(api string) bool { return api == "Metadata 0" }) // it has its own rule
	contains(t, "server-checklist.md", readPage(t, docs+"server-checklist.md"), converted...)
}

// TestConvertToStandalone follows the recipe in standalone.md.
func TestConvertToStandalone(t *testing.T) {
	if testing.Short() {
		t.Skip("runs the go command")
	}
	if _, err := exec.LookPath("sh"); err != nil {
		t.Skip("needs sh")
	}
	t.Parallel()

	r := newReader(t, newFixtures(t), "standalone.md")
	r.prepare("")
	archive, err := txtar.ParseFile("testdata/convert.txtar")
	r.check(err)
	r.runArchive(archive)

	// The step must not delete a directory that the user already has, even one that init accepts.
	createLauncher := blockWith(t, r.page, "init internal/tmp")
	r.run("mkdir -p internal/tmp && touch internal/tmp/notes.txt\nset +e\n" + createLauncher)
	r.run("rm internal/tmp/notes.txt && rmdir internal/tmp || exit")

	r.run(createLauncher)
	r.run(`sed s,github.com/kgen-go/kgen,example.com/app/internal/kgen, app.go >edited && mv edited app.go`)
	r.check(os.WriteFile(filepath.Join(r.module, "wire", "doc.go"),
		[]byte("package wire\n\n"+blockWith(t, r.page, "_run -standalone")), 0o644))
	r.run("export GOPROXY=off\n" + blockWith(t, r.page, "-droptool"))

	r.run("go vet ./...\n" + launcher + " -check ./...\ncat go.mod")
	if strings.Contains(r.stdout, "kgen") {
		t.Errorf("go.mod still mentions kgen:\n%s", r.stdout)
	}
}
