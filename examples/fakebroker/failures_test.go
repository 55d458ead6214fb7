package fakebroker

import (
	"errors"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// dial starts b and connects to it.
func dial(t *testing.T, b *Broker) *kapi.Conn {
	t.Helper()
	if err := b.Start("127.0.0.1:0"); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { b.Close() })
	conn, err := kapi.Dial(t.Context(), b.Addr().String(), "test")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { conn.Close() })
	return conn
}

// do returns the response to req, which may contain error codes.
func do[R kwire.Message](t *testing.T, conn *kapi.Conn, req kapi.Request[R]) R {
	t.Helper()
	resp, err := kapi.DoContext(t.Context(), conn, req)
	if err != nil {
		t.Fatal(err)
	}
	return resp
}

func TestBeforeSeesTopicNames(t *testing.T) {
	b := NewUnstarted()
	id := b.addTopic("orders", 1).id
	names := make(chan string, 1)
	b.Before = func(h *kafka.RequestHeader, req kwire.Message) error {
		switch req := req.(type) {
		case *kafka.ProduceRequest:
			names <- req.TopicData[0].Name
		case *kafka.FetchRequest:
			names <- req.Topics[0].Topic
		case *kafka.OffsetCommitRequest:
			names <- req.Topics[0].Name
		case *kafka.OffsetFetchRequest:
			names <- req.Groups[0].Topics[0].Name
		}
		if _, err := req.Encode(nil, h.RequestApiVersion); err != nil {
			t.Errorf("the request no longer fits its version: %v", err)
		}
		return kerror.PolicyViolation.Err()
	}
	conn := dial(t, b)
	for id, want := range map[kwire.UUID]string{id: "orders", {15: 9}: ""} {
		check := func(resp kwire.Message) {
			if got := <-names; got != want {
				t.Errorf("%s: Before saw the topic %q, want %q", resp.Info().Name, got, want)
			}
		}
		check(do(t, conn, &kafka.ProduceRequest{Acks: 1, TopicData: []kafka.ProduceRequestTopicProduceData{{TopicId: id}}}))
		fetch, commit, offsets := kafka.NewFetchRequest(), kafka.NewOffsetCommitRequest(), kafka.NewOffsetFetchRequest()
		kwire.Add(&fetch.Topics).TopicId = id
		kwire.Add(&commit.Topics).TopicId = id
		kwire.Add(&kwire.Add(&offsets.Groups).Topics).TopicId = id
		check(do(t, conn, fetch))
		check(do(t, conn, commit))
		check(do(t, conn, offsets))
	}
}

// Before can redirect a request by editing either the name or the ID.
func TestBeforeEditsTopic(t *testing.T) {
	type asked = kafka.OffsetCommitRequestTopic
	for name, test := range map[string]struct {
		edit func(topic *asked, other kwire.UUID)
		want kerror.Code
	}{
		"name":         {func(topic *asked, _ kwire.UUID) { topic.Name = "other" }, kerror.None},
		"ID":           {func(topic *asked, other kwire.UUID) { topic.TopicId = other }, kerror.None},
		"unknown name": {func(topic *asked, _ kwire.UUID) { topic.Name = "unknown" }, kerror.UnknownTopicOrPartition},
		"no ID":        {func(topic *asked, _ kwire.UUID) { topic.TopicId = kwire.UUID{} }, kerror.UnknownTopicId},
	} {
		b := NewUnstarted()
		req := kafka.NewOffsetCommitRequest()
		kwire.Add(&req.Topics).TopicId = b.addTopic("orders", 1).id
		kwire.Add(&req.Topics[0].Partitions)
		other := b.addTopic("other", 1).id
		b.Before = func(_ *kafka.RequestHeader, req kwire.Message) error {
			test.edit(&req.(*kafka.OffsetCommitRequest).Topics[0], other)
			return nil
		}
		got := do(t, dial(t, b), req).Topics[0].Partitions[0].ErrorCode
		b.mu.Lock()
		if _, redirected := b.commits[commitKey{"", other, 0}]; got != test.want || redirected != (got == kerror.None) {
			t.Errorf("%s: got %v and the commits %v, want %v", name, got, b.commits, test.want)
		}
		b.mu.Unlock()
	}
}

// A Fetch by ID must not read a new topic that has the name of the old one.
func TestFetchOfRecreatedTopic(t *testing.T) {
	b := NewUnstarted()
	req := kafka.NewFetchRequest()
	asked := kwire.Add(&req.Topics)
	asked.TopicId = b.addTopic("orders", 1).id
	kwire.Add(&asked.Partitions)
	b.Before = func(*kafka.RequestHeader, kwire.Message) error {
		b.topics = nil // as another client can while the Fetch waits
		b.addTopic("orders", 1)
		return nil
	}
	if err := kapi.Err(do(t, dial(t, b), req)); !errors.Is(err, kerror.UnknownTopicId.Err()) {
		t.Errorf("got error %v, want UNKNOWN_TOPIC_ID", err)
	}
}
