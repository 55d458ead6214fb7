package cases

import (
	"encoding/json"
	"errors"
	"strconv"

	"github.com/kgen-go/kgen/internal/model/value"
	"github.com/kgen-go/kgen/internal/testing/values"
	"github.com/kgen-go/kgen/kwire"
)

// Expectations are the expected results of a case that are not vectors. [Main] checks
// the first three, which describe the generated code.
type Expectations struct {
	// NewValue is the value of a new message.
	NewValue json.RawMessage `json:"new_value,omitempty"`
	// Versions has the expected Info of messages.
	Versions map[string]Versions `json:"versions,omitempty"`
	// Retired has the API keys of messages without valid versions. No other
	// message may use these keys.
	Retired map[string]int16 `json:"retired,omitempty"`

	// Frames are whole frames for package kafka to decode.
	Frames []Frame `json:"frames,omitempty"`
	// RequestHeaderVersions and ResponseHeaderVersions are those of package
	// kafka, by "key/version".
	RequestHeaderVersions  map[string]int16 `json:"request_header_versions,omitempty"`
	ResponseHeaderVersions map[string]int16 `json:"response_header_versions,omitempty"`
	// UUIDText has Kafka's text form of UUIDs by the form with dashes.
	UUIDText map[string]string `json:"uuid_text,omitempty"`

	// SchemaErrors are fields with an invalid default.
	SchemaErrors []struct {
		Field    map[string]any `json:"field"`
		Mentions []string       `json:"mentions"`
	} `json:"schema_errors,omitempty"`
	// DoubtfulFields are fields that must cause at least a warning.
	DoubtfulFields []map[string]any `json:"doubtful_fields,omitempty"`
	// FaultyFiles has the expected error for schemas of the case.
	FaultyFiles map[string]struct {
		Mentions []string `json:"mentions"`
		Line     int      `json:"line"`
		Why      string   `json:"why"`
	} `json:"faulty_files,omitempty"`
	// UnknownKeys are keys in the case's schemas. They must cause errors, or
	// warnings if the user accepts them.
	UnknownKeys []string `json:"unknown_keys,omitempty"`
	// BadHeaderVersions are invalid values for the key headerVersions of the
	// first message in Versions. An error must contain all of Mentions.
	BadHeaderVersions []struct {
		Value    json.RawMessage `json:"value"`
		Mentions []string        `json:"mentions"`
		Why      string          `json:"why"`
	} `json:"bad_header_versions,omitempty"`

	// DistinctTypes has messages and structs in the form "MESSAGE STRUCT". Each
	// struct must have its own Go type, regardless of the other messages.
	DistinctTypes []string `json:"distinct_types,omitempty"`
	// SameOutputRuns is the number of times to generate the code. All results
	// must be the same.
	SameOutputRuns int `json:"same_output_runs,omitempty"`
	// SameOutputWithCRLF is set if the line endings of schemas must not affect
	// the generated code.
	SameOutputWithCRLF bool `json:"same_output_with_crlf,omitempty"`
}

// Versions describes the versions of a message. HighestStable is optional.
type Versions struct {
	Lowest         int16            `json:"lowest"`
	Highest        int16            `json:"highest"`
	HighestStable  *int16           `json:"highest_stable,omitempty"`
	HeaderVersions map[string]int16 `json:"request_header_version"`
}

// Frame is an encoded frame and its content, or the class of the expected
// error.
type Frame struct {
	Hex           string          `json:"hex"`
	Message       string          `json:"message"`
	Version       int16           `json:"version"` // of the body
	HeaderVersion int16           `json:"header_version,omitempty"`
	CorrelationID int32           `json:"correlation_id,omitempty"`
	Value         json.RawMessage `json:"value,omitempty"` // optional
	Error         string          `json:"error,omitempty"`
}

// expectations checks the expectations about generated code.
func (r *runner) expectations(f *Expectations) {
	if f.NewValue != nil {
		for name, m := range r.checker.Models {
			r.checks++
			want, err := value.FromPartialJSON(m, f.NewValue)
			if err != nil {
				r.problem("new value: %v", err)
				continue
			}
			for _, difference := range values.Compare(r.pkg.New(name), want) {
				r.problem("new value: %s", difference)
			}
		}
	}

	for name, want := range f.Versions {
		r.versions(name, want)
	}

	for name, key := range f.Retired {
		r.checks += 3
		if r.pkg.New(name) != nil {
			r.problem("%s exists, but must not", name)
		}

		// The error for this key must differ from the one for unknown keys.
		if _, err := r.pkg.NewRequest(key); !errors.Is(err, kwire.ErrUnsupportedVersion) {
			r.problem("key %d: got error %v, want %v", key, err, kwire.ErrUnsupportedVersion)
		}
		if _, err := r.pkg.NewRequest(key + 1000); !errors.Is(err, kwire.ErrUnknownKey) {
			r.problem("key %d: got error %v, want %v", key+1000, err, kwire.ErrUnknownKey)
		}
	}
}

func (r *runner) versions(name string, want Versions) {
	m := r.pkg.New(name)
	if m == nil || len(want.HeaderVersions) == 0 {
		r.problem("unknown message %s, or the case lacks its header versions", name)
		return
	}

	info := m.Info()
	r.checks += 2 + len(want.HeaderVersions)
	if info.Lowest != want.Lowest || info.Highest != want.Highest {
		r.problem("%s has versions %d-%d, want %d-%d", name, info.Lowest, info.Highest, want.Lowest, want.Highest)
	}
	if want.HighestStable != nil && info.HighestStable() != *want.HighestStable {
		r.problem("%s has highest stable version %d, want %d", name, info.HighestStable(), *want.HighestStable)
	}

	for version := info.Lowest; version <= info.Highest; version++ {
		header, expected := want.HeaderVersions[strconv.Itoa(int(version))]
		if got := info.HeaderVersion(version); expected && got != header {
			r.problem("%s v%d has header version %d, want %d", name, version, got, header)
		}
		delete(want.HeaderVersions, strconv.Itoa(int(version)))
	}
	if len(want.HeaderVersions) > 0 {
		r.problem("the case has header versions for invalid versions of %s: %v", name, want.HeaderVersions)
	}
}
