package layout

import (
	"errors"
	"fmt"
	"hash/crc32"
	"strconv"
	"strings"
	"time"

	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/text/phrase"
	"github.com/kgen-go/kgen/kwire/records"
)

// records reads a records field. The message treats it as plain bytes, so
// errors within the records do not end the reading of the message.
func (r *reader) records(n *Node, f *model.Field, nullable bool) any {
	part := r.begin("length", "", "number of bytes that follow")
	length := r.length(f, 4, nullable)
	if part != nil {
		r.describeLength(part, f, length)
	}
	r.end(part)
	start := r.at
	if n != nil && r.fault == nil && length >= 0 {
		r.set(n, phrase.Count(length, "byte"), "")
		inside := r.within(n, start, start+min(length, r.left()))
		inside.truncated = length > r.left()
		if isSlice(r.message) {
			inside.skipBatchEnd()
		}
		inside.batches(0)
		r.join(inside)
		if inside.truncated {
			r.at = len(r.src)
			defer r.end(r.begin("...", "", "the input ends within the records"))
			r.failShort(start, length)
		}
	}
	content, isNull := r.content(length)
	if isNull {
		r.set(n, "null", "")
		return nil
	}
	return content
}

// within returns a reader for the bytes from start to end. It adds its nodes to
// n and has its own faults.
func (r *reader) within(n *Node, start, end int) *reader {
	return &reader{
		src: r.src[:end], at: start, opts: r.opts, catalog: r.catalog, category: r.category,
		open: []*Node{n}, nodes: r.nodes, inflated: r.inflated, topic: r.topic,
	}
}

// join adds the results of a reader that within has returned.
func (r *reader) join(inside *reader) {
	r.nodes, r.inflated = inside.nodes, inside.inflated
	r.corrupt = append(r.corrupt, inside.corrupt...)
	if inside.fault == nil {
		return
	}
	r.corrupt = append(r.corrupt, inside.fault)
	n := inside.open[0]
	if rest := inside.src[inside.at:]; len(rest) > 0 {
		n.Children = append(n.Children, &Node{
			Name: "unread", Value: r.hexText(rest), Offset: inside.at, Length: len(rest),
			About: "bytes that were not read", Category: Unread,
		})
	}
}

// batches reads record batches, or messages in the formats 0 and 1, up to the
// end of src. depth is the number of compressed messages around them.
func (r *reader) batches(depth int) {
	for i := 0; r.left() > 0 && r.fault == nil; i++ {
		r.category = RecordBatch
		if !r.opts.Full && r.nodes > maxNodes {
			n := r.begin("...", "", "not shown")
			r.set(n, "more batches", "")
			r.at = len(r.src)
			r.end(n)
			return
		}
		rest := BatchStart(r.src[r.at:])
		size, _ := rest.Size()
		if len(rest) < magicEnd {
			r.truncatedBatch(i, rest)
			return
		}
		switch magic := rest.magic(); {
		case magic < 0 || magic > 2:
			r.fail(r.at+magicEnd-1, fmt.Sprintf("unknown magic byte %d", magic), "a magic of 0, 1 or 2", strconv.Itoa(int(magic)))
		case size < magicEnd:
			r.failInvalid(r.at+8, "batch length", size-batchPrefix)
		case size > int64(len(rest)):
			r.truncatedBatch(i, rest)
		case magic == 2:
			r.batch(i, int(size))
		default:
			r.legacyMessage(i, int(size), magic, depth)
		}
	}
}

// truncatedBatch reads the start of an incomplete batch. This is not an error,
// because brokers fill responses up to their size limit. Its header is shown only
// if the input itself is truncated.
func (r *reader) truncatedBatch(i int, start BatchStart) {
	n := r.begin(fmt.Sprintf("RecordBatch[%d]", i), "", "")
	r.set(n, "truncated", "")
	if r.truncated && len(start) >= batchHeaderSize && start.magic() == 2 {
		r.batchHeader(nil)
		rest := r.begin("records", "", "not decoded")
		r.set(rest, r.hexText(r.take(r.left())), "")
		r.end(rest)
	}
	r.at = len(r.src)
	n.About = fmt.Sprintf("%s of a batch", phrase.Count(len(start), "byte"))
	if size, ok := start.Size(); ok {
		n.About += fmt.Sprintf(" of %d", size)
	}
	r.end(n)
}

