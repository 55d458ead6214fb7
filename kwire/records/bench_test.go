package records_test

import (
	"fmt"
	"testing"

	"github.com/kgen-go/kgen/kwire/records"
)

// BenchmarkCheckProduce checks a batch of one record, and one of nearly the largest size that a broker accepts.
func BenchmarkCheckProduce(b *testing.B) {
	for _, count := range []int{1, 8000} {
		recs := make([]records.Record, count)
		for i := range recs {
			recs[i].Value = fmt.Appendf(nil, `{"order":%010d,"state":"accepted","note":"%050x"}`, i, i*i)
		}

		for _, codec := range []records.Codec{records.None, records.LZ4, records.Zstd} {
			batch, err := records.Build(&records.BuilderOptions{Codec: codec}, recs...)
			if err != nil {
				b.Fatal(err)
			}

			b.Run(fmt.Sprintf("%d_records/%v", count, codec), func(b *testing.B) {
				b.ReportAllocs()
				for b.Loop() {
					if _, err := records.CheckProduce(batch); err != nil {
						b.Fatal(err)
					}
				}
			})
		}
	}
}
