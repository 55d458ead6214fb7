package client_test

import (
	"context"
	"encoding/binary"
	"errors"
	"net"
	"slices"
	"sync/atomic"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/testing/hextest"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// editResponses returns a configuration that reaches broker 0 of n at every address. edit
// can change each response after its correlation ID.
func editResponses(n *network, edit func(key kafka.Key, version int16, rest []byte) []byte) kapi.Config {
	serve := func(conn net.Conn) {
		defer conn.Close()
		for {
			frame, err := kwire.ReadFrame(conn, nil, 1<<20)
			if err != nil {
				return
			}

			key, version, _ := kwire.PeekRequest(frame)
			out := Must(n.brokers[0].Answer(frame))
			out = slices.Concat(out[:8], edit(kafka.Key(key), version, out[8:]))
			binary.BigEndian.PutUint32(out, uint32(len(out)-4))
			conn.Write(out)
		}
	}

	return kapi.Config{
		Addrs: []string{"memory:0"},
		Dial: func(context.Context, string) (net.Conn, error) {
			client, server := net.Pipe()
			go serve(server)
			return client, nil
		},
	}
}

func TestOnlyPlainConnRejectsTrailingBytes(t *testing.T) {
	n := newNetwork()
	on(n, acceptMechanism)
	on(n, func(int32, *kafka.SaslAuthenticateRequest, *kafka.SaslAuthenticateResponse) error { return nil })
	config := editResponses(n, func(_ kafka.Key, _ int16, rest []byte) []byte { return append(rest, 0) })
	config.SASL = plainSASL
	req := kafka.NewMetadataRequest()

	c := Must(config.Connect(t.Context()))
	defer c.Close()
	WantError(t, ErrOf(kapi.Ask(t.Context(), c, req)), nil)
	WantError(t, ErrOf(kapi.Do(Must(c.Any(t.Context())), req)), nil)

	conn := Must(config.Open(t.Context(), "memory:0"))
	defer conn.Close()
	WantErrorText(t, ErrOf(kapi.Do(conn, req)), "1 byte after the end")
	conn.Lenient = true
	WantError(t, ErrOf(kapi.Do(conn, req)), nil)
}

func TestHandshakeWithOddApiVersions(t *testing.T) {
	for _, test := range []struct {
		name, response string // to versions above 2
		lastAsked      int16
	}{
		{"librdkafka's mock cluster", "0023 01 0012 0000 0002 00000000", 0},
		{"only a code", "0023", 0},
		{"a negative version", "0023 00000001 0012 0000 ffff", 0},
		{"a rejection with trailing bytes", "0023 00000001 0012 0000 0002 00000000", 2},
		{"success in version 0", "0000 00000001 0003 0000 0005", kapi.Ours()[kafka.KeyApiVersions].Highest},
	} {
		var asked int16
		conn, err := editResponses(newNetwork(), func(_ kafka.Key, version int16, rest []byte) []byte {
			asked = version
			if version > 2 {
				return hextest.Bytes(t, test.response)
			}
			return rest
		}).Open(t.Context(), "memory:0")
		if err != nil {
			t.Fatalf("%s: %v", test.name, err)
		}
		conn.Close()

		if _, found := conn.Versions()[kafka.KeyMetadata]; !found || asked != test.lastAsked {
			t.Errorf("%s: got %v from version %d, want Metadata from version %d",
				test.name, conn.Versions(), asked, test.lastAsked)
		}
	}
}

func TestRefusedAuthenticationWithNullBytes(t *testing.T) {
	n := newNetwork()
	on(n, acceptMechanism)
	on(n, func(int32, *kafka.SaslAuthenticateRequest, *kafka.SaslAuthenticateResponse) error { return nil })
	config := editResponses(n, func(key kafka.Key, _ int16, rest []byte) []byte {
		if key == kafka.KeySaslAuthenticate {
			return []byte("\x00\x3a" + "\x00\x0ewrong password" + "\xff\xff\xff\xff")
		}
		return rest
	})
	config.SASL, config.Limits = plainSASL, kapi.Versions{kafka.KeySaslAuthenticate: {}}

	_, err := config.Open(t.Context(), "memory:0")
	WantError(t, err, kerror.SaslAuthenticationFailed.Err())
	WantError(t, err, kwire.ErrNullNotAllowed)
	WantErrorText(t, err, "wrong password")
}

func TestCodeOfTruncatedResponse(t *testing.T) {
	// Version 0 of OffsetDelete: NOT_COORDINATOR, the throttle time and no topics.
	response := hextest.Bytes(t, "0010 00000000 00000000")
	n := newNetwork()
	on(n, func(int32, *kafka.OffsetDeleteRequest, *kafka.OffsetDeleteResponse) error { return nil })

	for size := range response {
		var requests atomic.Int32
		c := Must(editResponses(n, func(key kafka.Key, _ int16, rest []byte) []byte {
			if key != kafka.KeyOffsetDelete {
				return rest
			}
			requests.Add(1)
			return response[:size]
		}).Connect(t.Context()))
		defer c.Close()

		req := &kafka.OffsetDeleteRequest{GroupId: "g0"}
		_, err := kapi.Ask(t.Context(), c, req)
		WantError(t, err, kwire.ErrShortBuffer)
		if errors.Is(err, kerror.NotCoordinator.Err()) != (size >= 2) || requests.Load() != 1 {
			t.Errorf("%d bytes: got error %v after %d requests", size, err, requests.Load())
		}

		reused := &kafka.OffsetDeleteResponse{ErrorCode: kerror.InvalidGroupId}
		if err := Must(c.Any(t.Context())).RoundTrip(req, reused); errors.Is(err, kerror.InvalidGroupId.Err()) {
			t.Errorf("%d bytes: got the code of an earlier response: %v", size, err)
		}
	}
}

// Fetch has fixed-size fields on both sides of its code.
func TestCodeOfResponseTruncatedAmongFixedFields(t *testing.T) {
	for version, header := range map[int16]string{11: "", 12: "00"} {
		// The throttle time, UNKNOWN_SERVER_ERROR and the session ID.
		response := hextest.Bytes(t, header+"00000000 ffff 00000007")
		codeEnd := len(response) - 4
		n := newNetwork()
		on(n, func(int32, *kafka.FetchRequest, *kafka.FetchResponse) error { return nil })

		for size := range response {
			conn := Must(editResponses(n, func(key kafka.Key, _ int16, rest []byte) []byte {
				if key == kafka.KeyFetch {
					return response[:size]
				}
				return rest
			}).Open(t.Context(), "memory:0"))
			defer conn.Close()
			conn.Limits = kapi.Versions{kafka.KeyFetch: {Highest: version}}

			_, err := kapi.Do(conn, kafka.NewFetchRequest())
			WantError(t, err, kwire.ErrShortBuffer)
			if size >= codeEnd {
				WantError(t, err, kerror.UnknownServerError.Err())
			} else if errors.As(err, new(*kerror.Error)) {
				t.Errorf("version %d, %d bytes: got a code that the broker did not send: %v", version, size, err)
			}
		}
	}
}
