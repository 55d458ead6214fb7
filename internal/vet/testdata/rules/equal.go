package rules

import (
	"context"
	"errors"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kerror"
)

type errorCode = kerror.Code

const (
	moved   errorCode = kerror.NotCoordinator
	success           = kerror.None
)

func comparesNewError(err error, resp *kafka.HeartbeatResponse) {
	_ = err == kerror.NotCoordinator.Err()   // want comparison with kerror.NotCoordinator.Err() is always false because Err returns a new pointer; use errors.Is, or compare the codes [equal] no fix
	_ = (kerror.NotCoordinator.Err()) != err // want with kerror.NotCoordinator.Err() is always true
	_ = resp.ErrorCode.Err() == moved.Err()  // want with moved.Err() is always false
	_ = moved.Err() == moved.Err()           // want [equal]
	_ = err == kerror.Code(-1).Err()         // want [equal]
	_ = err == kerror.Code.Err(16)           // want [equal]
	_ = err == moved.Err()                   // kgen:allow equal shows the mistake
}

func switchesOnNewError(err error) {
	switch err {
	case nil, context.Canceled:
	case kerror.NotController.Err(): // want with kerror.NotController.Err() is always false
	case context.DeadlineExceeded, moved.Err(): // want with moved.Err() is always false
	default:
	}
	switch moved.Err() {
	case nil:
	case err: // want with moved.Err() is always false
	}
	switch {
	case err == moved.Err(): // want [equal]
	}
}

// A Code is not Kafka's, and returns a shared error.
type Code int16

func (Code) Err() error { return context.Canceled }

var errMoved = moved.Err()

func comparisonCanHold(ctx context.Context, err error, code kerror.Code) {
	_ = errors.Is(err, moved.Err())
	_ = code == moved
	_ = moved.Err() != nil
	_ = (nil) == moved.Err()
	_ = err == kerror.None.Err()
	_ = err == success.Err()
	_ = err == kerror.Code(0).Err()
	_ = err == code.Err()
	_ = err == errMoved
	_ = err == ctx.Err()
	_ = err == Code(16).Err()
	_ = err.Error() == moved.Err().Error()
}
