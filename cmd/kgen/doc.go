// This file is generated from the help texts by go generate. DO NOT EDIT.

// Kgen generates Go code from Apache Kafka's JSON message schemas. Each message
// becomes a struct with Encode and Decode methods for every protocol version.
//
// The schemas define the fields of each request, response and record, version by
// version. Kgen validates them against Kafka's rules before generating code.
//
// Usage:
//
//	kgen COMMAND [flags]
//
// Commands:
//
//	generate    generate Go code
//	init        create a package of generated code
//	vet         report likely bugs in code that uses generated packages
//	lint        check schemas for errors
//	compare     compare two sets of schemas
//	layout      show the bytes of a message, field by field
//	decode      explain encoded messages, captures and log files
//	encode      encode messages from JSON
//	model       print schemas as JSON, resolved version by version
//	tap         forward clients to brokers and print the calls
//	docs        generate an HTML reference for all messages
//	completion  print a shell completion script
//	help        show help for a command or topic
//	version     print the version of kgen and of Go
//
// Topics:
//
//	schemas     schema sources, overlays and accepted errors
//	packages    check and update several packages at once
//	report      what an update changes for your Go code
//	output      which files kgen writes and removes
//
// "kgen help COMMAND" describes a command or a topic, and "kgen help all" prints
// the whole manual. If the first argument is a flag, the command is generate.
//
// Exit codes:
//
//	0  success
//	1  kgen found a problem: schema errors, stale code (-check, -diff), a breaking
//	   change (compare), a likely bug (vet) or malformed input (decode)
//	2  kgen could not run: invalid flags, or unreadable or unwritable files
//
// "go tool kgen" preserves the exit code; go generate and go run report every failure
// as 1.
//
// # Generate Go code
//
// Usage:
//
//	kgen generate [flags]
//	kgen generate -check|-diff|-update [flags] PACKAGE...
//
// Generate reads message schemas and writes a Go package with one file per message.
// See "kgen help output" for the files that it writes and removes, and
// "kgen help packages" for checking and updating several packages at once.
//
// The word generate is optional:
//
//	kgen -out gen/kafka                                    use the built-in schemas
//	kgen -schemas schemas -out gen/kafka                   use a directory of schemas
//	kgen -schemas kafka-clients-4.4.0.jar -out kafka       use a Kafka release
//	kgen -schemas schemas -out kafka -only Fetch,Produce   generate only two APIs
//	kgen -schemas schemas -out kafka -check                check for stale output
//	kgen -schemas schemas -out kafka -diff | git apply     apply the changes as a patch
//	kgen -check ./...                                      check every package
//
// The -only, -listener, -since and -versions flags omit APIs and versions, along with
// the fields and structs that only they use. The remaining versions encode the same
// bytes. A field that is nullable only in omitted versions is no longer nullable,
// which may change its Go type. Naming an API or a version that the result lacks is
// reported as a warning or an error.
//
//	kgen -out wire -only ApiVersions,Metadata,Produce,Fetch -since 2.8
//
// -since assumes that peers negotiate the highest common version. Use -versions for
// brokers that are pinned to older versions, as during a rolling upgrade. With -since,
// ApiVersions keeps all its versions, because brokers respond to an unknown one with
// version 0.
//
// Flags:
//
//	-accept LIST
//	    downgrade the schema errors in LIST to warnings: a level (releases,
//	    none or all) and rule IDs (default releases)
//	-check
//	    write nothing; list missing, changed and stale files, and exit with
//	    status 1 if there are any
//	-diff
//	    like -check, but print a unified diff. Its paths are relative to the
//	    working directory, or to the output directory if that is outside it
//	-format text|json|github
//	    print diagnostics as file:line:column text, JSON lines, or GitHub
//	    Actions annotations (default text)
//	-history
//	    add the versions that Kafka 4 dropped from APIs that still exist,
//	    such as Produce 0-2 and Fetch 0-3
//	-keep-stale
//	    keep the generated files of messages that no longer exist
//	-licence FILE
//	    alias for -license FILE
//	-license FILE
//	    start each generated file with the plain text in FILE, as a comment
//	-listener LISTENER
//	    omit the APIs that are not served on LISTENER: broker, which clients
//	    use, or controller, for KRaft controllers
//	-omit-absent
//	    make Encode skip fields that the version lacks, instead of failing
//	    if they are set
//	-only LIST
//	    generate only the messages (FetchRequest) or APIs (Fetch) in the
//	    comma-separated LIST; may be repeated. RequestHeader and
//	    ResponseHeader are always kept. Errors in other schemas are ignored
//	-out DIR
//	    write to DIR, creating it if necessary (default .)
//	-overlay LIST
//	    replace schemas with those of the same file name in the files or
//	    directories in LIST
//	-package NAME
//	    the NAME of the Go package (default: the package of the output
//	    directory's other Go files, or $GOPACKAGE if go generate runs there,
//	    or the directory's name)
//	-report text|json|markdown
//	    print what changes for code that uses the package, and recommend a
//	    major, minor or patch bump; see "kgen help report"
//	-schemas LIST
//	    read schemas from the comma-separated LIST of directories, files,
//	    archives, patterns or embedded sets; may be repeated (default
//	    embedded:kafka)
//	-side client|server
//	    omit the code that only the other side needs: a client encodes
//	    requests and decodes responses. The other methods return
//	    kwire.ErrOtherSide
//	-since RELEASE
//	    omit the versions that are only used with brokers older than Kafka
//	    RELEASE, such as 2.8
//	-standalone
//	    copy the runtime to internal/kgen in the module and import it from
//	    there, so that the package needs only the standard library. See
//	    docs/replacing.md
//	-templates DIR
//	    also render the templates in DIR: message/*.tmpl once per message
//	    and set/*.tmpl once per package; override/*.tmpl redefines built-in
//	    templates. See docs/templates.md
//	-tests
//	    also generate kgen_test.go, with independently computed bytes for
//	    every message and version, round trips, and a fuzz target
//	-unknown-keys error|warn
//	    deprecated: warn is short for -accept
//	    unknown-key,unknown-listener,unknown-entity (default error)
//	-update
//	    regenerate the given packages, each with its own flags
//	-v
//	    list every file with its state, and the total
//	-versions LIST
//	    keep only the versions in the comma-separated LIST, such as
//	    Fetch=4-12 or FetchRequest=12+; may be repeated. Overrides -since
//
// # Create a package of generated code
//
// Usage:
//
//	kgen init DIR [flags]
//
// Init creates a generated package in DIR, a new directory in a Go module. It writes
// a go:generate directive to doc.go, generates the code, and adds kgen to go.mod as
// a tool. It accepts the flags of generate that determine the code, and copies them
// into the directive.
//
//	kgen init wire -only Fetch,Metadata
//	kgen init wire -schemas schemas,embedded:headers
//
// Run go generate when the schemas or the directive change, and
// "go tool kgen -check ./..." in CI.
//
// With -standalone, go.mod does not change, which is what a library needs. Init
// copies the runtime to internal/kgen and pins kgen in a nested module there. Use
// "go run ./internal/kgen" in place of "go tool kgen".
//
// Init prints every change to go.mod, go.sum, go.work and vendor. It raises an older
// go directive to 1.24.0, and it preserves local changes in vendor. If init fails,
// it undoes its changes. If it is killed, run the same command again to finish.
//
// Flags:
//
//	-accept LIST
//	    downgrade the schema errors in LIST to warnings: a level (releases,
//	    none or all) and rule IDs (default releases)
//	-history
//	    add the versions that Kafka 4 dropped from APIs that still exist,
//	    such as Produce 0-2 and Fetch 0-3
//	-licence FILE
//	    alias for -license FILE
//	-license FILE
//	    start each generated file with the plain text in FILE, as a comment
//	-listener LISTENER
//	    omit the APIs that are not served on LISTENER: broker, which clients
//	    use, or controller, for KRaft controllers
//	-omit-absent
//	    make Encode skip fields that the version lacks, instead of failing
//	    if they are set
//	-only LIST
//	    generate only the messages (FetchRequest) or APIs (Fetch) in the
//	    comma-separated LIST; may be repeated. RequestHeader and
//	    ResponseHeader are always kept. Errors in other schemas are ignored
//	-overlay LIST
//	    replace schemas with those of the same file name in the files or
//	    directories in LIST
//	-package NAME
//	    the NAME of the Go package (default: the package of the output
//	    directory's other Go files, or $GOPACKAGE if go generate runs there,
//	    or the directory's name)
//	-schemas LIST
//	    read schemas from the comma-separated LIST of directories, files,
//	    archives, patterns or embedded sets; may be repeated (default
//	    embedded:kafka)
//	-side client|server
//	    omit the code that only the other side needs: a client encodes
//	    requests and decodes responses. The other methods return
//	    kwire.ErrOtherSide
//	-since RELEASE
//	    omit the versions that are only used with brokers older than Kafka
//	    RELEASE, such as 2.8
//	-standalone
//	    copy the runtime to internal/kgen in the module and import it from
//	    there, so that the package needs only the standard library. See
//	    docs/replacing.md
//	-templates DIR
//	    also render the templates in DIR: message/*.tmpl once per message
//	    and set/*.tmpl once per package; override/*.tmpl redefines built-in
//	    templates. See docs/templates.md
//	-tests
//	    also generate kgen_test.go, with independently computed bytes for
//	    every message and version, round trips, and a fuzz target
//	-unknown-keys error|warn
//	    deprecated: warn is short for -accept
//	    unknown-key,unknown-listener,unknown-entity (default error)
//	-versions LIST
//	    keep only the versions in the comma-separated LIST, such as
//	    Fetch=4-12 or FetchRequest=12+; may be repeated. Overrides -since
//
// # Report likely bugs in code that uses generated packages
//
// Usage:
//
//	kgen vet [flags] [PACKAGES]
//
// Vet reports Go code that compiles but is likely to send the wrong message or fail
// at run time. The rules are:
//
//	default  A field is left at zero although its default is not zero.
//	unset    A request keeps a default that Kafka rejects or misinterprets.
//	nil      A pointer to a tagged or nullable struct is used without a check.
//	version  A constant version is outside the range of the message.
//	absent   A field is set, but the constant version being encoded lacks it.
//
// The default rule checks the numbers, bools and non-nullable strings in a literal,
// var, new or make. The absent rule skips ignorable fields and packages generated
// with -omit-absent, but reports a topic name without the ID that replaces it. See
// docs/generated-code.md for the defaults that unset reports, and docs/vet.md for
// what vet can miss.
//
// Packages are named as for go vet, and default to the current directory. A directory
// pattern may point into another module. Vet skips generated files and selects the
// others as go build does, so use GOOS and GOFLAGS=-tags=LIST to check other
// configurations. Workspaces, vendoring and cgo are supported.
//
//	kgen vet ./...
//	kgen vet -fix ./...
//
// To silence a diagnostic, name its rule and a reason in a comment at the end of the
// line or on the line above. Separate several rules with commas.
//
//	// kgen:allow version the peer must reject this
//
// The exit code is 1 if any diagnostics remain, and 2 if the packages cannot be loaded
// or do not type-check.
//
// Flags:
//
//	-fix
//	    add missing defaults to struct literals, and read tagged structs
//	    through their getters
//	-format text|json|github|sarif
//	    print diagnostics as text, JSON lines, GitHub Actions annotations or
//	    SARIF (default text)
//	-tests
//	    also check test files
//
// # Check schemas for errors
//
// Usage:
//
//	kgen lint [flags] SOURCE...
//	kgen lint -rules
//
// Lint reports errors in schemas, which prevent generation, and warns about
// suspicious constructs. It checks syntax and semantics, mismatched requests and
// responses, and Go name clashes. Each argument is one set of schemas, written as a
// comma-separated list of sources; see "kgen help schemas".
//
//	kgen lint schemas
//	kgen lint -format sarif kafka-clients-4.4.0.jar >lint.sarif
//
// To suppress a warning, put a comment with the rule ID and a reason above the key,
// the list element or the whole schema:
//
//	// kgen:allow file-name the build writes this file
//
// The exit code is 1 if there are errors, and 2 if the schemas cannot be read.
//
// Flags:
//
//	-accept LIST
//	    downgrade the schema errors in LIST to warnings: a level (releases,
//	    none or all) and rule IDs (default releases)
//	-format text|json|github|sarif
//	    output format for diagnostics (default text)
//	-overlay LIST
//	    replace schemas with those of the same file name in the files or
//	    directories in LIST
//	-rules
//	    list the rules, each with its ID, its severity and an example
//	    violation
//	-v
//	    print the number of messages in each set, and the files that are
//	    skipped
//
// # Compare two sets of schemas
//
// Usage:
//
//	kgen compare [flags] OLD NEW
//
// Compare reports the differences between two sets of schemas. It summarizes what no
// longer works with other programs, what no longer compiles, what compiles but means
// something else, and what is new. It then lists every difference under the first
// class that applies:
//
//	wire    the encoding of a shared version or a stored record changes
//	drops   a version or an API that older peers may need was removed
//	source  Go code that uses the package no longer compiles, or behaves differently
//	added   an addition, or a change in a version that only one set has
//	words   only metadata changes, with no effect on the encoding or on Go code
//
// For example, changing the type of a field in a shared version is a wire change.
// Source changes include a field with a new name, Go type or default, a field that the
// latest version lacks, a removed method, and a struct that is no longer comparable.
//
// Encodings are compared version by version, so renaming a field is not a wire change,
// and neither is moving it past fields from other versions. Changes to a version that
// the old set marks as unstable are never classed as wire or drops. Descriptions and
// comments are ignored. A new field with a non-zero default keeps its class, but the
// summary lists it because existing struct literals set it to zero; "kgen vet" finds
// those literals.
//
// Each set is a comma-separated list of sources; see "kgen help schemas".
//
//	kgen compare kafka-clients-4.3.1.jar kafka-clients-4.4.0.jar   two releases
//	kgen compare -only Fetch,Produce OLD.jar NEW.jar               two APIs
//	kgen compare embedded:kafka kafka-clients-4.5.0.jar            what is new to kgen
//	kgen compare -breaking wire main:schemas schemas               in CI
//	kgen compare -overlay fork embedded:kafka embedded:kafka       what a fork changes
//
// If the sets are equivalent, compare prints "no differences" to standard error, and
// its text or JSON output is empty.
//
// The exit code is 1 if any difference is at least as severe as the -breaking
// class, and 2 if the sets cannot be compared.
//
// Flags:
//
//	-accept LIST
//	    downgrade the schema errors in LIST to warnings: a level (releases,
//	    none or all) and rule IDs (default releases)
//	-breaking wire|drops|source|added|words|none
//	    exit with status 1 for differences of this class or a more severe
//	    one (default source)
//	-format text|json|markdown|html
//	    print differences as text, JSON lines, Markdown or HTML (default
//	    text)
//	-old-overlay LIST
//	    replace schemas of OLD with those of the same file name in the files
//	    or directories in LIST
//	-only LIST
//	    compare only the messages (FetchRequest) or APIs (Fetch) in the
//	    comma-separated LIST
//	-overlay LIST
//	    replace schemas of NEW with those of the same file name in the files
//	    or directories in LIST
//	-unknown-keys error|warn
//	    deprecated: warn is short for -accept
//	    unknown-key,unknown-listener,unknown-entity (default error)
//	-v
//	    print the number of messages, versions and fields in each set
//
// # Show the bytes of a message, field by field
//
// Usage:
//
//	kgen layout [flags] NAME
//
// Layout describes a message, or the request and response of an API. It prints the
// versions, an encoded example with every byte explained, and the schema. NAME is an
// API name, a message name or an API key.
//
//	kgen layout DeleteRecords                    request and response
//	kgen layout 12                               the API with this key, Heartbeat
//	kgen layout -version 4 FetchRequest          one message in an old version
//	kgen layout FetchRequest -value fetch.json   your own message
//
// The example is the smallest message that shows every field: numbers are 0, strings
// and bytes are empty, arrays have one element, and records are one empty batch.
//
// Flags:
//
//	-accept LIST
//	    downgrade the schema errors in LIST to warnings: a level (releases,
//	    none or all) and rule IDs (default releases)
//	-color auto|always|never
//	    when to use color; auto requires a terminal, and honors NO_COLOR and
//	    TERM=dumb (default auto)
//	-format text|json|html
//	    output format (default text)
//	-full
//	    do not truncate long arrays and strings
//	-history
//	    add the versions that Kafka 4 dropped from APIs that still exist,
//	    such as Produce 0-2 and Fetch 0-3
//	-kind KIND
//	    show only the message of this kind: request, response, header, data,
//	    metadata, coordinator-key or coordinator-value
//	-overlay LIST
//	    replace schemas with those of the same file name in the files or
//	    directories in LIST
//	-schemas LIST
//	    load each source in the comma-separated LIST as a schema set; may be
//	    repeated (default: all built-in sets)
//	-value FILE
//	    show the message in FILE (Kafka's JSON format; - for standard input)
//	    instead of an example
//	-version N
//	    show version N (default: the latest stable one)
//
// # Explain encoded messages, captures and log files
//
// Usage:
//
//	kgen decode [flags] [FILE]
//
// Decode reads messages from FILE or standard input and prints the name, type,
// value, offset and length of every field. The input may be raw bytes, hex, base64,
// a hex dump, or a byte array or string literal from most languages. Ambiguous text
// is rejected. For malformed input, the tree shows where decoding failed and why.
//
//	kgen decode request.bin
//	pbpaste | kgen decode -message OffsetCommitValue -version 3
//
// A request frame identifies its API and version, and a response is matched to the
// request before it. For anything else, use -message and -version, plus -frame or
// -header if the input is more than the body:
//
//	kgen decode -message FetchResponse -version 12 -frame fetch.hex
//
// Decode also recognizes packet captures and the files in a broker's data directory,
// such as log segments, indexes, snapshots and checkpoints. It lists the calls in a
// capture, and the batches and records in a segment. Records of Kafka's internal
// topics are decoded too; the topic comes from the directory name or from -topic.
//
//	kgen decode kafka.pcapng
//	kgen decode kafka.pcapng -summary -format html >kafka.html
//	kgen decode /var/lib/kafka/__consumer_offsets-12/00000000000000000000.log
//
// With -format json, decode prints messages in Kafka's JSON format, extended with
// unknown tagged fields and record data. "kgen encode" converts that output back to
// the original bytes. A broker's files print only as text, except with -summary.
//
// The exit code is 1 if any data is malformed, missing or skipped.
//
// Flags:
//
//	-accept LIST
//	    downgrade the schema errors in LIST to warnings: a level (releases,
//	    none or all) and rule IDs (default releases)
//	-color auto|always|never
//	    when to use color; auto requires a terminal, and honors NO_COLOR and
//	    TERM=dumb (default auto)
//	-format text|json|html
//	    output format; html requires -summary (default text)
//	-frame
//	    the input is a whole frame: size, header and body
//	-full
//	    do not truncate long arrays and strings
//	-header
//	    the input has a header before the body
//	-in auto|raw|hex|base64|dump|numbers|literal
//	    input notation: a dump is the output of xxd, hexdump -C, od -tx1,
//	    Wireshark and the like, numbers look like [0, 10, -1], and a literal
//	    like "\x00" (default auto)
//	-log FILE
//	    list the contents of FILE, a log segment or another file in a
//	    broker's data directory
//	-message NAME
//	    decode the body of message NAME (default: detect request frames)
//	-overlay LIST
//	    replace schemas with those of the same file name in the files or
//	    directories in LIST
//	-pcap FILE
//	    list the calls in the packet capture FILE (pcap or pcapng)
//	-schemas LIST
//	    load each source in the comma-separated LIST as a schema set; may be
//	    repeated (default: all built-in sets)
//	-summary
//	    summarize a capture or log segment: calls and latencies by API and
//	    version, errors by code, and batches by codec
//	-topic TOPIC
//	    decode records as those of this topic, overriding the directory
//	    name: __consumer_offsets, __transaction_state, __share_group_state,
//	    __cluster_metadata or __remote_log_metadata
//	-v
//	    print every message of a capture or batch of a log segment as a tree
//	-version N
//	    decode version N (default: from the request header)
//
// # Encode messages from JSON
//
// Usage:
//
//	kgen encode [flags] [FILE]
//
// Encode reads JSON from FILE or standard input and prints the encoded messages.
// By default the input is the output of "kgen decode -format json". For a capture,
// encode prints the request and response of each call.
//
// With -message, the input is one message body in Kafka's JSON format: field names
// start with a lowercase letter, bytes and records are base64, and UUIDs are URL-safe
// base64. Every untagged field of the version is required. Only this form needs
// -history for the versions that Kafka 4 dropped.
//
//	kgen decode request.bin -format json | kgen encode -format raw >again.bin
//	kgen encode -message HeartbeatRequest -version 4 -frame heartbeat.json
//
// Flags:
//
//	-accept LIST
//	    downgrade the schema errors in LIST to warnings: a level (releases,
//	    none or all) and rule IDs (default releases)
//	-format hex|raw|base64
//	    output format (default hex)
//	-frame
//	    write a whole frame: size, header and body
//	-header
//	    write a header before the body
//	-history
//	    add the versions that Kafka 4 dropped from APIs that still exist,
//	    such as Produce 0-2 and Fetch 0-3
//	-message NAME
//	    the input is the body of message NAME (default: the output of decode
//	    -format json)
//	-overlay LIST
//	    replace schemas with those of the same file name in the files or
//	    directories in LIST
//	-schemas LIST
//	    load each source in the comma-separated LIST as a schema set; may be
//	    repeated (default: all built-in sets)
//	-version N
//	    encode version N (default: the latest stable one)
//
// # Print schemas as JSON, resolved version by version
//
// Usage:
//
//	kgen model [flags]
//
// Model prints a set of schemas as JSON: every message with its fields, its structs
// and its layout in each version. Templates get the same data, which
// docs/templates.md describes.
//
// Flags:
//
//	-accept LIST
//	    downgrade the schema errors in LIST to warnings: a level (releases,
//	    none or all) and rule IDs (default releases)
//	-format json
//	    output format (default json)
//	-history
//	    add the versions that Kafka 4 dropped from APIs that still exist,
//	    such as Produce 0-2 and Fetch 0-3
//	-listener LISTENER
//	    omit the APIs that are not served on LISTENER: broker, which clients
//	    use, or controller, for KRaft controllers
//	-only LIST
//	    describe only the messages (FetchRequest) or APIs (Fetch) in LIST,
//	    besides the headers
//	-overlay LIST
//	    replace schemas with those of the same file name in the files or
//	    directories in LIST
//	-schemas LIST
//	    read schemas from the comma-separated LIST of directories, files,
//	    archives, patterns or embedded sets; may be repeated (default
//	    embedded:kafka)
//	-since RELEASE
//	    omit the versions that are only used with brokers older than Kafka
//	    RELEASE, such as 2.8
//	-versions LIST
//	    keep only the versions in the comma-separated LIST, such as
//	    Fetch=4-12 or FetchRequest=12+; may be repeated. Overrides -since
//
// # Forward clients to brokers and print the calls
//
// Usage:
//
//	kgen tap -to ADDRESS [flags]
//
// Tap is a proxy that prints each call, in the format of "kgen decode -pcap". It
// opens a port for every broker and rewrites the broker addresses in responses, so
// that clients reach the whole cluster through it. Everything else is forwarded
// unchanged, including TLS, which tap cannot decode.
//
// Printing never blocks forwarding. If the output falls too far behind, tap skips
// calls and reports the number of bytes skipped; see docs/limits.md.
//
//	kgen tap -listen :19092 -to broker:9092
//	kgen tap -to localhost:9092 -only Fetch,Produce -v
//	kgen tap -to localhost:9092 -write session.pcapng
//
// Flags:
//
//	-accept LIST
//	    downgrade the schema errors in LIST to warnings: a level (releases,
//	    none or all) and rule IDs (default releases)
//	-color auto|always|never
//	    when to use color; auto requires a terminal, and honors NO_COLOR and
//	    TERM=dumb (default auto)
//	-format text|json
//	    output format (default text)
//	-full
//	    do not truncate long arrays and strings
//	-listen ADDRESS
//	    listen for clients on ADDRESS; other brokers get the following ports
//	    (default localhost:19092)
//	-only LIST
//	    print only the APIs in the comma-separated LIST; all calls are still
//	    forwarded
//	-overlay LIST
//	    replace schemas with those of the same file name in the files or
//	    directories in LIST
//	-schemas LIST
//	    load each source in the comma-separated LIST as a schema set; may be
//	    repeated (default: all built-in sets)
//	-to ADDRESS
//	    forward to the broker at ADDRESS
//	-v
//	    print every message as a tree
//	-write FILE
//	    record all traffic in the pcapng FILE
//
// # Generate an HTML reference for all messages
//
// Usage:
//
//	kgen docs -out DIR [flags]
//
// Docs generates a static site with a searchable index and a page for each API or
// message. A page shows the byte layout of every version, the fields, the version
// history and the schema. The site works from a web server or straight from disk.
//
// The -decoder flag adds a page that runs "kgen decode" in the browser with the
// built-in schemas. Its input never leaves the user's machine.
//
//	kgen docs -out site
//	kgen docs -out site -decoder
//	kgen docs -out site -schemas kafka-clients-4.4.0.jar
//
// Flags:
//
//	-accept LIST
//	    downgrade the schema errors in LIST to warnings: a level (releases,
//	    none or all) and rule IDs (default releases)
//	-decoder
//	    add the in-browser decoder; requires the go command, and the first
//	    build takes about a minute
//	-history
//	    add the versions that Kafka 4 dropped from APIs that still exist,
//	    such as Produce 0-2 and Fetch 0-3
//	-out DIR
//	    write the site to DIR, creating it if necessary
//	-overlay LIST
//	    replace schemas with those of the same file name in the files or
//	    directories in LIST
//	-schemas LIST
//	    load each source in the comma-separated LIST as a schema set; may be
//	    repeated (default: all built-in sets)
//
// # Print a shell completion script
//
// Usage:
//
//	kgen completion bash|zsh|fish
//
// Completion prints a script that lets a shell complete commands, flags, their values,
// and the names of APIs and messages. To load it in every new shell, add one of these
// lines to its configuration:
//
//	source <(kgen completion bash)      ~/.bashrc
//	source <(kgen completion zsh)       ~/.zshrc, after compinit
//	kgen completion fish | source       ~/.config/fish/config.fish
//
// # Show help for a command or topic
//
// Usage:
//
//	kgen help [COMMAND|TOPIC|all]
//
// Help describes kgen, one of its commands or a topic. "kgen help all" prints the
// whole manual.
//
// # Print the version of kgen and of Go
//
// Usage:
//
//	kgen version
//
// Version prints the module, the version of kgen and the version of Go. The flag
// -version does the same, and at a terminal so does -v alone.
//
// # Schema sources, overlays and accepted errors
//
// The -schemas flag takes a comma-separated list of sources, in any order, and may
// be repeated. Escape a comma in a path with a backslash. Kgen downloads nothing.
//
//	schemas                      the *.json files directly in a directory,
//	                             except hidden ones
//	schemas/Fetch*.json          a file, or the files that match a pattern
//	kafka-clients-4.4.0.jar      the client schemas of a Kafka release
//	../kafka                     the same, from a checkout, an extracted
//	                             distribution or its libs directory
//	kafka_2.13-4.4.0.tgz         the same, from a binary or source archive
//	libs/kafka-clients-*.jar     the one archive or directory that matches
//	fork.zip                     the only directory with schemas in any other
//	                             .jar, .zip, .tar, .tgz or .tar.gz file
//	fork.zip!protocol            a directory, file or jar in an archive
//	main:schemas                 a directory or file in a revision of the current
//	                             git repository, even if marked export-ignore
//	embedded:kafka               a built-in set; the others are the directories
//	                             under schemas in kgen's source
//	embedded:headers             only Kafka's headers, to frame a private protocol
//
// Kgen reads clients/src/main/resources/common/message from Kafka's source, and the
// kafka-clients jar from a binary distribution, and prints what it picked. If the
// choice is ambiguous, it lists the sources to choose from. See docs/limits.md for
// the maximum sizes.
//
// The -overlay flag replaces schemas with others of the same file name, so that a
// fork need only keep the files that it changes.
//
// The -accept flag downgrades some errors to warnings. It takes rule IDs, which
// "kgen lint -rules" lists, and one of these levels:
//
//	releases  (default) errors that occur in Kafka's releases: no
//	          flexibleVersions, which means none; closing brackets after the
//	          schema; a tagged struct without versions, which gets those of its
//	          tag; an empty fields list on a type that is not a struct
//	none      no errors
//	all       also unknown keys and values, such as those of a future Kafka.
//	          kgen ignores them, so the encoding may be wrong
//
// # Check and update several packages at once
//
// Given packages, -check, -diff and -update process each one with its own flags: those
// in its go:generate directive or, if the packages contain no directive for it, those
// recorded in its registry.go. This is all that CI needs:
//
//	go tool kgen -check ./...
//
// The patterns are those of go generate: directories, import paths, Go files, "..."
// wildcards and "work". A directory may be in another module, and ./... at the root of
// a workspace covers its modules.
//
// A check exits with status 1 if generated code is stale, and 2 if a kgen directive is
// broken. It prints a warning for anything that it cannot verify. What it does with a
// directive depends on the command:
//
//   - It interprets kgen and "go tool kgen", using the running kgen.
//   - It does the same for kgen started through env, "go -C", "go tool -modfile" or
//     "go run", but treats that as a script if it selects another version of kgen.
//     After env or "go -C", directives in the generated package that fetch schemas
//     or edit the output also run as scripts.
//   - It runs a command, script or makefile that mentions kgen in a temporary copy
//     of the repository, without node_modules, and compares the result.
//   - In a generated package with no direct invocation, it also runs other tools in
//     the copy, since they may wrap kgen. A failure is a warning.
//   - Elsewhere it skips other tools, with a warning if they mention the schemas or
//     may have edited the output.
//
// A directive that a build tag excludes gets a warning; set GOFLAGS=-tags=TAG to
// include it.
//
// A kgen that a script starts sees KGEN_CHECK in its environment and writes only to
// the copy, whatever -out says. Variables whose whole value is a path in the repository
// point to the copy too. But the script's other commands do run, and can reach real
// files through an absolute path or a replaced module. So can a kgen that predates
// KGEN_CHECK.
//
// With -schemas, the packages are compared with other schemas, such as a new Kafka
// release, and -update moves those that have no directive. A package that you name gets
// exactly these schemas. With a wildcard, they replace only the sources that have mostly
// the same messages, and packages without such a source are skipped with a warning.
//
// # What an update changes for your Go code
//
// With -report, generate compares the new Go code with the code that it replaces and
// explains the effect on your program: what no longer interoperates, what no longer
// compiles, what compiles but behaves differently, and what is new. It then lists every
// difference, classified as in "kgen help compare". It does not need the old schemas.
//
// If you publish the package, the report recommends a version bump: major for wire,
// drops and source, minor for added, and patch for words, which here includes changes to
// function bodies or comments. Before v1, a minor bump takes the place of a major one.
//
//	kgen -check -report text ./...
//	kgen -check -report text -schemas kafka-clients-4.5.0.jar ./...
//	go tool kgen -update -report markdown ./... >changes.md
//
// With -check, nothing is written, the list of files goes to standard error, and the
// positions in a text report refer to the files on disk. With -update or in a
// directive, the report describes the files that were just written.
//
// Each package that changes gets a report. If its old files cannot be compared, because
// they were edited or have no schema metadata, kgen says so and continues. In JSON, the
// first line has the package, the level and the reason, and the remaining lines are
// those of compare.
//
// # Which files kgen writes and removes
//
// One invocation owns all generated files in a directory. It writes a file per message
// and removes the files of messages that no longer exist, printing their names. To
// combine schemas in one package, list them in one -schemas or -only. Under go generate,
// a second directive for the same directory is an error.
//
// Kgen only replaces or removes files that carry its "Code generated" header, and fails
// if another file is in the way. Like the go command, it ignores Go files whose names
// begin with a dot or an underscore.
//
// Your own files in the package take precedence over generated helpers. If one
// declares a Get method, the constructor of a nested struct, or SetDefaults for a
// nested struct whose defaults are all zero, kgen omits its version. Generated code
// never calls yours. Any other name that both declare is reported with both positions.
//
// An invalid schema, a full disk or an interrupt leaves the directory unchanged. Files
// that differ only in line endings or a byte order mark are not rewritten. Concurrent
// runs that write to the same directory wait for each other.
//
// The output depends only on the schemas, the flags, the package name and the helpers
// that you declare. The flags are recorded in registry.go. Paths outside the repository
// vary between machines, so a different path that yields the same code is not a change.
//
// Go generate fails if a file disappears while it runs, so kgen then empties stale Go
// files instead of removing them. The next go generate removes them, unless it starts
// kgen through a script; "kgen -update ./..." always does. A check only warns about them.
//
// Reports, the list from -check and the patch from -diff go to standard output.
// Everything else goes to standard error.
package main
