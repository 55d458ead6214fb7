package rules

import (
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

const dropped = 2

func outOfRange(req *kafka.ProduceRequest, resp *kafka.ProduceResponse, header *kafka.RequestHeader) {
	req.Encode(nil, dropped)                            // want ProduceRequest has no version 2 (supported: 3-
	req.EncodedSize(99)                                 // want [version] no fix
	resp.Decode(nil, -1)                                // want ProduceResponse has no version -1
	resp.DecodeIn(nil, nil, -1, 0)                      // want ProduceResponse has no version -1
	(*kafka.ProduceRequest).Encode(req, nil, 2)         // want [version]
	kafka.AppendRequest(nil, 7, "", req, 2)             // want [version]
	kafka.DecodeResponse(nil, resp, 2)                  // want [version]
	kwire.AppendFrame(nil, header, 1, req, 0)           // want ProduceRequest has no version 0
	struct{ *kafka.ProduceRequest }{req}.Encode(nil, 2) // want [version]
}

func encodeLegacy(body *kafka.ProduceRequest, version int16) {}

func inRange(req *kafka.ProduceRequest, header *kafka.RequestHeader, m kwire.Message) {
	req.Encode(nil, 3)
	req.Encode(nil, negotiated)
	m.Encode(nil, 99)
	kafka.AppendRequest(nil, 1, "", req, 13)
	kafka.AppendRequestHeader(nil, header, req, 9)
	kwire.AppendFrame(nil, header, 2, req, 9)
	kreflect.Loss(req, 2)
	encodeLegacy(req, 2)
}

func guarded(req *kafka.ProduceRequest) {
	if req.Info().Supports(dropped) {
		req.Encode(nil, dropped)
	}
}

type produced = kafka.ProduceRequestTopicProduceData // the highest version has IDs instead of names

func highestStable() {
	direct := kafka.ProduceRequest{TopicData: []produced{{Name: "orders"}}} // want so the topic is lost
	direct.Encode(nil, direct.Info().HighestStable())

	req := kafka.ProduceRequest{TopicData: []produced{{Name: "orders"}}} // want so the topic is lost
	version := req.Info().HighestStable()
	kafka.AppendRequest(nil, 1, "", &req, version)
	kafka.DecodeResponse(nil, req.NewResponse(), version)
	kafka.NewHeartbeatRequest().Encode(nil, version) // want HeartbeatRequest has no version
}

func belowHighestStable(limit int16, m kwire.Message) {
	req := kafka.ProduceRequest{TopicData: []produced{{Name: "orders"}}}
	req.Encode(nil, min(req.Info().HighestStable(), limit))

	lowered := kafka.ProduceRequest{TopicData: []produced{{Name: "orders"}}}
	version := lowered.Info().HighestStable()
	version = limit
	lowered.Encode(nil, version)

	kafka.NewHeartbeatRequest().Encode(nil, m.Info().HighestStable())
}

func testsHighestStable() {
	req := kafka.ProduceRequest{TopicData: []produced{{Name: "orders"}}}
	if req.Info().HighestStable() < 13 {
		req.Encode(nil, req.Info().HighestStable())
	}
}
