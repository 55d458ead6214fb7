package auth

import (
	"errors"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
)

// A Relay follows the exchange between a gateway's client and its broker, to learn the user's name.
type Relay struct {
	gate   Gate
	tokens int    // that the client has sent in this exchange
	user   string // from the first of them; only a claim until the broker accepts it
}

// Follow takes a SASL request and the broker's response, before the client gets that. Once the broker has
// accepted a user, it makes that the principal of client.
func (r *Relay) Follow(client *Session, req, resp kwire.Message) error {
	key := kafka.Key(req.Info().APIKey)
	switch {
	case key == kafka.KeySaslHandshake:
		r.tokens, r.user = 0, ""
	case r.gate.stage != awaitsToken:
		return nil
	default:
		if r.tokens++; r.tokens == 1 {
			r.user = claimedUser(r.gate.mechanism, string(tokenOf(req)))
		}
	}

	r.gate.Follow(key, RelayedVersion, req, resp)
	if r.HasSucceeded() && r.user != "" && !client.adopt(r.user) {
		return errors.New("the client has renewed its session as another user")
	}
	return nil
}

// RelayedVersion is the version of SaslHandshake that a gateway sends, so that tokens have headers.
const RelayedVersion = 1

// HasSucceeded reports whether the broker has accepted the last exchange.
func (r *Relay) HasSucceeded() bool { return r.gate.stage == succeeded }

// An Admission is a gateway's knowledge that the broker serves a client.
type Admission struct {
	isGranted bool
	expiry    time.Time // from when the client's session with the broker may have ended, or zero
}

// Holds reports whether the gateway can rely on the last Grant.
func (a *Admission) Holds() bool {
	return a.isGranted && (a.expiry.IsZero() || time.Now().Before(a.expiry))
}

// Grant records that the broker has just served the client.
func (a *Admission) Grant() { a.isGranted = true }

// NoteToken takes the version and the lifetime of a response to SaslAuthenticate. A response without a
// lifetime leaves the expiry, because Kafka keeps the session after it has refused a stray step.
func (a *Admission) NoteToken(version int16, lifetimeMs int64) {
	a.isGranted = false
	switch {
	case version == 0: // the broker cannot tell the lifetime, but enforces it
		a.expiry = time.Now()
	case lifetimeMs > 0:
		a.expiry = time.Now().Add(time.Duration(min(lifetimeMs, maxLifetimeMs)) * time.Millisecond)
	}
}
