package policy

import (
	"strings"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

func TestCollisionNamesNoHiddenTopic(t *testing.T) {
	for name, test := range map[string]struct {
		prefix, topic, message string
		isReplaced             bool
	}{
		"denied topic":           {"", "top.secret", "top.secret collides with existing topic: top_secret", true},
		"in other words":         {"", "top.secret", "Topic 'top.secret' collides with existing topics: [top_secret].", true},
		"internal topic":         {"", "__consumer.offsets", "it collides with __consumer_offsets", true},
		"outside the tenant":     {"red.", "a", "red.a collides with existing topic: red_a", true},
		"tenant's denied topic":  {"red.", "top.secret", "red.top.secret collides with existing topic: red.top_secret", true},
		"allowed topic":          {"", "a.b", "a.b collides with existing topic: a_b", false},
		"tenant's allowed topic": {"red.", "a_b", "red.a_b collides with existing topic: red.a.b", false},
		"another failure":        {"", "top.secret", "Topic 'top.secret' already exists.", false},
		"empty name":             {"", "", "Topic name is illegal, it can't be empty", false},
	} {
		t.Run(name, func(t *testing.T) {
			call := newCall(Scope{Prefix: test.prefix, Allow: allButSecret}, kafka.KeyCreateTopics, 7)
			call.ToBroker(new(kafka.RequestHeader), new(kafka.CreateTopicsRequest))
			whole := &kafka.CreateTopicsResponse{Topics: []kafka.CreateTopicsResponseCreatableTopicResult{
				{Name: test.prefix + test.topic, ErrorCode: kerror.InvalidTopicException, ErrorMessage: kwire.StringOf(test.message)},
			}}

			resp, err := call.ToClient(whole)
			if err != nil {
				t.Fatal(err)
			}

			got, want := resp.(*kafka.CreateTopicsResponse).Topics[0], test.message
			if test.isReplaced {
				want = "the name collides with that of an existing topic"
			}
			if got.ErrorMessage.Value != want || got.ErrorCode != kerror.InvalidTopicException {
				t.Errorf("got %v and %q, want the same code and %q", got.ErrorCode, got.ErrorMessage.Value, want)
			}
			if whole.Topics[0].ErrorMessage.Value != test.message {
				t.Error("the broker's response has changed")
			}
		})
	}
}

func TestOtherFailureIsNoCollision(t *testing.T) {
	const message = "Invalid value -2 for configuration retention.ms"
	onlyItself := func(_ kreflect.Entity, name string) bool { return name == "retention_ms" }
	call := newCall(Scope{Allow: onlyItself}, kafka.KeyCreateTopics, 7)
	call.ToBroker(new(kafka.RequestHeader), new(kafka.CreateTopicsRequest))

	resp, err := call.ToClient(&kafka.CreateTopicsResponse{Topics: []kafka.CreateTopicsResponseCreatableTopicResult{
		{Name: "retention_ms", ErrorCode: kerror.InvalidConfig, ErrorMessage: kwire.StringOf(message)},
	}})
	if err != nil {
		t.Fatal(err)
	}

	if got := resp.(*kafka.CreateTopicsResponse).Topics[0].ErrorMessage.Value; got != message {
		t.Errorf("got %q, want %q", got, message)
	}
}

func FuzzHiddenTwin(f *testing.F) {
	f.Add("a.. collides with a__", "a..")
	f.Add("...__", "..")
	f.Fuzz(func(t *testing.T, text, topic string) {
		onlyItself := Scope{Allow: func(_ kreflect.Entity, name string) bool { return name == topic }}
		twin := strings.ReplaceAll(topic, ".", "_")

		got := onlyItself.hasHiddenTwin(text, topic)

		if !got && twin != topic && strings.Contains(text, twin) {
			t.Errorf("%q is not found in %q", twin, text)
		}
	})
}
