// Package workload builds the messages for the tests of allocations and of other clients.
// They have typical sizes and shapes for clients and brokers, from an empty request of six
// bytes to a fetch of several megabytes. [Samples] has a message of every API, for benchmarks.
package workload

import (
	"fmt"
	"reflect"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
)

// Workload is a message and the versions to test.
type Workload struct {
	// Name contains the message and its size: "metadata-100x10" has 100 topics
	// with 10 partitions each.
	Name string
	// Versions has the most important version first. The others are the newest
	// ones that other clients support, and one without compact lengths and
	// tagged fields.
	Versions []int16
	// All users share Message, so do not change it.
	Message kwire.Message
	// Small is set for heartbeats and single-partition messages, which dominate
	// real connections.
	Small bool
}

// All builds the workloads. They take about 15 MB.
func All() []Workload {
	return []Workload{
		small(of("produce-request", produceRequest(), 9, 8)),
		small(of("produce-response", produceResponse(), 9, 8)),
		small(of("fetch-request", fetchRequest(), 12, 11)),
		small(of("fetch-response", fetchResponse(), 12, 11)),
		small(of("offsetcommit-request", offsetCommitRequest(), 8, 7)),
		small(of("offsetcommit-response", offsetCommitResponse(), 8, 7)),
		small(of("heartbeat-request", heartbeatRequest(), 4, 3)),
		small(of("heartbeat-response", heartbeatResponse(), 4, 3)),
		of("metadata-100x10", metadata(100), 12, 11, 8),
		of("metadata-1000x10", metadata(1000), 12, 11, 8),
		of("metadata-unknowntags-100x10", withUnknownTags(metadata(100)), 12),
		of("fetch-10x10x1K", fetch(1<<10), 12, 11),
		of("fetch-10x10x64K", fetch(64<<10), 12, 11),
		of("fetch-knowntags-10x10", fetchRedirect(), 16),
		of("produce-10x10x1K", produce(10, 1<<10), 9, 8),
		of("produce-10x10x64K", produce(10, 64<<10), 9, 8),
		of("listoffsets-100x10", listOffsets(), 7, 6, 5),
		of("offsetcommit-100x10", offsetCommit(100), 8, 7),
		of("joingroup-100", joinGroup(), 9, 8, 7, 5),
		of("apiversions-70", apiVersions(), 3, 2),
		of("deleterecords-0", deleteRecords(0), 2, 1),
		of("deleterecords-1", deleteRecords(1), 2, 1),
		of("describeconfigs-300x3", describeConfigs(), 4, 3),
	}
}

func of(name string, m kwire.Message, versions ...int16) Workload {
	return Workload{Name: name, Versions: versions, Message: m}
}

func small(w Workload) Workload {
	w.Small = true
	return w
}

// New returns a zero message of the workload's type.
func (w Workload) New() kwire.Message {
	return reflect.New(reflect.TypeOf(w.Message).Elem()).Interface().(kwire.Message)
}

// In returns the workload encoded in the given version.
func (w Workload) In(version int16) (Case, error) {
	wire, err := w.Message.Encode(nil, version)
	if err != nil {
		return Case{}, fmt.Errorf("%s: %w", w.Name, err)
	}
	return Case{w, version, wire}, nil
}

// Case is a workload in one version.
type Case struct {
	Workload
	Version int16
	// Wire is the encoded body, without the size and the header.
	Wire []byte
}

// String returns the name and the version, such as "apiversions-70/v=3".
func (c Case) String() string { return fmt.Sprintf("%s/v=%d", c.Name, c.Version) }

// Cases returns every workload in each of its versions, encoded by the
// generated code. They need about 40 MB.
func Cases() ([]Case, error) {
	var cases []Case
	for _, w := range All() {
		for _, version := range w.Versions {
			c, err := w.In(version)
			if err != nil {
				return nil, err
			}
			cases = append(cases, c)
		}
	}
	return cases, nil
}

// withUnknownTags adds an unknown tagged field to every topic and partition, as
// newer brokers may do.
func withUnknownTags(m *kafka.MetadataResponse) *kafka.MetadataResponse {
	content := []byte("8 bytes.")
	for i := range m.Topics {
		topic := &m.Topics[i]
		topic.UnknownTags.Set(100, content)
		for j := range topic.Partitions {
			topic.Partitions[j].UnknownTags.Set(100, content)
		}
	}
	return m
}
