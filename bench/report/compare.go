package report

import (
	"errors"
	"fmt"
	"io"
	"math"
	"slices"
	"text/tabwriter"
)

// Measured is one measurement of several that are compared.
type Measured struct {
	Name       string
	Figures    map[string]float64
	Failure    string   // why the run failed its own checks; "" = it passed
	Warnings   []string // why its figures may mislead
	Doubts     Doubts
	NotAudited []string
	Load       Load
}

func (m Measured) has(f Figure) bool {
	_, known := m.Figures[f.Name]
	return known
}

func (m Measured) show(f Figure) string {
	if !m.has(f) {
		return f.missing()
	}
	return f.show(m.Figures[f.Name])
}

// Load is what a run's counts and rates depend on.
type Load struct {
	Players int
	Seconds float64
}

func (l Load) matches(other Load) bool {
	return l.Players == other.Players && math.Abs(ratio(l.Seconds, other.Seconds)-1) <= notable
}

// notable is the smallest relative difference that is labelled better or worse; less is mostly noise.
const notable = 0.1

// Compare prints each measurement beside the first, with their ratios. The error names each ratio that violates a threshold.
// A run that failed its own checks meets no threshold, unless it is the first. Doubts count for the first too.
func Compare(out io.Writer, all []Measured, thresholds []Threshold) error {
	first := all[0]
	w := tabwriter.NewWriter(out, 0, 8, 2, ' ', 0)
	fmt.Fprintf(w, "\t%s", first.Name)
	for _, m := range all[1:] {
		fmt.Fprintf(w, "\t%s\tratio\t", m.Name)
	}
	fmt.Fprintln(w)
	for _, f := range Figures {
		if !slices.ContainsFunc(all, func(m Measured) bool { return m.has(f) }) {
			continue
		}
		fmt.Fprintf(w, "%s\t%s", f.Name, first.show(f))
		for _, m := range all[1:] {
			if !first.has(f) || !m.has(f) {
				fmt.Fprintf(w, "\t%s\t\t", m.show(f))
				continue
			}
			a, b := first.Figures[f.Name], m.Figures[f.Name]
			r := ratio(a, b)
			verdict := f.verdict(r)
			if f.Unit == "" && !first.Load.matches(m.Load) {
				verdict = ""
			}
			fmt.Fprintf(w, "\t%s\t%s\t%s", f.show(b), Number(r), verdict)
		}
		fmt.Fprintln(w)
	}
	broken := w.Flush()
	for _, m := range all {
		if err := m.Doubts.Check(thresholds); err != nil {
			broken = errors.Join(broken, fmt.Errorf("%s: %w", m.Name, err))
		}
		if !first.Load.matches(m.Load) {
			fmt.Fprintf(out, "warning: %s: %d players for %.0f s, but %s had %d for %.0f s, so counts and rates are not comparable\n",
				m.Name, m.Load.Players, m.Load.Seconds, first.Name, first.Load.Players, first.Load.Seconds)
		}
		for _, warning := range m.Warnings {
			fmt.Fprintf(out, "warning: %s: %s\n", m.Name, warning)
		}
		for _, what := range m.NotAudited {
			fmt.Fprintf(out, "not audited: %s: %s\n", m.Name, what)
		}
		if m.Failure != "" {
			fmt.Fprintf(out, "failed run: %s: %s\n", m.Name, m.Failure)
		}
	}
	for _, m := range all[1:] {
		if m.Failure != "" && len(thresholds) > 0 {
			broken = errors.Join(broken, fmt.Errorf("%s: a failed run meets no threshold: %s", m.Name, m.Failure))
		}
		ratios := make(map[string]float64)
		for name, b := range m.Figures {
			if a, known := first.Figures[name]; known {
				ratios[name] = ratio(a, b)
			}
		}
		for _, t := range thresholds {
			t.figure.Unit = ""
			if err := CheckThresholds([]Threshold{t}, ratios); err != nil {
				broken = errors.Join(broken, fmt.Errorf("%s: %w", m.Name, err))
			}
		}
	}
	return broken
}

// verdict returns "better", "worse", or "" for a ratio close to 1.
func (f Figure) verdict(ratio float64) string {
	switch {
	case ratio <= 1+notable && ratio >= 1-notable:
		return ""
	case ratio > 1 == f.Higher:
		return "better"
	}
	return "worse"
}
