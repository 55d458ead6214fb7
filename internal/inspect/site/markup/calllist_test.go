package markup_test

import (
	"bytes"
	"encoding/binary"
	"net/netip"
	"regexp"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/inspect/packet"
	"github.com/kgen-go/kgen/internal/inspect/pcap"
	"github.com/kgen-go/kgen/internal/inspect/site/markup"
	"github.com/kgen-go/kgen/internal/testing/hextest"
)

// sizes are the bytes in the frames of a call.
type sizes struct{ request, response int }

// captureOfCalls returns a capture of SyncGroup v0 calls whose frames have the given sizes.
func captureOfCalls(t *testing.T, calls []sizes) []byte {
	t.Helper()
	var file bytes.Buffer
	w := pcap.NewWriter(&file)
	send := func(segment *packet.Segment, size int, start []byte) {
		assignment := make([]byte, size-len(start)-8) // the frame and the assignment each have a length
		for segment.Data = range slices.Chunk(withLength(append(start, withLength(assignment)...)), 1<<15) {
			data := packet.Append(nil, *segment)
			w.Write(pcap.Packet{Link: pcap.RawIP, Time: time.Unix(0, 0), Data: data, Size: len(data)})
			segment.Seq += uint32(len(segment.Data))
		}
	}

	client, broker := netip.MustParseAddrPort("10.0.0.1:1"), netip.MustParseAddrPort("10.0.0.2:9092")
	toBroker, toClient := &packet.Segment{From: client, To: broker}, &packet.Segment{From: broker, To: client}
	for i, call := range calls {
		id := binary.BigEndian.AppendUint32(nil, uint32(i))
		oneMember := hextest.Bytes(t, "0000 00000000 0000 00000001 0000") // of an unnamed group
		send(toBroker, call.request, slices.Concat(hextest.Bytes(t, "000e 0000"), id, hextest.Bytes(t, "0002 6d65"), oneMember))
		send(toClient, call.response, slices.Concat(id, hextest.Bytes(t, "0000")))
	}

	if err := w.Flush(); err != nil {
		t.Fatal(err)
	}
	return file.Bytes()
}

// messagePart matches the first line of a tree, a placeholder or the note about an omitted message.
var messagePart = regexp.MustCompile(
	`<b>(\w+)</b> <i>message v|data-deferred="(\d+)"|<p>The (\w+) is not shown; kgen-inspect decode -pcap -v prints it`)

// outline describes the messages of each listed call, as in "Request, deferred Response".
func outline(t *testing.T, a *markup.Answer) []string {
	t.Helper()
	var describe func(html string) string
	describe = func(html string) string {
		var parts []string
		for _, match := range messagePart.FindAllStringSubmatch(html, -1) {
			switch name, index, omitted := match[1], match[2], match[3]; {
			case name != "":
				parts = append(parts, strings.TrimPrefix(name, "SyncGroup"))
			case omitted != "":
				parts = append(parts, "omitted "+omitted)
			default:
				n, err := strconv.Atoi(index)
				if err != nil {
					t.Fatal(err)
				}
				parts = append(parts, "deferred "+describe(a.Deferred[n]()))
			}
		}
		return strings.Join(parts, ", ")
	}

	var calls []string
	for _, call := range strings.Split(a.HTML, `<details class="call">`)[1:] {
		calls = append(calls, describe(call))
	}
	return calls
}

const (
	smallSize = 100
	largeSize = 5000
	noLimit   = 1 << 30
)

func TestCallList(t *testing.T) {
	for name, test := range map[string]struct {
		calls      []sizes
		html, kept int // limits
		want       []string
	}{
		"4 KiB is small": {
			calls: []sizes{{4096, 4097}, {4097, 4096}},
			html:  noLimit,
			kept:  noLimit,
			want:  []string{"Request, deferred Response", "deferred Request, Response"},
		},
		"small messages in a full list": {
			calls: []sizes{{smallSize, smallSize}, {smallSize, largeSize}},
			html:  1000,
			kept:  0,
			want:  []string{"Request, deferred Response", "deferred Request, omitted response"},
		},
		"calls after the memory is used up": {
			calls: []sizes{
				{smallSize, largeSize},
				{largeSize, largeSize},
				{largeSize, smallSize},
				{smallSize, smallSize},
			},
			html: noLimit,
			kept: 2 * largeSize,
			want: []string{
				"Request, deferred Response",
				"deferred Request, omitted response",
				"omitted request, Response",
				"Request, Response",
			},
		},
		"an omitted message uses no memory": {
			calls: []sizes{{largeSize + 1, largeSize}},
			html:  noLimit,
			kept:  largeSize,
			want:  []string{"omitted request, deferred Response"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			a, err := markup.ExplainCapture(catalog(), captureOfCalls(t, test.calls), test.html, test.kept)
			if err != nil {
				t.Fatal(err)
			}

			if d := cmp.Diff(test.want, outline(t, a)); d != "" {
				t.Errorf("calls (-want +got):\n%s", d)
			}
		})
	}
}

