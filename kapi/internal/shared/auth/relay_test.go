package auth

import (
	"errors"
	"math"
	"testing"
	"testing/synctest"
	"time"
)

func TestRelay(t *testing.T) {
	type history = []exchange
	var (
		plain, scram = chosen("PLAIN"), chosen("SCRAM-SHA-512")
		alice, bob   = token("\x00alice\x00secret", ""), token("\x00bob\x00secret", "")
		first        = token("n,,n=alice,r=1", "r=12,s=AA==,i=4096")
	)
	for name, test := range map[string]struct {
		history             history
		principal           string
		succeeded, wantsErr bool
	}{
		"PLAIN":                      {history: history{plain, alice}, principal: "alice", succeeded: true},
		"refused":                    {history: history{plain, refused("\x00alice\x00guess")}},
		"without a handshake":        {history: history{alice}},
		"halfway through SCRAM":      {history: history{scram, first}},
		"only the first token names": {history: history{scram, first, token("n,,n=bob,r=1", "v=AA==")}, principal: "alice", succeeded: true},
		"a handshake drops a claim":  {history: history{scram, first, plain, bob}, principal: "bob", succeeded: true},
		"a stray token":              {history: history{plain, alice, refused("\x00bob\x00secret")}, principal: "alice", succeeded: true},
		"only the broker can tell":   {history: history{chosen("OAUTHBEARER"), alice}, succeeded: true},
		"a name after none":          {history: history{chosen("OAUTHBEARER"), alice, plain, alice}, principal: "alice", succeeded: true},
		"renewed":                    {history: history{plain, alice, plain, alice}, principal: "alice", succeeded: true},
		"renewed as another user":    {history: history{plain, alice, plain, bob}, principal: "alice", succeeded: true, wantsErr: true},
	} {
		t.Run(name, func(t *testing.T) {
			var r Relay
			var client Session
			var err error

			for _, e := range test.history {
				err = errors.Join(err, r.Follow(&client, e.req, e.resp))
			}

			if client.Principal() != test.principal || r.HasSucceeded() != test.succeeded || (err != nil) != test.wantsErr {
				t.Errorf("got the principal %q, success %t and the error %v", client.Principal(), r.HasSucceeded(), err)
			}
		})
	}
}

func TestAdmission(t *testing.T) {
	type step = func(*Admission)
	grant := (*Admission).Grant
	note := func(version int16, lifetimeMs int64) step {
		return func(a *Admission) { a.NoteToken(version, lifetimeMs) }
	}
	wait := func(d time.Duration) step { return func(*Admission) { time.Sleep(d) } }

	for name, test := range map[string]struct {
		steps []step
		want  bool
	}{
		"new":                        {nil, false},
		"without SASL":               {[]step{grant, wait(time.Hour)}, true},
		"a token withdraws it":       {[]step{grant, note(1, 0)}, false},
		"without a lifetime":         {[]step{note(1, 0), grant, wait(time.Hour)}, true},
		"just before the end":        {[]step{note(1, 1000), grant, wait(time.Second - 1)}, true},
		"at the end":                 {[]step{note(1, 1000), grant, wait(time.Second)}, false},
		"a stray step keeps the end": {[]step{note(1, 1000), note(1, 0), grant, wait(time.Second)}, false},
		"version 0 hides the end":    {[]step{note(0, 0), grant}, false},
		"a huge lifetime":            {[]step{note(1, math.MaxInt64), grant, wait(time.Hour)}, true},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				var a Admission

				for _, step := range test.steps {
					step(&a)
				}

				if got := a.Holds(); got != test.want {
					t.Errorf("Holds() = %t, want %t", got, test.want)
				}
			})
		})
	}
}
