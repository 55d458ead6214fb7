package tap_test

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"io"
	"net"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/inspect/capture"
	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/inspect/tap"
	"github.com/kgen-go/kgen/schemas"
)

func catalog(t testing.TB) *layout.Catalog {
	t.Helper()
	c, err := layout.LoadWithHistory(schemas.FS(), "kafka")
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// log records calls and notes as lines of text.
type log struct {
	mu    sync.Mutex
	lines []string
}

func (l *log) add(text string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.lines = append(l.lines, text)
}

func (l *log) Call(c *capture.Call) error {
	l.add(fmt.Sprintf("#%d key %d, %d bytes, %d back", c.CorrelationID, c.APIKey, c.RequestSize, len(c.Response)))
	return nil
}

func (l *log) Note(text string) error { l.add("note: " + text); return nil }

func number(n int) string { return string(binary.BigEndian.AppendUint32(nil, uint32(n))) }

func framed(content string) []byte { return []byte(number(len(content)) + content) }

func str(text string) string { return "\x00" + string(rune(len(text))) + text }

// metadata returns a Metadata v0 response with the given brokers and without
// topics.
func metadata(id int, addresses ...string) []byte {
	content := number(id) + number(len(addresses))
	for i, address := range addresses {
		host, port, _ := net.SplitHostPort(address)
		n, _ := net.LookupPort("tcp", port)
		content += number(i) + str(host) + number(n)
	}
	return framed(content + number(0))
}

const heartbeatRequest, metadataRequest = "\x00\x0c\x00\x00", "\x00\x03\x00\x00"

// broker starts a server that answers each request frame with the result of
// respond. It returns the server's address.
func broker(t *testing.T, respond func(frame []byte) []byte) string {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })

	go func() {
		for {
			c, err := l.Accept()
			if err != nil {
				return
			}
			go func() {
				defer c.Close()
				for {
					frame, err := readFrame(c)
					if err != nil {
						return
					}
					c.Write(respond(frame))
				}
			}()
		}
	}()
	return l.Addr().String()
}

func readFrame(r io.Reader) ([]byte, error) {
	head := make([]byte, 4)
	if _, err := io.ReadFull(r, head); err != nil {
		return nil, err
	}
	frame := make([]byte, 4+binary.BigEndian.Uint32(head))
	copy(frame, head)
	_, err := io.ReadFull(r, frame[4:])
	return frame, err
}

func ask(t *testing.T, c net.Conn, request []byte) []byte {
	t.Helper()
	if _, err := c.Write(request); err != nil {
		t.Fatal(err)
	}
	c.SetReadDeadline(time.Now().Add(10 * time.Second))
	frame, err := readFrame(c)
	if err != nil {
		t.Fatal(err)
	}
	return frame
}

func dial(t *testing.T, address string) net.Conn {
	t.Helper()
	c, err := net.Dial("tcp", address)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { c.Close() })
	return c
}

