package auth

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// An exchange is a SASL request and its response.
type exchange struct{ req, resp kwire.Message }

func handshake(mechanism string, code kerror.Code, listed ...string) exchange {
	return exchange{&kafka.SaslHandshakeRequest{Mechanism: mechanism}, &kafka.SaslHandshakeResponse{ErrorCode: code, Mechanisms: listed}}
}

func chosen(mechanism string) exchange { return handshake(mechanism, kerror.None, mechanism) }

func token(sent, reply string) exchange {
	return exchange{&kafka.SaslAuthenticateRequest{AuthBytes: []byte(sent)}, &kafka.SaslAuthenticateResponse{AuthBytes: []byte(reply)}}
}

func refused(sent string) exchange {
	return exchange{token(sent, "").req, &kafka.SaslAuthenticateResponse{ErrorCode: kerror.SaslAuthenticationFailed}}
}

func gateAfter(handshakeVersion int16, history ...exchange) *Gate {
	g := new(Gate)
	for _, e := range history {
		g.Follow(kafka.Key(e.req.Info().APIKey), handshakeVersion, e.req, e.resp)
	}
	return g
}

// admitted lists the requests that pass: V is ApiVersions, H SaslHandshake, A SaslAuthenticate and M Metadata.
func admitted(admit func(kafka.Key, int) error, size int) (letters string) {
	for i, key := range []kafka.Key{kafka.KeyApiVersions, kafka.KeySaslHandshake, kafka.KeySaslAuthenticate, kafka.KeyMetadata} {
		if admit(key, size) == nil {
			letters += "VHAM"[i : i+1]
		}
	}
	return letters
}

func TestGate(t *testing.T) {
	type history = []exchange
	for name, test := range map[string]struct {
		history     history
		want, large string // see admitted
	}{
		"new":                      {want: "VH"},
		"after a handshake":        {history: history{chosen("PLAIN")}, want: "VHA"},
		"unlisted mechanism":       {history: history{handshake("PLAIN", kerror.None, "GSSAPI")}, want: "VH"},
		"refused handshake":        {history: history{handshake("PLAIN", kerror.IllegalSaslState, "PLAIN")}, want: "VH"},
		"after a challenge":        {history: history{chosen("GSSAPI"), token("", "more")}, want: "VHA"},
		"after the last token":     {history: history{chosen("PLAIN"), token("", "")}, want: "VHAM", large: "VHAM"},
		"after an error code":      {history: history{chosen("PLAIN"), refused("")}},
		"after an error in SCRAM":  {history: history{chosen("SCRAM-SHA-256"), token("", "e=other")}},
		"a handshake starts again": {history: history{chosen("PLAIN"), token("", ""), chosen("PLAIN")}, want: "VHA"},
		"a refused one does too":   {history: history{chosen("PLAIN"), token("", ""), handshake("X", kerror.None)}, want: "VH"},
	} {
		t.Run(name, func(t *testing.T) {
			g := gateAfter(1, test.history...)

			got := []string{admitted(g.Admit, 512<<10), admitted(g.Admit, 512<<10+1)}

			if diff := cmp.Diff([]string{test.want, test.large}, got); diff != "" {
				t.Errorf("admitted at the limit and above it (-want +got):\n%s", diff)
			}
		})
	}
}

func TestBareTokens(t *testing.T) {
	for name, test := range map[string]struct {
		version   int16
		mechanism string
		last      exchange
		wantsMore bool
		wantReply string
	}{
		"challenge":             {0, "GSSAPI", token("", "ab"), true, "\x00\x00\x00\x02ab"},
		"end of PLAIN":          {0, "PLAIN", token("", ""), false, "\x00\x00\x00\x00"},
		"end of GSSAPI":         {0, "GSSAPI", token("", ""), false, ""},
		"version 1 has headers": {1, "GSSAPI", token("", "ab"), false, "\x00\x00\x00\x02ab"},
	} {
		t.Run(name, func(t *testing.T) {
			g := gateAfter(test.version, chosen(test.mechanism), test.last)

			wantsMore, reply := g.ExpectsBareToken(), g.BareReply(test.last.resp)

			if wantsMore != test.wantsMore || string(reply) != test.wantReply {
				t.Errorf("got %t and %q, want %t and %q", wantsMore, reply, test.wantsMore, test.wantReply)
			}
		})
	}
}
