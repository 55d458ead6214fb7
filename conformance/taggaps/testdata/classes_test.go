package fork

import (
	"encoding/hex"
	"flag"
	"fmt"
	"os/exec"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
	"github.com/kgen-go/kgen/scratch/wire"
)

// fields has the tagged fields of a request or of its topic, apart from Kafka's own.
type fields struct {
	zone     int8
	tenant   string
	priority int32
	unknown  kwire.Tags
}

// A tag is a tagged field in two forms.
type tag struct {
	raw string        // for Kafka's classes: the number and the content
	set func(*fields) // for generated code
}

func unknown(number uint32, data ...byte) tag {
	return tag{
		raw: fmt.Sprintf("%d=%x", number, data),
		set: func(f *fields) { f.unknown.Set(number, data) },
	}
}

// tags has the fork's fields, and unknown tags below, between and above them, in ascending order.
var tags = []tag{
	unknown(2, 0xaa), // the lowest that FetchRequest leaves free
	unknown(99),
	{"100=07", func(f *fields) { f.zone = 7 }},
	unknown(101, 0xbb, 0xcc),
	unknown(9999, make([]byte, 200)...), // its size takes two bytes
	{"10000=0261", func(f *fields) { f.tenant = "a" }},
	{"10001=00000009", func(f *fields) { f.priority = 9 }},
	unknown(10002, 0xdd),
	unknown(kwire.MaxTag, 0xee),
}

// subset returns the tags whose bits are set, in both forms.
func subset(bits int) (f fields, raw string) {
	var list []string
	for i, tag := range tags {
		if bits&(1<<i) != 0 {
			tag.set(&f)
			list = append(list, tag.raw)
		}
	}
	return f, strings.Join(list, " ")
}

// fetchRequest returns the same message as its namesake in TagTool, with the given fields.
func fetchRequest(top, topic fields) kwire.Message {
	m := wire.NewFetchRequest()
	m.ClusterId = kwire.StringOf("c")
	m.Zone, m.Tenant, m.Priority, m.UnknownTags = top.zone, top.tenant, top.priority, top.unknown
	m.Topics = []wire.FetchRequestTopic{{
		Zone:        topic.zone,
		Tenant:      topic.tenant,
		Priority:    topic.priority,
		UnknownTags: topic.unknown,
	}}
	return m
}

// metadataRequest returns the same message as its namesake in TagTool, with the given fields.
func metadataRequest(top, topic fields) kwire.Message {
	m := wire.NewMetadataRequest()
	m.Zone, m.Tenant, m.Priority, m.UnknownTags = top.zone, top.tenant, top.priority, top.unknown
	m.Topics = []wire.MetadataRequestTopic{{
		Name:        kwire.StringOf("t"),
		Zone:        topic.zone,
		Tenant:      topic.tenant,
		Priority:    topic.priority,
		UnknownTags: topic.unknown,
	}}
	return m
}

// A sample is a message, with the raw form of its tags and of those of its topic.
type sample struct {
	message          kwire.Message
	version          int16
	topRaw, topicRaw string
}

func (s sample) String() string {
	return fmt.Sprintf("%s v%d with [%s], and [%s] in its topic", s.message.Info().Name, s.version, s.topRaw, s.topicRaw)
}

// samples returns both requests in each version with the fork's fields, with every subset of
// the tags. The topic has the tags that the request lacks.
func samples() []sample {
	const firstForkVersion = 12
	var list []sample
	for _, request := range []func(top, topic fields) kwire.Message{fetchRequest, metadataRequest} {
		for bits := range 1 << len(tags) {
			top, topRaw := subset(bits)
			topic, topicRaw := subset(^bits)
			m := request(top, topic)
			for version := int16(firstForkVersion); version <= m.Info().Highest; version++ {
				list = append(list, sample{message: m, version: version, topRaw: topRaw, topicRaw: topicRaw})
			}
		}
	}
	return list
}

// TestClasses exchanges messages with TagTool, whose command line is in the arguments.
func TestClasses(t *testing.T) {
	list := samples()
	var input []string
	for _, s := range list {
		encoded, err := s.message.Encode(nil, s.version)
		if err != nil {
			t.Fatalf("%s: %v", s, err)
		}
		input = append(input, fmt.Sprintf("%s\t%d\t%s\t%s\t%x", s.message.Info().Name, s.version, s.topRaw, s.topicRaw, encoded))
	}

	output := runTagTool(t, input)

	for i, s := range list {
		columns := strings.Split(output[i], "\t")
		byKafka, topRead, topicRead := columns[0], columns[1], columns[2]

		if topRead != s.topRaw || topicRead != s.topicRaw {
			t.Fatalf("%s: Kafka read [%s] and [%s]", s, topRead, topicRead)
		}
		checkKafkaBytes(t, s, byKafka)
	}
}

// runTagTool returns a line of output for each line of input.
func runTagTool(t *testing.T, input []string) []string {
	t.Helper()
	var stderr strings.Builder
	cmd := exec.Command(flag.Arg(0), flag.Args()[1:]...)
	cmd.Stdin, cmd.Stderr = strings.NewReader(strings.Join(input, "\n")), &stderr

	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("TagTool: %v\n%s", err, &stderr)
	}

	var output []string
	for line := range strings.Lines(string(out)) {
		output = append(output, strings.TrimRight(line, "\r\n"))
	}
	if len(output) != len(input) {
		t.Fatalf("TagTool printed %d lines, want %d", len(output), len(input))
	}
	return output
}

// checkKafkaBytes checks that generated code writes the bytes that Kafka wrote for s, and reads s from them.
func checkKafkaBytes(t *testing.T, s sample, byKafka string) {
	t.Helper()
	encoded, err := s.message.Encode(nil, s.version)
	if err != nil || hex.EncodeToString(encoded) != byKafka {
		t.Fatalf("%s: Encode = %x, %v; Kafka wrote %s", s, encoded, err, byKafka)
	}

	// These are Kafka's bytes too. Decode also checks the order of the tags.
	got, err := wire.NewRequest(wire.Key(s.message.Info().APIKey))
	if err != nil {
		t.Fatal(err)
	}
	if err := got.Decode(encoded, s.version); err != nil {
		t.Fatalf("%s: %v", s, err)
	}
	if !kreflect.Equal(got, s.message, s.version) {
		t.Fatalf("%s: decoded %+v", s, got)
	}
}
