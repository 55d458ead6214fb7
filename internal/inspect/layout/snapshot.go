package layout

import (
	"encoding/binary"
	"fmt"
	"hash/crc32"
)

// checkSnapshotCRC compares the checksum at the start of a producer state snapshot.
func (r *reader) checkSnapshotCRC(body *Node) {
	const at, end = 2, 6
	if r.fault != nil || r.message.Name != "ProducerSnapshot" {
		return
	}

	stored := binary.BigEndian.Uint32(r.src[at:])
	computed := crc32.Checksum(r.src[end:], crc32.MakeTable(crc32.Castagnoli))
	if stored != computed {
		n := body.Children[0]
		n.Fault = checksumFault(at, fmt.Sprint(stored), fmt.Sprint(computed))
		r.corrupt = append(r.corrupt, n.Fault)
	}
}
