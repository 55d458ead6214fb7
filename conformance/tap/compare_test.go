package tap_test

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"net"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
)

// compareSides compares the frames on both sides of the tap.
func compareSides(t *testing.T, client, broker []connection, brokers map[string]string) {
	t.Helper()
	requests, responses, changed := 0, 0, map[string]int{}
	for i, c := range client {
		requests += len(frames(c.requests))
		responses += len(frames(c.responses))
		client[i].responses = originalResponses(t, c, brokers, changed)
	}

	onlyClient, onlyBroker := unmatched(client, broker)
	for _, c := range onlyClient {
		t.Errorf("only a client saw this connection to %s:\nrequests %x\nresponses %x",
			c.server, c.requests, c.responses)
	}
	for _, c := range onlyBroker {
		t.Errorf("only broker %s saw this connection:\nrequests %x\nresponses %x", c.server, c.requests, c.responses)
	}

	t.Logf("%d connections, %d requests, %d responses; responses with addresses: %v",
		len(client), requests, responses, changed)
	if requests < 30 || responses < 30 || changed["Metadata"] == 0 {
		t.Error("want at least 30 requests and 30 responses, and addresses in a Metadata response")
	}
}

// unmatched pairs the connections on both sides of the tap and returns those without a
// partner. Requests alone do not identify a connection: all of Kafka's admin tools start
// with the same bytes.
func unmatched(client, broker []connection) (onlyClient, onlyBroker []connection) {
	// Pair the longest first, so that no connection takes the only partner of another.
	longestFirst := func(a, b connection) int { return cmp.Compare(len(b.responses), len(a.responses)) }
	onlyBroker = slices.SortedFunc(slices.Values(broker), longestFirst)
	for _, c := range slices.SortedFunc(slices.Values(client), longestFirst) {
		i := slices.IndexFunc(onlyBroker, func(b connection) bool {
			// A client may hang up without reading the last response.
			unread, isPrefix := bytes.CutPrefix(b.responses, c.responses)
			return bytes.Equal(b.requests, c.requests) && isPrefix && len(frames(unread)) <= 1
		})
		if i < 0 {
			onlyClient = append(onlyClient, c)
			continue
		}
		onlyBroker = slices.Delete(onlyBroker, i, i+1)
	}
	return onlyClient, onlyBroker
}

func TestConnectionsMatchInAnyOrder(t *testing.T) {
	parse := func(text string) (list []connection) {
		for field := range strings.FieldsSeq(text) {
			requests, responses, _ := strings.Cut(field, ":")
			c := connection{requests: []byte(requests)}
			for _, letter := range []byte(responses) {
				c.responses = append(c.responses, 0, 0, 0, 1, letter) // one frame each
			}
			list = append(list, c)
		}
		return list
	}

	for _, c := range []struct {
		name, client, broker   string
		onlyClient, onlyBroker int
	}{
		{"same requests", "q:a q:b", "q:b q:a", 0, 0},
		{"unread response", "q:a q:ab", "q:ab q:ac", 0, 0},
		{"unread response on both", "q:a q:ab", "q:ab q:abc", 0, 0},
		{"two missing responses", "q:a", "q:abc", 1, 1},
		{"changed request", "q:a", "r:a", 1, 1},
		{"changed response", "q:a q:a", "q:a q:b", 1, 1},
		{"added response", "q:ab", "q:a", 1, 1},
		{"added connection", "q:a", "q:a q:a", 0, 1},
	} {
		client, broker := unmatched(parse(c.client), parse(c.broker))
		if len(client) != c.onlyClient || len(broker) != c.onlyBroker {
			t.Errorf("%s: %d and %d unmatched, want %d and %d",
				c.name, len(client), len(broker), c.onlyClient, c.onlyBroker)
		}
	}
}

// originalResponses returns the responses that a client received, as the broker must have
// sent them. It counts those with addresses in changed, by API.
func originalResponses(t *testing.T, c connection, brokers map[string]string, changed map[string]int) []byte {
	t.Helper()
	requests := map[uint32][]byte{} // by correlation ID
	for _, frame := range frames(c.requests) {
		requests[binary.BigEndian.Uint32(frame[8:])] = frame
	}

	var stream []byte
	for _, frame := range frames(c.responses) {
		request := requests[binary.BigEndian.Uint32(frame[4:])]
		if request == nil {
			t.Fatalf("response without a request: %x", frame)
		}
		key, version := kafka.Key(binary.BigEndian.Uint16(request[4:])), int16(binary.BigEndian.Uint16(request[6:]))
		if key == kafka.KeyApiVersions { // has no addresses, and may be in version 0 instead
			stream = append(stream, frame...)
			continue
		}

		original := withAddresses(t, frame, key, version, brokers)
		if !bytes.Equal(original, frame) {
			changed[key.String()]++
		}
		stream = append(stream, original...)
	}
	return stream
}

// withAddresses replaces the tap's addresses in a response with those of the
// brokers. It uses the generated code. The result must be the response that the
// broker has sent.
func withAddresses(t *testing.T, frame []byte, key kafka.Key, version int16, brokers map[string]string) []byte {
	t.Helper()
	m, err := kafka.NewResponse(key)
	if err != nil {
		t.Fatal(err)
	}
	header, err := kafka.DecodeResponse(frame[4:], m, version)
	if err != nil {
		t.Fatalf("%s v%d: %v", key, version, err)
	}

	eachAddress(reflect.ValueOf(m), func(host, port reflect.Value) {
		own := net.JoinHostPort(host.String(), strconv.FormatInt(port.Int(), 10))
		broker := brokers[own]
		if broker == "" {
			t.Errorf("%s v%d has the address %s, which is not one of the tap's: %v", key, version, own, brokers)
			return
		}

		name, number, _ := net.SplitHostPort(broker)
		n, err := strconv.ParseInt(number, 10, 32)
		if err != nil {
			t.Fatal(err)
		}
		host.SetString(name)
		port.SetInt(n)
	})

	original, err := kafka.AppendResponse(nil, header.CorrelationId, m, version)
	if err != nil {
		t.Fatalf("%s v%d: %v", key, version, err)
	}
	return original
}

// eachAddress calls visit for each struct in v that has a host and a port.
func eachAddress(v reflect.Value, visit func(host, port reflect.Value)) {
	switch v.Kind() {
	case reflect.Pointer:
		if !v.IsNil() {
			eachAddress(v.Elem(), visit)
		}
	case reflect.Slice:
		for i := range v.Len() {
			eachAddress(v.Index(i), visit)
		}
	case reflect.Struct:
		host, port := v.FieldByName("Host"), v.FieldByName("Port")
		if host.IsValid() && host.Kind() == reflect.String && host.String() != "" && port.IsValid() {
			visit(host, port)
		}
		for i := range v.NumField() {
			if v.Type().Field(i).IsExported() {
				eachAddress(v.Field(i), visit)
			}
		}
	}
}