// TestTwoBrokers: a client must reach the second broker through the tap, with
// the address in a response. The same calls must be found live and in the
// written capture.
func TestTwoBrokers(t *testing.T) {
	got := make(chan []byte, 10)
	second := broker(t, func(frame []byte) []byte {
		got <- frame
		return framed(string(frame[8:12]) + "\x00\x07")
	})
	var first string
	first = broker(t, func(frame []byte) []byte {
		got <- frame
		return metadata(int(binary.BigEndian.Uint32(frame[8:])), first, second)
	})

	found, remarks := &log{}, &log{}
	var file bytes.Buffer
	packets := tap.NewPacketWriter(&file)
	known := catalog(t)
	tapped, err := tap.Start(known, "127.0.0.1:0", first, tap.All{tap.NewCalls(known, found), packets}, remarks.add)
	if err != nil {
		t.Fatal(err)
	}

	request := framed(metadataRequest + number(1) + "\xff\xff" + number(0))
	client := dial(t, tapped.Addr().String())
	response := ask(t, client, request)
	if d := cmp.Diff(request, <-got); d != "" {
		t.Errorf("request at the broker (-want +got):\n%s", d)
	}

	// The port for the second broker may be any free port.
	firstPort := tapped.Addr().(*net.TCPAddr).Port
	secondPort := int(binary.BigEndian.Uint32(response[len(response)-8:]))
	want := metadata(1, fmt.Sprintf("127.0.0.1:%d", firstPort), fmt.Sprintf("127.0.0.1:%d", secondPort))
	if d := cmp.Diff(want, response); d != "" {
		t.Errorf("-want +got:\n%s", d)
	}

	other := dial(t, fmt.Sprintf("127.0.0.1:%d", secondPort))
	request = framed(heartbeatRequest + number(2) + "\x00\x02me" + "\x00\x01g" + number(7) + "\x00\x01m")
	if d := cmp.Diff(framed(number(2)+"\x00\x07"), ask(t, other, request)); d != "" {
		t.Errorf("-want +got:\n%s", d)
	}
	if d := cmp.Diff(request, <-got); d != "" {
		t.Errorf("request at the broker (-want +got):\n%s", d)
	}

	tapped.Close()
	// Sizes of responses are those before the addresses are replaced.
	calls := []string{fmt.Sprintf("#1 key 3, 18 bytes, %d back", len(want)), "#2 key 12, 26 bytes, 10 back"}
	if d := cmp.Diff(calls, found.lines); d != "" {
		t.Errorf("-want +got:\n%s", d)
	}
	if len(remarks.lines) != 2 || !strings.Contains(remarks.lines[1], "leads to broker "+second) {
		t.Errorf("log %q, want two lines and the address of the second broker", remarks.lines)
	}

	if err := packets.Flush(); err != nil {
		t.Fatal(err)
	}
	again := &log{}
	if err := capture.Read(&file, known, again); err != nil {
		t.Fatal(err)
	}
	if d := cmp.Diff(calls, again.lines); d != "" {
		t.Errorf("calls in the capture (-want +got):\n%s", d)
	}
}

// TestTokens: SASL tokens must be forwarded at once, even if
// they are shorter than a header. Each end waits for the other.
func TestTokens(t *testing.T) {
	step := 0
	address := broker(t, func(frame []byte) []byte {
		step++
		if step == 1 {
			return framed(string(frame[8:12]) + "\x00\x00" + number(1) + str("PLAIN"))
		}
		return framed("")
	})

	known, found := catalog(t), &log{}
	tapped, err := tap.Start(known, "127.0.0.1:0", address, tap.NewCalls(known, found), func(string) {})
	if err != nil {
		t.Fatal(err)
	}

	c := dial(t, tapped.Addr().String())
	ask(t, c, framed("\x00\x11\x00\x00"+number(1)+str("me")+str("PLAIN")))
	for _, token := range []string{"", "t", "\x00a\x00b"} {
		if d := cmp.Diff(framed(""), ask(t, c, framed(token))); d != "" {
			t.Errorf("-want +got:\n%s", d)
		}
	}
	tapped.Close()

	want := []string{
		"#1 key 17, 23 bytes, 21 back",
		"#0 key -1, 4 bytes, 4 back",
		"#0 key -1, 5 bytes, 4 back",
		"#0 key -1, 8 bytes, 4 back",
	}
	if d := cmp.Diff(want, found.lines); d != "" {
		t.Errorf("-want +got:\n%s", d)
	}
}

// TestForeign: data of other protocols must be forwarded unchanged, and so must
// the end of each direction.
func TestForeign(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	text := bytes.Repeat([]byte("\xff\xff\xff\xffno Kafka at all"), 100_000)
	go func() {
		c, err := l.Accept()
		if err != nil {
			return
		}
		defer c.Close()
		got, _ := io.ReadAll(c)
		c.Write(got)
	}()

	known := catalog(t)
	tapped, err := tap.Start(known, "127.0.0.1:0", l.Addr().String(), tap.NewCalls(known, &log{}), func(string) {})
	if err != nil {
		t.Fatal(err)
	}
	defer tapped.Close()

	c := dial(t, tapped.Addr().String())
	go func() {
		c.Write(text)
		c.(*net.TCPConn).CloseWrite()
	}()
	got, err := io.ReadAll(c)
	if err != nil || !bytes.Equal(got, text) {
		t.Errorf("received %d of %d bytes, or others: %v", len(got), len(text), err)
	}
}

