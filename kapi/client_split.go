package kapi

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kwire"
)

// An itemList describes a request with a list of items, such as topics, whose
// response has a result for each. Brokers can refuse some of the items, and the
// items can belong to different brokers.
type itemList struct {
	// items and results are the fields with the lists.
	items, results string
	// itemName and resultName are the fields that identify an item and its
	// result. itemName is empty if the items are plain strings.
	itemName, resultName string
}

var lists = map[kafka.Key]itemList{
	kafka.KeyCreateTopics:              {"Topics", "Topics", "Name", "Name"},
	kafka.KeyCreatePartitions:          {"Topics", "Results", "Name", "Name"},
	kafka.KeyDeleteTopics:              {"Topics", "Responses", "Name|TopicId", "Name|TopicId"},
	kafka.KeyFindCoordinator:           {"CoordinatorKeys", "Coordinators", "", "Key"},
	kafka.KeyOffsetFetch:               {"Groups", "Groups", "GroupId", "GroupId"},
	kafka.KeyDescribeGroups:            {"Groups", "Groups", "", "GroupId"},
	kafka.KeyDeleteGroups:              {"GroupsNames", "Results", "", "GroupId"},
	kafka.KeyConsumerGroupDescribe:     {"GroupIds", "Groups", "", "GroupId"},
	kafka.KeyShareGroupDescribe:        {"GroupIds", "Groups", "", "GroupId"},
	kafka.KeyStreamsGroupDescribe:      {"GroupIds", "Groups", "", "GroupId"},
	kafka.KeyDescribeShareGroupOffsets: {"Groups", "Groups", "GroupId", "GroupId"},
	kafka.KeyDescribeTransactions:      {"TransactionalIds", "TransactionStates", "", "TransactionalId"},
	kafka.KeyDescribeConfigs:           {"Resources", "Results", "ResourceType+ResourceName", "ResourceType+ResourceName"},
	kafka.KeyAlterConfigs:              {"Resources", "Responses", "ResourceType+ResourceName", "ResourceType+ResourceName"},
	kafka.KeyIncrementalAlterConfigs:   {"Resources", "Responses", "ResourceType+ResourceName", "ResourceType+ResourceName"},
}

// identities returns the texts that identify an item or a result, the preferred
// one first. names is as in itemList: "|" separates alternatives, and "+" the
// fields of one. Alternatives without a value are left out.
func identities(v reflect.Value, names string) []string {
	if v.Kind() == reflect.String {
		return []string{"0 " + v.String()}
	}
	var all []string
	for i, alternative := range strings.Split(names, "|") {
		text, empty := strconv.Itoa(i), true
		for name := range strings.SplitSeq(alternative, "+") {
			f := v.FieldByName(name)
			if !f.IsValid() {
				continue // not in this package
			}
			empty = empty && f.IsZero()
			if f.Type() == nullStringType {
				f = f.FieldByName("Value")
			}
			text += fmt.Sprintf(" %v", f)
		}
		if !empty {
			all = append(all, text)
		}
	}
	return all
}

// An itemResult is the result for an item of a request.
type itemResult struct {
	resp  kwire.Message // nil if the item was not sent
	index int           // of the result in resp, or -1 if there is none
	value reflect.Value // the result; invalid if there is none
	err   error         // the first error code in the result, or in resp if there is none
}

// withItems returns a copy of m in which the list contains only the elements with
// the given indexes.
func withItems(m kwire.Message, list string, indexes []int) kwire.Message {
	p := reflect.New(reflect.TypeOf(m).Elem())
	p.Elem().Set(reflect.ValueOf(m).Elem())
	all := field(m, list)
	some := reflect.MakeSlice(all.Type(), len(indexes), len(indexes))
	for i, index := range indexes {
		some.Index(i).Set(all.Index(index))
	}
	p.Elem().FieldByName(list).Set(some)
	return p.Interface().(kwire.Message)
}

// newLike returns a new message of the same type as m.
func newLike(m kwire.Message) kwire.Message {
	created := reflect.New(reflect.TypeOf(m).Elem()).Interface().(kwire.Message)
	created.SetDefaults()
	return created
}

// sendItems sends a request on a connection that [Cluster.take] has returned,
// unlocks it, and returns the result for each item. Some old versions have only
// room for one item; it then sends a request for each.
func (c *Conn) sendItems(ctx context.Context, req, resp kwire.Message, list itemList) ([]itemResult, error) {
	defer c.mu.Unlock()
	n := field(req, list.items).Len()
	version, err := c.Version(req)
	if err != nil {
		return nil, err
	}
	key := kafka.Key(req.Info().APIKey)
	if n == 1 || !isOldForm(req, version) || key != kafka.KeyFindCoordinator && key != kafka.KeyOffsetFetch {
		if err := c.roundTripWithin(ctx, req, resp); err != nil {
			return nil, err
		}
		return resultsOf(req, resp, list), nil
	}
	var all []itemResult
	for i := range n {
		one, resp := withItems(req, list.items, []int{i}), newLike(resp)
		if err := c.roundTripWithin(ctx, one, resp); err != nil {
			return nil, err
		}
		all = append(all, resultsOf(one, resp, list)...)
	}
	return all, nil
}

