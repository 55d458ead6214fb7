package cases

import (
	"encoding/hex"
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/internal/testvector"
)

// Generated code must be correct for features of the schema language that
// Kafka's own messages use rarely or never.
func TestConstructs(t *testing.T) {
	if testing.Short() {
		t.Skip("starts the go command")
	}
	checkCases(t, slices.Concat(constructs, regressions))
}

// construct returns a case with one schema, given without its name and type.
func construct(id, message, schema string, list ...testvector.Vector) Case {
	c := Case{ID: id, Vectors: list, Schemas: Schemas{
		message + ".json": `{"type": "data", "name": "` + message + `", ` + schema + `}`,
	}}
	for i := range c.Vectors {
		c.Vectors[i].Message = message
	}
	return c
}

// both returns a vector that encodes the value to the bytes and decodes the
// bytes to the value.
func both(version int16, value string, pieces ...string) testvector.Vector {
	v := decodes(version, value, pieces...)
	v.Do = ""
	return v
}

// encodes returns a vector that only encodes the value.
func encodes(version int16, value string, pieces ...string) testvector.Vector {
	v := decodes(version, value, pieces...)
	v.Do = "encode"
	return v
}

// decodes returns a vector that only decodes the bytes.
func decodes(version int16, value string, pieces ...string) testvector.Vector {
	return testvector.Vector{Do: "decode", Version: version, JSON: json.RawMessage(value), Hex: fromHex(pieces...)}
}

// lenient returns a vector with bytes that only lenient decoding accepts.
// Encoding the value must return again.
func lenient(version int16, value, input, again string) testvector.Vector {
	v := decodes(version, value, input)
	v.Lenient, v.EncodeAgain = true, fromHex(again)
	return v
}

// cannotEncode returns a vector whose value causes an error with the given
// class and a text that contains word.
func cannotEncode(version int16, value, class, word string) testvector.Vector {
	return testvector.Vector{
		Do:       "encode",
		Version:  version,
		JSON:     json.RawMessage(value),
		Error:    class,
		Mentions: []string{word},
	}
}

// cannotDecode returns a vector whose bytes cause an error with the given class
// and a text that contains word.
func cannotDecode(version int16, input, class, word string) testvector.Vector {
	v := decodes(version, "", input)
	v.JSON, v.Error, v.Mentions = nil, class, []string{word}
	return v
}

// fromHex joins hexadecimal digits, which may have spaces between them.
func fromHex(pieces ...string) []byte {
	b, err := hex.DecodeString(strings.ReplaceAll(strings.Join(pieces, ""), " ", ""))
	if err != nil {
		panic(err)
	}
	return b
}
