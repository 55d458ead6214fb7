package messages_test

import (
	"fmt"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kapi/internal/fixtures/private"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kwire"
)

// Put has the key of Produce and a field Acks, but none of the rules for Produce apply.
func TestPrivateProtocolWithHeaderV3(t *testing.T) {
	var s kapi.Server
	kapi.Handle(&s, func(h *Header, req *private.PutRequest, resp *private.PutResponse) error {
		resp.Label = fmt.Sprint(req.Label, h.RequestApiVersion, h.UnknownTags.Len())
		return nil
	})
	c := Start(t, &s)

	WantLog(t, Must(kapi.Ask(t.Context(), c, &private.PutRequest{Label: "v"})), `{Label: "v2 0"}`)
	if got := Must(c.Any(t.Context())).Versions()[0].String(); got != "1-2" {
		t.Errorf("the server advertises versions %s, want 1-2", got)
	}

	const clientInstanceID = "01 00 10 000102030405060708090a0b0c0d0e0f"
	WantAnswer(t, &s, "0000 0002 00000007 ffff"+clientInstanceID+"0000 0276 00", "00000007 00 05 76322031 00")
}

// withHeader overrides the header version of a request.
type withHeader struct {
	kafka.ApiVersionsRequest
	version rune
}

func (r *withHeader) Info() kwire.Info {
	info := r.ApiVersionsRequest.Info()
	info.HeaderVersions = string(r.version)
	return info
}

func TestUnsupportedHeaderIsRejected(t *testing.T) {
	conn := Serve(t, new(kapi.Server))
	for _, version := range []rune{0, 4} { // ControlledShutdown v0 has header v0
		_, err := kapi.Do(conn, &withHeader{version: version})
		WantErrorText(t, err, fmt.Sprintf("uses request header v%d, but kapi supports only v1 to v3", version))
	}
}
