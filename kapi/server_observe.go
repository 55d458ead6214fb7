package kapi

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
)

var (
	errPanicked = errors.New("the handler panicked") // without the value, which may quote the request
	errDropped  = fmt.Errorf("the client disconnected before the request was served: %w", context.Canceled)
)

// An observation collects the stats of a request while it is served. It is nil without Server.Observe.
type observation struct {
	stats  RequestStats
	served bool // there is a response, even if the client expects none
}

// observe calls serve for the request in frame, and then s.Observe, even if serve panics.
func (s *Server) observe(ctx context.Context, frame []byte, serve func(*observation) error) error {
	if s.Observe == nil {
		return serve(nil)
	}

	o := &observation{stats: RequestStats{Start: time.Now(), RequestBytes: sizePrefix + len(frame)}}
	o.stats.API, o.stats.Version = s.identify(frame)

	err := errPanicked // unless serve returns
	defer func() { s.Observe(ctx, o.finish(err)) }()
	err = serve(o)
	return err
}

// observeReadError reports a frame that could not be read.
func (s *Server) observeReadError(ctx context.Context, err error) {
	if s.Observe != nil {
		s.Observe(ctx, RequestStats{Version: unknownVersion, Start: time.Now(), Err: err})
	}
}

// identify returns the API and the version of a request, but only those that a schema defines,
// because a client could otherwise create any number of labels.
func (s *Server) identify(frame []byte) (api string, version int16) {
	key, version, err := kwire.PeekRequest(frame)
	req := s.handlers[kafka.Key(key)].req
	if err == nil && req == nil {
		req, err = kafka.NewRequest(kafka.Key(key))
	}
	if err != nil {
		return "", unknownVersion
	}

	info := req.Info()
	if version < info.Lowest || version > info.Highest {
		version = unknownVersion
	}
	return apiName(info.Name), version
}

// setResponse must be called before Server.Lock is released, because resp may alias shared data.
func (o *observation) setResponse(resp kwire.Message) {
	if o != nil {
		o.served = true
		o.stats.setResponse(resp)
	}
}

// setReply must be called before out is sent, which consumes its parts.
func (o *observation) setReply(out reply) {
	if o == nil {
		return
	}
	o.stats.ResponseBytes = len(out.whole)
	for _, part := range out.parts {
		o.stats.ResponseBytes += len(part)
	}
}

// finish returns the stats of a request that has just ended with err, which may be nil.
func (o *observation) finish(err error) RequestStats {
	stats := o.stats
	stats.Duration = time.Since(stats.Start)
	switch malformed, _ := err.(*kwire.Error); {
	case malformed != nil && stats.Version == unknownVersion:
		// The frame may be a bare SASL token, and the details would quote some of it as a length.
		stats.Err = malformed.Err
	case err != nil:
		stats.ResponseBytes, stats.Err = 0, err
	case !o.served:
		stats.Err = errDropped
	}
	return stats
}
