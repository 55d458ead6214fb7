package client_test

import (
	"errors"
	"net"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/kgen-go/kgen/examples/client"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// Responses to ApiVersions in version 0: size, correlation ID, error code, and a list of
// key, lowest and highest.
const (
	validRejection = "00000010 00000001 0023 00000001 0012 0000 0002"
	shortCount     = "00000011 00000001 0023 01 0012 0000 0002 00000000" // as from librdkafka's mock cluster
	onlyCode       = "00000006 00000001 0023"
	validOffer     = "00000010 00000002 0000 00000001 0001 0000 0008"
	extraByte      = "00000011 00000002 0000 00000001 0001 0000 0008 00"
)

func TestNegotiatesDespiteMalformedResponse(t *testing.T) {
	for name, frames := range map[string][]string{
		"count of one byte":       {shortCount, validOffer},
		"nothing after the code":  {onlyCode, validOffer},
		"byte after the response": {validRejection, extraByte},
		"both":                    {shortCount, extraByte},
	} {
		t.Run(name, func(t *testing.T) {
			c := replaying(t, frames...)

			if _, err := c.APIVersions(); err != nil {
				t.Fatalf("APIVersions() = %v", err)
			}

			if version, err := c.Version(kafka.KeyFetch); version != 8 || err != nil {
				t.Errorf("Version(Fetch) = %d, %v, want 8", version, err)
			}
		})
	}
}

func TestRejectsExtraByteWithoutFlags(t *testing.T) {
	c := replaying(t, validRejection, extraByte)
	c.Flags = 0

	if _, err := c.APIVersions(); !errors.Is(err, kwire.ErrTrailingBytes) {
		t.Errorf("APIVersions() = %v, want an error for the byte after the response", err)
	}
}

func TestRejectionKeepsOnlyValidRange(t *testing.T) {
	for name, test := range map[string]struct {
		frame string
		want  []kafka.ApiVersionsResponseApiVersion
	}{
		"valid":     {validRejection, []kafka.ApiVersionsResponseApiVersion{{ApiKey: 18, MaxVersion: 2}}},
		"malformed": {shortCount, nil},
	} {
		t.Run(name, func(t *testing.T) {
			resp := kafka.NewApiVersionsResponse()

			err := replaying(t, test.frame).Do(kafka.NewApiVersionsRequest(), resp)

			if err != nil || resp.ErrorCode != kerror.UnsupportedVersion {
				t.Fatalf("Do() = %v with the code %v, want nil with UNSUPPORTED_VERSION", err, resp.ErrorCode)
			}
			if d := cmp.Diff(test.want, resp.ApiKeys, cmpopts.EquateEmpty()); d != "" {
				t.Errorf("ApiKeys (-want +got):\n%s", d)
			}
		})
	}
}

func TestNegotiatesWithBrokerThatHangsUpAboveVersion3(t *testing.T) {
	ours, theirs := net.Pipe()
	defer ours.Close()
	go func() {
		defer theirs.Close()

		frame, err := kwire.ReadFrame(theirs, nil, 1<<20)
		if err != nil {
			return
		}
		header, _, err := kafka.DecodeRequestHeader(frame)
		if err != nil || header.RequestApiVersion > 3 {
			return
		}

		// Correlation ID 1, no error, no APIs, no throttle and no tags.
		kwire.WriteFrame(theirs, []byte{0, 0, 0, 1, 0, 0, 1, 0, 0, 0, 0, 0})
	}()

	if _, err := client.New(ours, "test").APIVersions(); err != nil {
		t.Errorf("APIVersions() = %v", err)
	}
}
