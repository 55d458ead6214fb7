package proxy

import (
	"bytes"
	"io"
	"runtime"
	"runtime/debug"
	"strings"
	"testing"
	"weak"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

func TestFramesOfChangingSizesArriveIntact(t *testing.T) {
	p := new(Proxy)
	defer p.Close()
	l := connect(t, p)

	for i, size := range []int{0, 100_000, 1, readAhead, 2 << 20, 20_000, maxReused + 1, 5} {
		padding := strings.Repeat(string(rune('a'+i)), size)
		l.forwards(dialog{vendor[0] + padding, vendor[1] + padding})
	}
}

func TestConnectionsDoNotShareFrames(t *testing.T) {
	p := new(Proxy)
	t.Cleanup(p.Close)

	for letter := range strings.SplitSeq("abcdefgh", "") {
		t.Run(letter, func(t *testing.T) {
			t.Parallel()
			l := connect(t, p)
			for _, size := range []int{200_000, 10, 30_000, 300_000, 2000} {
				padding := strings.Repeat(letter, size)
				l.forwards(dialog{vendor[0] + padding, vendor[1] + padding})
			}
		})
	}
}

func TestFrameReusesThePreviousOne(t *testing.T) {
	defer debug.SetGCPercent(debug.SetGCPercent(-1)) // a collection would take the memory
	frames := newFrameReader(strings.NewReader("\x00\x00\x00\x03one"+"\x00\x00\x00\x03two"), maxFrame)
	first, err := frames.next()
	if err != nil {
		t.Fatal(err)
	}

	_, err = frames.next()

	if err != nil || string(first) != "two" {
		t.Errorf("the first frame's memory has %q, %v, want the second frame", first, err)
	}
}

type readerFunc func([]byte) (int, error)

func (f readerFunc) Read(b []byte) (int, error) { return f(b) }

func TestIdleConnectionKeepsNoFrame(t *testing.T) {
	var frame weak.Pointer[byte]
	idle := readerFunc(func([]byte) (int, error) {
		runtime.GC()
		if frame.Value() != nil {
			t.Error("the last frame is alive while the reader waits")
		}
		return 0, io.EOF
	})
	frames := newFrameReader(io.MultiReader(strings.NewReader("\x00\x01\x00\x00"+strings.Repeat("x", 1<<16)), idle), maxFrame)

	content, err := frames.next()
	if err != nil {
		t.Fatal(err)
	}
	frame = weak.Make(&content[0])

	if _, err := frames.next(); err != io.EOF {
		t.Errorf("next() = %v, want io.EOF", err)
	}
}

func TestLogMayKeepMessages(t *testing.T) {
	type entry struct {
		message kreflect.LogText
		text    string
	}
	const letters = "abc"
	entries := make(chan entry, len(letters))
	p := &Proxy{Log: func(m kreflect.LogText, _ error) { entries <- entry{m, m.String()} }}
	defer p.Close()
	l := connect(t, p)

	for _, letter := range []byte(letters) {
		req := kafka.NewProduceRequest()
		topic := kwire.Add(&req.TopicData)
		topic.Name = string(letter)
		kwire.Add(&topic.PartitionData).Records = bytes.Repeat([]byte{letter}, 100)
		frame, err := kafka.AppendRequest(nil, 1, "c", req, 11)
		if err != nil {
			t.Fatal(err)
		}
		l.forwards(dialog{">" + string(frame[4:])})
	}

	for range letters {
		if e := <-entries; e.message.String() != e.text {
			t.Errorf("a logged message changed from %s to %s", e.text, e.message)
		}
	}
}

// With writev, the race detector would fail this test.
func TestLogPrecedesForwarding(t *testing.T) {
	logged := 0
	p := &Proxy{Log: func(kreflect.LogText, error) { logged++ }}
	defer p.Close()
	l := connect(t, p)
	frame, err := kafka.AppendRequest(nil, 1, "c", &kafka.SaslAuthenticateRequest{AuthBytes: make([]byte, 20_000)}, 0)
	if err != nil {
		t.Fatal(err)
	}

	for want := 1; want <= 10; want++ {
		l.forwards(dialog{">" + string(frame[4:])})
		if logged != want {
			t.Fatalf("%d messages are logged, want %d", logged, want)
		}
	}
}
