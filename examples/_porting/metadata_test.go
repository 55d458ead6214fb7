package main

import (
	"net"
	"testing"

	"example.com/app/internal/kafkatest"
)

// A frame starts with its size in four bytes, which respond and DecodeResponse do not expect.
func TestMetadataListsAllTopics(t *testing.T) {
	const version = 9
	req := kafkatest.NewMetadataRequest()
	req.Topics = nil // all topics
	in, err := kafkatest.AppendRequest(nil, 1, "test", req, version)
	if err != nil {
		t.Fatal(err)
	}

	b := &broker{topics: []string{"orders"}}
	out, err := b.respond(nil, in[4:], &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: 9092})
	if err != nil {
		t.Fatal(err)
	}

	resp := kafkatest.NewMetadataResponse()
	if _, err := kafkatest.DecodeResponse(out[4:], resp, version); err != nil {
		t.Fatal(err)
	}
	if len(resp.Topics) != 1 {
		t.Errorf("Metadata returned %d topics, want 1", len(resp.Topics))
	}
}
