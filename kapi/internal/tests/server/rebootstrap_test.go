package server_test

import (
	"testing"
	"testing/synctest"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// franz-go fails the records of a topic with that code, and a topic that is only prefilled would look empty.
func TestOldMetadataHasNoRebootstrapInItsTopics(t *testing.T) {
	const code = kerror.RebootstrapRequired
	listBroker := func(resp *kafka.MetadataResponse) { kwire.Add(&resp.Brokers).Host = "h" }
	describe := func(resp *kafka.MetadataResponse) {
		listBroker(resp)
		kwire.Add(&resp.Topics[0].Partitions)
	}
	for name, test := range map[string]struct {
		req      *kafka.MetadataRequest
		fill     func(*kafka.MetadataResponse)
		returned error
		closes   bool
	}{
		"complete":             {req: metadataOfOneTopic(), fill: describe},
		"only brokers wanted":  {req: &kafka.MetadataRequest{Topics: []kafka.MetadataRequestTopic{}}, fill: listBroker},
		"no brokers":           {req: &kafka.MetadataRequest{Topics: []kafka.MetadataRequestTopic{}}, fill: func(*kafka.MetadataResponse) {}, closes: true},
		"topic only prefilled": {req: metadataOfOneTopic(), fill: listBroker, closes: true},
		"none of all topics":   {req: new(kafka.MetadataRequest), fill: listBroker, closes: true},
		"returned":             {req: metadataOfOneTopic(), fill: describe, returned: code.Err(), closes: true},
	} {
		t.Run(name, func(t *testing.T) {
			s, old, current := new(kapi.Server), kafka.NewMetadataResponse(), kafka.NewMetadataResponse()
			kapi.Handle(s, func(_ *Header, _ *kafka.MetadataRequest, resp *kafka.MetadataResponse) error {
				test.fill(resp)
				resp.ErrorCode = code
				return test.returned
			})

			err := answerInto(s, test.req, old, 12)
			WantError(t, answerInto(s, test.req, current, 13), nil)

			if closes := err != nil; closes != test.closes || !closes && (len(old.Brokers) != 1 || kapi.Err(old) != nil) {
				t.Errorf("v12: got %v and %v, want a closed connection = %t, and no code", kapi.Log(old), err, test.closes)
			}
			if current.ErrorCode != code {
				t.Errorf("v13: got %v, want %v", kapi.Log(current), code)
			}
		})
	}
}

// Java sends both requests on one connection. With Acks 0, it would not notice that a batch is lost.
func TestRebootstrapLosesNoBatchOfAnOldProducer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		stored := 0
		s := &kapi.Server{Log: func(error) {}}
		kapi.Handle(s, func(*Header, *kafka.MetadataRequest, *kafka.MetadataResponse) error {
			return kerror.RebootstrapRequired.Err()
		})
		kapi.Handle(s, func(_ *Header, _ *kafka.ProduceRequest, resp *kafka.ProduceResponse) error {
			stored++
			resp.Responses[0].PartitionResponses[0].BaseOffset = 0
			return nil
		})
		c, resp := NewPipeClient(t, s), kafka.NewMetadataResponse()
		batch := func(sequence int32) []byte { return RequestFrameOf(SequencedRequest(0, sequence, 1), 9) }

		c.Post(batch(0), RequestFrameOf(metadataOfOneTopic(), 12), batch(1))
		isServed := c.Receive(resp, 12)
		synctest.Wait()

		if stored != 2 || !isServed || len(resp.Brokers) > 0 {
			t.Errorf("stored %d batches and got %v, want 2 and a response without brokers", stored, kapi.Log(resp))
		}
		WantError(t, kapi.Err(resp), kerror.LeaderNotAvailable.Err())
	})
}

func TestRebootstrapClosesAnOldProducerThatNamesNoTopic(t *testing.T) {
	for name, topics := range map[string][]kafka.MetadataRequestTopic{"all topics": nil, "only brokers": {}} {
		RunInBubble(t, name, func(t *testing.T) {
			s := new(kapi.Server)
			log := LogOf(s)
			kapi.Handle(s, AcknowledgeAll)
			kapi.Handle(s, func(*Header, *kafka.MetadataRequest, *kafka.MetadataResponse) error {
				return kerror.RebootstrapRequired.Err()
			})
			c := NewPipeClient(t, s)
			c.Exchange(SequencedRequest(-1, 0, 1), 9)

			resp, isServed := c.Exchange(&kafka.MetadataRequest{Topics: topics}, 12)

			if isServed || !c.HasEnded() {
				t.Errorf("got %v, want a closed connection", kapi.Log(resp))
			}
			log.Want(t, "no place for REBOOTSTRAP_REQUIRED")
		})
	}
}
