package fakebroker_test

import (
	"context"
	"sync/atomic"
	"testing"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
	"github.com/twmb/franz-go/pkg/kversion"

	"github.com/kgen-go/kgen/examples/fakebroker"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kwire"
)

// gatewayMetadata is the highest version of Metadata that advertiseLess lists. The broker accepts later ones too.
const gatewayMetadata = 9

// advertiseLess responds to ApiVersions like a gateway in front of an old broker.
func advertiseLess(_ *kapi.RequestHeader, req *kafka.ApiVersionsRequest, resp *kafka.ApiVersionsResponse) error {
	for key, highest := range map[kafka.Key]int16{
		kafka.KeyApiVersions: req.Info().Highest,
		kafka.KeyMetadata:    gatewayMetadata,
	} {
		api := kwire.Add(&resp.ApiKeys)
		api.ApiKey, api.MaxVersion = int16(key), highest
	}
	return nil
}

func TestFranzObeysHandlerOfApiVersions(t *testing.T) {
	highest := kafka.NewApiVersionsRequest().Info().Highest

	for name, clientVersion := range map[string]int16{
		"supported_version": highest,
		"too_new_version":   highest + 1,
	} {
		t.Run(name, func(t *testing.T) {
			b := fakebroker.NewUnstarted()
			kapi.Handle(&b.Server, advertiseLess)
			var sentClientVersion atomic.Bool
			b.CheckRequest = func(_ context.Context, key kafka.Key, version int16, _ int) error {
				if key == kafka.KeyApiVersions && version == clientVersion {
					sentClientVersion.Store(true)
				}
				return nil
			}
			ctx, addr := serve(t, b)

			versions := kversion.Stable()
			versions.SetMaxKeyVersion(int16(kafka.KeyApiVersions), clientVersion)
			client, err := kgo.NewClient(kgo.SeedBrokers(addr), kgo.MaxVersions(versions))
			if err != nil {
				t.Fatal(err)
			}
			defer client.Close()

			resp, err := kmsg.NewPtrMetadataRequest().RequestWith(ctx, client)
			if err != nil {
				t.Fatal(err)
			}

			if !sentClientVersion.Load() {
				t.Errorf("franz-go did not send ApiVersions v%d", clientVersion)
			}
			if resp.Version != gatewayMetadata {
				t.Errorf("franz-go uses Metadata v%d, want v%d", resp.Version, gatewayMetadata)
			}
		})
	}
}
