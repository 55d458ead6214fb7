package server_test

import (
	"encoding/binary"
	"errors"
	"io"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
)

// librdkafka sends trailing bytes in a request for all topics.
func TestIrregularRequestIsServedAndReportedOnce(t *testing.T) {
	for _, isLenient := range []bool{false, true} {
		s := &kapi.Server{Lenient: isLenient}
		logged := LogOf(s)
		kapi.Handle(s, func(*Header, *kafka.MetadataRequest, *kafka.MetadataResponse) error { return nil })
		c := NewPipeClient(t, s)

		for _, key := range []kafka.Key{kafka.KeyMetadata, kafka.KeyMetadata, kafka.KeyApiVersions} {
			frame := append(RequestFrameOf(Must(kafka.NewRequest(key)), 2), 1, 0, 0)
			binary.BigEndian.PutUint32(frame, uint32(len(frame)-4))
			c.Post(frame)
			if !c.Receive(Must(kafka.NewResponse(key)), 2) {
				t.Fatalf("the server has closed the connection after %v", key)
			}
		}

		if isLenient {
			logged.Want(t)
			continue
		}
		logged.Want(t, `client "test" (set Server.Lenient to silence this): MetadataRequest`, "ApiVersionsRequest")
		if !errors.Is(errors.Join(logged.Errors...), kapi.ErrIrregular) {
			t.Errorf("Log got %v, want ErrIrregular", logged.Errors)
		}
	}
}

// librdkafka uses record batches only with a broker that advertises both.
func TestProduceAndFetchImplyEachOther(t *testing.T) {
	producing, fetching := new(kapi.Server), new(kapi.Server)
	kapi.Handle(producing, AcknowledgeAll)
	kapi.Handle(fetching, func(*Header, *kafka.FetchRequest, *kafka.FetchResponse) error { return nil })

	if got, want := Serve(t, producing).Versions()[kafka.KeyFetch], (kapi.Range{Lowest: 4, Highest: 12}); got != want {
		t.Errorf("Fetch has the versions %v, want %v", got, want)
	}
	if got, want := Serve(t, fetching).Versions()[kafka.KeyProduce], (kapi.Range{Lowest: 0, Highest: 12}); got != want {
		t.Errorf("Produce has the versions %v, want %v", got, want)
	}

	c := NewPipeClient(t, fetching)
	c.Post(RequestFrameOf(SequencedRequest(-1, 0, 1_000_000), 9))
	WantCodes(t, c.ProduceCodes(1), kerror.UnsupportedVersion)
}

func TestStandardLoggerGetsReasonForClosing(t *testing.T) {
	// An EOF can come from the handler's own backend.
	for _, reason := range []error{errors.New("the disk\nis full"), io.EOF} {
		synctest.Test(t, func(t *testing.T) {
			out, s := captureLog(t), new(kapi.Server)
			kapi.Handle(s, func(*Header, *kafka.ProduceRequest, *kafka.ProduceResponse) error { return reason })
			c := NewPipeClient(t, s)

			c.Post(sequencedFrame(0))

			want := "kapi: Produce v9: " + strings.ReplaceAll(reason.Error(), "\n", `\n`) + "\n"
			if !c.HasEnded() || !strings.HasSuffix(out.String(), want) {
				t.Errorf("the server logged %q, want %q", out, want)
			}
		})
	}
}

func TestStandardLoggerGetsNoDisconnect(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		out := captureLog(t)
		c := NewPipeClient(t, new(kapi.Server))
		c.Post(RequestFrameOf(kafka.NewApiVersionsRequest(), 0))
		synctest.Wait()

		c.Close()

		if !c.HasEnded() || out.Len() > 0 {
			t.Errorf("the server logged %q, want nothing", out)
		}
	})
}

func TestLargeRequestWithoutHandlerIsNotRead(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, req := new(kapi.Server), kafka.NewConsumerGroupDescribeRequest()
		logged := LogOf(s)
		req.GroupIds = make([]string, 1<<20)
		c := NewPipeClient(t, s)

		c.Post(RequestFrameOf(req, 0)[:100])

		if !c.HasEnded() {
			t.Error("the server waits for the rest of the request")
		}
		logged.Want(t, "ConsumerGroupDescribe request refused: it has no handler")
	})
}
