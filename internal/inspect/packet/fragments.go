package packet

import (
	"bytes"
	"net/netip"
	"slices"
	"time"
)

const (
	// maxContent is the largest payload of an IP packet.
	maxContent = 1<<16 - 1
	// maxFragmented limits the packets that are reassembled concurrently.
	// Beyond it, the oldest is dropped and reported.
	maxFragmented = 64
	// maxEvicted limits the IDs of evicted packets that are remembered.
	maxEvicted = 1 << 14
	// reassemblyTimeout is the time after which an ID denotes a new packet.
	reassemblyTimeout = 30 * time.Second
	// unit is the granularity of fragment offsets, in bytes.
	unit = 8
)

// Fragments reassembles IP packets. The zero value is ready to use.
type Fragments struct {
	// Unused counts the fragments whose packets are incomplete.
	Unused int

	recent  []*reassembly // oldest first; complete ones stay to detect duplicates
	evicted map[packetID]bool
	decoder decoder // reused, so that Decode does not allocate for each packet
}

// A reassembly collects the fragments of one packet.
type reassembly struct {
	id       packetID
	since    time.Time // when the first fragment was captured
	count    int       // of fragments
	content  []byte    // recycled, so valid only where have is set
	have     [maxContent/unit + 1]bool
	size     int // of the content, or 0 until the last fragment arrives
	complete bool
}

// packetID identifies the packet of a fragment.
type packetID struct {
	number   uint32
	protocol byte
	from, to netip.Addr
}

// add adds a fragment. If that completes its packet, add returns the payload,
// which is valid until the next call.
func (f *Fragments) add(id packetID, at time.Time, offset int, isLast bool, data []byte) []byte {
	p := f.lookup(id, at)
	if p == nil || offset+len(data) > maxContent {
		f.Unused++
		return nil
	}

	if p.complete {
		if offset <= p.size && bytes.HasPrefix(p.content[offset:p.size], data) {
			return nil // captured twice
		}
		p.reset(id, at) // the sender reused the ID
	}

	f.Unused++
	p.insert(offset, isLast, data)
	if !p.complete {
		return nil
	}
	f.Unused -= p.count
	return p.content[:p.size]
}

// lookup finds or starts the reassembly of a packet. It returns nil if there is
// no room.
func (f *Fragments) lookup(id packetID, at time.Time) *reassembly {
	for _, p := range f.recent {
		if p.id == id && !p.expired(at) {
			return p
		}
	}

	p := f.makeRoom(id, at)
	if p == nil {
		return nil
	}
	p.reset(id, at)
	f.recent = append(f.recent, p)
	return p
}

// makeRoom returns an unused reassembly, evicting the oldest if all are in
// progress. It returns nil rather than evict for a packet that was itself
// evicted: that one is lost anyway, and each loss would cause another.
func (f *Fragments) makeRoom(id packetID, at time.Time) *reassembly {
	if len(f.recent) < maxFragmented {
		return &reassembly{content: make([]byte, maxContent+1)}
	}

	i := slices.IndexFunc(f.recent, func(p *reassembly) bool { return p.complete })
	if i < 0 {
		if f.evicted[id] && !f.recent[0].expired(at) {
			return nil
		}
		if f.evicted == nil || len(f.evicted) == maxEvicted {
			f.evicted = map[packetID]bool{}
		}
		i = 0
		f.evicted[f.recent[i].id] = true
	}

	p := f.recent[i]
	f.recent = slices.Delete(f.recent, i, i+1)
	return p
}

func (p *reassembly) expired(now time.Time) bool { return now.Sub(p.since) >= reassemblyTimeout }

func (p *reassembly) reset(id packetID, at time.Time) {
	*p = reassembly{id: id, since: at, content: p.content}
}

// insert copies a fragment into p and updates p.complete.
func (p *reassembly) insert(offset int, isLast bool, data []byte) {
	p.count++
	end := offset + len(data)
	if isLast {
		p.size = end
	} else {
		end -= end % unit // the fragment may be truncated
	}

	copy(p.content[offset:end], data)
	clear(p.content[end : units(end)*unit])
	for i := offset / unit; i < units(end); i++ {
		p.have[i] = true
	}
	p.complete = p.size > 0 && !slices.Contains(p.have[:units(p.size)], false)
}

// units returns the number of units that n bytes occupy.
func units(n int) int { return (n + unit - 1) / unit }

// fragment reads a fragment of an IP packet. It returns the layer after IP when the
// packet is complete.
func (d *decoder) fragment(id packetID, offset int, isLast bool, data []byte) (layer, []byte) {
	id.from, id.to = d.from, d.to
	content := d.fragments.add(id, d.time, offset, isLast, data)
	if content == nil {
		d.result = Fragment
		return nil, nil
	}
	return protocol(id.protocol), content
}
