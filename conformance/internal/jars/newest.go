package jars

import (
	"cmp"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
)

// newestProject is a Maven project that depends on a range of versions. Maven
// resolves it to the newest version in the range.
const newestProject = `<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>com.github.kgen-go</groupId>
  <artifactId>newest</artifactId>
  <version>1</version>
  <dependencies>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-clients</artifactId>
      <version>%s</version>
    </dependency>
  </dependencies>
</project>
`

// Newest returns the newest release of a line, such as "4.3.1" for "4.3", or the
// newest of all if line is empty. It asks Maven, or looks in the directory
// KGEN_KAFKA_JARS if that is set.
func Newest(line string) (string, error) {
	dir := os.Getenv("KGEN_KAFKA_JARS")
	if dir == "" {
		fetched, err := os.MkdirTemp("", "newest-")
		if err != nil {
			return "", err
		}
		defer os.RemoveAll(fetched)
		if err := fetchNewest(fetched, line); err != nil {
			return "", err
		}
		dir = fetched
	}

	paths, err := filepath.Glob(filepath.Join(dir, FileName("kafka-clients", "*")))
	if err != nil {
		return "", err
	}
	var versions []string
	for _, path := range paths {
		version := strings.TrimSuffix(strings.TrimPrefix(filepath.Base(path), "kafka-clients-"), ".jar")
		if line == "" || strings.HasPrefix(version, line+".") {
			versions = append(versions, version)
		}
	}

	if len(versions) == 0 {
		return "", fmt.Errorf("kafka-clients %s: %w", line, ErrNotPublished)
	}
	return slices.MaxFunc(versions, CompareVersions), nil
}

// fetchNewest downloads the jar of the newest release of a line to dir.
func fetchNewest(dir, line string) error {
	if _, err := exec.LookPath("mvn"); err != nil {
		return fmt.Errorf("finding the newest release needs Maven (mvn) and Java: %w", err)
	}

	versions := "[0,)"
	if line != "" {
		versions = fmt.Sprintf("[%s,%s.99999]", line, line)
	}
	project := filepath.Join(dir, "pom.xml")
	if err := os.WriteFile(project, fmt.Appendf(nil, newestProject, versions), 0o644); err != nil {
		return err
	}

	out, err := Maven("-U", "-f", project, DependencyPlugin+":copy-dependencies",
		"-DincludeArtifactIds=kafka-clients", "-DoutputDirectory="+dir)
	switch {
	case err == nil:
		return nil
	case strings.Contains(string(out), "No versions available"):
		return fmt.Errorf("kafka-clients %s: %w", line, ErrNotPublished)
	}
	return fmt.Errorf("finding the newest release with Maven: %w\n%s", err, out)
}

// CompareVersions compares versions such as 4.3.1 number by number. A release
// comes after its candidates, such as 4.4.0-rc1.
func CompareVersions(a, b string) int {
	numbersA, candidateA, isCandidateA := strings.Cut(a, "-")
	numbersB, candidateB, isCandidateB := strings.Cut(b, "-")
	if c := slices.Compare(numbers(numbersA), numbers(numbersB)); c != 0 {
		return c
	}
	if isCandidateA != isCandidateB {
		if isCandidateA {
			return -1
		}
		return 1
	}
	return cmp.Compare(candidateA, candidateB)
}

func numbers(version string) []int {
	var list []int
	for word := range strings.SplitSeq(version, ".") {
		n, _ := strconv.Atoi(word) // 0 if it is not a number
		list = append(list, n)
	}
	return list
}