func TestCallsAreListedBeyondMemoryLimit(t *testing.T) {
	file := captureOfCalls(t, slices.Repeat([]sizes{{smallSize, largeSize}}, 103))

	a, err := markup.ExplainCapture(catalog(), file, noLimit, largeSize)
	if err != nil {
		t.Fatal(err)
	}

	want := append([]string{"Request, deferred Response"}, slices.Repeat([]string{"Request, omitted response"}, 99)...)
	if d := cmp.Diff(want, outline(t, a)); d != "" {
		t.Errorf("calls (-want +got):\n%s", d)
	}
	if want := "<p>3 more calls are not shown"; !strings.Contains(a.HTML, want) {
		t.Errorf("the page lacks %q", want)
	}
}

// A deferred request must not keep the omitted response of its call in memory.
func TestOmittedMessagesAreFreed(t *testing.T) {
	const calls, size = 16, 1 << 20
	file := captureOfCalls(t, slices.Repeat([]sizes{{smallSize, size}}, calls))
	c := catalog()
	before := liveHeap()

	a, err := markup.ExplainCapture(c, file, 0, 0)
	if err != nil {
		t.Fatal(err)
	}

	if grown := liveHeap() - before; grown > calls*size/4 {
		t.Errorf("the answer keeps %d bytes, want far less than the %d of the responses", grown, calls*size)
	}
	if len(a.Deferred) != calls {
		t.Errorf("%d messages are deferred, want the %d requests", len(a.Deferred), calls)
	}
	runtime.KeepAlive(file)
	runtime.KeepAlive(a.Deferred)
}

// liveHeap returns the size of the reachable objects.
func liveHeap() int64 {
	runtime.GC()
	var stats runtime.MemStats
	runtime.ReadMemStats(&stats)
	return int64(stats.HeapAlloc)
}

func TestLargeMessagesShareGrid(t *testing.T) {
	file := captureOfCalls(t, []sizes{{600 << 10, 600 << 10}, {8 << 10, smallSize}})

	a := markup.Explain(catalog(), &markup.Question{Data: file})

	var got []int
	for _, render := range a.Deferred {
		got = append(got, strings.Count(render(), " data-n="))
	}
	if d := cmp.Diff([]int{600 << 10, 4 << 10, 8 << 10}, got); d != "" {
		t.Errorf("bytes in the grids (-want +got):\n%s", d)
	}
}

// Together, the trees of the first ten requests are longer than any page.
func TestLongTreesDoNotCrowdOutLaterCalls(t *testing.T) {
	file := captureOf(t, slices.Concat(bytes.Repeat(produceEmptyRecords(t, 100), 10), produce(t, nil)))

	a := markup.Explain(catalog(), &markup.Question{Data: file})

	if !strings.Contains(a.HTML, "<b>ProduceRequest</b>") {
		t.Errorf("the list lacks the small request; problem %q", a.Problem)
	}
	if len(a.Deferred) != 10 {
		t.Fatalf("%d messages are deferred, want 10", len(a.Deferred))
	}
	if want := "<b>Acks</b>"; !strings.Contains(a.Deferred[9](), want) {
		t.Errorf("the last large request lacks %q", want)
	}
}

func TestCallListHidesSecrets(t *testing.T) {
	saslAuthenticate := withLength(slices.Concat(hextest.Bytes(t, "0024 0000 00000001 0002 6d65"), withLength([]byte("hunter2"))))

	a := markup.Explain(catalog(), &markup.Question{Data: captureOf(t, saslAuthenticate)})

	if !strings.Contains(a.HTML, "(redacted)") {
		t.Errorf("the page lacks the placeholder; problem %q", a.Problem)
	}
	for _, leak := range []string{"hunt", "68756e74", ">68</b>"} { // as text, in the tree and in the grid
		if strings.Contains(a.HTML, leak) {
			t.Errorf("the page contains %q", leak)
		}
	}
}

func TestCallListWarnsOnlyOfDeferredMessages(t *testing.T) {
	for size, want := range map[int]bool{smallSize: false, largeSize: true} {
		a, err := markup.ExplainCapture(catalog(), captureOfCalls(t, []sizes{{smallSize, size}}), noLimit, noLimit)
		if err != nil {
			t.Fatal(err)
		}

		if got := strings.Contains(a.HTML, "close the calls"); got != want {
			t.Errorf("with a response of %d bytes, the list has the note: %t, want %t", size, got, want)
		}
	}
}
