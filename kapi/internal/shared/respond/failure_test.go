package respond

import (
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

func TestErrorWithoutCodeIsNoSuccess(t *testing.T) {
	d := handled(kafka.NewHeartbeatRequest(), func(*kafka.HeartbeatResponse) {})
	returned := &kerror.Error{Code: kerror.None}

	if resp, err := d.Finish(returned, false); err != returned {
		t.Errorf("got %v and %v, want the handler's error", resp, err)
	}
}

func TestFailedMetadataWithoutBrokersKeepsItsCode(t *testing.T) {
	for code, isMistake := range map[kerror.Code]bool{kerror.NotController: true, kerror.RebootstrapRequired: false} {
		t.Run(code.String(), func(t *testing.T) {
			req := &kafka.MetadataRequest{Topics: []kafka.MetadataRequestTopic{{Name: kwire.StringOf("t")}}}
			d := handled(req, func(*kafka.MetadataResponse) {})

			resp, err := d.Finish(code.Err(), false)

			if err != nil || resp.(*kafka.MetadataResponse).ErrorCode != code {
				t.Errorf("got %v and %v, want the code at the top level", resp, err)
			}
			if (d.Mistake != nil) != isMistake {
				t.Errorf("the mistake is %v, want one: %v", d.Mistake, isMistake)
			}
		})
	}
}

func TestFailedShareGroupLosesItsOffsetsInACopy(t *testing.T) {
	req := &kafka.DescribeShareGroupOffsetsRequest{}
	group := kwire.Add(&req.Groups)
	group.GroupId = "g"
	kwire.Add(&group.Topics).TopicName = "t"
	var own *kafka.DescribeShareGroupOffsetsResponse
	d := handled(req, func(resp *kafka.DescribeShareGroupOffsetsResponse) {
		own, resp.Groups[0].ErrorCode = resp, kerror.NotCoordinator
	})

	resp, err := d.Finish(nil, false)

	if err != nil {
		t.Fatal(err)
	}
	wantFields(t, resp, `{Groups: [{GroupId: "g", ErrorCode: NOT_COORDINATOR}]}`)
	if len(own.Groups[0].Topics) != 1 {
		t.Error("the handler's group has lost its topic")
	}
}