// TestTLS: TLS records must be forwarded at once, even if they are shorter than
// a Kafka header, and a note must say why there are no calls.
func TestTLS(t *testing.T) {
	const hello, alert = "\x16\x03\x01\x00\x05hello", "\x15\x03\x03\x00\x02\x02\x28"
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	go func() {
		c, err := l.Accept()
		if err != nil {
			return
		}
		defer c.Close()
		if _, err := io.ReadFull(c, make([]byte, len(hello))); err == nil {
			c.Write([]byte(alert))
		}
		io.Copy(io.Discard, c)
	}()

	known, found := catalog(t), &log{}
	tapped, err := tap.Start(known, "127.0.0.1:0", l.Addr().String(), tap.NewCalls(known, found), func(string) {})
	if err != nil {
		t.Fatal(err)
	}
	defer tapped.Close()

	c := dial(t, tapped.Addr().String())
	if _, err := io.WriteString(c, hello); err != nil {
		t.Fatal(err)
	}
	c.SetReadDeadline(time.Now().Add(10 * time.Second))
	got := make([]byte, len(alert))
	if _, err := io.ReadFull(c, got); err != nil || string(got) != alert {
		t.Errorf("received %q, want %q: %v", got, alert, err)
	}
	tapped.Close()

	way := fmt.Sprintf("note: %s -> %s: ", c.LocalAddr(), l.Addr())
	back := fmt.Sprintf("note: %s -> %s: ", l.Addr(), c.LocalAddr())
	want := []string{
		way + "this is TLS, so no calls can be found",
		way + "10 bytes of TLS, which is encrypted",
		back + "7 bytes of TLS, which is encrypted",
	}
	if d := cmp.Diff(want, found.lines); d != "" {
		t.Errorf("-want +got:\n%s", d)
	}
}

// slow is a watcher that blocks until wait is closed.
type slow struct {
	*tap.Calls
	wait chan struct{}
}

func (s slow) Connect(n int, client, server net.Addr) {
	<-s.wait
	s.Calls.Connect(n, client, server)
}

// TestSlowWatcher forwards more data than may wait for a watcher. The lost
// bytes must be reported, and later calls must be found.
func TestSlowWatcher(t *testing.T) {
	address := broker(t, func(frame []byte) []byte { return framed(string(frame[8:12]) + "\x00\x00") })
	known := catalog(t)
	found := &log{}
	w := slow{tap.NewCalls(known, found), make(chan struct{})}
	tapped, err := tap.StartWithLimit(known, "127.0.0.1:0", address, w, func(string) {}, 1000)
	if err != nil {
		t.Fatal(err)
	}

	c := dial(t, tapped.Addr().String())
	request := func(id int) []byte {
		return framed(heartbeatRequest + number(id) + "\x00\x02me" + "\x00\x01g" + number(7) + "\x00\x01m")
	}
	const whileBlocked = 30
	for id := range whileBlocked {
		ask(t, c, request(id))
	}

	// More calls are lost until the watcher has caught up.
	close(w.wait)
	for id := whileBlocked; found.highestCall() < whileBlocked && id < 10_000; id++ {
		ask(t, c, request(id))
	}
	tapped.Close()

	text := strings.Join(found.lines, "\n")
	if !strings.Contains(text, "not shown, because they arrived too fast") || !strings.Contains(text, "#0 key 12") {
		t.Errorf("want a note about lost bytes and call #0, found\n%s", text)
	}
	if found.highestCall() < whileBlocked {
		t.Errorf("want a call from #%d on, found\n%s", whileBlocked, text)
	}
}

