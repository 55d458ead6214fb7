// Package java runs the Java programs in this directory, and Kafka's own, with the
// jars of a Kafka release.
package java

import (
	"bytes"
	"context"
	"crypto/sha256"
	"embed"
	"encoding/xml"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"

	"github.com/rogpeppe/go-internal/lockedfile"

	"github.com/kgen-go/kgen/conformance/internal/jars"
)

// programs has the files of this directory, for programs that run in another one.
//
//go:embed *.java *.xml
var programs embed.FS

var sourceDir = sync.OnceValue(findSourceDir)

// findSourceDir returns the path of this directory. Unless the working directory is that
// of a test suite, it returns a copy in the user's cache.
func findSourceDir() string {
	const here = "../internal/java" // from the directories of the tests
	if exists(filepath.Join(here, "java.go")) {
		return here
	}

	cache, err := os.UserCacheDir()
	if err != nil {
		cache = os.TempDir()
	}
	sum := sha256.New()
	fs.WalkDir(programs, ".", func(path string, _ fs.DirEntry, _ error) error {
		text, _ := programs.ReadFile(path)
		sum.Write(text)
		return nil
	})

	dir := filepath.Join(cache, "kgen", fmt.Sprintf("java-%x", sum.Sum(nil)[:8]))
	if err := once(dir, func(dir string) error { return os.CopyFS(dir, programs) }); err != nil {
		return here // using it then fails with an error that names the directory
	}
	return dir
}

// Command returns a command that runs a main class from this directory or from
// Kafka. The first call downloads the jars, and the first call for a class of
// this directory compiles it. heap is the maximum size, such as "256m". It should
// be small, because the tests run concurrently.
func Command(ctx context.Context, heap, class string, args ...string) (*exec.Cmd, error) {
	jars, err := Jars()
	if err != nil {
		return nil, err
	}
	return command(ctx, filepath.Join(jars, "*"), heap, class, args)
}

// Clients is like [Command], but runs the class with the given jar of
// kafka-clients, which can be from any release. The other jars are also
// downloaded, because the clients need slf4j.
func Clients(ctx context.Context, jar, heap, class string, args ...string) (*exec.Cmd, error) {
	all, err := Jars()
	if err != nil {
		return nil, err
	}
	logs, err := filepath.Glob(filepath.Join(all, "slf4j-api-*.jar"))
	if err != nil {
		return nil, err
	}
	return command(ctx, strings.Join(append(logs, jar), string(os.PathListSeparator)), heap, class, args)
}

// Generator returns a command that runs GeneratorTool with Kafka's message
// generator.
func Generator(ctx context.Context, heap string, args ...string) (*exec.Cmd, error) {
	project, err := os.ReadFile(filepath.Join(sourceDir(), "generator.xml"))
	if err != nil {
		return nil, err
	}
	jars, err := filepath.Abs(filepath.Join(sourceDir(), "target",
		fmt.Sprintf("generator-%x", sha256.Sum256(project))[:24]))
	if err != nil {
		return nil, err
	}

	if err := once(jars, func(dir string) error { return fetch(dir, "generator.xml") }); err != nil {
		return nil, err
	}
	return command(ctx, filepath.Join(jars, "*"), heap, "GeneratorTool", args)
}

// command returns a command that runs a class. jars is a class path.
func command(ctx context.Context, jars, heap, class string, args []string) (*exec.Cmd, error) {
	for _, program := range []string{"java", "javac"} {
		if _, err := exec.LookPath(program); err != nil {
			return nil, fmt.Errorf("%s is missing: install a JDK of version 25 or later, such as the package openjdk-25-jdk-headless: %w",
				program, err)
		}
	}

	path := jars
	if source := filepath.Join(sourceDir(), class+".java"); exists(source) {
		classes, err := compiled(jars, source)
		if err != nil {
			return nil, err
		}
		path = classes + string(os.PathListSeparator) + path
	}

	args = append([]string{"-Xmx" + heap, "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:CICompilerCount=1",
		"-XX:ActiveProcessorCount=2",
		"-Xlog:disable", "-Xlog:all=warning:stderr", // by default, JVM warnings go to standard output
		"-Dorg.slf4j.simpleLogger.defaultLogLevel=off", // only BrokerTool keeps a log
		"-cp", path, class}, args...)
	return exec.CommandContext(ctx, "java", args...), nil
}

// Output runs a main class like [Command] and returns its output. If the class
// fails, the error has the text of its standard error.
func Output(ctx context.Context, heap, class string, args ...string) ([]byte, error) {
	cmd, err := Command(ctx, heap, class, args...)
	if err != nil {
		return nil, err
	}

	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("%s: %w\n%s", class, err, &stderr)
	}
	return out, nil
}

