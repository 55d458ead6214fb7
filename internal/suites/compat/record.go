package compat

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"golang.org/x/tools/txtar"
)

// nextFile is the input of the next record: a script of command lines, and the
// hand-written files of a module.
const nextFile = "next.txtar"

// Record records the working tree as the named release. It omits exported names that
// are in an earlier record.
func Record(name string) error {
	if name == "" || name != filepath.Base(name) {
		return fmt.Errorf("invalid release name %q", name)
	}
	t, err := workingTree()
	if err != nil {
		return err
	}
	dir := t.path(recordsDir, name)
	if _, err := os.Stat(dir); err == nil {
		return fmt.Errorf("%s exists, and a record never changes", dir)
	}
	next, err := txtar.ParseFile(t.path(recordsDir, nextFile))
	if err != nil {
		return err
	}
	files := map[string][]byte{}
	files[moduleFile], files[commandsFile], err = recordModule(t.root, next)
	if err != nil {
		return err
	}
	var errs [4]error
	files[apiFile], errs[0] = t.newAPI()
	files[messagesFile], errs[1] = jsonLines(storedMessages())
	files[linksFile], errs[2] = jsonLines(storedLinks())
	files[templatesFile], errs[3] = t.templates()
	if err := errors.Join(errs[:]...); err != nil {
		return err
	}
	if err := os.Mkdir(dir, 0o755); err != nil {
		return err
	}
	for name, content := range files {
		if err := os.WriteFile(filepath.Join(dir, name), content, 0o644); err != nil {
			return err
		}
	}
	return nil
}

// templates returns an archive of the built-in templates.
func (t *tree) templates() ([]byte, error) {
	archive, err := pack(t.path("templates"))
	if err != nil {
		return nil, err
	}
	archive.Files = slices.DeleteFunc(archive.Files, func(f txtar.File) bool { return filepath.Ext(f.Name) != ".tmpl" })
	return txtar.Format(archive), nil
}

// newAPI lists the exported names that no record has.
func (t *tree) newAPI() ([]byte, error) {
	api, err := t.api()
	if err != nil {
		return nil, err
	}
	earlier, err := t.releases()
	if err != nil {
		return nil, err
	}
	for _, release := range earlier {
		known, err := release.lines(apiFile)
		if err != nil {
			return nil, err
		}
		api = missing(api, known)
	}
	return joinLines(api), nil
}

// recordModule generates the module's packages and runs its tests and the script. It
// returns the contents of moduleFile and commandsFile.
func recordModule(root string, next *txtar.Archive) (module, commands []byte, err error) {
	dir, err := os.MkdirTemp("", "kgen-record")
	if err != nil {
		return nil, nil, err
	}
	defer os.RemoveAll(dir)
	kgen := filepath.Join(dir, "kgen")
	if err := goCommand(root, "build", "-o", kgen, "./cmd/kgen"); err != nil {
		return nil, nil, err
	}
	work := filepath.Join(dir, "app")
	if err := unpack(next, work, root); err != nil {
		return nil, nil, err
	}
	if err := os.Chdir(work); err != nil {
		return nil, nil, err
	}
	defer os.Chdir(root)
	err = errors.Join(
		goCommand(work, "generate", "./..."),
		removeDirective(work),
		recordCapture(kgen, "tap.pcapng"),
		goCommand(work, "test", "./..."),
	)
	if err != nil {
		return nil, nil, err
	}
	packed, err := pack(work)
	if err != nil {
		return nil, nil, err
	}

	script := scriptLines(next.Comment)
	tool := Tool(func(args []string, stdin io.Reader, stdout, stderr io.Writer) int {
		cmd := exec.Command(kgen, args...)
		cmd.Stdin, cmd.Stdout, cmd.Stderr = stdin, stdout, stderr
		cmd.Run() // failures show in the exit code
		return cmd.ProcessState.ExitCode()
	})
	flags, err := tool.unusedFlags(script)
	if err != nil {
		return nil, nil, err
	}
	if len(flags) > 0 {
		return nil, nil, fmt.Errorf("the script in %s does not use %q", nextFile, flags)
	}
	var items []string
	for _, line := range script {
		assertions, err := tool.record(line)
		if err != nil {
			return nil, nil, err
		}
		items = append(items, assertions...)
		if _, output, stored := strings.Cut(line, ">"); stored {
			name := strings.TrimSpace(output)
			data, err := os.ReadFile(name)
			if err != nil {
				return nil, nil, err
			}
			packed.Files = append(packed.Files, txtar.File{Name: name, Data: data})
		}
	}
	return txtar.Format(packed), joinLines(items), nil
}

// removeDirective removes one package's directive, so that later versions must
// regenerate it from the flags in its registry.go.
func removeDirective(dir string) error { return os.Remove(filepath.Join(dir, "remote", "doc.go")) }

// scriptLines returns the command lines in a script.
func scriptLines(script []byte) []string {
	var lines []string
	for line := range strings.Lines(string(script)) {
		line = strings.TrimSpace(line)
		if line != "" && line[0] != '#' {
			lines = append(lines, line)
		}
	}
	return lines
}

// goCommand runs the go command in dir.
func goCommand(dir string, args ...string) error {
	cmd := exec.Command("go", args...)
	cmd.Dir = dir
	cmd.Env = append(os.Environ(), "GOWORK=off")
	if output, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("go %s: %w\n%s", strings.Join(args, " "), err, output)
	}
	return nil
}

// recordCapture uses kgen tap to capture a call to a loopback server.
func recordCapture(kgen, file string) error {
	var broker kapi.Server
	kapi.Handle(&broker, func(_ *kafka.RequestHeader, _ *kafka.ListGroupsRequest, resp *kafka.ListGroupsResponse) error {
		resp.Groups = []kafka.ListGroupsResponseListedGroup{{GroupId: "billing", ProtocolType: "consumer"}}
		return nil
	})
	if err := broker.Start("127.0.0.1:0"); err != nil {
		return err
	}
	defer broker.Close()

	tap := exec.Command(kgen, "tap", "-listen", "127.0.0.1:0", "-to", broker.Addr().String(), "-write", file)
	pipe, err := tap.StderrPipe()
	if err != nil {
		return err
	}
	if err := tap.Start(); err != nil {
		return err
	}
	stderr := bufio.NewReader(pipe)
	banner, err := stderr.ReadString('\n') // the first address in it is tap's own
	if err == nil {
		err = listGroups(loopbackAddress.FindString(banner))
	}
	tap.Process.Signal(os.Interrupt)
	rest, readErr := io.ReadAll(stderr)
	if err := errors.Join(err, readErr, tap.Wait()); err != nil {
		return fmt.Errorf("kgen tap: %w\n%s%s", err, banner, rest)
	}
	return nil
}

var loopbackAddress = regexp.MustCompile(`127\.0\.0\.1:\d+`)

// listGroups sends a ListGroups request to address.
func listGroups(address string) error {
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	conn, err := kapi.Dial(ctx, address, "app")
	if err != nil {
		return err
	}
	_, err = kapi.Call(conn, kafka.NewListGroupsRequest())
	return errors.Join(err, conn.Close())
}
