package wire

import (
	"bytes"
	"encoding/binary"
	"testing"

	"github.com/kgen-go/kgen/kwire"
)

// All frames have the correlation ID 7, and all requests the client ID "c".
const (
	correlationID = "\x00\x00\x00\x07"
	clientID      = "\x00\x01c"
	noTags        = "\x00"
)

// A frame is a message with the bytes that the protocol prescribes for it.
type frame struct {
	name         string
	message      kwire.Message
	version      int16
	header, body string
}

func (f frame) content() []byte { return []byte(f.header + f.body) }

func (f frame) withSize() []byte {
	return append(binary.BigEndian.AppendUint32(nil, uint32(len(f.content()))), f.content()...)
}

var requests = []frame{
	{
		name:    "classic",
		message: &SaslAuthenticateRequest{AuthBytes: []byte("a")},
		version: 1,
		header:  "\x00\x24" + "\x00\x01" + correlationID + clientID,
		body:    "\x00\x00\x00\x01a",
	},
	{
		name:    "flexible",
		message: &SaslAuthenticateRequest{AuthBytes: []byte("a")},
		version: 2,
		header:  "\x00\x24" + "\x00\x02" + correlationID + clientID + noTags,
		body:    "\x02a" + noTags,
	},
}

var responses = []frame{
	{
		name:    "classic",
		message: &SaslAuthenticateResponse{ErrorCode: 58, AuthBytes: []byte("a")},
		version: 0,
		header:  correlationID,
		body:    "\x00\x3a" + "\xff\xff" + "\x00\x00\x00\x01a",
	},
	{
		name:    "flexible",
		message: &SaslAuthenticateResponse{ErrorCode: 58, AuthBytes: []byte("a"), SessionLifetimeMs: 9},
		version: 2,
		header:  correlationID + noTags,
		body:    "\x00\x3a" + "\x00" + "\x02a" + "\x00\x00\x00\x00\x00\x00\x00\x09" + noTags,
	},
}

func TestWriteRequest(t *testing.T) {
	for _, f := range requests {
		t.Run(f.name, func(t *testing.T) {
			b, err := AppendRequest([]byte("before"), 7, "c", f.message, f.version)
			expectError(t, err, nil)
			expect(t, string(b), "before"+string(f.withSize()))

			header := &RequestHeader{CorrelationId: 7, ClientId: kwire.StringOf("c")}
			b, err = AppendRequestHeader([]byte("before"), header, f.message, f.version)
			expectError(t, err, nil)
			expect(t, string(b), "before"+string(f.withSize()))

			buffers, err := RequestBuffers(new(kwire.Vector), 7, "c", f.message, f.version)
			expectError(t, err, nil)
			expect(t, bytes.Join(buffers, nil), f.withSize())
		})
	}
}

func TestWriteResponse(t *testing.T) {
	for _, f := range responses {
		t.Run(f.name, func(t *testing.T) {
			b, err := AppendResponse([]byte("before"), 7, f.message, f.version)
			expectError(t, err, nil)
			expect(t, string(b), "before"+string(f.withSize()))

			buffers, err := ResponseBuffers(new(kwire.Vector), 7, f.message, f.version)
			expectError(t, err, nil)
			expect(t, bytes.Join(buffers, nil), f.withSize())
		})
	}
}

func TestReadRequest(t *testing.T) {
	for _, f := range requests {
		t.Run(f.name, func(t *testing.T) {
			want := &RequestHeader{RequestApiKey: 36, RequestApiVersion: f.version, CorrelationId: 7, ClientId: kwire.StringOf("c")}

			header, body, err := DecodeRequest(f.content())
			expectError(t, err, nil)
			expect(t, header, want)
			expect(t, body, f.message)

			header, body, err = DecodeRequestWith(f.content(), 0)
			expectError(t, err, nil)
			expect(t, header, want)
			expect(t, body, f.message)

			header, n, err := DecodeRequestHeader(f.content())
			expectError(t, err, nil)
			expect(t, header, want)
			expect(t, n, len(f.header))
		})
	}
}

