package main

import (
	"fmt"
	"os"
	"slices"
	"strings"
)

// publish rewrites the measured parts of the performance page and of the benchmark's README.
func publish(performance, readme string, res results) error {
	traffic, batches, allAPIs := trafficTable(res), batchesTable(res), allAPIsTable(res)
	if err := checkPublishable(res, traffic, batches, allAPIs); err != nil {
		return err
	}

	if err := rewrite(performance, join(traffic, batches)+conditions(res)); err != nil {
		return err
	}
	return rewrite(readme, join(allAPIs))
}

func checkPublishable(res results, tables ...*table) error {
	if res.passes < minPasses {
		return fmt.Errorf("cannot publish: got %d passes, want at least %d", res.passes, minPasses)
	}
	for _, t := range tables {
		if !t.isComplete() {
			return fmt.Errorf("cannot publish: the table %q lacks figures", t.headings[0])
		}
	}
	return nil
}

// rewrite keeps the prose of a page. Each paragraph of measured replaces the one that starts
// like it: with the same first heading for a table, and otherwise with the same two words.
func rewrite(path, measured string) error {
	page, err := os.ReadFile(path)
	if err != nil {
		return err
	}

	old := paragraphs(string(page))
	for _, part := range paragraphs(measured) {
		start, _, isTable := strings.Cut(part, " | ")
		if isTable {
			start += " | "
		} else {
			start = strings.Join(strings.Fields(part)[:2], " ")
		}

		i := slices.IndexFunc(old, func(p string) bool { return strings.HasPrefix(p, start) })
		if i < 0 {
			return fmt.Errorf("%s has no paragraph that starts with %q", path, start)
		}
		old[i] = part
	}

	return os.WriteFile(path, []byte(strings.Join(old, "\n\n")+"\n"), 0o666)
}

func paragraphs(text string) []string {
	return strings.Split(strings.TrimSpace(strings.ReplaceAll(text, "\r\n", "\n")), "\n\n")
}
