package batches_test

import (
	"fmt"
	"log"

	"github.com/kgen-go/kgen/examples/batches"
	"github.com/kgen-go/kgen/kwire/records"
)

func ExampleRebuild() {
	stored, err := batches.Build([]records.Record{
		{Offset: 40, Timestamp: 100, Value: []byte("apple")},
		{Offset: 41, Timestamp: 200, Value: []byte("pear")},
		{Offset: 42, Timestamp: 300, Value: []byte("plum")},
	}, 40, 42, records.None)
	if err != nil {
		log.Fatal(err)
	}

	isPear := func(rec records.Record) bool { return string(rec.Value) == "pear" }
	filtered, err := batches.Rebuild(stored, isPear, records.Gzip)
	if err != nil {
		log.Fatal(err)
	}

	recs, err := batches.Read(filtered)
	if err != nil {
		log.Fatal(err)
	}
	for _, rec := range recs {
		fmt.Println(rec.Offset, string(rec.Value))
	}
	// Output:
	// 40 apple
	// 42 plum
}
