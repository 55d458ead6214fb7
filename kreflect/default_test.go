package kreflect_test

import (
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// paged has a nullable struct whose default is not null.
type paged struct {
	kafka.HeartbeatRequest
	Cursor      *cursor
	UnknownTags kwire.Tags
}

type cursor struct{ Index int32 }

func (m *paged) SetDefaults() { *m = paged{Cursor: new(cursor)} }

func (*paged) SchemaFacts() string { return "Paged: Cursor Cursor 1+ null=1+\nCursor: Index int32 1+" }

func TestTrimmedMessagesDoNotShareDefaults(t *testing.T) {
	first := &paged{Cursor: &cursor{Index: 1}}
	kreflect.Trim(first, 0)
	first.Cursor.Index = 7

	second := &paged{Cursor: &cursor{Index: 2}}
	kreflect.Trim(second, 0)
	if second.Cursor.Index != 0 {
		t.Errorf("Cursor.Index = %d after Trim, want the default 0", second.Cursor.Index)
	}
}
