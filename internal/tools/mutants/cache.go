package main

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
)

// A cache holds test results, keyed by the checksum of the test binary, so that only
// changed tests run again. It is not saved if path is empty.
type cache struct {
	path string
	mu   sync.Mutex
	data struct {
		Tests   map[string][]*test
		Results map[string]bool
	}
}

func newCache(dir string) *cache {
	c := &cache{}
	if dir != "" {
		c.path = filepath.Join(dir, "mutants.json")
		if data, err := os.ReadFile(c.path); err == nil {
			json.Unmarshal(data, &c.data) // a corrupt cache only means that all tests run again
		}
	}
	if c.data.Tests == nil {
		c.data.Tests = map[string][]*test{}
	}
	if c.data.Results == nil {
		c.data.Results = map[string]bool{}
	}
	return c
}

func (c *cache) loadTests(s *suite) bool {
	tests, known := c.data.Tests[s.sum]
	for _, t := range tests {
		t.suite = s
	}
	s.tests = tests
	return known
}

func (c *cache) storeTests(s *suite) { c.data.Tests[s.sum] = s.tests }

func resultKey(m *mutant, b batch) string {
	return fmt.Sprint(b.suite.sum, m.id, strings.Join(b.names, "|"))
}

func (c *cache) result(m *mutant, b batch) (passed, known bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	passed, known = c.data.Results[resultKey(m, b)]
	return passed, known
}

func (c *cache) setResult(m *mutant, b batch, passed bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.data.Results[resultKey(m, b)] = passed
}

func (c *cache) save() error {
	if c.path == "" {
		return nil
	}
	if err := os.MkdirAll(filepath.Dir(c.path), 0o777); err != nil {
		return err
	}
	data, err := json.Marshal(c.data)
	if err != nil {
		return err
	}
	return os.WriteFile(c.path, data, 0o666)
}
