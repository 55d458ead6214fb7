package samples

import (
	"bufio"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"

	"github.com/kgen-go/kgen/internal/model/value"
	"github.com/kgen-go/kgen/internal/testing/randomvalue"
	"github.com/kgen-go/kgen/internal/testing/values"
)

// Reading is the result of decoding bytes with Kafka's classes. A file has one
// in JSON on each line.
type Reading struct {
	Message string
	Version int16
	// Sent has the bytes in hexadecimal.
	Sent string
	// Refuses is Kafka's error, or empty if it decodes the bytes.
	Refuses string
	// Value is in the notation of value.FromPartialJSON.
	Value json.RawMessage
	// Left is the number of bytes after the message.
	Left int
	// Again has the bytes that Kafka encodes the value to, in hexadecimal. If
	// it cannot, RefusesAgain has the error.
	Again        string
	RefusesAgain string
}

// write prints encoded messages for Kafka to decode. Each line has the name,
// the version and the bytes in hexadecimal, separated by tabs.
func (c *checker) write(r *rand.Rand) {
	for range perVersion {
		for version := c.m.Valid.Low; version <= c.m.Valid.High; version++ {
			s := &sample{version: version, value: randomvalue.Message(r, c.m, version)}
			m := c.newMessage()
			if err := values.Fill(m, s.value); err != nil {
				c.problem(s, "filling the message: %v", err)
				continue
			}

			body, err := m.Encode(nil, version)
			if err != nil {
				c.problem(s, "%v", err)
				continue
			}

			c.values++
			fmt.Printf("%s\t%d\t%x\n", c.m.Name, version, body)
		}
	}
}

// readFile checks the readings in a file: the packages must decode the bytes to
// the same values as Kafka, and encode them to the same bytes.
func readFile(checkers []*checker, path string) error {
	byName := map[string]*checker{}
	for _, c := range checkers {
		byName[c.m.Name] = c
	}

	f, err := os.Open(path)
	if err != nil {
		return err
	}
	defer f.Close()

	d := json.NewDecoder(bufio.NewReaderSize(f, 1<<20))
	for {
		var r Reading
		if err := d.Decode(&r); errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return fmt.Errorf("%s: %w", path, err)
		}

		c := byName[r.Message]
		if c == nil {
			return fmt.Errorf("%s: unknown message %q", path, r.Message)
		}
		if err := c.read(&r); err != nil {
			return fmt.Errorf("%s: %s v%d: %w", path, r.Message, r.Version, err)
		}
	}
}

func (c *checker) read(r *Reading) error {
	body, err := hex.DecodeString(r.Sent)
	if err != nil {
		return err
	}

	s := &sample{version: r.Version, body: body}
	s.value, err = value.FromPartialJSON(c.m, r.Value)
	if err != nil {
		return err
	}
	c.check(s)
	return nil
}
