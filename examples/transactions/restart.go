package main

import (
	"context"
	"errors"
	"io"
	"log"
	"net"
	"time"

	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire/records"
)

// keepCopying runs copyPartition until ctx is canceled or an error needs a decision; README.md lists
// the usual ones. A restart is safe even after a commit with an unknown outcome, because the group's
// offset shows whether the commit succeeded. A wrong address, or missing TLS or SASL, can look like a
// network error too, so watch the log for restarts that never end.
//
// Stop a copier before you start its replacement. Each restart fences any other copier with the same
// name, even a newer one. So if the old copier has only lost its connection, it takes over again when it
// reconnects, and the new one fails. Even then, no record is lost or copied twice.
func keepCopying(ctx context.Context, config kapi.Config, name string, from, to partition) error {
	for {
		err := copyPartition(ctx, config, name, from, to)
		if ctx.Err() != nil || !shouldRestart(err) {
			return err
		}
		log.Printf("restarting %s: %v", name, err)

		select {
		case <-time.After(time.Second):
		case <-ctx.Done():
			return errors.Join(err, ctx.Err())
		}
	}
}

// shouldRestart reports whether err is a retriable code, a network error, a timeout or a recreated input.
func shouldRestart(err error) bool {
	if errors.Is(err, errRecreated) {
		return true
	}
	if failure, ok := errors.AsType[*kerror.Error](err); ok {
		return failure.Code.Retriable()
	}
	if _, isCorrupt := errors.AsType[*records.Error](err); isCorrupt { // it can wrap a decompressor's io.ErrUnexpectedEOF
		return false
	}

	// A broker that shuts down closes its connections, and that is not a net.Error.
	closed := errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF)
	var netErr net.Error // includes context.DeadlineExceeded
	return closed || errors.As(err, &netErr)
}
