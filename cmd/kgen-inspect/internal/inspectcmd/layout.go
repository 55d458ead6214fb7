package inspectcmd

import (
	"flag"
	"fmt"
	"slices"

	"github.com/kgen-go/kgen/cmd/internal/base"
	"github.com/kgen-go/kgen/cmd/internal/load"
	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/inspect/site"
	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/model/value"
	"github.com/kgen-go/kgen/internal/text/phrase"
)

var LayoutCommand = base.Command{
	Usage: "layout [flags] NAME",
	Short: "show the bytes of a message, field by field",
	Long: `Layout describes a message, or the request and response of an API. It prints the
versions, an encoded example with every byte explained, and the schema. NAME is an
API name, a message name or an API key.

To describe a request and its response, by name or by key (12 is Heartbeat):

	kgen-inspect layout DeleteRecords
	kgen-inspect layout 12

To describe one message, in an old version or with your own value:

	kgen-inspect layout -version 4 FetchRequest
	kgen-inspect layout FetchRequest -value fetch.json

The example is the smallest message that shows every field: numbers are 0, strings
and bytes are empty, arrays have one element, and records are one empty batch.
`,
	TakesMessage: true,
	Options:      func() base.Options { return &layoutOptions{} },
}

// layoutOptions are the options of layout.
type layoutOptions struct {
	schemas load.ReadOptions
	version base.VersionFlag
	kind    string
	value   string
	format  string
	color   string
	full    bool
	name    string
}

func (opts *layoutOptions) AddFlags(flags *flag.FlagSet) {
	catalogFlags(flags, &opts.schemas)
	base.HistoryFlag(flags, &opts.schemas.History)
	flags.Var(&opts.version, "version", "show version `N` (default: the latest stable one)")
	base.ChoiceFlag(flags, &opts.kind, "kind", "", "show only the message of this kind",
		string(model.Request), string(model.Response), string(model.Header), string(model.Data),
		string(model.Metadata), string(model.CoordinatorKey), string(model.CoordinatorValue))
	flags.StringVar(&opts.value, "value", "",
		"show the message in `FILE` instead of an example, or read it from standard input if FILE is -. "+
			`It must be in Kafka's JSON format; see "kgen-inspect help encode"`)
	base.ChoiceFlag(flags, &opts.format, "format", base.FormatText,
		"output format", base.FormatText, base.FormatJSON, base.FormatHTML)
	colorFlag(flags, &opts.color)
	fullFlag(flags, &opts.full)
}

func (opts *layoutOptions) Complete(names []string) error {
	if len(names) != 1 {
		return fmt.Errorf("layout takes the name of one API or message, not %s", phrase.Count(len(names), "argument"))
	}
	opts.name = names[0]
	return nil
}

func (opts *layoutOptions) Run(std base.Stdio) error {
	catalog, err := loadCatalog(opts.schemas, std)
	if err != nil {
		return err
	}
	page, err := opts.page(catalog, std)
	if err != nil {
		return err
	}

	switch opts.format {
	case base.FormatHTML:
		return site.Single(std.Out, catalog, page)
	case base.FormatJSON:
		return printIndented(std.Out, page)
	}
	return page.WriteText(std.Out, palette(opts.color, std.Out))
}

// page returns the page of the API or message.
func (opts *layoutOptions) page(catalog *layout.Catalog, std base.Stdio) (*layout.Page, error) {
	messages, err := findMessages(catalog, opts.name)
	if err != nil {
		return nil, err
	}
	name := opts.name
	if name != messages[0].Name {
		name = messages[0].APIName() // and not the API key
	}

	if opts.kind != "" {
		messages = slices.DeleteFunc(messages, func(m *model.Message) bool { return string(m.Type) != opts.kind })
		if len(messages) == 0 {
			return nil, base.Usagef("%s does not have a message of kind %s", name, opts.kind)
		}
	}

	version := layout.LatestStable(messages[0])
	if opts.version.Given {
		version = opts.version.Version
	}
	if err := catalog.CheckVersion(messages[0], version); err != nil {
		return nil, err
	}

	var body *value.Struct
	if opts.value != "" {
		if len(messages) > 1 {
			return nil, base.Usagef("-value needs the name of one message: %s or %s",
				messages[0].Name, messages[1].Name)
		}
		text, err := readText(opts.value, std)
		if err != nil {
			return nil, err
		}
		body, err = value.FromJSON(messages[0], text, version)
		if err != nil {
			return nil, err
		}
	}

	return catalog.Page(name, messages, version, body, layout.Options{Full: opts.full})
}
