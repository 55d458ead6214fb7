package capture_test

import (
	"context"
	"net"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"github.com/gopacket/gopacket"
	"github.com/gopacket/gopacket/layers"
	"github.com/gopacket/gopacket/pcapgo"
)

// A tap writes a capture of a client's connections, like tcpdump on the
// client's machine.
type tap struct {
	t    *testing.T
	path string

	mu   sync.Mutex // held while a packet is written, so that the packets are in order
	file *os.File
	w    *pcapgo.Writer
}

func newTap(t *testing.T) *tap {
	t.Helper()
	path := filepath.Join(t.TempDir(), "kafka.pcap")
	f, err := os.Create(path)
	if err != nil {
		t.Fatal(err)
	}

	w := pcapgo.NewWriter(f)
	if err := w.WriteFileHeader(1<<18, layers.LinkTypeRaw); err != nil {
		t.Fatal(err)
	}
	return &tap{t: t, path: path, file: f, w: w}
}

// close ends the capture.
func (p *tap) close() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if err := p.file.Close(); err != nil {
		p.t.Error(err)
	}
	p.w = nil
}

// dial opens a connection that is recorded.
func (p *tap) dial(ctx context.Context, network, address string) (net.Conn, error) {
	var d net.Dialer
	c, err := d.DialContext(ctx, network, address)
	if err != nil {
		return nil, err
	}

	tapped := &tappedConn{Conn: c, tap: p}
	p.mu.Lock()
	defer p.mu.Unlock()
	tapped.segment(true, layers.TCP{SYN: true}, nil)
	tapped.segment(false, layers.TCP{SYN: true, ACK: true}, nil)
	return tapped, nil
}

// A tappedConn is a connection whose data is recorded.
type tappedConn struct {
	net.Conn
	tap                  *tap
	clientSeq, serverSeq uint32
	unread               []byte // recorded, but not yet returned by Read
}

// Write records only what was sent, because the client may cancel a request. It holds the
// lock throughout, so that the response cannot be recorded first.
func (c *tappedConn) Write(b []byte) (int, error) {
	c.tap.mu.Lock()
	defer c.tap.mu.Unlock()
	n, err := c.Conn.Write(b)
	c.record(true, b[:n])
	return n, err
}

// Read records all that has arrived, because the client may hang up after reading only the
// size of a response.
func (c *tappedConn) Read(b []byte) (int, error) {
	if len(c.unread) == 0 {
		arrived := make([]byte, maxSegment)
		n, err := c.Conn.Read(arrived)
		if n == 0 {
			return 0, err
		}
		c.unread = arrived[:n]
		c.tap.mu.Lock()
		c.record(false, c.unread)
		c.tap.mu.Unlock()
	}

	n := copy(b, c.unread)
	c.unread = c.unread[n:]
	return n, nil
}

// maxSegment is a size that fits into an IP packet together with the headers.
const maxSegment = 60_000

// record writes b as packets. The caller must hold tap.mu.
func (c *tappedConn) record(fromClient bool, b []byte) {
	for len(b) > 0 && c.tap.w != nil {
		n := min(len(b), maxSegment)
		c.segment(fromClient, layers.TCP{ACK: true, PSH: true}, b[:n])
		b = b[n:]
	}
}

// segment writes a packet. The caller must hold tap.mu.
func (c *tappedConn) segment(fromClient bool, tcp layers.TCP, data []byte) {
	from, to := c.LocalAddr().(*net.TCPAddr), c.RemoteAddr().(*net.TCPAddr)
	seq := &c.clientSeq
	if !fromClient {
		from, to = to, from
		seq = &c.serverSeq
	}
	tcp.SrcPort, tcp.DstPort, tcp.Seq = layers.TCPPort(from.Port), layers.TCPPort(to.Port), *seq
	*seq += uint32(len(data))
	if tcp.SYN {
		*seq++
	}

	ip := &layers.IPv4{
		Version:  4,
		TTL:      64,
		Protocol: layers.IPProtocolTCP,
		SrcIP:    from.IP.To4(),
		DstIP:    to.IP.To4(),
	}
	if err := tcp.SetNetworkLayerForChecksum(ip); err != nil {
		c.tap.t.Error(err)
	}
	b := gopacket.NewSerializeBuffer()
	options := gopacket.SerializeOptions{FixLengths: true, ComputeChecksums: true}
	if err := gopacket.SerializeLayers(b, options, ip, &tcp, gopacket.Payload(data)); err != nil {
		c.tap.t.Error(err)
	}

	info := gopacket.CaptureInfo{Timestamp: time.Now(), CaptureLength: len(b.Bytes()), Length: len(b.Bytes())}
	if err := c.tap.w.WritePacket(info, b.Bytes()); err != nil {
		c.tap.t.Error(err)
	}
}
