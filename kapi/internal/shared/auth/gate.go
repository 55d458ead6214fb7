package auth

import (
	"errors"
	"slices"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// MaxRequest limits a request until its client has authenticated, in bytes. It is Kafka's default
// for sasl.server.max.receive.size.
const MaxRequest = 512 << 10

// ErrTooLarge refuses a request above MaxRequest.
var ErrTooLarge = errors.New("the limit before authentication is 512 KiB")

// IsSASL reports whether an API is a step of an exchange.
func IsSASL(key kafka.Key) bool {
	return key == kafka.KeySaslHandshake || key == kafka.KeySaslAuthenticate
}

// IsPublic reports whether a client may use an API before it has authenticated.
func IsPublic(key kafka.Key) bool { return key == kafka.KeyApiVersions || IsSASL(key) }

// A Gate keeps a connection from all other APIs until it has authenticated. The handlers decide who may pass, and the
// gate infers their decision from their responses. Only requests that never overlap change it, so it needs no lock.
type Gate struct {
	stage     stage
	mechanism string // from the handshake
	isBare    bool   // the handshake had version 0
}

type stage int

const (
	awaitsHandshake stage = iota
	awaitsToken
	succeeded
	failed
)

var stageAfter = [...]stage{verdictUndecided: awaitsToken, verdictAccepted: succeeded, verdictRejected: failed}

// Admit returns an error if the server must not read a request.
func (g *Gate) Admit(key kafka.Key, size int) error {
	switch {
	case g.stage == succeeded:
		return nil
	case g.stage == failed:
		return errors.New("authentication has failed")
	case !IsPublic(key):
		return errors.New("the client has not authenticated (see Server.SASL and Server.OptionalSASL)")
	case size > MaxRequest:
		return ErrTooLarge
	case key == kafka.KeySaslAuthenticate && g.stage == awaitsHandshake:
		return errors.New("no SaslHandshake has chosen a mechanism that its response lists in Mechanisms")
	}
	return nil
}

// Follow advances the gate by the response to a SASL request. A handshake starts over, so a client
// that reauthenticates must complete that exchange too.
func (g *Gate) Follow(key kafka.Key, version int16, req, resp kwire.Message) {
	code, _ := kreflect.ErrorCode(resp)

	switch {
	case key == kafka.KeySaslHandshake:
		g.stage, g.mechanism = awaitsHandshake, byname.String(byname.Field(req, "Mechanism")).Value
		g.isBare = version == 0
		if code == kerror.None && listsMechanism(resp, g.mechanism) {
			g.stage = awaitsToken
		}
	case code != kerror.None:
		g.stage = failed
	default:
		g.stage = stageAfter[verdictOf(g.mechanism, tokenOf(resp))]
	}
}

func tokenOf(m kwire.Message) []byte {
	if token := byname.FieldPointer[[]byte](byname.Body(m), "AuthBytes"); token != nil {
		return *token
	}
	return nil
}

// listsMechanism reports whether a response to SaslHandshake lists the mechanism. Otherwise a
// client could choose one for which the handlers do nothing, and that would look like a success.
func listsMechanism(resp kwire.Message, mechanism string) bool {
	offered := byname.FieldPointer[[]string](byname.Body(resp), "Mechanisms")
	return offered != nil && slices.Contains(*offered, mechanism)
}
