package proxy

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kreflect"
)

// kframe skips a tagged field by its declared size, which Kafka ignores if it knows the field. So
// with a wrong size, a tenant could send a later name that the broker reads without the prefix.
func TestTenantCannotHideNameBehindTaggedField(t *testing.T) {
	for key, highest := range allowed {
		info := must(kafka.NewRequest(key)).Info()
		for version := info.Lowest; version <= min(highest, info.Highest); version++ {
			if hidden := namesBehindTag(key, version); len(hidden) > 0 {
				t.Errorf("%v v%d is allowed, but a tagged field can hide %v", key, version, hidden)
			}
		}
	}
}

func TestNamesBehindTag(t *testing.T) {
	for name, test := range map[string]struct {
		key     kafka.Key
		version int16
		want    []string
	}{
		"tags are declared first but sent last": {key: kafka.KeyFetch, version: 16},
		"name in the next element": {
			key:     kafka.KeyFetchSnapshot,
			version: 1,
			want:    []string{"Partitions.ReplicaDirectoryId", "Topics.Name"},
		},
		"ID in a later array": {
			key:     kafka.KeyFetch,
			version: 17,
			want:    []string{"ForgottenTopicsData.TopicId", "Partitions.ReplicaDirectoryId", "Topics.TopicId"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			if d := cmp.Diff(test.want, namesBehindTag(test.key, test.version)); d != "" {
				t.Errorf("names (-want +got):\n%s", d)
			}
		})
	}
}

// namesBehindTag returns the fields of a request that may name a resource, from its first known tagged
// field on. That field counts too, because a client can repeat it.
func namesBehindTag(key kafka.Key, version int16) []string {
	request := must(kafka.NewRequest(key))
	fields := slices.Concat(
		inWireOrder("", must(kreflect.Of(new(kafka.RequestHeader))).Body, request.Info().HeaderVersion(version)),
		inWireOrder("", must(kreflect.Of(request)).Body, version),
	)
	first := slices.IndexFunc(fields, func(f sentField) bool { return f.isTagged })
	if first < 0 {
		return nil
	}

	var paths []string
	for _, f := range fields[first:] {
		mayHoldNames := f.Kind == kreflect.Bytes // as a subscription does
		if mayHoldNames || mayNameResource(key, f.parent, f.Field) {
			paths = append(paths, f.parent+"."+f.GoName)
		}
	}
	slices.Sort(paths)
	return slices.Compact(paths)
}

// A sentField is one occurrence of a field in a frame.
type sentField struct {
	*kreflect.Field
	parent   string // the name of the enclosing field
	isTagged bool
}

// inWireOrder returns the fields of s at any depth, with two elements in each array.
func inWireOrder(parent string, s *kreflect.Struct, version int16) []sentField {
	var untagged, tagged []sentField
	for _, f := range s.Fields {
		if !f.Versions.Contains(version) {
			continue
		}

		isTagged := f.Tagged.Contains(version)
		sent := []sentField{{f, parent, isTagged}}
		if f.Struct != nil {
			sent = append(sent, inWireOrder(f.GoName, f.Struct, version)...)
		}
		if f.Array {
			sent = slices.Repeat(sent, 2)
		}

		if isTagged {
			tagged = append(tagged, sent...)
		} else {
			untagged = append(untagged, sent...)
		}
	}
	return append(untagged, tagged...)
}
