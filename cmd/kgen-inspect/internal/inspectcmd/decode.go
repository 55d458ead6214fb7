package inspectcmd

import (
	"errors"
	"flag"
	"fmt"

	"github.com/kgen-go/kgen/cmd/internal/base"
	"github.com/kgen-go/kgen/cmd/internal/load"
	"github.com/kgen-go/kgen/internal/inspect/datadir"
	"github.com/kgen-go/kgen/internal/inspect/input"
	"github.com/kgen-go/kgen/internal/inspect/layout"
)

var DecodeCommand = base.Command{
	Usage: "decode [flags] [FILE]",
	Short: "explain encoded messages, captures and log files",
	Long: `Decode reads messages from FILE or standard input and prints the name, type, value,
offset and length of every field. For malformed input, it shows where decoding failed
and why. It detects the notation, such as hex, base64 or a hex dump; see
"kgen-inspect help inputs".

A request frame needs no flags, because its header gives the API and the version. A
response needs none either if its request comes before it in the input. For anything
else, use -message and -version. Decode then expects only the body of the message,
unless you add -frame or -header.

	kgen-inspect decode request.bin
	kgen-inspect decode -message FetchResponse -version 12 -frame fetch.hex

Some messages are stored after a prefix that gives their version or type. These are the
subscriptions and assignments of consumers, and the keys and values in topics such as
__consumer_offsets. For them, pass only -message, and decode reads the prefix. Add
-version only if the bytes have no prefix.

	pbpaste | kgen-inspect decode -message OffsetCommitValue

With -format json, decode prints messages in Kafka's JSON format, extended with unknown
tagged fields and record data. Error codes are then numbers, without their names.
"kgen-inspect encode" converts that output back to the original bytes.

In a sequence of frames, decode can mistake a malformed request for the response to an
earlier one. If that happens, decode the request alone.

Packet captures:

Decode prints a line for each call in a capture, which is a request and its response.
The line of a failed call ends with its error codes. Name a large capture with -pcap,
which streams the file instead of loading it into memory.

	kgen-inspect decode -pcap kafka.pcapng -v
	kgen-inspect decode -pcap kafka.pcapng -summary -format html >kafka.html

In a capture, decode hides passwords, tokens and secret configs, unless you pass
-show-secrets. It also hides bytes that may contain those: unknown tagged fields, the raw
form of forwarded requests and of the metadata log, and all strings and bytes of a
malformed message that has secret fields. JSON has {"redacted":true} in their place, which
encode rejects. If a message without secret fields is malformed outside its tagged fields,
-v prints the rest of it in hex, including any tagged fields. Input other than a capture is
printed whole.

Files of a broker:

Decode reads log segments, indexes, snapshots and checkpoints, and prints them only as
text, except with -summary. It also decodes the records of Kafka's internal topics; the
topic comes from the directory name or from -topic.

	kgen-inspect decode -log __consumer_offsets-12/00000000000000000000.log

To decode the records that a fork has added, put their schemas in one directory with
Kafka's schemas for that topic, and pass -schemas DIR,embedded:kafka. The second set
decodes the markers of transactions.

The exit code is 1 if any data is malformed, missing or skipped. With -format json, it is
also 1 for a valid message that encode would write with other bytes, such as one that
sends a tagged field with its default. It is 2 if decode does not recognize the input,
or cannot tell its message or version.
`,
	Options: func() base.Options { return &decodeOptions{} },
}

// decodeOptions are the options of decode.
type decodeOptions struct {
	printOptions
	schemas load.ReadOptions
	in      string
	pcap    string
	log     string
	topic   string
	summary bool
	message string
	version base.VersionFlag
	frame   bool
	header  bool
	file    string // - for standard input
}

func (opts *decodeOptions) AddFlags(flags *flag.FlagSet) {
	catalogFlags(flags, &opts.schemas)
	base.ChoiceFlag(flags, &opts.in, "in", string(input.Auto),
		`the notation of the input. "dump" is the output of xxd, hexdump -C, od -tx1, Wireshark and the like. `+
			`"numbers" is a list such as [0, 10, -1], and "literal" is a string such as "\x00"`, input.Forms()...)

	flags.StringVar(&opts.pcap, "pcap", "", "list the calls in the packet capture `FILE` (pcap or pcapng)")
	flags.StringVar(&opts.log, "log", "",
		"list the contents of `FILE`, a log segment or another file in a broker's data directory")
	base.ChoiceFlag(flags, &opts.topic, "topic", "",
		"decode records as those of this topic, overriding the directory name",
		"__consumer_offsets", "__transaction_state", "__share_group_state",
		layout.MetadataTopic, "__remote_log_metadata")
	flags.BoolVar(&opts.verbose, "v", false,
		"print the fields of each message in a capture, or of each batch in a log segment")
	flags.BoolVar(&opts.summary, "summary", false,
		"summarize a capture or log segment: calls and latencies by API and version, "+
			"errors by code, and batches by codec")

	flags.StringVar(&opts.message, "message", "", "decode the body of message `NAME` (default: detect request frames)")
	flags.Var(&opts.version, "version", "decode version `N` (default: from the request header or the prefix)")
	flags.BoolVar(&opts.header, "header", false, "the input has a header before the body")
	flags.BoolVar(&opts.frame, "frame", false, "the input is a whole frame: size, header and body")

	base.ChoiceFlag(flags, &opts.format, "format", base.FormatText,
		"output format; html requires -summary", base.FormatText, base.FormatJSON, base.FormatHTML)
	opts.printOptions.AddFlags(flags)
}

func (opts *decodeOptions) Complete(files []string) error {
	opts.file = "-"
	if len(files) > 0 {
		opts.file = files[0]
	}

	namesFile := opts.pcap != "" || opts.log != ""
	describesMessage := opts.message != "" || opts.frame || opts.header
	switch {
	case len(files) > 1:
		return fmt.Errorf("decode takes one file, not %d", len(files))
	case opts.frame && opts.header:
		return errors.New("use only one of -frame and -header")
	case opts.pcap != "" && opts.log != "":
		return errors.New("use only one of -pcap and -log")
	case namesFile && (len(files) > 0 || describesMessage):
		return errors.New("-pcap and -log cannot be combined with another file, -message, -frame or -header")
	case opts.summary && (opts.verbose || opts.topic != ""):
		return errors.New("-summary cannot be combined with -v or -topic")
	case opts.format == base.FormatHTML && !opts.summary:
		return errors.New("-format html needs -summary")
	case opts.version.Given && opts.message == "":
		return errors.New("-version needs -message")
	}
	return nil
}

func (opts *decodeOptions) Run(std base.Stdio) error {
	catalog, err := loadForDecoding(opts.schemas, std)
	if err != nil {
		return err
	}

	in, err := opts.open(std)
	if err != nil {
		return err
	}
	defer in.Close()
	if err := opts.checkKind(in.kind); err != nil {
		return base.Usagef("%w", err)
	}

	switch {
	case opts.summary:
		return summarize(opts, catalog, std, in)
	case in.kind == datadir.Capture:
		return printCapture(opts, catalog, std, in)
	case in.kind != datadir.Unknown:
		return decodeFile(opts, catalog, std, in)
	}
	return printMessages(opts, catalog, std, in.data)
}