// Jar returns the path of the jar of an artifact, such as "kafka-clients", in the
// directory [Jars].
func Jar(name string) (string, error) {
	dir, err := Jars()
	if err != nil {
		return "", err
	}
	version, err := Version()
	if err != nil {
		return "", err
	}
	return filepath.Join(dir, jars.FileName(name, version)), nil
}

// Version returns the Kafka release to test against: the environment variable
// KGEN_KAFKA_VERSION, or the version in pom.xml if that is not set.
var Version = sync.OnceValues(func() (string, error) {
	if v := os.Getenv("KGEN_KAFKA_VERSION"); v != "" {
		return v, nil
	}

	text, err := os.ReadFile(filepath.Join(sourceDir(), "pom.xml"))
	if err != nil {
		return "", err
	}
	var pom struct {
		Version string `xml:"properties>kafka.version"`
	}
	err = xml.Unmarshal(text, &pom)
	return pom.Version, err
})

// Jars returns the directory with the jars of the release and of its dependencies.
// This is KGEN_KAFKA_JARS if it is set. Otherwise, the first call downloads the
// jars with Maven.
func Jars() (string, error) {
	if dir := os.Getenv("KGEN_KAFKA_JARS"); dir != "" {
		return dir, nil
	}

	version, err := Version()
	if err != nil {
		return "", err
	}
	project, err := os.ReadFile(filepath.Join(sourceDir(), "pom.xml"))
	if err != nil {
		return "", err
	}

	// With the hash in its name, the directory is filled again when the dependencies change.
	sum := sha256.Sum256(project)
	jars, err := filepath.Abs(filepath.Join(sourceDir(), "target", fmt.Sprintf("jars-%s-%x", version, sum[:4])))
	if err != nil {
		return "", err
	}
	return jars, once(jars, func(dir string) error { return fetch(dir, "pom.xml", "-Dkafka.version="+version) })
}

// fetch downloads the dependencies of a Maven project in this directory to dir.
func fetch(dir, project string, options ...string) error {
	if _, err := exec.LookPath("mvn"); err != nil {
		return fmt.Errorf("mvn is missing: install Maven 3.10 or later, or set KGEN_KAFKA_JARS to a directory with Kafka's jars: %w",
			err)
	}

	// The phase validate checks the versions of Java and Maven that the project requires.
	out, err := jars.Maven(append([]string{"-f", filepath.Join(sourceDir(), project), "validate",
		jars.DependencyPlugin + ":copy-dependencies", "-DincludeScope=runtime", "-DoutputDirectory=" + dir}, options...)...)
	if err != nil {
		return fmt.Errorf("downloading the dependencies of %s with Maven: %w\n%s", project, err, out)
	}
	return nil
}

// compiled returns the directory with the compiled classes of a program. Each
// program is compiled separately, because not all of them compile with every
// release.
func compiled(jars, source string) (string, error) {
	sources, err := filepath.Glob(filepath.Join(sourceDir(), "*.java"))
	if err != nil {
		return "", err
	}
	sum := sha256.New()
	fmt.Fprintln(sum, jars)
	for _, path := range sources {
		text, err := os.ReadFile(path)
		if err != nil {
			return "", err
		}
		sum.Write(text)
	}

	name := strings.TrimSuffix(filepath.Base(source), ".java")
	classes, err := filepath.Abs(filepath.Join(sourceDir(), "target", fmt.Sprintf("%s-%x", name, sum.Sum(nil)[:8])))
	if err != nil {
		return "", err
	}
	return classes, once(classes, func(dir string) error {
		// Javac exits before the JVM's optimizing compiler pays off, and no program needs an annotation processor.
		return run("javac", "-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC", "-proc:none", "--release", "25",
			"-cp", jars, "-sourcepath", sourceDir(), "-d", dir, source)
	})
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

// once calls fill for a directory that does not exist yet. The directory gets its
// name when it is complete, because tests of other packages may look for it at
// the same time.
func once(dir string, fill func(dir string) error) error {
	if exists(dir) {
		return nil
	}

	if err := os.MkdirAll(filepath.Dir(dir), 0o755); err != nil {
		return err
	}
	unlock, err := lockedfile.MutexAt(dir + ".lock").Lock()
	if err != nil {
		return err
	}
	defer unlock()
	if exists(dir) {
		return nil // filled by the previous holder of the lock
	}

	partial, err := os.MkdirTemp(filepath.Dir(dir), "partial-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(partial)
	if err := fill(partial); err != nil {
		return err
	}
	return os.Rename(partial, dir)
}

func run(name string, args ...string) error {
	if out, err := exec.Command(name, args...).CombinedOutput(); err != nil {
		return fmt.Errorf("%s %s: %w\n%s", name, strings.Join(args, " "), err, out)
	}
	return nil
}
