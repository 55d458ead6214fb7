package fakebroker

import (
	"fmt"
	"slices"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// answer returns the response of b to req in a version.
func answer(t *testing.T, b *Broker, req, resp kwire.Message, version int16) {
	t.Helper()
	frame, err := kafka.AppendRequest(nil, 1, "test", req, version)
	if err == nil {
		frame, err = b.Answer(frame[4:])
	}
	if err == nil {
		_, err = kafka.DecodeResponse(frame[4:], resp, version)
	}
	if err != nil {
		t.Fatalf("%s v%d: %v", req.Info().Name, version, err)
	}
}

// The client sends 1 record to a, and 2 to b. Version 12 has their names, and 13 their IDs.
func TestBeforeEditsProduce(t *testing.T) {
	type list = []kafka.ProduceRequestTopicProduceData
	var idOfB, idOfC kwire.UUID
	unknown := kwire.UUID{9}

	for name, test := range map[string]struct {
		edit     func(l list) list
		v12, v13 [3]int64 // the records in a, b and c
	}{
		"nothing": {
			func(l list) list { return l },
			[3]int64{1, 2, 0}, [3]int64{1, 2, 0},
		},
		"name": {
			func(l list) list { l[0].Name = "c"; return l },
			[3]int64{0, 2, 1}, [3]int64{0, 2, 1},
		},
		"name of the other topic": {
			func(l list) list { l[0].Name = "b"; return l },
			[3]int64{0, 3, 0}, [3]int64{0, 3, 0},
		},
		"name instead of the ID": {
			func(l list) list { l[0].Name, l[0].TopicId = "a", kwire.UUID{}; return l },
			[3]int64{1, 2, 0}, [3]int64{1, 2, 0},
		},
		"name and ID": {
			func(l list) list { l[0].Name, l[0].TopicId = "c", unknown; return l },
			[3]int64{0, 2, 1}, [3]int64{0, 2, 1},
		},
		"ID": {
			func(l list) list { l[0].TopicId = idOfC; return l },
			[3]int64{1, 2, 0}, [3]int64{0, 2, 1},
		},
		"ID of the other topic": {
			func(l list) list { l[0].TopicId = idOfB; return l },
			[3]int64{1, 2, 0}, [3]int64{0, 3, 0},
		},
		"ID instead of the name": {
			func(l list) list { l[0].Name, l[0].TopicId = "", idOfC; return l },
			[3]int64{0, 2, 1}, [3]int64{0, 2, 1},
		},
		"unknown ID": {
			func(l list) list { l[0].TopicId = unknown; return l },
			[3]int64{1, 2, 0}, [3]int64{0, 2, 0},
		},
		"filter": {
			func(l list) list { return slices.Delete(l, 0, 1) },
			[3]int64{0, 2, 0}, [3]int64{0, 2, 0},
		},
		"filter and name": {
			func(l list) list { l[1].Name = "c"; return l[1:] },
			[3]int64{0, 0, 2}, [3]int64{0, 0, 2},
		},
		"filter and ID": {
			func(l list) list { l[1].TopicId = idOfC; return l[1:] },
			[3]int64{0, 2, 0}, [3]int64{0, 0, 2},
		},
		"reorder": {
			func(l list) list { slices.Reverse(l); return l },
			[3]int64{1, 2, 0}, [3]int64{1, 2, 0},
		},
		"reorder and ID": {
			func(l list) list { l[0].TopicId = idOfC; slices.Reverse(l); return l },
			[3]int64{1, 2, 0}, [3]int64{0, 2, 1},
		},
		"filter and append": {
			func(l list) list { return append(l[1:], list{{Name: "c", PartitionData: l[0].PartitionData}}...) },
			[3]int64{0, 2, 1}, [3]int64{0, 2, 1},
		},
	} {
		for version, want := range map[int16][3]int64{12: test.v12, 13: test.v13} {
			for _, clones := range []bool{false, true} {
				t.Run(fmt.Sprintf("%s/v%d/clones=%v", name, version, clones), func(t *testing.T) {
					b := NewUnstarted()
					topics := []*topic{b.addTopic("a", 1), b.addTopic("b", 1), b.addTopic("c", 1)}
					idOfB, idOfC = topics[1].id, topics[2].id
					b.Before = func(_ *kafka.RequestHeader, m kwire.Message) error {
						req := m.(*kafka.ProduceRequest)
						if clones {
							req.TopicData = slices.Clone(req.TopicData)
						}
						req.TopicData = test.edit(req.TopicData)
						return nil
					}

					// The response is prefilled, so both topics have two entries. Partition 1 does not exist.
					req := producing(t, topics[0].id, nil, 0, 1)
					req.TopicData = append(req.TopicData, producing(t, idOfB, nil, 0, 0).TopicData...)
					req.TopicData[0].Name, req.TopicData[1].Name = "a", "b"
					answer(t, b, req, kafka.NewProduceResponse(), version)

					var got [3]int64
					for i, topic := range topics {
						got[i] = topic.partitions[0].End()
					}
					if got != want {
						t.Errorf("Produce stores %v records in a, b and c, want %v", got, want)
					}
				})
			}
		}
	}
}

// The client asks for the topic a by ID. OffsetFetch answers for the topics that it has sent.
func TestBeforeEditsOtherAPIs(t *testing.T) {
	for name, test := range map[string]struct {
		edit func(name *string, id *kwire.UUID)
		want kerror.Code
	}{
		"name instead of the ID": {func(name *string, id *kwire.UUID) { *name, *id = "a", kwire.UUID{} }, kerror.None},
		"unknown name":           {func(name *string, _ *kwire.UUID) { *name = "unknown" }, kerror.UnknownTopicOrPartition},
		"unknown ID":             {func(_ *string, id *kwire.UUID) { *id = kwire.UUID{9} }, kerror.UnknownTopicId},
	} {
		t.Run(name, func(t *testing.T) {
			b := NewUnstarted()
			id := b.addTopic("a", 1).id
			b.Before = func(_ *kafka.RequestHeader, req kwire.Message) error {
				switch req := req.(type) {
				case *kafka.FetchRequest:
					req.Topics = slices.Clone(req.Topics)
					test.edit(&req.Topics[0].Topic, &req.Topics[0].TopicId)
				case *kafka.OffsetCommitRequest:
					req.Topics = slices.Clone(req.Topics)
					test.edit(&req.Topics[0].Name, &req.Topics[0].TopicId)
				case *kafka.OffsetFetchRequest:
					test.edit(&req.Groups[0].Topics[0].Name, &req.Groups[0].Topics[0].TopicId)
				}
				return nil
			}
			conn := dial(t, b)

			fetch, commit, offsets := kafka.NewFetchRequest(), kafka.NewOffsetCommitRequest(), kafka.NewOffsetFetchRequest()
			kwire.Add(&fetch.Topics).TopicId, kwire.Add(&commit.Topics).TopicId = id, id
			kwire.Add(&fetch.Topics[0].Partitions)
			kwire.Add(&commit.Topics[0].Partitions)
			asked := kwire.Add(&kwire.Add(&offsets.Groups).Topics)
			asked.TopicId, asked.PartitionIndexes = id, []int32{0}

			if got := do(t, conn, fetch).Responses[0].Partitions[0].ErrorCode; got != test.want {
				t.Errorf("Fetch: got %v, want %v", got, test.want)
			}
			if got := do(t, conn, commit).Topics[0].Partitions[0].ErrorCode; got != test.want {
				t.Errorf("OffsetCommit: got %v, want %v", got, test.want)
			}
			if got := do(t, conn, offsets).Groups[0].Topics[0].Partitions[0].ErrorCode; got != kerror.None {
				t.Errorf("OffsetFetch: got %v, want no error", got)
			}
		})
	}
}

// Before shares the request with a goroutine, so the race detector reports any later write.
func TestUneditedRequestIsNotWrittenTo(t *testing.T) {
	b := NewUnstarted()
	sent := producing(t, b.addTopic("a", 1).id, nil, 0)
	sent.TopicData[0].Name = "a"

	var kept *kafka.ProduceRequest
	seen := make(chan topicLabel)
	label := func() topicLabel { return topicLabel{kept.TopicData[0].Name, kept.TopicData[0].TopicId} }
	b.Before = func(_ *kafka.RequestHeader, req kwire.Message) error {
		kept = req.(*kafka.ProduceRequest)
		go func() { seen <- label() }()
		return nil
	}

	for version, want := range map[int16]topicLabel{12: {name: "a"}, 13: {"a", sent.TopicData[0].TopicId}} {
		answer(t, b, sent, kafka.NewProduceResponse(), version)
		if during, after := <-seen, label(); during != want || after != want {
			t.Errorf("Produce v%d has the topic %v and later %v, want %v", version, during, after, want)
		}
	}
}