// resultsOf returns the result in resp for each item in req.
func resultsOf(req, resp kwire.Message, list itemList) []itemResult {
	items, results := field(req, list.items), field(resp, list.results)
	found := map[string]int{}
	for i := range results.Len() {
		for _, id := range identities(results.Index(i), list.resultName) {
			found[id] = i
		}
	}
	failed := Err(resp)
	all := make([]itemResult, items.Len())
	for i := range all {
		all[i] = itemResult{resp: resp, index: -1, err: failed}
		for _, id := range identities(items.Index(i), list.itemName) {
			if index, isFound := found[id]; isFound {
				all[i].index = index
				break
			}
		}
		if len(all) == 1 && results.Len() == 1 && all[0].index < 0 {
			// Old responses do not name the item.
			all[0].index = 0
			if id := results.Index(0).FieldByName(list.resultName); id.IsValid() && id.IsZero() {
				item := items.Index(0)
				if list.itemName != "" {
					item = item.FieldByName(list.itemName)
				}
				assign(id, item)
			}
		}
		if index := all[i].index; index >= 0 {
			all[i].value = results.Index(index)
			if failed != nil {
				all[i].err = Err(withItems(resp, list.results, []int{index}))
			}
		}
	}
	return all
}

// askItems is like ask for a request with several items. It sends each item to
// the broker that is responsible for it, repeats those that have failed, and
// joins the responses.
func (c *Cluster) askItems(ctx context.Context, req, resp kwire.Message, list itemList) (kwire.Message, error) {
	items := field(req, list.items)
	results := make([]itemResult, items.Len())
	left := make([]int, items.Len()) // the items to send
	for i := range left {
		left[i] = i
	}
	err := c.retry(ctx, notRetried, func() error {
		subjects, places := make([]string, len(left)), make([]string, len(left))
		for i, item := range left {
			subjects[i] = subjectOf(items.Index(item))
		}
		if err := c.findPlaces(ctx, req, subjects, places); err != nil {
			return err
		}
		err := c.sendParts(ctx, req, resp, list, left, places, results)
		left = slices.DeleteFunc(left, func(i int) bool {
			return results[i].resp != nil && !retriable(results[i].err, notRetried)
		})
		if err == nil && len(left) > 0 {
			err = results[left[0]].err
		}
		return err
	})
	joined := joinItems(results, list)
	// The error of a repeated item contains its position in the last request. Err
	// returns the position in the joined response.
	if err == nil || err == results[left[0]].err {
		err = Err(joined)
	}
	return joined, err
}

// sendParts sends the given items to their places at the same time, and stores
// the results. It returns the network errors.
func (c *Cluster) sendParts(ctx context.Context, req, resp kwire.Message, list itemList, items []int, places []string, results []itemResult) error {
	parts := map[string][]int{}
	for i, place := range places {
		parts[place] = append(parts[place], items[i])
	}
	used := slices.Sorted(maps.Keys(parts))
	return together(len(used), func(i int) error {
		place := used[i]
		conn, err := c.takePlace(ctx, place)
		if err != nil {
			return err
		}
		part := req
		if len(parts[place]) < len(results) {
			part = withItems(req, list.items, parts[place])
		}
		found, err := conn.sendItems(ctx, part, newLike(resp), list)
		for i, r := range found {
			results[parts[place][i]] = r
		}
		return err
	})
}

// together calls f with 0 to n-1 at the same time and returns all errors.
func together(n int, f func(i int) error) error {
	errs := make([]error, n)
	var all sync.WaitGroup
	for i := range n {
		all.Add(1)
		go func() {
			defer all.Done()
			errs[i] = f(i)
		}()
	}
	all.Wait()
	return errors.Join(errs...)
}

// joinItems returns a response with the results of all items. The other fields
// are those of a response that has failed as a whole, if there is one. Without any
// response, it returns nil.
func joinItems(results []itemResult, list itemList) kwire.Message {
	var first, failed kwire.Message
	same := true
	for _, r := range results {
		if first == nil {
			first = r.resp
		}
		same = same && r.resp == first
		if failed == nil && r.resp != nil && r.index < 0 && r.err != nil {
			failed = r.resp
		}
	}
	switch {
	case first == nil || same:
		return first
	case failed == nil:
		failed = first
	}
	type place struct {
		resp  kwire.Message
		index int
	}
	joined := withItems(failed, list.results, nil)
	values := field(joined, list.results)
	added := map[place]bool{}
	for _, r := range results {
		if at := (place{r.resp, r.index}); r.value.IsValid() && !added[at] {
			added[at] = true
			values.Set(reflect.Append(values, r.value))
		}
	}
	return joined
}
