package site

import (
	"fmt"
	"html/template"
	"io"
	"math"
	"strconv"
	"strings"
	"time"

	"github.com/kgen-go/kgen/internal/inspect/summary"
)

// summaryPage is the input of the template for summaries.
type summaryPage struct {
	Title string
	*summary.Report
	Style    template.CSS
	Duration time.Duration
	Plots    []plot
	Decades  []string // labels of the plots' axes, from left to right
}

// plot shows the latencies of one API in one version.
type plot struct {
	Title string
	Calls int
	Bars  template.HTML
}

// Summary writes a page about a capture or log. The page needs no other file.
func Summary(w io.Writer, title string, r *summary.Report) error {
	p := summaryPage{Title: title, Report: r, Style: template.CSS(asset("style.css"))}
	if r.First != nil {
		p.Duration = r.Last.Sub(*r.First).Round(time.Millisecond)
	}
	p.plot(r.Calls)

	content, err := execute("summary.html.tmpl", p)
	if err != nil {
		return err
	}
	_, err = w.Write(content)
	return err
}

// plot adds a histogram of the latencies for each API. All plots have the same
// logarithmic scale, which begins and ends at a power of ten.
func (p *summaryPage) plot(list []*summary.Calls) {
	least, most := math.Inf(1), math.Inf(-1)
	for _, c := range list {
		if c.Latency.Count > 1 {
			least, most = min(least, c.Latency.Min), max(most, c.Latency.Max)
		}
	}
	if least > most {
		return
	}

	first := math.Floor(math.Log10(max(least, summary.Least)))
	last := math.Max(math.Ceil(math.Log10(max(most, summary.Least))), first+1)
	for exponent := first; exponent <= last; exponent++ {
		p.Decades = append(p.Decades, summary.Seconds(math.Pow(10, exponent)))
	}

	for _, c := range list {
		if c.Latency.Count > 1 {
			p.Plots = append(p.Plots, plot{
				Title: fmt.Sprintf("%s v%d", c.API, c.Version),
				Calls: c.Latency.Count,
				Bars:  bars(&c.Latency, first, last),
			})
		}
	}
}

// bars draws a histogram between two powers of ten.
func bars(h *summary.Histogram, first, last float64) template.HTML {
	const width, height, gap = 480.0, 80.0, 1.0
	step := width / (last - first) * math.Log10(2) / summary.PerDouble
	classes := h.Classes()
	most := 0
	for _, class := range classes {
		most = max(most, class.Count)
	}

	var b strings.Builder
	for exponent := first + 1; exponent < last; exponent++ {
		fmt.Fprintf(&b, `<path d="M%.1f 0v%.0f"/>`, width*(exponent-first)/(last-first), height)
	}

	for _, class := range classes {
		x := width * (math.Log10(class.Low) - first) / (last - first)
		top := height * float64(class.Count) / float64(most)
		fmt.Fprintf(&b, `<rect x="%.1f" y="%.1f" width="%.1f" height="%.1f"><title>about %s: %d</title></rect>`,
			max(x, 0), height-top, max(step-gap, 1), top, summary.Seconds(class.Middle), class.Count)
	}
	return template.HTML(b.String())
}

// figure formats a cell of a summary's table. Numbers get commas, as in
// 1,371,384.
func figure(cell any) string {
	n, ok := cell.(int64)
	if !ok {
		return fmt.Sprint(cell)
	}
	digits := strconv.FormatInt(n, 10)
	for i := len(digits) - 3; i > 0 && digits[i-1] != '-'; i -= 3 {
		digits = digits[:i] + "," + digits[i:]
	}
	return digits
}
