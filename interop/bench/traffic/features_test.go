package traffic

import (
	"testing"

	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// A recorded is a message of the sample, with what the functions of kreflect need besides.
type recorded struct {
	message, copied kwire.Message
	version         int16
	json            []byte
}

// BenchmarkFeatures applies functions of kreflect to every thirteenth frame.
func BenchmarkFeatures(b *testing.B) {
	frames := mustLoad(b)
	var inputs []recorded
	for i := 0; i < len(frames); i += 13 {
		f := frames[i]
		m := mustDecode(b, f)
		text, err := kreflect.AppendJSON(nil, m, f.Version)
		if err != nil {
			b.Fatal(err)
		}
		inputs = append(inputs, recorded{m, mustDecode(b, f), f.Version, text})
	}

	var buf []byte
	features := []struct {
		name string
		run  func(in recorded)
	}{
		{"Clone", func(in recorded) { kreflect.Clone(in.message) }},
		{"Equal", func(in recorded) { kreflect.Equal(in.message, in.copied, in.version) }},
		{"Diff", func(in recorded) { kreflect.Diff(in.message, in.copied, in.version) }},
		{"AppendJSON", func(in recorded) { buf, _ = kreflect.AppendJSON(buf[:0], in.message, in.version) }},
		{"ParseJSON", func(in recorded) { kreflect.ParseJSON(in.copied, in.json, in.version) }},
	}
	for _, feature := range features {
		b.Run(feature.name, func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				for _, in := range inputs {
					feature.run(in)
				}
			}
		})
	}
}
