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
// local repository, and otherwise downloads the jar to dir.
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
	path := filepath.Join(dir, name)
	if _, err := os.Stat(path); err == nil {
		return path, nil
	}

	if home, err := os.UserHomeDir(); err == nil {
		// Looking here is fast. Maven would need seconds to find the same file.
		local := filepath.Join(home, ".m2", "repository", strings.ReplaceAll(group, ".", "/"), artifact, version, name)
		if _, err := os.Stat(local); err == nil {
			return local, nil
		}
	}

	if _, err := exec.LookPath("mvn"); err != nil {
		return "", fmt.Errorf("downloading %s needs Maven (mvn) and Java: install them, "+
			"or set KGEN_KAFKA_JARS to a directory with Kafka's jars", name)
	}
	return path, copyJar(group+":"+artifact+":"+version, path)
}

// copyJar downloads an artifact to path with Maven. The file is renamed when it
// is complete, so an interrupted download leaves no partial file at path.
func copyJar(coordinates, path string) error {
	dir := filepath.Dir(path)
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	partial, err := os.MkdirTemp(dir, "partial-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(partial)

	out, err := Maven("dependency:copy", "-Dartifact="+coordinates,
		"-DoutputDirectory="+partial, "-Dmdep.useBaseVersion=true")
	if err != nil {
		if strings.Contains(string(out), "Could not find artifact") {
			return fmt.Errorf("%s: %w", coordinates, ErrNotPublished)
		}
		return fmt.Errorf("downloading %s with Maven: %w\n%s", coordinates, err, out)
	}
	return os.Rename(filepath.Join(partial, filepath.Base(path)), path)
}
