package samples

import (
	"bytes"
	"errors"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
)

var faultyFetch = faultyMessage{
	name:    "FetchRequest",
	new:     func() kwire.Message { return new(fetch) },
	sampled: []int16{11, 15}, // the first is classic, and the second has a tagged struct
	problems: map[string]string{
		"encodes too long a string":   "[too long a string at RackId]: Encode returns the error <nil>",
		"drops unknown tags":          "classic version at UnknownTags]: Encode returns the error <nil>",
		"encodes a known tag":         "[the tag of ClusterId at UnknownTags]: Encode returns the error <nil>",
		"a wrong kind of error":       "input too short, want bad length",
		"a wrong path when encoding":  "].Topic]: Encode returns the error FetchRequest v11: Topic:",
		"joins two errors":            ": RackId.",
		"changes dst":                 "want dst unchanged",
		"a size without an error":     "EncodedSize returns the error <nil>",
		"refuses an ignorable field":  "field not in version, want the value dropped",
		"writes an ignorable field":   "at ClusterId: 00",
		"refuses the longest string":  "Topic: encoding: bad length",
		"refuses a padded varint":     "unusual bytes (flags 0): bad varint",
		"a wrong path when decoding":  `want one in "Topics[`,
		"a wrong offset":              `want one in "MaxWaitMs"`,
		"a wrong offset for a count":  `want one in "Topics[`,
		"lenient is strict":           "shuffled tags (flags 2): ",
		"an error stays":              "decoded after an error (flags 0): MinBytes: got ",
		"writes to an old array":      "kept during the next Decode: Topics[",
		"a wrong value in an arena":   "decoded with an arena: MinBytes: got ",
		"slices share their capacity": "Topics[0].Partitions and Topics[1].Partitions share memory",
		"aliases strings":             "RackId aliases the input",
		"ignores AliasStrings":        "RackId does not alias the input",

		"a getter returns zeros":         "GetReplicaState: ReplicaState.ReplicaId: got 0, want -1",
		"a getter of nil returns zeros":  "GetReplicaState for nil: ReplicaState.ReplicaId: got 0, want -1",
		"a getter returns only defaults": "GetReplicaState: ReplicaState.ReplicaId: got -1",
	},
}

// fetch is a kafka.FetchRequest with the planted fault.
type fetch kafka.FetchRequest

func (m *fetch) correct() *kafka.FetchRequest { return (*kafka.FetchRequest)(m) }
func (m *fetch) Info() kwire.Info             { return m.correct().Info() }
func (m *fetch) SchemaFacts() string          { return m.correct().SchemaFacts() }
func (m *fetch) SetDefaults()                 { m.correct().SetDefaults() }

func (m *fetch) GetReplicaState() kafka.FetchRequestReplicaState {
	switch {
	case planted == "a getter returns zeros" && m != nil && m.ReplicaState == nil,
		planted == "a getter of nil returns zeros" && m == nil:
		return kafka.FetchRequestReplicaState{}
	case planted == "a getter returns only defaults":
		return *kafka.NewFetchRequestReplicaState()
	}
	return m.correct().GetReplicaState()
}

func (m *fetch) Encode(dst []byte, version int16) ([]byte, error) {
	b, err := m.correct().Encode(dst, version)
	if e, ok := errors.AsType[*kwire.Error](err); ok {
		return m.refuse(b, e)
	}

	dropsClusterID := version < 12 && m.ClusterId.Valid
	switch {
	case planted == "refuses an ignorable field" && dropsClusterID:
		return dst, kwire.ErrFieldNotInVersion
	case planted == "writes an ignorable field" && dropsClusterID:
		b[len(dst)] = 0 // over ReplicaId
	case planted == "refuses the longest string" && bytes.Contains(b, []byte(longestString)):
		return dst, kwire.ErrBadLength
	}
	return b, nil
}

// refuse returns the results of Encode for an invalid value.
func (m *fetch) refuse(dst []byte, e *kwire.Error) ([]byte, error) {
	switch {
	case planted == "encodes too long a string" && e.Err == kwire.ErrBadLength,
		planted == "drops unknown tags" && e.Err == kwire.ErrTagsNotInVersion,
		planted == "encodes a known tag" && e.Err == kwire.ErrTagOrder:
		return dst, nil
	case planted == "a wrong kind of error":
		e.Err, e.Detail = kwire.ErrShortBuffer, ""
	case planted == "a wrong path when encoding":
		e.Path = lastStep(e.Path)
	case planted == "joins two errors" && e.Path != "RackId" && m != nil && len(m.RackId) > kwire.MaxStringLen:
		e.Path = "RackId." + e.Path
	case planted == "changes dst" && dst != nil:
		dst = append(dst, 0)
	}
	return dst, e
}

func lastStep(path string) string { return path[strings.LastIndex(path, ".")+1:] }

func (m *fetch) EncodedSize(version int16) (int, error) {
	n, err := m.correct().EncodedSize(version)
	if planted == "a size without an error" {
		return n, nil
	}
	return n, err
}

func (m *fetch) Decode(src []byte, version int16) error { return m.DecodeWith(src, version, 0) }

// failed is the message whose last Decode has failed, or nil.
var failed *fetch

func (m *fetch) DecodeWith(src []byte, version int16, flags kwire.DecodeFlags) error {
	return m.DecodeIn(nil, src, version, flags)
}

func (m *fetch) DecodeIn(arena *kwire.Arena, src []byte, version int16, flags kwire.DecodeFlags) error {
	if m == nil {
		return m.correct().DecodeIn(arena, src, version, flags)
	}

	switch planted {
	case "lenient is strict":
		if errors.Is(new(kafka.FetchRequest).Decode(src, version), kwire.ErrTagOrder) {
			flags = 0
		}
	case "aliases strings":
		flags |= kwire.AliasStrings
	case "ignores AliasStrings":
		flags &^= kwire.AliasStrings
	case "writes to an old array":
		clear(m.Topics)
	}

	hadFailed := failed == m
	failed = nil
	if e, ok := errors.AsType[*kwire.Error](m.correct().DecodeIn(arena, src, version, flags)); ok {
		failed = m
		switch planted {
		case "a wrong path when decoding":
			e.Path = lastStep(e.Path)
		case "a wrong offset":
			e.Offset++
		case "a wrong offset for a count":
			if e.Path == "Topics" && e.Err == kwire.ErrBadLength {
				e.Offset--
			}
		}
		return e
	}

	switch {
	case planted == "refuses a padded varint" && flags == 0 && m.isLongerThanNeeded(src, version):
		return kwire.ErrBadVarint
	case planted == "an error stays" && hadFailed, planted == "a wrong value in an arena" && arena != nil:
		m.MinBytes++
	case planted == "slices share their capacity" && len(m.Topics) >= 2:
		first, second := &m.Topics[0].Partitions, &m.Topics[1].Partitions
		both := slices.Concat(*first, *second)
		*first, *second = both[:len(*first)], both[len(*first):]
	}
	return nil
}

func (m *fetch) isLongerThanNeeded(src []byte, version int16) bool {
	b, _ := m.correct().Encode(nil, version) // what was decoded can be encoded
	return len(src) > len(b) && bytes.Contains(src, []byte{0x80, 0})
}
