package traffic

import (
	"errors"
	"fmt"
	"net"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
)

// A frame has the fields of Frame in interop/bench/traffic, which documents them. Package gob
// matches them by name.
type frame struct {
	Client       string
	Rate         int
	Connection   int
	IsRequest    bool
	Key, Version int16
	Header, Body []byte
}

// A recorder is a tap.Watcher that collects frames, with zeros in place of record batches.
type recorder struct {
	client string
	rate   int

	incomplete map[direction][]byte
	requests   map[call]*kafka.RequestHeader

	// Read these only after closing the tap.
	frames []frame
	err    error // ends the recording
}

type direction struct {
	connection int
	byClient   bool
}

type call struct {
	connection    int
	correlationID int32
}

func newRecorder(client string, rate int) *recorder {
	return &recorder{
		client:     client,
		rate:       rate,
		incomplete: map[direction][]byte{},
		requests:   map[call]*kafka.RequestHeader{},
	}
}

func (r *recorder) Connect(int, net.Addr, net.Addr) {}
func (r *recorder) Close(int)                       {}

func (r *recorder) Lost(_ int, _ bool, n int, _ time.Time) {
	r.err = fmt.Errorf("the tap skipped %d bytes", n)
}

func (r *recorder) Sent(connection int, byClient bool, data []byte, _ time.Time) {
	d := direction{connection, byClient}
	r.incomplete[d] = append(r.incomplete[d], data...)
	for r.err == nil {
		content, rest, err := kwire.SplitFrame(r.incomplete[d])
		if errors.Is(err, kwire.ErrShortBuffer) {
			return
		}
		if err == nil {
			err = r.add(d, content)
		}
		r.incomplete[d], r.err = rest, err
	}
}

// add keeps the bytes that were sent. Encoding the message again would hide the bugs that
// the tests of the sample look for.
func (r *recorder) add(d direction, content []byte) error {
	decode, skipHeader := r.decodeResponse, kafka.NewResponseHeader().DecodePrefix
	if d.byClient {
		decode, skipHeader = r.decodeRequest, kafka.NewRequestHeader().DecodePrefix
	}
	m, version, err := decode(d.connection, content)
	if err != nil {
		return err
	}
	n, err := skipHeader(content, m.Info().HeaderVersion(version), 0)
	if err != nil {
		return err
	}

	clearBatches(m)
	r.frames = append(r.frames, frame{
		Client:     r.client,
		Rate:       r.rate,
		Connection: d.connection,
		IsRequest:  d.byClient,
		Key:        m.Info().APIKey,
		Version:    version,
		Header:     content[:n],
		Body:       content[n:],
	})
	return nil
}

// decodeRequest also remembers the header, which decodeResponse needs.
func (r *recorder) decodeRequest(connection int, content []byte) (m kwire.Message, version int16, err error) {
	header, m, err := kafka.DecodeRequest(content)
	if err != nil {
		return nil, 0, err
	}
	r.requests[call{connection, header.CorrelationId}] = header
	return m, header.RequestApiVersion, nil
}

func (r *recorder) decodeResponse(connection int, content []byte) (m kwire.Message, version int16, err error) {
	id, err := kwire.PeekResponse(content)
	if err != nil {
		return nil, 0, err
	}
	request, found := r.requests[call{connection, id}]
	if !found {
		return nil, 0, fmt.Errorf("no request has correlation ID %d", id)
	}

	m, err = kafka.NewResponse(kafka.Key(request.RequestApiKey))
	if err != nil {
		return nil, 0, err
	}
	_, err = kafka.DecodeResponse(content, m, request.RequestApiVersion)
	return m, request.RequestApiVersion, err
}

// clearBatches zeroes the record batches in the frame that m aliases.
func clearBatches(m kwire.Message) {
	switch m := m.(type) {
	case *kafka.ProduceRequest:
		for _, topic := range m.TopicData {
			for _, p := range topic.PartitionData {
				clear(p.Records)
			}
		}
	case *kafka.FetchResponse:
		for _, topic := range m.Responses {
			for _, p := range topic.Partitions {
				clear(p.Records)
			}
		}
	}
}
