package main

import (
	"fmt"
	"io"
	"text/tabwriter"
)

// report prints a table with a row for each package. It returns the number of
// surviving mutants.
func report(w io.Writer, packages []*pkg, all, chosen []*mutant, equivalent noEffect) (survivors int) {
	table := tabwriter.NewWriter(w, 0, 0, 2, ' ', tabwriter.AlignRight)
	fmt.Fprintln(table, "package\tmutants\twithout effect\trun\tkilled\tby its own tests\tsurvive\tscore\t")
	for _, p := range packages {
		var total, none, ran, dead, own int
		for _, m := range all {
			if m.pkg == p {
				total++
				if equivalent.has(m) {
					none++
				}
			}
		}
		for _, m := range chosen {
			if m.pkg != p {
				continue
			}
			ran++
			if m.status == killed {
				dead++
				if m.killer == p.path {
					own++
				}
			}
		}
		score := "-"
		if ran > 0 {
			score = fmt.Sprintf("%.1f %%", 100*float64(dead)/float64(ran))
		}
		fmt.Fprintf(table, "%s\t%d\t%d\t%d\t%d\t%d\t%d\t%s\t\n", p.short, total, none, ran, dead, own, ran-dead, score)
		survivors += ran - dead
	}
	table.Flush()
	return survivors
}