func TestReadResponse(t *testing.T) {
	for _, f := range responses {
		t.Run(f.name, func(t *testing.T) {
			want := &ResponseHeader{CorrelationId: 7}

			body := NewMessage(f.message.Info().Name)
			header, err := DecodeResponse(f.content(), body, f.version)
			expectError(t, err, nil)
			expect(t, header, want)
			expect(t, body, f.message)

			body.SetDefaults()
			header, err = DecodeResponseWith(f.content(), body, f.version, 0)
			expectError(t, err, nil)
			expect(t, header, want)
			expect(t, body, f.message)
		})
	}
}

// Only lenient decoding accepts these.
const (
	unorderedTags = "\x02" + "\x01\x00" + "\x00\x00"
	extraByte     = "\x00"
)

// leniencies returns a flexible frame twice: once its header needs the flag Lenient, and once its body.
func leniencies(f frame) map[error][]byte {
	return map[error][]byte{
		kwire.ErrTagOrder:      []byte(f.header[:len(f.header)-len(noTags)] + unorderedTags + f.body),
		kwire.ErrTrailingBytes: []byte(f.header + f.body + extraByte),
	}
}

func TestFlagsReachBothPartsOfRequest(t *testing.T) {
	for strictErr, input := range leniencies(requests[1]) {
		_, _, err := DecodeRequest(input)
		expectError(t, err, strictErr)
		_, _, err = DecodeRequestWith(input, 0)
		expectError(t, err, strictErr)
		_, _, err = DecodeRequestWith(input, kwire.Lenient)
		expectError(t, err, nil)
	}
}

func TestFlagsReachBothPartsOfResponse(t *testing.T) {
	f, body := responses[1], new(SaslAuthenticateResponse)
	for strictErr, input := range leniencies(f) {
		_, err := DecodeResponse(input, body, f.version)
		expectError(t, err, strictErr)
		_, err = DecodeResponseWith(input, body, f.version, 0)
		expectError(t, err, strictErr)
		_, err = DecodeResponseWith(input, body, f.version, kwire.Lenient)
		expectError(t, err, nil)
	}
}

func TestWrongKindOfMessage(t *testing.T) {
	request, response := requests[0].message, responses[0].message
	second := func(_ any, err error) error { return err }

	for name, err := range map[string]error{
		"AppendRequest":       second(AppendRequest(nil, 7, "c", response, 0)),
		"AppendRequestHeader": second(AppendRequestHeader(nil, new(RequestHeader), response, 0)),
		"RequestBuffers":      second(RequestBuffers(new(kwire.Vector), 7, "c", response, 0)),
		"AppendResponse":      second(AppendResponse(nil, 7, request, 0)),
		"ResponseBuffers":     second(ResponseBuffers(new(kwire.Vector), 7, request, 0)),
		"DecodeResponse":      second(DecodeResponse(responses[0].content(), request, 0)),
		"DecodeResponseWith":  second(DecodeResponseWith(responses[0].content(), request, 0, 0)),
	} {
		t.Run(name, func(t *testing.T) { expectError(t, err, kwire.ErrWrongKind) })
	}
}

func TestRequestWithUnknownKey(t *testing.T) {
	input := []byte("\x03\xe7" + "\x00\x00" + correlationID + clientID)

	header, _, err := DecodeRequest(input)
	expectError(t, err, kwire.ErrUnknownKey)
	expect(t, header.CorrelationId, 7) // so that a server can respond

	_, _, err = SplitRequest(input)
	expectError(t, err, kwire.ErrUnknownKey)
}

// The package omits most of these APIs.
func TestSplitRequest(t *testing.T) {
	for name, header := range map[string]string{
		"Fetch_v11":        "\x00\x01" + "\x00\x0b" + correlationID + clientID,
		"Fetch_v12":        "\x00\x01" + "\x00\x0c" + correlationID + clientID + noTags,
		"SaslHandshake":    "\x00\x11" + "\x00\x01" + correlationID + clientID,
		"DescribeCluster":  "\x00\x3c" + "\x00\x00" + correlationID + clientID + noTags,
		"a_future_version": "\x00\x01" + "\x00\x63" + correlationID + clientID + noTags,
	} {
		t.Run(name, func(t *testing.T) {
			got, body, err := SplitRequest([]byte(header + "body"))

			expectError(t, err, nil)
			expect(t, got.CorrelationId, 7)
			expect(t, string(body), "body")
		})
	}
}
