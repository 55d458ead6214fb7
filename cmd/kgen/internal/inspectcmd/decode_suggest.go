package inspectcmd

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/text/phrase"
)

// maxFitted limits the size of the input for which fittingFlags tries all versions.
const maxFitted = 64 << 10

// fittingFlags returns the flags with which src is a valid message m, such as "-frame
// -version 9", or an empty string if there are none.
func (d *decoder) fittingFlags(m *model.Message, src []byte) string {
	if len(src) > maxFitted {
		return ""
	}
	for _, form := range []struct {
		flag  string
		parts layout.Parts
	}{{"", layout.BodyOnly}, {"-frame ", layout.WholeFrame}, {"-header ", layout.WithHeader}} {
		if given := d.opts.parts(); given != layout.BodyOnly && given != form.parts {
			continue
		}
		var versions []string
		for version := m.Valid.Low; version <= m.Valid.High; version++ {
			decoded, err := d.catalog.Decode(src, m, version, form.parts, layout.Options{})
			if err == nil && decoded.OK() {
				versions = append(versions, strconv.Itoa(int(version)))
			}
		}
		if len(versions) > 0 {
			return form.flag + "-version " + phrase.Or(versions)
		}
	}
	return ""
}

// advise prints what else the bytes of a damaged message can be.
func (d *decoder) advise(m *model.Message, src []byte) {
	if d.opts.message != "" {
		if flags := d.fittingFlags(m, src); flags != "" {
			fmt.Fprintf(d.printer.std.Err, "kgen: the bytes are valid with %s\n", flags)
		}
	} else if m.Type == model.Request && m.APIKey == produceKey {
		// The first bytes of a correlation id are usually zeros, like the key of Produce.
		fmt.Fprintf(d.printer.std.Err, "kgen: %s\n", d.adviseName(src))
	}
}

// produceKey is the API key of Produce.
const produceKey = 0

// maxNamed limits the number of responses that adviseName lists.
const maxNamed = 3

// adviseName returns advice for bytes that are not a request. If few responses fit them,
// it contains the flags for these responses.
func (d *decoder) adviseName(src []byte) string {
	const general = "for a response or another message, use -message and its name"
	src = src[:layout.FrameSize(src)]
	var fitting []string
	for _, set := range d.catalog.Sets {
		for _, m := range set.Messages {
			if m.Type != model.Response {
				continue
			}
			if flags := d.fittingFlags(m, src); flags != "" {
				fitting = append(fitting, "-message "+m.Name+" "+flags)
			}
			if len(fitting) > maxNamed {
				return general
			}
		}
	}
	if len(fitting) == 0 {
		return general
	}
	return "the bytes are a valid response with " + strings.Join(fitting, ", or ")
}
