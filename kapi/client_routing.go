package kapi

import (
	"context"
	"fmt"
	"reflect"
	"strconv"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kenum"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// anyPlace means any broker, instead of an address.
const anyPlace = ""

// takePlace returns a connection to a broker that no other goroutine uses.
func (c *Cluster) takePlace(ctx context.Context, addr string) (*Conn, error) {
	if addr == anyPlace {
		return c.takeAny(ctx)
	}
	return c.takeResponsible(ctx, addr)
}

// subject returns what determines the broker for a request: the id of a group or
// transaction, or the node id of the broker whose configuration it is about. It
// is empty if there is none.
func subject(req kwire.Message) string {
	var entity kreflect.Entity
	switch Route(kafka.Key(req.Info().APIKey)) {
	case GroupCoordinator:
		entity = kreflect.GroupID
	case TransactionCoordinator:
		entity = kreflect.TransactionalID
	default:
		if resources := field(req, "Resources"); elements(resources) > 0 {
			return subjectOf(resources.Index(0))
		}
		return ""
	}
	for p := range kreflect.Visit(req, highest(req), entity) {
		return p.Text()
	}
	return ""
}

// subjectOf is like subject for an item of a request.
func subjectOf(item reflect.Value) string {
	if item.Kind() == reflect.String {
		return item.String()
	}
	if id := item.FieldByName("GroupId"); id.IsValid() {
		return id.String()
	}
	if kind := item.FieldByName("ResourceType"); kind.IsValid() {
		switch kenum.ConfigResourceType(kind.Int()) {
		case kenum.ConfigResourceTypeBroker, kenum.ConfigResourceTypeBrokerLogger:
			return item.FieldByName("ResourceName").String()
		}
	}
	return ""
}

// findPlaces sets places to the addresses of the brokers for the given subjects of
// a request. They must be empty before.
func (c *Cluster) findPlaces(ctx context.Context, req kwire.Message, subjects, places []string) error {
	key := kafka.Key(req.Info().APIKey)
	switch target := Route(key); {
	case target == Controller:
		addr, err := c.controllerAddress(ctx)
		for i := range places {
			places[i] = addr
		}
		return err
	case target == GroupCoordinator:
		return c.coordinatorAddresses(ctx, kenum.CoordinatorTypeGroup, subjects, places)
	case target == TransactionCoordinator:
		return c.coordinatorAddresses(ctx, kenum.CoordinatorTypeTransaction, subjects, places)
	case isConfigs(key):
		for i, name := range subjects {
			if name == "" {
				continue // a topic, or the defaults for all brokers
			}
			node, err := strconv.ParseInt(name, 10, 32)
			if err != nil {
				return fmt.Errorf("%s: invalid broker %q: want a node id", req.Info().Name, name)
			}
			if places[i], err = c.addressOf(ctx, int32(node)); err != nil {
				return err
			}
		}
	}
	return nil
}

func isConfigs(key kafka.Key) bool {
	return key == kafka.KeyDescribeConfigs || key == kafka.KeyAlterConfigs || key == kafka.KeyIncrementalAlterConfigs
}

// controllerAddress returns the address of the controller.
func (c *Cluster) controllerAddress(ctx context.Context) (string, error) {
	known := func() int32 {
		c.mu.Lock()
		defer c.mu.Unlock()
		return c.controller
	}
	if known() < 0 {
		if _, err := c.lookUpBrokers(ctx); err != nil {
			return "", err
		}
	}
	node := known()
	if node < 0 {
		return "", fmt.Errorf("the cluster has no controller at the moment: %w", kerror.NotController.Err())
	}
	return c.addressOf(ctx, node)
}

// coordinatorAddresses sets places to the addresses of the coordinators of the
// given ids. Those of empty ids stay unchanged.
func (c *Cluster) coordinatorAddresses(ctx context.Context, kind kenum.CoordinatorType, ids, places []string) error {
	var missing []string
	var asked map[string]bool
	c.mu.Lock()
	for i, id := range ids {
		if id == "" {
			continue
		}
		places[i] = c.coordinators[kind.String()+" "+id]
		if places[i] == "" && !asked[id] {
			if asked == nil {
				asked = map[string]bool{}
			}
			asked[id], missing = true, append(missing, id)
		}
	}
	c.mu.Unlock()
	if len(missing) == 0 {
		return nil
	}
	found, err := c.findCoordinators(ctx, kind, missing)
	if err != nil {
		return err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	for id, addr := range found {
		c.coordinators[kind.String()+" "+id] = addr
	}
	for i, id := range ids {
		if asked[id] {
			places[i] = found[id]
		}
	}
	return nil
}

// findCoordinators asks a broker for the addresses of coordinators.
func (c *Cluster) findCoordinators(ctx context.Context, kind kenum.CoordinatorType, ids []string) (map[string]string, error) {
	conn, err := c.takeAny(ctx)
	if err != nil {
		return nil, err
	}
	req := &kafka.FindCoordinatorRequest{KeyType: int8(kind), CoordinatorKeys: ids}
	results, err := conn.sendItems(ctx, req, kafka.NewFindCoordinatorResponse(), lists[kafka.KeyFindCoordinator])
	if err != nil {
		return nil, err
	}
	found := map[string]string{}
	for i, r := range results {
		if r.err != nil {
			return nil, r.err
		}
		if !r.value.IsValid() {
			return nil, fmt.Errorf("FindCoordinatorResponse has no coordinator for %s", ids[i])
		}
		coordinator := r.value.Interface().(kafka.FindCoordinatorResponseCoordinator)
		found[ids[i]] = address(coordinator.Host, coordinator.Port)
	}
	return found, nil
}
