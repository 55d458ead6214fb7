// Package jars fetches the jars of any Kafka release with Maven. It also lists
// the project's schema sets with the jars that contain Kafka's versions of
// them.
package jars

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

// group is the Maven group of all of Kafka's artifacts.
const group = "org.apache.kafka"

// ErrNotPublished is returned if a release does not have an artifact.
var ErrNotPublished = errors.New("not published")

// A Set is one set of schemas.
type Set struct {
	Name     string // the directory in schemas/
	Artifact string // the Maven artifact with Kafka's version of the set
}

// Sets returns all sets of schemas.
func Sets() []Set {
	return []Set{
		{"kafka", "kafka-clients"},
		{"metadata", "kafka-metadata"},
		{"groupcoordinator", "kafka-group-coordinator"},
		{"transactioncoordinator", "kafka-transaction-coordinator"},
		{"sharecoordinator", "kafka-share-coordinator"},
		{"raft", "kafka-raft"},
		{"streams", "kafka-streams"},
		{"storage", "kafka-storage"},
	}
}

// FileName returns the file name of an artifact's jar.
func FileName(artifact, version string) string { return artifact + "-" + version + ".jar" }

// Fetch returns the path of an artifact's jar. It looks in dir and in Maven's
// local repository, and otherwise downloads the jar to dir. With the clients of
// one of [Releases], it also downloads those of the others.
//
// If the environment variable KGEN_KAFKA_JARS is set, it names a directory with all
// jars, and nothing else is searched. The error is [ErrNotPublished] if Maven
// cannot find the artifact in this version.
func Fetch(dir, artifact, version string) (string, error) {
	name := FileName(artifact, version)
	if given := os.Getenv("KGEN_KAFKA_JARS"); given != "" {
		path := filepath.Join(given, name)
		if _, err := os.Stat(path); err != nil {
			return "", fmt.Errorf("KGEN_KAFKA_JARS: %w", err)
		}
		return path, nil
	}

	dir, err := filepath.Abs(dir)
	if err != nil {
		return "", err
	}
	if path, found := find(dir, artifact, version); found {
		return path, nil
	}

	if _, err := exec.LookPath("mvn"); err != nil {
		return "", fmt.Errorf("downloading %s needs Maven (mvn) and Java: install them, "+
			"or set KGEN_KAFKA_JARS to a directory with Kafka's jars", name)
	}

	// Starting Maven costs much more than a download, and the tests need the clients of all releases.
	versions := []string{version}
	if artifact == "kafka-clients" && slices.Contains(Releases(), version) {
		for _, release := range Releases() {
			if _, found := find(dir, artifact, release); !found && release != version {
				versions = append(versions, release)
			}
		}
	}

	err = copyJars(dir, artifact, versions)
	if err != nil && len(versions) > 1 { // the cause may be another release
		err = copyJars(dir, artifact, versions[:1])
	}
	return filepath.Join(dir, name), err
}

// find looks for a jar in dir and in Maven's local repository. Maven would need
// seconds to find the same file.
func find(dir, artifact, version string) (path string, found bool) {
	dirs := []string{dir}
	if home, err := os.UserHomeDir(); err == nil {
		dirs = append(dirs, filepath.Join(home, ".m2", "repository", strings.ReplaceAll(group, ".", "/"), artifact, version))
	}

	for _, dir := range dirs {
		path := filepath.Join(dir, FileName(artifact, version))
		if _, err := os.Stat(path); err == nil {
			return path, true
		}
	}
	return "", false
}

// copyProject is a Maven project for dependency:copy. Its argument is a list of copyItem.
const copyProject = `<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>com.github.kgen-go</groupId>
  <artifactId>kgen-jars</artifactId>
  <version>1</version>
  <build><plugins><plugin>
    <artifactId>maven-dependency-plugin</artifactId>
    <configuration><artifactItems>%s</artifactItems></configuration>
  </plugin></plugins></build>
</project>
`

const copyItem = "<artifactItem><groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version></artifactItem>\n"

// copyJars downloads versions of an artifact to dir, with one run of Maven. The files are
// renamed when they are complete, so an interrupted download leaves no partial jar in dir.
func copyJars(dir, artifact string, versions []string) error {
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	partial, err := os.MkdirTemp(dir, "partial-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(partial)

	var items []byte
	for _, version := range versions {
		items = fmt.Appendf(items, copyItem, group, artifact, version)
	}
	project := filepath.Join(partial, "pom.xml")
	if err := os.WriteFile(project, fmt.Appendf(nil, copyProject, items), 0o644); err != nil {
		return err
	}

	out, err := Maven("-f", project, DependencyPlugin+":copy", "-DoutputDirectory="+partial, "-Dmdep.useBaseVersion=true")
	if err != nil {
		coordinates := group + ":" + artifact + ":" + strings.Join(versions, ",")
		if strings.Contains(string(out), "Could not find artifact") {
			return fmt.Errorf("%s: %w", coordinates, ErrNotPublished)
		}
		return fmt.Errorf("downloading %s with Maven: %w\n%s", coordinates, err, out)
	}

	for _, version := range versions {
		name := FileName(artifact, version)
		if err := os.Rename(filepath.Join(partial, name), filepath.Join(dir, name)); err != nil {
			return err
		}
	}
	return nil
}
