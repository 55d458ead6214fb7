// Command oneresponse uses one message with error codes, and prints it.
package main

import (
	"fmt"

	"github.com/kgen-go/kgen/gen/kafka"
)

func main() {
	m := kafka.NewDeleteRecordsResponse()
	b, err := m.Encode(nil, 2)
	fmt.Println(b, err, m.Decode(b, 2), m)
}
