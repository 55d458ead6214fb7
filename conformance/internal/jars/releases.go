package jars

import "strings"

// Releases returns the first published version of each Kafka release line whose
// jars contain schemas, oldest first. The version in java/pom.xml must belong to
// the last line. All tables of releases in the project are generated from this
// list.
func Releases() []string {
	return []string{
		"2.3.0", "2.4.0", "2.5.0", "2.6.0", "2.7.0", "2.8.0",
		"3.0.0", "3.1.0", "3.2.0", "3.3.1", "3.4.0", "3.5.0", "3.6.0", "3.7.0", "3.8.0", "3.9.0",
		"4.0.0", "4.1.0", "4.2.0", "4.3.0", "4.4.0",
	}
}

// Line returns the release line of a version, such as "4.3" for "4.3.1".
func Line(version string) string {
	parts := strings.SplitN(version, ".", 3)
	return parts[0] + "." + parts[1]
}
