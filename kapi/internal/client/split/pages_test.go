package split

import (
	"fmt"
	"io"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// pageOf builds a page from words such as t3 for a partition, t! for a topic with an error code, and >t4 for the cursor.
func pageOf(words string) *kafka.DescribeTopicPartitionsResponse {
	page := kafka.NewDescribeTopicPartitionsResponse()
	for word := range strings.FieldsSeq(words) {
		if word[0] == '>' {
			page.NextCursor = &kafka.DescribeTopicPartitionsResponseCursor{TopicName: word[1:2], PartitionIndex: int32(word[2] - '0')}
			continue
		}

		if n := len(page.Topics); n == 0 || page.Topics[n-1].Name.Value != word[:1] {
			kwire.Add(&page.Topics).Name = kwire.StringOf(word[:1])
		}
		if topic := &page.Topics[len(page.Topics)-1]; word[1] == '!' {
			topic.ErrorCode = kerror.UnknownTopicOrPartition
		} else {
			kwire.Add(&topic.Partitions).PartitionIndex = int32(word[1] - '0')
		}
	}
	return page
}

func TestAllPages(t *testing.T) {
	for name, test := range map[string]struct {
		pages   map[string]string // by cursor
		want    string            // empty for no response
		wantErr string
	}{
		"one page":                {pages: map[string]string{"": "a0 b0"}, want: "a0 b0"},
		"a topic on two pages":    {pages: map[string]string{"": "a0 >a1", "a1": "a1 >b0", "b0": "b0"}, want: "a0 a1 b0"},
		"a topic on three pages":  {pages: map[string]string{"": "a0 >a1", "a1": "a1 >a2", "a2": "a2"}, want: "a0 a1 a2"},
		"a topic that disappears": {pages: map[string]string{"": "a0 >a1", "a1": "a! b0"}, want: "a! b0", wantErr: "UNKNOWN_TOPIC"},
		"a cursor that stays":     {pages: map[string]string{"": "a0 >a1", "a1": ">a1"}, wantErr: "does not advance past a-1"},
		"a cursor that goes back": {pages: map[string]string{"": "a0 >b0", "b0": ">a1"}, wantErr: "does not advance past b-0"},
		"a page that fails":       {pages: map[string]string{"": "a0 >a1"}, wantErr: "EOF"},
	} {
		t.Run(name, func(t *testing.T) {
			req := new(kafka.DescribeTopicPartitionsRequest)

			got, err := AllPages(req, req.NewResponse(), func(m kwire.Message) (kwire.Message, error) {
				at, req := "", m.(*kafka.DescribeTopicPartitionsRequest)
				if req.Cursor != nil {
					at = fmt.Sprint(req.Cursor.TopicName, req.Cursor.PartitionIndex)
				}
				if words, found := test.pages[at]; found && req.ResponsePartitionLimit > 0 {
					return pageOf(words), nil
				}
				return nil, io.EOF
			})

			var want kwire.Message
			if test.want != "" {
				want = pageOf(test.want)
			}
			if diff := cmp.Diff(want, got) + cmp.Diff(new(kafka.DescribeTopicPartitionsRequest), req); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
			if (err == nil) != (test.wantErr == "") || !strings.Contains(fmt.Sprint(err), test.wantErr) {
				t.Errorf("got the error %v, want %q", err, test.wantErr)
			}
		})
	}
}
