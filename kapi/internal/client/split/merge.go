package split

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/kgen-go/kgen/kapi/internal/client/gravest"
	"github.com/kgen-go/kgen/kapi/internal/shared/fault"
	"github.com/kgen-go/kgen/kapi/internal/shared/itemlist"
	"github.com/kgen-go/kgen/kapi/internal/shared/respond"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

// Merge returns the result of the call, once each item has an outcome. The response has a result for
// every item, or is nil if the cluster said nothing about any of them.
func (c *Call) Merge() (kwire.Message, error) {
	merged := c.response()
	return merged, c.err(merged)
}

func (c *Call) response() kwire.Message {
	var base kwire.Message
	whole, hasCode := true, false
	for _, it := range c.items {
		base = cmp.Or(base, it.outcome.Resp)
		whole = whole && it.outcome.Err == nil && it.outcome.Resp == base
		hasCode = hasCode || fault.Code(it.outcome.Err) != kerror.None
	}
	if whole || (base == nil && !hasCode) {
		return base
	}

	results := make([]itemlist.Entry, len(c.items))
	for i, it := range c.items {
		if it.outcome.Err != nil {
			results[i] = c.errorResult(it)
		} else {
			results[i] = it.result
		}
	}
	return c.api.Items.Response.With(cmp.Or(base, c.resp), results...)
}

// errorResult builds the result for an item that did not get one from a broker.
func (c *Call) errorResult(it *Item) itemlist.Entry {
	shape := &c.api.Items.Response
	resp := respond.ErrorResponse(c.resp, c.Request([]*Item{it}), c.req.Info().Highest, resultCode(it.outcome.Err))

	result := shape.Entries(resp)[0]
	if shape.Partitions != "" {
		shape.SetName(result, it.Name()) // the highest version may have only its ID
	}
	return result
}

// resultCode returns the error code that best describes err.
func resultCode(err error) kerror.Code {
	switch code := fault.Code(err); {
	case code != kerror.None:
		return code
	case fault.IsAny(err, fault.ErrUnreachable, fault.ErrDial, fault.ErrBusy):
		return kerror.BrokerNotAvailable
	case fault.IsTimeout(err) || errors.Is(err, context.Canceled):
		return kerror.RequestTimedOut
	case fault.IsAny(err, fault.ErrNoResponse, fault.ErrNotSent, fault.ErrClusterClosed):
		return kerror.NetworkException
	case errors.Is(err, kwire.ErrUnsupportedVersion):
		return kerror.UnsupportedVersion
	}
	return kerror.UnknownServerError
}

// err returns the error of the call: one example of each reason for a missing result, and
// the failures in the merged response. It wraps their code only if that is graver than those reasons.
func (c *Call) err(merged kwire.Message) error {
	var errs []error
	var reported []kerror.Code
	failed := false
	for _, it := range c.items {
		failed = failed || it.outcome.Failed
		if it.outcome.Err == nil {
			continue
		}
		if code := resultCode(it.outcome.Err); !slices.Contains(reported, code) {
			errs = append(errs, it.outcome.Err)
			reported = append(reported, code)
		}
	}

	if !failed {
		return gravest.Join(errs)
	}

	inResponse := gravest.In(merged)
	if len(errs) == 0 {
		return inResponse
	}
	isAsGrave := func(code kerror.Code) bool { return !gravest.Outranks(fault.Code(inResponse), code) }
	if slices.ContainsFunc(reported, isAsGrave) {
		return fmt.Errorf("%w\n%v", gravest.Join(errs), inResponse)
	}
	return gravest.Join(append(errs, inResponse))
}
