package legacy

import (
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kreflect"
)

func TestNamesAreListedInACopy(t *testing.T) {
	req := &kafka.DeleteTopicsRequest{TopicNames: []string{"t"}}

	listed := WithNamesListed(req)

	if got, want := kreflect.Log(listed).String(), `DeleteTopicsRequest{Topics: [{Name: "t"}]}`; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	if len(req.TopicNames) != 1 || len(req.Topics) != 0 {
		t.Errorf("the caller's request has become %s", kreflect.Log(req))
	}
}
