package server_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
)

func limitedServer() *kapi.Server {
	s := &kapi.Server{Limits: kapi.Versions{
		kafka.KeyApiVersions: {Lowest: 0, Highest: 2},
		kafka.KeyProduce:     {Lowest: 5, Highest: 8},
		kafka.KeyFetch:       {Lowest: 1, Highest: 0},
		kafka.KeyMetadata:    {Lowest: 0, Highest: 9}, // has no handler
	}}
	kapi.Handle(s, AcknowledgeAll)
	return s
}

func TestServerAdvertisesOnlyItsLimits(t *testing.T) {
	want := kapi.Versions{kafka.KeyApiVersions: {Lowest: 0, Highest: 2}, kafka.KeyProduce: {Lowest: 5, Highest: 8}}
	req := kafka.NewApiVersionsRequest()
	req.ClientSoftwareName, req.ClientSoftwareVersion = "test", "1"

	for version, code := range map[int16]kerror.Code{2: kerror.None, 3: kerror.UnsupportedVersion} {
		frame := Must(limitedServer().Answer(RequestFrameOf(req, version)[4:]))

		resp, _, err := kapi.DecodeApiVersions(frame[4:], version)
		if diff := cmp.Diff(want, ListedVersions(resp)); diff != "" || err != nil || resp.ErrorCode != code {
			t.Errorf("version %d: error %v, code %v, versions (-want +got):\n%s", version, err, resp.ErrorCode, diff)
		}
	}
}

func TestLimitsApplyToAHandlerForApiVersions(t *testing.T) {
	shared := []kafka.ApiVersionsResponseApiVersion{{ApiKey: 0, MaxVersion: 7}, {ApiKey: 1, MaxVersion: 9}, {ApiKey: 2, MaxVersion: 3}}
	s := limitedServer()
	kapi.Handle(s, func(_ *Header, _ *kafka.ApiVersionsRequest, resp *kafka.ApiVersionsResponse) error {
		resp.ApiKeys = shared
		return nil
	})

	resp, _ := NewPipeClient(t, s).Exchange(kafka.NewApiVersionsRequest(), 2)

	want := kapi.Versions{kafka.KeyProduce: {Lowest: 5, Highest: 7}, kafka.KeyListOffsets: {Lowest: 0, Highest: 3}}
	if diff := cmp.Diff(want, ListedVersions(resp.(*kafka.ApiVersionsResponse))); diff != "" {
		t.Errorf("versions (-want +got):\n%s", diff)
	}
	if shared[0].MinVersion != 0 || shared[1].ApiKey != 1 {
		t.Errorf("the server has changed the handler's list to %v", shared)
	}
}

func TestServerAcceptsOnlyItsLimits(t *testing.T) {
	for version, want := range map[int16]bool{4: false, 5: true, 8: true, 9: false} {
		s := limitedServer()
		log := LogOf(s)

		if _, isServed := NewPipeClient(t, s).Exchange(SequencedRequest(-1, 0, 1), version); isServed != want {
			t.Errorf("version %d is served = %v, want %v", version, isServed, want)
		}
		if !want {
			log.Want(t, "is outside Server.Limits")
		}
	}
}
