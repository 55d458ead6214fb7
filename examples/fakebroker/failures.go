package fakebroker

import (
	"errors"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// handle registers f as the handler for the requests of type Req.
func handle[Req kapi.Request[Resp], Resp kwire.Message](b *Broker, f func(*kafka.RequestHeader, Req, Resp) error) {
	kapi.Handle(&b.Server, func(h *kafka.RequestHeader, req Req, resp Resp) error {
		if err := b.callBefore(h, req); err != nil {
			return err
		}
		return f(h, req, resp)
	})
}

// callBefore shows req to Before, with the names of its topics, and returns the error of Before.
func (b *Broker) callBefore(h *kafka.RequestHeader, req kwire.Message) error {
	if b.Before == nil {
		return nil
	}
	topics := topicRefs(req)
	for i := range topics {
		b.addName(&topics[i])
	}
	if err := b.Before(h, req); err != nil {
		if produce, isProduce := req.(*kafka.ProduceRequest); isProduce && isRetriable(err) {
			b.awaitAll(produce)
		}
		return err
	}
	for _, t := range topics {
		t.followEdit()
	}
	return nil
}

func isRetriable(err error) bool {
	var coded *kerror.Error
	return errors.As(err, &coded) && coded.Code.Retriable()
}

// A topicRef points to the fields that identify a topic in a request.
type topicRef struct {
	name *string
	id   *kwire.UUID

	shownName string // the values that Before got
	shownID   kwire.UUID
}

// topicRefs returns the topics of req, if recent versions identify them only by ID.
func topicRefs(req kwire.Message) (refs []topicRef) {
	add := func(name *string, id *kwire.UUID) { refs = append(refs, topicRef{name: name, id: id}) }
	switch req := req.(type) {
	case *kafka.ProduceRequest:
		for i := range req.TopicData {
			add(&req.TopicData[i].Name, &req.TopicData[i].TopicId)
		}
	case *kafka.FetchRequest:
		for i := range req.Topics {
			add(&req.Topics[i].Topic, &req.Topics[i].TopicId)
		}
	case *kafka.OffsetCommitRequest:
		for i := range req.Topics {
			add(&req.Topics[i].Name, &req.Topics[i].TopicId)
		}
	case *kafka.OffsetFetchRequest:
		for _, g := range req.Groups {
			for i := range g.Topics {
				add(&g.Topics[i].Name, &g.Topics[i].TopicId)
			}
		}
	}
	return refs
}

// addName names a topic that the client has identified by ID.
func (b *Broker) addName(ref *topicRef) {
	if t := b.requested(*ref.name, *ref.id); t != nil {
		*ref.name = t.name
	}
	ref.shownName, ref.shownID = *ref.name, *ref.id
}

// followEdit lets Before redirect a request: if it has edited the name or the ID, the other
// one is cleared. An unedited request is not written to, because Before may have shared it.
func (ref topicRef) followEdit() {
	goesByID := ref.shownID != kwire.UUID{} && *ref.name == ref.shownName
	switch {
	case goesByID && *ref.id != ref.shownID:
		*ref.name = ""
	case !goesByID && *ref.name != "" && *ref.id != kwire.UUID{}:
		*ref.id = kwire.UUID{}
	}
}

// failure returns the code with which BeforePartition fails a partition, if it exists.
func (b *Broker) failure(api kafka.Key, name string, id kwire.UUID, index int32) kerror.Code {
	if b.BeforePartition == nil {
		return kerror.None
	}
	if _, code := b.partition(name, id, index); code != kerror.None {
		return kerror.None
	}
	return b.BeforePartition(api, b.requested(name, id).name, index)
}
