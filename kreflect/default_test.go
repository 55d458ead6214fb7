package kreflect_test

import (
	"errors"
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

func TestValueWithoutValidIsSet(t *testing.T) {
	name := kwire.NullString{Value: "x"}
	fetch, heartbeat := kafka.NewFetchRequest(), kafka.NewHeartbeatRequest()
	fetch.ClusterId, heartbeat.GroupInstanceId = name, name

	if _, err := kreflect.AppendJSON(nil, fetch, 12); !errors.Is(err, kwire.ErrNullNotAllowed) {
		t.Errorf("AppendJSON with a tagged field: got error %v, want ErrNullNotAllowed", err)
	}
	if _, err := kreflect.AppendJSON(nil, heartbeat, 3); !errors.Is(err, kwire.ErrNullNotAllowed) {
		t.Errorf("AppendJSON with another field: got error %v, want ErrNullNotAllowed", err)
	}
	if lost := kreflect.Loss(heartbeat, 2); len(lost) != 1 || lost[0].Path != "GroupInstanceId" {
		t.Errorf("Loss() = %v, want GroupInstanceId", lost)
	}

	kreflect.Trim(heartbeat, 2)
	if _, err := heartbeat.Encode(nil, 2); err != nil {
		t.Errorf("after Trim: %v", err)
	}
}
