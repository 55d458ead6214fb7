package main

import (
	"github.com/kgen-go/kgen/cmd/kgen/internal/base"
)

var schemasTopic = base.Command{
	Usage: "schemas",
	Short: "where schemas come from, and which mistakes are tolerated",
	Long: `The flag -schemas takes a list of sources, separated by commas. It may be repeated,
and the order does not matter. A backslash before a comma makes it part of a path.

	schemas                                      each *.json directly in a folder
	schemas/FetchRequest.json                    a file
	kafka-clients-4.4.0.jar                      the schemas of a Kafka release
	kafka-clients-4.4.0.jar!common/message       a folder in a jar
	embedded:kafka                               a set that comes with kgen

With -overlay, schemas replace those of the same file name. This is for a fork that
changes three schemas of two hundred.

With -accept, kgen only warns about some mistakes. The flag takes a level, and ids
of further rules, which "kgen lint -rules" lists:

	releases  what releases of Kafka were built from: no flexibleVersions, which
	          means none; closing brackets after the schema; a tagged struct
	          without versions, which has those of its tag; empty fields on a
	          type that has none. This is the default
	none      nothing
	all       also keys and words that kgen does not know, such as those of a
	          future Kafka. Without them the bytes may be wrong
`,
}

var packagesTopic = base.Command{
	Usage: "packages",
	Short: "check and update several packages at once",
	Long: `With packages as arguments, -check, -diff and -update work on each one with its own
flags. These are the flags in its go:generate line, or, if there is no such line,
the flags that it was generated with, which its registry.go has.

A package is a folder. "/..." after a folder includes all folders below it, except
those that the go command leaves out: other modules, vendor, testdata, and names
that begin with a dot or an underscore. Kgen finds the packages there that it has
made, so this is all that CI needs:

	go tool kgen -check ./...

With -schemas, the packages are compared with other schemas, such as those of a new
release of Kafka. -update -schemas moves a package to them if no go:generate line
names its schemas.
`,
}

var reportTopic = base.Command{
	Usage: "report",
	Short: "what an update changes for your Go code",
	Long: `With -report, generate compares the new Go code with the old code that it replaces,
and prints what changes for code that uses the package: what no longer works with
other programs, what no longer compiles, what compiles but means something else, and
what is new. All differences follow, with the classes of "kgen help compare".

The first lines name the part of its version that a module should raise if it
offers the package to others: major for wire, drops and source, minor for added,
and patch for changes within functions or texts.

	kgen -check -report text ./...
	kgen -check -report text -schemas kafka-clients-4.5.0.jar ./...
	go tool kgen -update -report markdown ./... >changes.md

With -check nothing is written, and the list of files goes to standard error. With
packages, there is a report for each one that changes. There is no report if
nothing changes, or if the old files were edited; then kgen prints the reason and
continues. In JSON, a line with the package, the level and the reason comes first,
then the lines of compare.
`,
}

var outputTopic = base.Command{
	Usage: "output",
	Short: "which files kgen writes and removes",
	Long: `One run owns the generated files of one folder. It writes a file for each message,
and removes the files of messages that no longer exist, which it prints. A second
run with other flags would remove the files of the first, so use one run with a
longer -schemas or -only instead. Under go generate, kgen refuses to run if it
finds a second go:generate line for the same folder.

Kgen recognises its files by their first line. It never removes or replaces other
files, and fails if it would have to.

Nothing is written unless all schemas are valid, and nothing changes if the disk is
full or a signal ends the run. Files that would not change, apart from line ends,
are not touched. The output depends only on the schemas, the flags and the name of
the package.

Under go generate, kgen empties Go files instead of removing them, because go
generate fails if a file disappears while it runs. You can delete an emptied file;
otherwise kgen removes it together with its next change to the folder.

Results go to standard output: a report, the list of -check, the patch of -diff.
Everything else goes to standard error.
`,
}