// highestCall returns the highest correlation ID of the calls, or -1 if there are none.
func (l *log) highestCall() int {
	highest := -1
	for _, line := range l.snapshot() {
		var id int
		if _, err := fmt.Sscanf(line, "#%d", &id); err == nil {
			highest = max(highest, id)
		}
	}
	return highest
}

func (l *log) snapshot() []string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return append([]string(nil), l.lines...)
}

func TestStartErrors(t *testing.T) {
	busy := broker(t, nil)
	for _, addresses := range [][2]string{{"no port", busy}, {"127.0.0.1:0", "no port"}, {busy, busy}} {
		if tapped, err := tap.Start(catalog(t), addresses[0], addresses[1], tap.All{}, func(string) {}); err == nil {
			tapped.Close()
			t.Errorf("listening at %q for %q: no error", addresses[0], addresses[1])
		}
	}
}

// TestControlCharacters: control characters in the name of a broker must not
// get into the log.
func TestControlCharacters(t *testing.T) {
	address := broker(t, func(frame []byte) []byte {
		return metadata(int(binary.BigEndian.Uint32(frame[8:])), "a\x1bc\n:1")
	})
	remarks := &log{}
	tapped, err := tap.Start(catalog(t), "127.0.0.1:0", address, tap.All{}, remarks.add)
	if err != nil {
		t.Fatal(err)
	}
	defer tapped.Close()

	ask(t, dial(t, tapped.Addr().String()), framed(metadataRequest+number(1)+"\xff\xff"+number(0)))
	if all := remarks.snapshot(); !strings.HasSuffix(all[len(all)-1], ` leads to broker a\x1bc\n:1`) {
		t.Errorf("log %q, want the escaped host name at the end", all)
	}
}

// TestManyBrokers: if a response names too many brokers, the tap must open
// ports for the first 500 and keep the addresses of the others.
func TestManyBrokers(t *testing.T) {
	var named []string
	for port := range 600 {
		named = append(named, fmt.Sprintf("a:%d", port+1))
	}
	address := broker(t, func(frame []byte) []byte {
		return metadata(int(binary.BigEndian.Uint32(frame[8:])), named...)
	})

	remarks := &log{}
	tapped, err := tap.Start(catalog(t), "127.0.0.1:0", address, tap.All{}, remarks.add)
	if err != nil {
		t.Fatal(err)
	}
	defer tapped.Close()

	response := ask(t, dial(t, tapped.Addr().String()), framed(metadataRequest+number(1)+"\xff\xff"+number(0)))
	if last := metadata(1, "a:600"); !bytes.HasSuffix(response, last[len(last)-11:]) {
		t.Errorf("the address of the last broker was replaced: %q", response[len(response)-20:])
	}

	all := strings.Join(remarks.snapshot(), "\n")
	if n := strings.Count(all, " leads to broker "); n != 500 {
		t.Errorf("opened ports for %d brokers, want 500", n)
	}
	want := "broker a:600 cannot be reached through it: too many brokers (limit 500)"
	if !strings.HasSuffix(all, want) {
		t.Errorf("the log must end with %q", want)
	}
}

// Addr is safe while a response makes the tap open a port. Only the race detector sees a failure.
func TestAddrWhileOpeningPorts(t *testing.T) {
	second := broker(t, nil)
	first := broker(t, func([]byte) []byte { return metadata(1, second) })
	tapped, err := tap.Start(catalog(t), "127.0.0.1:0", first, tap.All{}, func(string) {})
	if err != nil {
		t.Fatal(err)
	}
	defer tapped.Close()
	want := tapped.Addr().String()

	concurrent := make(chan net.Addr, 1)
	go func() { concurrent <- tapped.Addr() }()
	ask(t, dial(t, want), framed(metadataRequest+number(1)+"\xff\xff"+number(0)))

	if got := <-concurrent; got.String() != want {
		t.Errorf("Addr() = %v, want %s", got, want)
	}
}
