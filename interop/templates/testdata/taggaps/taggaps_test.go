package sarama

import (
	"encoding/hex"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// The bytes follow from KIP-482: a count, then the number, size and content of each field.
// As varints, 30 is 1e, 200 is c801, 10000 is 904e and 2147483646 is feffffff07.

var voteWithGaps = &VoteRequest{
	Version: 1,
	Tenant:  "a",
	Last:    true,
	Zone:    7,
	Items:   []VoteRequestItem{{High: 2, Low: 1}},
}

func TestTagGapsAreEncodedInOrder(t *testing.T) {
	want := fromHex(t,
		"02", // one item
		"02  1e 01 01  c801 01 02",
		"03  09 01 07  904e 02 0261  feffffff07 01 01",
	)

	got, err := encode(voteWithGaps, nil)

	require.NoError(t, err)
	require.Equal(t, want, got)
}

func TestTagGapsMayHoldUnknownTags(t *testing.T) {
	data := fromHex(t,
		"02", // one item
		"05  00 01 aa  1e 01 01  1f 00  c801 01 02  c901 01 bb",            // 0, 31 and 201 are unknown
		"05  08 01 cc  09 01 07  0a 01 dd  904e 02 0261  feffffff07 01 01", // so are 8 and 10
	)

	got := new(VoteRequest)
	err := versionedDecode(data, got, 1, nil)

	require.NoError(t, err)
	require.Equal(t, voteWithGaps, got)
}

func fromHex(t *testing.T, parts ...string) []byte {
	data, err := hex.DecodeString(strings.ReplaceAll(strings.Join(parts, ""), " ", ""))
	require.NoError(t, err)
	return data
}