// batch reads a batch of format 2 with the given size in bytes.
func (r *reader) batch(i, size int) {
	n := r.begin(fmt.Sprintf("RecordBatch[%d]", i), "v2", "record batch")
	defer r.end(n)
	whole := r.src
	defer func() { r.src = whole }()
	start := r.at
	r.src = whole[:start+size]

	attributes, count := r.batchHeader(crc32.MakeTable(crc32.Castagnoli))
	if r.fault != nil {
		return
	}
	read := func(r *reader) {
		if count < 0 || count > r.left() {
			r.failCount(r.at, "record count", int64(count), "a valid number of records")
		}
		r.elements(count, func(i int) { r.record(i, attributes.IsControl()) })
		r.expectEnd("batch")
	}
	if attributes.Codec() == records.None {
		read(r)
		return
	}
	r.compressed("records", attributes.Codec(), whole[start:start+size], start+size, read)
}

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

// compressed reads compressed records up to end, and calls read with their
// decompressed bytes. batch is the whole batch.
func (r *reader) compressed(name string, codec records.Codec, batch []byte, end int, read func(inside *reader)) {
	r.category = Record
	n := r.begin(name, codec.String(), "compressed")
	defer r.end(n)
	packed := end - r.at
	r.at = end
	r.set(n, phrase.Count(packed, "byte"), "")

	limit := maxInflated - r.inflated
	b, _, err := records.ReadBatch(batch, &records.Options{SkipChecksum: true, MaxDecompressedSize: max(limit, 1)})
	var unpacked []byte
	if err == nil {
		unpacked, err = b.Uncompressed()
	}
	switch {
	case errors.Is(err, records.ErrSizeLimit):
		n.About = fmt.Sprintf("compressed; not shown, because the limit for decompressed records is %d MiB", maxInflated>>20)
		return
	case err != nil:
		n.Fault = &Fault{Offset: n.Offset, Want: "records compressed with " + codec.String(), Have: err.Error(),
			text: fmt.Sprintf("invalid %s data: %v", codec, err)}
		r.corrupt = append(r.corrupt, n.Fault)
		return
	}
	r.inflated += len(unpacked)
	n.Inner = unpacked
	r.set(n, phrase.Count(packed, "byte")+", decompressed "+strconv.Itoa(len(unpacked)), "")
	n.About = "compressed; the offsets below are in the decompressed bytes"
	if n.Inner == nil {
		n.Inner = []byte{}
	}
	inside := r.within(n, 0, 0)
	inside.src = n.Inner
	read(inside)
	r.join(inside)
}

// maxInflated limits the total size of the decompressed records in a tree. Further batches are shown as bytes.
const maxInflated = 256 << 20

// int reads a number with the given width in bytes and creates a node for it.
func (r *reader) int(name string, width int, about string) int64 {
	return r.numberNode(name, "int"+strconv.Itoa(8*width), about, func() int64 { return r.integer(width) })
}

func checksumFault(at int, stored, computed string) *Fault {
	return &Fault{Offset: at, Want: "checksum " + computed, Have: stored, text: "checksum mismatch: stored " + stored + ", computed " + computed}
}

// crc reads and compares the checksum of the rest of src. Reading continues
// even if it is wrong.
func (r *reader) crc(table *crc32.Table, about string) {
	n := r.begin("crc", "uint32", about)
	stored := uint32(r.integer(4))
	r.set(n, fmt.Sprintf("0x%08x", stored), "")
	if r.fault == nil && table != nil {
		if computed := crc32.Checksum(r.src[r.at:], table); stored != computed {
			n.Fault = checksumFault(n.Offset, fmt.Sprintf("0x%08x", stored), fmt.Sprintf("0x%08x", computed))
			r.corrupt = append(r.corrupt, n.Fault)
		}
	}
	r.end(n)
}

// attributes reads the flags of a batch or message, which have the given width
// in bytes.
func (r *reader) attributes(width int) int64 {
	n := r.begin("attributes", "int"+strconv.Itoa(8*width), "flags")
	flags := r.integer(width)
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
	text := strconv.FormatInt(ms, 10)
	// Outside this range, the number is probably not a time.
	if ms > 0 && ms < 1<<43 {
		text += time.UnixMilli(ms).UTC().Format(" (2006-01-02T15:04:05.000Z)")
	}
	r.set(n, text, "")
	r.end(n)
}
