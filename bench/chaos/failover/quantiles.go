package failover

import (
	"fmt"
	"slices"
)

// Quantiles summarizes one figure, in milliseconds, over the tries whose fault hit its target.
type Quantiles struct {
	Median float64 `json:"median"`
	P90    float64 `json:"p90"`
	P99    float64 `json:"p99"`
	Max    float64 `json:"max"`
}

// String lists the quantiles, or returns "-" if nothing was measured.
func (q Quantiles) String() string {
	if q == (Quantiles{}) {
		return "-"
	}
	p90 := ""
	if q.P90 >= q.Median { // result files of release 0.3.0 have no P90
		p90 = fmt.Sprintf(" p90 %.0f ms,", q.P90)
	}
	return fmt.Sprintf("p50 %.0f ms,%s p99 %.0f ms, max %.0f ms", q.Median, p90, q.P99, q.Max)
}

// quantiles uses the nearest-rank method. It returns zeros for no values.
func quantiles(values []float64) Quantiles {
	if len(values) == 0 {
		return Quantiles{}
	}
	slices.Sort(values)
	rank := func(percent int) float64 { return values[(len(values)*percent+99)/100-1] }
	return Quantiles{Median: rank(50), P90: rank(90), P99: rank(99), Max: rank(100)}
}

// overTries returns the quantiles of a figure over the tries in which it is not nil.
func overTries(tries []Try, figure func(Try) *float64) Quantiles {
	var values []float64
	for _, t := range tries {
		if v := figure(t); v != nil {
			values = append(values, *v)
		}
	}
	return quantiles(values)
}

func leaderMS(t Try) *float64 { return t.LeaderMS }
func allMS(t Try) *float64    { return t.AllMS }

func (r *Result) summarize() {
	r.Detection = overTries(r.Tries, func(t Try) *float64 { return t.DetectionMS })
	r.Leader, r.All = overTries(r.Tries, leaderMS), overTries(r.Tries, allMS)
	r.Gap = overTries(r.Tries, func(t Try) *float64 { return &t.GapMS })
	r.FaultGap = overTries(r.Tries, func(t Try) *float64 { return &t.FaultGapMS })
	r.BackGap = overTries(r.Tries, func(t Try) *float64 { return &t.BackGapMS })
	r.Longest = overTries(r.Tries, func(t Try) *float64 { return &t.OutageMS })
}
