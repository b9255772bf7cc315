package report

import (
	"errors"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"teahouse/bench/report/number"
)

// Threshold is a condition on a figure, such as p99<50ms.
type Threshold struct {
	text   string
	figure Figure
	op     string
	bound  float64 // in the figure's unit
}

var threshold = regexp.MustCompile(`^\s*([a-z0-9_]+)\s*(<=|>=|<|>|=)\s*([0-9.]+)\s*(|ms|s|µs|us|MB|GB|%)\s*$`)

// inUnits has conversion factors, by a figure's unit and then by the unit in a threshold.
var inUnits = map[string]map[string]float64{
	"ms": {"": 1, "ms": 1, "s": 1000, "µs": 0.001, "us": 0.001},
	"µs": {"": 1, "µs": 1, "us": 1, "ms": 1000, "s": 1e6},
	"MB": {"": 1, "MB": 1, "GB": 1000},
	"%":  {"": 1, "%": 1},
	"":   {"": 1},
}

// ParseThresholds parses conditions. If ratios is set, they apply to ratios and must have no unit.
func ParseThresholds(texts []string, ratios bool) (all []Threshold, err error) {
	for _, text := range texts {
		parts := threshold.FindStringSubmatch(text)
		if parts == nil {
			return nil, fmt.Errorf("threshold %q: want a figure, one of < <= > >= =, and a number, such as p99<50ms", text)
		}
		t := Threshold{text: text, op: parts[2]}
		if t.figure, err = figure(parts[1]); err != nil {
			return nil, fmt.Errorf("threshold %q: %w", text, err)
		}
		if t.bound, err = strconv.ParseFloat(parts[3], 64); err != nil {
			return nil, fmt.Errorf("threshold %q: %q is not a number", text, parts[3])
		}
		if !ratios && parts[4] == "" { // a bare 1.250 could mean 1250; as a ratio or with a unit, it is taken as a decimal
			if err := number.Unambiguous(parts[3]); err != nil {
				return nil, fmt.Errorf("threshold %q: %w", text, err)
			}
		}
		unit := t.figure.Unit
		if ratios {
			unit = ""
		}
		factor, ok := inUnits[unit][parts[4]]
		switch {
		case ratios && t.figure.Name == "overlap":
			return nil, fmt.Errorf("threshold %q: here it would apply to a ratio; check the overlap with bench report", text)
		case !ok && ratios:
			return nil, fmt.Errorf("threshold %q: a ratio has no unit; write 1.1 for 10 %% more", text)
		case !ok:
			return nil, fmt.Errorf("threshold %q: %s is not measured in %s", text, t.figure.Name, parts[4])
		}
		t.bound *= factor
		all = append(all, t)
	}
	return all, nil
}

// CheckMeasurable refuses a threshold on one of the figures that a run will not measure, whose names are separated by spaces.
func CheckMeasurable(all []Threshold, unmeasured string) error {
	for _, t := range all {
		if slices.Contains(strings.Fields(unmeasured), t.figure.Name) {
			return fmt.Errorf("threshold %q: with these flags, this command does not measure %s (%s)", t.text, t.figure.Name, t.figure.About)
		}
	}
	return nil
}

func (t Threshold) holds(v float64) bool {
	switch t.op {
	case "<":
		return v < t.bound
	case "<=":
		return v <= t.bound
	case ">":
		return v > t.bound
	case ">=":
		return v >= t.bound
	}
	return v == t.bound
}

// Measured formats the threshold's figure.
func (t Threshold) Measured(figures map[string]float64) string {
	return t.figure.show(figures[t.figure.Name])
}

// CheckThresholds returns an error that names each threshold that is not met, or whose figure was not measured.
func CheckThresholds(all []Threshold, measured map[string]float64) error {
	var broken error
	for _, t := range all {
		v, known := measured[t.figure.Name]
		switch {
		case !known:
			broken = errors.Join(broken, fmt.Errorf("threshold %s: this run did not measure that figure", t.text))
		case !t.holds(v):
			broken = errors.Join(broken, fmt.Errorf("threshold %s not met: measured %s", t.text, t.figure.show(v)))
		}
	}
	return broken
}

// ratio returns b/a, with 0/0 = 1.
func ratio(a, b float64) float64 {
	switch {
	case a == b:
		return 1
	case a == 0:
		return math.Inf(1)
	}
	return b / a
}
