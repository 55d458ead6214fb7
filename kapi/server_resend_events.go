package kapi

import (
	"reflect"
	"slices"

	"github.com/kgen-go/kgen/kapi/internal/byname"
	"github.com/kgen-go/kgen/kapi/internal/produced"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// This file tells the table of server_resend.go what has happened to logs and producers outside Produce.

// Restore tells the server that a partition has a batch at an offset, so that no handler gets the batch
// again if its producer resends it; see [Handle]. After a restart, or when you take over a partition from
// another node, call it for the batches of the last few minutes, oldest first. It reads only the 61 bytes
// of the batch's header, and recognizes only a batch that still has its producer's checksum. It ignores
// batches without sequence numbers, such as the markers of transactions.
//
// An empty batch means that the partition ends at offset, so the server forgets the batches from there on.
// Pass that if you truncate a log, or if it is deleted other than by this server's handler for DeleteTopics.
// It takes time for each producer of any partition.
//
// Restore is safe for concurrent use, also in a handler.
func (s *Server) Restore(topic string, topicID kwire.UUID, partition int32, offset int64, batch []byte) {
	hashes := hashesOf(produced.Partition{Topic: topic, TopicID: &topicID, Index: partition})
	if len(batch) == 0 {
		s.resends.forget(offset, func(p produced.Hash) bool { return slices.Contains(hashes[:], p) })
		return
	}

	if !hasSequence(batch) {
		return
	}
	for _, hash := range hashes {
		var b sequencedBatch
		b.read(hash, batch)
		s.resends.restore(b.batchSource, receipt{b.batchID, offset, -1}, s.accepted.Load())
	}
}

// hashesOf returns the hashes of p for all versions of Produce.
func hashesOf(p produced.Partition) [2]produced.Hash {
	return [...]produced.Hash{p.Hash(0), p.Hash(produced.ByIDFrom)}
}

// restore adds the receipt for a batch that another node or process has stored. The producer has been
// there since it last used a connection of this server, so what is stuck in one of those is outdated,
// and the next batch on any is like the first.
func (t *resendTable) restore(source batchSource, r receipt, accepted uint64) {
	t.mu.Lock()
	defer t.mu.Unlock()
	state := t.sources.touch(source)
	state.receipts = slices.DeleteFunc(state.receipts, r.isForSameBatch) // so that they end up in the order of the log
	state.add(r, accepted+1, accepted)
	state.newest = 0
}

// forget removes the receipts from an offset on, in the partitions that match. A receipt without an offset counts as 0.
func (t *resendTable) forget(from int64, matches func(produced.Hash) bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for source, state := range t.sources.all {
		if matches(source.partition) {
			state.receipts = slices.DeleteFunc(state.receipts, func(r receipt) bool { return max(r.offset, 0) >= from })
		}
	}
}

// forgetTopics takes a response to DeleteTopics. A new topic with the same name has none of the batches.
func (t *resendTable) forgetTopics(resp kwire.Message) {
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
		t.forget(0, func(p produced.Hash) bool { return lacksName || deleted[p.Topic] })
	}
}

// noteProducer takes a request for InitProducerId and its response, to learn whether producers share an ID.
func (t *resendTable) noteProducer(req, resp kwire.Message) {
	if code, _ := kreflect.ErrorCode(resp); code != kerror.None {
		return
	}

	// A transactional producer that repeats its request for a higher epoch gets the same one again.
	before, after := producerIn(req), producerIn(resp)
	isRenewal := byname.Field(req, "ProducerId").IsValid() && after.id == before.id && after.epoch > before.epoch

	t.mu.Lock()
	defer t.mu.Unlock()
	wasIssued := t.issued.touch(after)
	if *wasIssued && !isRenewal {
		*t.shared.touch(after.id) = true
	}
	*wasIssued = true
}

func producerIn(m kwire.Message) producerEpoch {
	return producerEpoch{byname.Int(byname.Field(m, "ProducerId")), int16(byname.Int(byname.Field(m, "ProducerEpoch")))}
}
