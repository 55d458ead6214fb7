package packet

import (
	"net/netip"
	"slices"
	"time"
)

const (
	// maxContent limits the content of an IP packet in bytes. Fragments beyond it
	// are invalid.
	maxContent = 1<<16 - 1
	// maxFragmented is the number of IP packets whose fragments are remembered.
	maxFragmented = 64
	// maxWait is the time after which a fragment belongs to a new packet with the
	// same number. Receivers wait as long.
	maxWait = 30 * time.Second
	// unit is the size in which offsets of fragments are counted.
	unit = 8
)

// Fragments assembles IP packets from their fragments.
type Fragments struct {
	// Unused is the number of fragments so far whose packets are not complete.
	Unused int

	recent []*fragmented // oldest first
}

// fragmented is an IP packet that was sent in fragments.
type fragmented struct {
	id       packetID
	since    time.Time // when the first fragment was captured
	count    int       // number of fragments
	content  [maxContent]byte
	have     [maxContent/unit + 1]bool // the units of the content that were captured
	size     int                       // of the content; 0 if unknown
	complete bool
}

// packetID identifies the packet of a fragment.
type packetID struct {
	from, to netip.Addr
	protocol byte
	number   uint32
}

// add adds a fragment. It returns the content of the IP packet if this was the last
// missing fragment, and nil otherwise.
func (f *Fragments) add(id packetID, at time.Time, offset int, isLast bool, data []byte) []byte {
	i := slices.IndexFunc(f.recent, func(p *fragmented) bool { return p.id == id && at.Sub(p.since) < maxWait })
	if i < 0 {
		if len(f.recent) == maxFragmented {
			f.recent = slices.Delete(f.recent, 0, 1)
		}
		i = len(f.recent)
		f.recent = append(f.recent, &fragmented{id: id, since: at})
	}
	p := f.recent[i]
	if p.complete {
		return nil // captured twice
	}
	p.count++
	f.Unused++
	end := offset + len(data)
	if end > maxContent {
		return nil
	}
	if isLast {
		p.size = end
	} else {
		end -= end % unit // the capture may have only the start of the fragment
	}
	copy(p.content[offset:end], data)
	for i := offset / unit; i*unit < end; i++ {
		p.have[i] = true
	}
	if p.size == 0 || slices.Contains(p.have[:(p.size+unit-1)/unit], false) {
		return nil
	}
	p.complete = true
	f.Unused -= p.count
	return p.content[:p.size]
}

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
