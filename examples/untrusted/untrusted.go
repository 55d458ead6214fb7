// Package untrusted shows how to bound the memory that a client's Produce requests can take.
package untrusted

import (
	"fmt"
	"io"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/kwire/records"
)

// PrintValues reads one request and prints the values of its records.
func PrintValues(to io.Writer, from io.Reader) error {
	frame, err := kwire.ReadFrame(from, nil, 16<<20)
	if err != nil {
		return err
	}
	_, body, err := kafka.DecodeRequestWith(frame, kwire.MaxElements(500_000))
	if err != nil {
		return err
	}
	req, ok := body.(*kafka.ProduceRequest)
	if !ok {
		return fmt.Errorf("%s is not a produce request", body.Info().Name)
	}

	for _, topic := range req.TopicData {
		for _, partition := range topic.PartitionData {
			for rec, err := range records.Iterate(partition.Records, &records.Options{MaxDecompressedSize: 16 << 20}) {
				if err != nil {
					return err
				}
				fmt.Fprintf(to, "%q\n", rec.Value)
			}
		}
	}
	return nil
}
