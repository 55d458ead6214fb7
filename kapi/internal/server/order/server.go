package order

import (
	"reflect"
	"slices"

	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kapi/internal/shared/produced"
	"github.com/kgen-go/kgen/kapi/internal/shared/rawbatch"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// A Server is what all connections know about producers. Its methods tell it what has happened to logs
// and producers outside Produce. The zero value is ready, and safe for concurrent use.
type Server struct{ resends resendTable }

// NewConn returns the state of a connection that the server has just accepted.
func (s *Server) NewConn() Conn { return Conn{resends: &s.resends, number: s.resends.newConn()} }

// Restore notes that a partition has a batch at an offset.
func (s *Server) Restore(p produced.Partition, offset int64, batch rawbatch.Batch) {
	if !batch.HasSequence() {
		return
	}
	for _, hash := range hashesOf(p) {
		var b arrivedBatch
		b.read(hash, batch)
		s.resends.restore(b.batchSource, b.batchID, offset)
	}
}

// Truncate notes that a partition ends at an offset.
func (s *Server) Truncate(p produced.Partition, offset int64) {
	hashes := hashesOf(p)
	s.resends.forget(offset, func(h produced.Hash) bool { return slices.Contains(hashes[:], h) })
}

// hashesOf returns the hashes of p for all versions of Produce.
func hashesOf(p produced.Partition) [2]produced.Hash {
	return [...]produced.Hash{p.Hash(0), p.Hash(produced.ByIDFrom)}
}

// NoteDeletion takes a response to DeleteTopics. A new topic with the same name has none of the batches.
func (s *Server) NoteDeletion(resp kwire.Message) {
	deleted, lacksName := map[uint64]bool{}, false
	byname.ForEach(byname.Body(resp), "Responses", func(topic reflect.Value) {
		if byname.Int(topic.FieldByName("ErrorCode")) != int64(kerror.None) {
			return
		}

		name, id := byname.String(topic.FieldByName("Name")).Value, byname.UUID(topic.FieldByName("TopicId"))
		lacksName = lacksName || name == "" // so it may be any topic
		for _, p := range hashesOf(produced.Partition{Topic: name, TopicID: &id}) {
			deleted[p.Topic] = true
		}
	})

	if len(deleted) > 0 {
		s.resends.forget(0, func(p produced.Hash) bool { return lacksName || deleted[p.Topic] })
	}
}

// ExpectBrokers notes that the server has a handler for Metadata.
func (s *Server) ExpectBrokers() { s.resends.noteBrokers(0) }

// NoteBrokers takes a response to Metadata.
func (s *Server) NoteBrokers(resp kwire.Message) {
	s.resends.noteBrokers(byname.Len(byname.Field(resp, "Brokers")))
}

// NoteProducer takes a request for InitProducerId and its response.
func (s *Server) NoteProducer(req, resp kwire.Message) {
	if code, _ := kreflect.ErrorCode(resp); code != kerror.None {
		return
	}

	before, after := producerIn(req), producerIn(resp)
	isRenewal := byname.Field(req, "ProducerId").IsValid() && after.id == before.id && after.epoch > before.epoch
	s.resends.noteIssued(after, isRenewal)
}

func producerIn(m kwire.Message) producerEpoch {
	return producerEpoch{
		id:    byname.Int(byname.Field(m, "ProducerId")),
		epoch: int16(byname.Int(byname.Field(m, "ProducerEpoch"))),
	}
}
