package chaos

import (
	"slices"
	"time"

	"teahouse/bench/report"
)

// faults records the periods in which a fault was active.
type faults struct {
	begun   time.Time // start of the plan; earlier outages are excused, because startup may be slow
	now     []string  // active faults: "the lines" (network), "the load" (overload), or process names
	periods []report.Period
	stalls  []report.Period // disk stalls, which end without a step
}

func (f *faults) note(at time.Time, s Step) {
	if s.Disk.Stop > 0 {
		f.stalls = append(f.stalls, report.Period{From: at, To: at.Add(s.Disk.Stop)})
		return
	}
	what := s.From
	switch s.Action {
	case "add", "moving", "address":
		return
	case "line", "between", "mend":
		what = []string{"the lines"}
	case "overload", "relief":
		what = []string{"the load"}
	}
	was := len(f.now) > 0
	f.now = slices.DeleteFunc(f.now, func(broken string) bool { return slices.Contains(what, broken) })
	if s.kind() == report.Fault {
		f.now = append(f.now, what...)
	}
	switch is := len(f.now) > 0; {
	case is && !was:
		f.periods = append(f.periods, report.Period{From: at})
	case was && !is:
		f.periods[len(f.periods)-1].To = at
	}
}

// unexplained counts the periods that begin after the start of the plan and overlap no fault.
func (f *faults) unexplained(periods []report.Period) (n int) {
	for _, p := range periods {
		if !p.From.Before(f.begun) && !slices.ContainsFunc(slices.Concat(f.periods, f.stalls), p.Overlaps) {
			n++
		}
	}
	return n
}
