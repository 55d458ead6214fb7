// Package split divides a request among the brokers of its items, and merges their responses. It works
// on the messages of any generated package, and never modifies the request. Its caller sends the parts
// and waits between attempts.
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
	"strconv"

	"github.com/kgen-go/kgen/kapi/internal/apis"
	"github.com/kgen-go/kgen/kapi/internal/byname"
	"github.com/kgen-go/kgen/kapi/internal/itemlist"
	"github.com/kgen-go/kgen/kapi/internal/legacy"
	"github.com/kgen-go/kgen/kapi/internal/retry"
	"github.com/kgen-go/kgen/kapi/internal/routes"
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
	to      routes.Key
	result  *itemlist.Entry // nil if outcome has an error
	outcome retry.Outcome
}

// Name returns the group, topic or other name that identifies the item.
func (it *Item) Name() string { return it.entry.Key.Name }

// Outcome returns what came of the last attempt.
func (it *Item) Outcome() retry.Outcome { return it.outcome }

// Result returns the item's struct in the response. Its outcome must have no error.
func (it *Item) Result() reflect.Value { return it.result.Value }

// New returns the call for a request of an API that has Items. Only the type of resp matters.
func New(req, resp kwire.Message) (*Call, error) {
	c := &Call{api: apis.Of(req), req: req, resp: resp}
	entries := c.api.Items.Request.Entries(req)
	items := make([]Item, len(entries))
	c.items = make([]*Item, len(entries))
	for i, e := range entries {
		to, err := routes.ForItem(c.api, e.Key)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", req.Info().Name, err)
		}
		items[i] = Item{entry: e, to: to}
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
	keys := make([]routes.Key, len(items))
	for i, it := range items {
		keys[i] = it.to
	}
	found := cache.ResolveAll(ctx, keys, fetch)
	elsewhere := func(r routes.Route) bool { return r.Err != nil || r.Addr != found[0].Addr }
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
	for _, it := range items {
		it.result, it.outcome = nil, retry.Failure(err)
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
	shape := &c.api.Items.Response
	results := resultIndex{results: shape.Entries(resp)}
	if shape.Partitions != "" {
		nameTopicsByID(shape, results.results, items)
	}
	if len(items) == 1 && len(results.results) == 1 {
		results.claim(items[0].entry.Key, shape)
	}

	for _, it := range items {
		result, found := results.take(it.entry.Key)
		it.result, it.outcome = result, retry.Outcome{Resp: resp, Failed: failed, From: from}
		switch {
		case !found:
			it.outcome.Err = fmt.Errorf("%s has no result for %s", resp.Info().Name, entryLabel(it.entry))
		case failed:
			it.outcome.Retry = retry.After(c.api, c.Request([]*Item{it}), shape.With(resp, *result))
		}
	}
}

// entryLabel identifies e in an error message.
func entryLabel(e itemlist.Entry) string {
	switch {
	case e.Topic.IsValid():
		return routes.LeaderKeyOf(e.Key).Label()
	case e.Key.Primary().TopicID != kwire.UUID{}:
		return e.Key.TopicID.String()
	}
	return strconv.Quote(e.Key.Name)
}
