package routes

import (
	"fmt"

	"github.com/kgen-go/kgen/kapi/internal/shared/apis"
	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// ForTarget returns the key of a request that package apis does not know, given its target.
func ForTarget(t apis.Target, req kwire.Message) (key Key, err error) {
	key.Target = t
	switch t {
	case apis.AnyBroker, apis.Controller:
	case apis.GroupCoordinator:
		key.Name, err = onlyID(req, "GroupId", kreflect.GroupID)
	case apis.TransactionCoordinator:
		key.Name, err = onlyID(req, "TransactionalId", kreflect.TransactionalID)
	case apis.ParticularBroker:
		err = fmt.Errorf("it needs a %s: use AskAll, or Cluster.Broker and DoContext", t)
	default:
		err = fmt.Errorf("it needs the %s: use Cluster.Broker and DoContext", t)
	}
	return key, err
}

// onlyID returns the one non-empty value that req has in the named field and in those of an entity.
// It searches all versions, because the version depends on the broker.
func onlyID(req kwire.Message, name string, entity kreflect.Entity) (string, error) {
	id := byname.String(byname.Field(req, name)).Value // not every schema declares the entity
	info := req.Info()
	for version := info.Highest; version >= info.Lowest; version-- {
		for place := range kreflect.Visit(req, version, entity) {
			switch next := place.Text(); {
			case id == "":
				id = next
			case next != "" && next != id:
				return "", fmt.Errorf("%q and %q can have different coordinators: send a request for each, "+
					"or use Cluster.Broker and DoContext", id, next)
			}
		}
	}

	if id == "" {
		return "", fmt.Errorf("it has no ID: set %s, or a field with the entityType %s", name, entity)
	}
	return id, nil
}
