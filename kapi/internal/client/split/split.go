// Package split divides a request among the brokers of its items, or into pages, and merges the responses.
// It works on the messages of any generated package, and never modifies the request. Its caller sends the
// parts and waits between attempts.
//
// For a ListOffsets request, where broker A leads the partitions t-0 and t-2:
//
//	Parts    A: t-0, t-2     B: t-1
//	Record   7, 9            NOT_LEADER_OR_FOLLOWER
//	Parts                    A: t-1
//	Record                   8
//	Merge    t-0: 7, t-1: 8, t-2: 9
package split

import (
	"context"
	"fmt"
	"reflect"
	"slices"

	"github.com/kgen-go/kgen/kapi/internal/client/retry"
	"github.com/kgen-go/kgen/kapi/internal/client/routes"
	"github.com/kgen-go/kgen/kapi/internal/shared/apis"
	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kapi/internal/shared/errcodes"
	"github.com/kgen-go/kgen/kapi/internal/shared/itemlist"
	"github.com/kgen-go/kgen/kapi/internal/shared/legacy"
	"github.com/kgen-go/kgen/kwire"
)

// A Call is a request whose items are routed and retried independently. Goroutines may use it
// concurrently for different items.
type Call struct {
	api       *apis.API
	req, resp kwire.Message // resp stays empty
	items     []*Item
}

// An Item is one entry of a request and the outcome of the last attempt to send it.
type Item struct {
	entry   itemlist.Entry
	result  itemlist.Entry // valid unless outcome has an error
	outcome *retry.Outcome // nil at first; the items of one attempt share it if they fare alike
}

// Name returns the group, topic or other name that identifies the item.
func (it *Item) Name() string { return it.entry.Name() }

// Outcome returns what came of the last attempt.
func (it *Item) Outcome() retry.Outcome { return *it.outcome }

// Result returns the item's struct in the response. Its outcome must have no error.
func (it *Item) Result() reflect.Value { return it.result.Value() }

// New returns the call for a request of an API that has Items. Only the type of resp matters.
func New(req, resp kwire.Message) (*Call, error) {
	c := &Call{api: apis.Of(req), req: req, resp: resp}
	entries := c.api.Items.Request.Entries(req)
	items := make([]Item, len(entries))
	c.items = make([]*Item, len(entries))
	for i, e := range entries {
		if err := routes.CheckItem(c.api, e); err != nil {
			return nil, fmt.Errorf("%s: %w", req.Info().Name, err)
		}
		items[i].entry = e
		c.items[i] = &items[i]
	}
	return c, nil
}

// Items returns all items, in the order of the request.
func (c *Call) Items() []*Item { return c.items }

// A Part holds the items for one broker, or those whose lookup failed.
type Part struct {
	Addr     string
	Items    []*Item
	Unrouted bool
}

// Parts groups items by broker, in their original order, and fails those without one. It does at most
// one lookup. There must be at least one item.
func (c *Call) Parts(ctx context.Context, items []*Item, cache *routes.Cache, fetch routes.Fetch) (parts []Part) {
	keyAt := func(i int) routes.Key { return routes.ForItem(c.api, items[i].entry) }
	found := cache.ResolveAll(ctx, len(items), keyAt, fetch)
	elsewhere := func(r routes.Destination) bool { return r.Err != nil || r.Addr != found[0].Addr }
	if !slices.ContainsFunc(found, elsewhere) {
		return []Part{{Addr: found[0].Addr, Items: items}}
	}

	var unrouted []*Item
	positions := map[string]int{} // in parts, by address
	for i, r := range found {
		if r.Err != nil {
			Fail(items[i:i+1], r.Err)
			unrouted = append(unrouted, items[i])
			continue
		}

		at, listed := positions[r.Addr]
		if !listed {
			at = len(parts)
			positions[r.Addr] = at
			parts = append(parts, Part{Addr: r.Addr})
		}
		parts[at].Items = append(parts[at].Items, items[i])
	}

	if len(unrouted) > 0 {
		parts = append(parts, Part{Items: unrouted, Unrouted: true})
	}
	return parts
}

// Fail records that an attempt got no response for items.
func Fail(items []*Item, err error) {
	if len(items) == 0 {
		return
	}
	outcome := retry.Failure(err)
	for _, it := range items {
		it.outcome = &outcome
	}
}

// EndAttempt returns the items that have no answer yet. b has paced the attempts so far.
func EndAttempt(items []*Item, b *retry.Backoff) (pending []*Item) {
	for _, it := range items {
		it.outcome.FailingSince = b.FailingSince()
		if it.outcome.Retry == retry.Full {
			pending = append(pending, it)
		}
	}
	return pending
}

// Request returns the request for some of the items. It shares memory with the whole request.
func (c *Call) Request(items []*Item) kwire.Message {
	if len(items) == len(c.items) {
		return c.req
	}

	entries := make([]itemlist.Entry, len(items))
	for i, it := range items {
		entries[i] = it.entry
	}

	req := c.api.Items.Request.With(c.req, entries...)
	if replaced, listFrom := legacy.ReplacedField(req); listFrom > 0 && byname.IsSet(byname.Field(req, replaced)) {
		byname.Field(req, replaced).SetZero() // it may repeat items of other parts
	}
	return req
}

// Record sets the outcomes of items from the response to their request, and the address that sent it.
// failed says whether resp contains an error code.
func (c *Call) Record(items []*Item, resp kwire.Message, from string, failed bool) {
	answered := &retry.Outcome{Resp: resp, Failed: failed, From: from}
	shape := &c.api.Items.Response
	results := shape.Entries(resp)
	if shape.Partitions != "" {
		nameTopicsByID(shape, results, items)
	}

	if len(items) == 1 && len(results) == 1 && shape.Partitions == "" { // a legacy response does not name its only result
		it := items[0]
		it.result, it.outcome = results[0], answered
		if it.result.Name() == "" && it.Name() != "" {
			shape.SetName(it.result, it.Name())
		}
	} else {
		match(items, results, answered)
	}

	if failed {
		c.decideRetries(slices.DeleteFunc(slices.Clone(items), func(it *Item) bool { return it.outcome.Err != nil }), resp)
	}
}

// decideRetries judges each item by a response that has only its own result. Few of many items usually
// fail, so it first skips the halves that have no error code.
func (c *Call) decideRetries(items []*Item, resp kwire.Message) {
	results := make([]itemlist.Entry, len(items))
	for i, it := range items {
		results[i] = it.result
	}
	theirs := c.api.Items.Response.With(resp, results...)

	switch {
	case len(items) == 0 || errcodes.TallyOf(theirs).Failed == 0:
	case len(items) == 1:
		own := *items[0].outcome
		own.Retry = retry.After(c.api, c.Request(items), theirs)
		items[0].outcome = &own
	default:
		c.decideRetries(items[:len(items)/2], resp)
		c.decideRetries(items[len(items)/2:], resp)
	}
}
