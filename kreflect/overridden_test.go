package kreflect_test

import (
	"testing"

	"github.com/kgen-go/kgen/internal/testing/overridden"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

func TestCloneCopiesNullableStructsWithUnexportedFields(t *testing.T) {
	type byPointer struct{ *overridden.Lease }
	type byValue struct{ overridden.Lease }

	for name, clone := range map[string]func(*overridden.Lease) *overridden.Lease{
		"message":          kreflect.Clone[*overridden.Lease],
		"embedded_pointer": func(m *overridden.Lease) *overridden.Lease { return kreflect.Clone(byPointer{m}).Lease },
		"embedded_value":   func(m *overridden.Lease) *overridden.Lease { return &kreflect.Clone(&byValue{*m}).Lease },
	} {
		t.Run(name, func(t *testing.T) {
			m := overridden.NewLease()
			m.Holder.Name, *m.Holder.Note() = "a", "kept"
			kwire.Add(&m.Waiters).Party = &overridden.LeaseParty{Name: "b"}

			c := clone(m)
			m.Holder.Name, m.Waiters[0].Party.Name = "changed", "changed"

			got := [...]string{c.Holder.Name, *c.Holder.Note(), c.Waiters[0].Party.Name}
			if want := [...]string{"a", "kept", "b"}; got != want {
				t.Errorf("after a change to the original, the clone has %q, want %q", got, want)
			}
		})
	}
}

func TestOfFindsEmbeddedMessageWithOverride(t *testing.T) {
	type wrapper struct{ *overridden.Lease }

	if _, err := kreflect.Of(new(wrapper)); err != nil {
		t.Error(err)
	}
}

func TestCloneSharesAddedPointerToStructWithUnexportedFields(t *testing.T) {
	m := overridden.NewLease()
	m.Holder.Next = new(overridden.LeaseParty)

	if c := kreflect.Clone(m); c.Holder.Next != m.Holder.Next {
		t.Error("Clone has followed a pointer that is not in the schema, and that could form a cycle")
	}
}

// A delegating has its schema metadata only while it holds a message, so Of cannot probe it.
type delegating struct{ kwire.Message }

func (d *delegating) SchemaFacts() string { return d.Message.(*overridden.Lease).SchemaFacts() }

func TestCloneSharesPointerBesideMessage(t *testing.T) {
	type wrapper struct {
		*delegating
		Party *overridden.LeaseParty
	}
	m := &wrapper{Party: new(overridden.LeaseParty)}

	if c := kreflect.Clone(m); c.Party != m.Party {
		t.Error("Clone has copied a struct with unexported fields that is not part of the message")
	}
}

func TestTrimDoesNotShareDefaultWithUnexportedFields(t *testing.T) {
	trimmed := func() *overridden.Lease {
		m := &overridden.Lease{Holder: &overridden.LeaseParty{Name: "a"}}
		kreflect.Trim(m, 0)
		return m
	}

	trimmed().Holder.Name = "changed"

	if got := trimmed().Holder.Name; got != "" {
		t.Errorf("Trim resets the name to %q, want it empty", got)
	}
}
