package layout

import (
	"fmt"
	"hash/crc32"
	"strconv"
	"strings"
	"time"

	"github.com/kgen-go/kgen/kwire/records"
)

// This file reads the header of a record batch. Each field becomes a node, and some are
// explained as well:
//
//	attributes int16 = 17 (compression gzip, transactional)
//	base_timestamp int64 = 1700000000000 (2023-11-14T22:13:20.000Z)
//
// Messages in the formats 0 and 1 share the checksum, the attributes and the timestamp.

// batchHeader reads the fields before the records of a batch. If table is nil, it does not
// verify the checksum.
func (r *reader) batchHeader(table *crc32.Table) (attributes records.Attributes, count int) {
	r.int("base_offset", 8, "offset of the first record")
	r.int("batch_length", 4, "number of bytes that follow in this batch")
	r.int("partition_leader_epoch", 4, "epoch of the leader that appended the batch")
	r.int("magic", 1, "version of the batch format")
	r.crc(table, "CRC-32C of the rest of the batch")
	attributes = records.Attributes(r.attributes(2))
	r.int("last_offset_delta", 4, "offset of the last record, relative to the base offset")

	baseAbout := "base for the timestamps of the records"
	if attributes&records.HasDeleteHorizon != 0 {
		baseAbout = "time from which compaction may drop tombstones"
	}
	r.timestamp("base_timestamp", baseAbout)
	r.timestamp("max_timestamp", "largest timestamp of a record")

	r.int("producer_id", 8, "id of the idempotent producer, or -1")
	r.int("producer_epoch", 2, "epoch of that producer, or -1")
	r.int("base_sequence", 4, "sequence number of the first record, or -1")
	return attributes, int(r.int("records_count", 4, "number of records in this batch"))
}

// crc reads a checksum and, unless table is nil, compares it with that of the rest of
// src. Reading continues even if it is wrong.
func (r *reader) crc(table *crc32.Table, about string) {
	n := r.begin("crc", "uint32", about)
	defer r.end(n)
	start := r.at
	stored := uint32(r.integer(4))
	r.set(n, fmt.Sprintf("0x%08x", stored), "")
	if r.fault != nil || table == nil {
		return
	}

	if computed := crc32.Checksum(r.src[r.at:], table); stored != computed {
		r.markCorrupt(n, checksumFault(start, fmt.Sprintf("0x%08x", stored), fmt.Sprintf("0x%08x", computed)))
	}
}

func checksumFault(at int, stored, computed string) *Fault {
	return &Fault{
		Offset: at,
		Want:   "checksum " + computed,
		Have:   stored,
		text:   "checksum mismatch: stored " + stored + ", computed " + computed,
	}
}

// attributes reads the flags of a batch or message, which have the given width
// in bytes.
func (r *reader) attributes(width int) int64 {
	n := r.begin("attributes", "int"+strconv.Itoa(8*width), "flags")
	flags := r.integer(width)
	if n == nil {
		return flags
	}

	phrases := []string{"compression " + records.Attributes(flags).Codec().String()}
	for _, flag := range []struct {
		bit  records.Attributes
		word string
	}{
		{records.LogAppendTime, "log append time"},
		{records.Transactional, "transactional"},
		{records.Control, "control"},
		{records.HasDeleteHorizon, "delete horizon"},
	} {
		if records.Attributes(flags)&flag.bit != 0 {
			phrases = append(phrases, flag.word)
		}
	}

	r.set(n, fmt.Sprintf("%d (%s)", flags, strings.Join(phrases, ", ")), "")
	r.end(n)
	return flags
}

// timestamp reads a time in milliseconds since the Unix epoch.
func (r *reader) timestamp(name, about string) {
	n := r.begin(name, "int64", about)
	ms := r.integer(8)
	if n == nil {
		return
	}

	text := strconv.FormatInt(ms, 10)
	// Outside this range, the number is probably not a time.
	if ms > 0 && ms < 1<<43 {
		text += time.UnixMilli(ms).UTC().Format(" (2006-01-02T15:04:05.000Z)")
	}

	r.set(n, text, "")
	r.end(n)
}
