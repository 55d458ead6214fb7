package main

import (
	"fmt"
	"os"
	"slices"
	"strings"
)

// headlineTables returns the tables of docs/reference/performance.md.
func headlineTables(res results) []*table {
	return []*table{
		trafficTable(res),
		pathTable(res, "consume", consume),
	}
}

// secondaryTables returns the tables of bench/README.md, except those of single workloads.
func secondaryTables(res results) []*table {
	return []*table{
		liveHeapTable(res),
		pathTable(res, "consume with reuse", consumeReused),
		produceTable(res),
		pathTable(res, "check", check),
		messagesTable(res, bothKmsg...),
		unevenTable(res),
		allAPIsTable(res, bothKmsg...),
		fieldsTable(res),
		requestsTable(res),
	}
}

// summaryTables returns all published tables, except those of single workloads.
func summaryTables(res results) []*table {
	return slices.Concat(headlineTables(res), secondaryTables(res))
}

// publish rewrites the measured parts of the performance page and of the benchmark's README.
func publish(performance, readme string, res results) error {
	headlines := headlineTables(res)
	details := append(secondaryTables(res), batchesTable(res), smallTable(res), largeTable(res))
	if err := checkPublishable(res, slices.Concat(headlines, details)...); err != nil {
		return err
	}

	if err := rewrite(performance, join(headlines...)+trafficConditions(res)); err != nil {
		return err
	}
	return rewrite(readme, join(details...)+requestsConditions(res)+"\n"+conditions(res))
}

// publishTraffic rewrites only the tables of recorded traffic, and their conditions.
func publishTraffic(performance, readme string, res results) error {
	traffic, liveHeap := trafficTable(res), liveHeapTable(res)
	if err := checkPublishable(res, traffic, liveHeap); err != nil {
		return err
	}

	if err := rewrite(performance, join(traffic)+trafficConditions(res)); err != nil {
		return err
	}
	return rewrite(readme, join(liveHeap))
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
