package produced

import (
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/byaddress"
	"github.com/kgen-go/kgen/kapi/internal/shared/apis"
	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// A layout locates the fields of a Produce request or response. In other messages, all are missing.
type layout struct {
	byname.Table
	name    byaddress.Field[string]
	topicID byaddress.Field[kwire.UUID]
	index   byaddress.Field[int32]

	acks    byname.Member[int16]
	records byaddress.Field[[]byte]

	code               byaddress.Field[kerror.Code]
	offset, appendTime byaddress.Field[int64]
	message            byaddress.Field[kwire.NullString]
}

var layouts byaddress.Cache[*layout]

func layoutOf(m kwire.Message) *layout {
	if known, found := layouts.Load(m); found {
		return known
	}
	return layouts.Add(m, findLayout(m))
}

func isProduce(m kwire.Message) bool { return apis.BelongsTo(m, kafka.KeyProduce) }

func findLayout(m kwire.Message) *layout {
	body := byname.BodyType(m)
	if body == nil || !isProduce(m) {
		return &layout{}
	}

	shape := Items.Request
	if byname.PathOf(body, shape.List) == nil {
		shape = Items.Response
	}

	l := &layout{Table: byname.FindTable(body, shape.List, shape.Partitions)}
	l.acks = byname.OfBody[int16](&l.Table, "Acks")
	l.name = byname.OfTopics[string](&l.Table, shape.Name)
	l.topicID = byname.OfTopics[kwire.UUID](&l.Table, "TopicId")
	l.index = byname.OfPartitions[int32](&l.Table, shape.Index)
	l.records = byname.OfPartitions[[]byte](&l.Table, "Records")
	l.code = byname.OfPartitions[kerror.Code](&l.Table, "ErrorCode")
	l.offset = byname.OfPartitions[int64](&l.Table, "BaseOffset")

	optional := l.Table // these only add to a result, so a foreign type is no reason to refuse the message
	l.appendTime = byname.OfPartitions[int64](&optional, "LogAppendTimeMs")
	l.message = byname.OfPartitions[kwire.NullString](&optional, "ErrorMessage")
	return l
}

func (l *layout) hasResults() bool { return l.code.Exists() && l.offset.Exists() }

var noTopicID kwire.UUID

// topic returns the part of a Partition that a topic determines, and its partitions.
func (l *layout) topic(row byaddress.Row) (p Partition, partitions byaddress.Rows) {
	if p.TopicID = l.topicID.In(row); p.TopicID == nil {
		p.TopicID = &noTopicID
	}
	if name := l.name.In(row); name != nil {
		p.Topic = *name
	}
	return p, l.Partitions.In(row)
}

func (l *layout) indexIn(row byaddress.Row) int32 {
	if index := l.index.In(row); index != nil {
		return *index
	}
	return 0
}
