package layout

// This file looks up the names that users type. Its errors say what to type instead.

import (
	"fmt"
	"strconv"

	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/text/spelling"
)

// Find returns the messages for the name of a message, the name of an API or an API key.
func (c *Catalog) Find(name string) ([]*model.Message, error) {
	if found := c.Messages(name); len(found) > 0 {
		return found, nil
	}

	if key, err := strconv.ParseInt(name, 10, 16); err == nil {
		var found []*model.Message
		for _, t := range []model.MessageType{model.Request, model.Response} {
			if m := c.ByKey(t, int16(key)); m != nil {
				found = append(found, m)
			}
		}
		if len(found) > 0 {
			return found, nil
		}
		return nil, fmt.Errorf("no API has the key %s", name)
	}

	if similar := c.similarName(name); similar != "" {
		return nil, fmt.Errorf("unknown message or API %q (did you mean %q?)", name, similar)
	}
	return nil, fmt.Errorf("unknown message or API %q", name)
}

// FindOne is like [Catalog.Find], but requires a single message.
func (c *Catalog) FindOne(name string) (*model.Message, error) {
	found, err := c.Find(name)
	if err != nil {
		return nil, err
	}
	if len(found) > 1 {
		return nil, fmt.Errorf("%q is an API; use %s or %s", name, found[0].Name, found[1].Name)
	}
	return found[0], nil
}

// similarName returns the API or message that the user may have meant, or "".
func (c *Catalog) similarName(typed string) string {
	var names []string
	for _, set := range c.Sets {
		for _, m := range set.Messages {
			names = append(names, m.APIName(), m.Name)
		}
	}
	return spelling.Meant(typed, names)
}
