package produced

import (
	"hash/maphash"

	"github.com/kgen-go/kgen/kapi/internal/shared/itemlist"
)

// A Hash stands for a partition, so that the server keeps no topic names.
type Hash struct {
	Topic uint64
	index int64 // without padding, a map hashes the struct in one step
}

// A Set holds partitions.
type Set map[Hash]bool

var partitionSeed = maphash.MakeSeed()

// ByIDFrom is the first version of Produce that identifies topics by ID.
const ByIDFrom = 13

// Hash uses only what the version sends, because a handler may add the name or the ID.
func (p Partition) Hash(version int16) Hash {
	if version >= ByIDFrom {
		return Hash{maphash.Bytes(partitionSeed, p.TopicID[:]), int64(p.Index)}
	}
	return Hash{maphash.String(partitionSeed, p.Topic), int64(p.Index)}
}

// A Hasher hashes the partitions of one message, and each of its topics only once.
type Hasher struct {
	Version int16
	last    Partition // the address of its TopicID tells the topics apart, or their names in a package without IDs
	topic   uint64
}

// Hash is like [Partition.Hash].
func (h *Hasher) Hash(p Partition) Hash {
	if p.TopicID != h.last.TopicID || p.Topic != h.last.Topic {
		h.last, h.topic = p, p.Hash(h.Version).Topic
	}
	return Hash{h.topic, int64(p.Index)}
}

// HashEntry is like [Partition.Hash] for an entry of [Items].
func HashEntry(e itemlist.Entry, version int16) Hash {
	key := e.Key()
	return Partition{key.Name, &key.TopicID, key.Number}.Hash(version)
}
