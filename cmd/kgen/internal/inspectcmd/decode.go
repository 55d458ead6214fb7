package inspectcmd

import (
	"errors"
	"flag"
	"fmt"

	"github.com/kgen-go/kgen/cmd/kgen/internal/base"
	"github.com/kgen-go/kgen/internal/inspect/datadir"
	"github.com/kgen-go/kgen/internal/inspect/input"
	"github.com/kgen-go/kgen/internal/inspect/layout"
)

var DecodeCommand = base.Command{
	Usage: "decode [flags] [FILE]",
	Short: "explain the bytes of messages",
	Long: `Decode explains the bytes in FILE or standard input: every part of a message with
its name, type, value, offset and length. The input can be raw bytes, hexadecimal
digits, base64, a dump, or bytes as most languages print them. Text that could
mean different bytes is refused. If the bytes are damaged, the tree ends with what
was expected and what was found.

	kgen decode request.bin
	pbpaste | kgen decode -message OffsetCommitValue -version 3

A request frame names its own API and version. A response needs no flags if its
request comes before it. For anything else use -message and -version, and -frame or
-header if there is more than the body:

	kgen decode -message FetchResponse -version 12 -frame fetch.hex

Decode also recognises packet captures and the files in the data folder of a broker:
log segments, indexes, snapshots, checkpoints and others. It lists the calls of a
capture, and the batches and records of a segment. It opens the records of Kafka's
own topics, which it knows by the name of the folder, or by -topic.

	kgen decode kafka.pcapng
	kgen decode kafka.pcapng -summary -format html >kafka.html
	kgen decode /var/lib/kafka/__consumer_offsets-12/00000000000000000000.log

With -format json it prints messages in the form of Kafka's JSON converters, with
unknown tagged fields and the contents of records. "kgen encode" turns them into
the same bytes again.

The exit code is 1 if something is wrong with the bytes.
`,
	Options: func() base.Options { return &decodeOptions{} },
}

// decodeOptions are the options of decode.
type decodeOptions struct {
	printOptions
	schemas base.ReadOptions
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
	base.ChoiceFlag(flags, &opts.in, "in", string(input.Auto), "read the input in this form: a dump can come from xxd, hexdump -C, od -tx1, Wireshark and others, "+
		`numbers look like [0, 10, -1], and a literal like "\x00"`, input.Forms()...)
	flags.StringVar(&opts.pcap, "pcap", "", "list the calls in the packet capture `FILE` (pcap or pcapng)")
	flags.StringVar(&opts.log, "log", "", "list the batches and records of the log segment `FILE`, or the entries of another file in the data folder of a broker")
	base.ChoiceFlag(flags, &opts.topic, "topic", "", "open the records of a log segment as those of a topic, instead of the one in the name of the folder",
		"__consumer_offsets", "__transaction_state", "__share_group_state", layout.MetadataTopic, "__remote_log_metadata")
	flags.BoolVar(&opts.verbose, "v", false, "print the trees of all messages in a capture, or of all batches in a log segment")
	flags.BoolVar(&opts.summary, "summary", false, "print tables for a capture or a log segment: calls by API and version with their latencies, errors by code, and batches by codec")
	flags.StringVar(&opts.message, "message", "", "decode the body of message `NAME` (default frames of requests)")
	flags.Var(&opts.version, "version", "the version `N` of the body; a request with a header has it")
	flags.BoolVar(&opts.header, "header", false, "the input has a header before the body")
	flags.BoolVar(&opts.frame, "frame", false, "the input is a whole frame: size, header and body")
	base.ChoiceFlag(flags, &opts.format, "format", base.FormatText, "print text, JSON or, with -summary, a page for a browser", base.FormatText, base.FormatJSON, base.FormatHTML)
	opts.printOptions.AddFlags(flags)
}

func (opts *decodeOptions) Complete(files []string) error {
	if opts.file = "-"; len(files) > 0 {
		opts.file = files[0]
	}
	switch {
	case len(files) > 1:
		return fmt.Errorf("decode takes one file, not %d", len(files))
	case opts.frame && opts.header:
		return errors.New("use only one of -frame and -header")
	case opts.pcap != "" && opts.log != "":
		return errors.New("use only one of -pcap and -log")
	case (opts.pcap != "" || opts.log != "") && (len(files) > 0 || opts.message != "" || opts.frame || opts.header):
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
		return summarise(opts, catalog, std, in)
	case in.kind == datadir.Capture:
		return printCapture(opts, catalog, std, in)
	case in.kind != datadir.Unknown:
		return decodeFile(opts, catalog, std, in)
	}
	return printMessages(opts, catalog, std, in.data)
}
