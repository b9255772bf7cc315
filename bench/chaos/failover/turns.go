package failover

import (
	"errors"
	"fmt"
	"slices"
	"strings"
)

// ParseFaults parses a comma-separated list of faults. Several faults are injected in rotation.
func ParseFaults(s string) (faults []Fault, err error) {
	for _, one := range strings.Split(s, ",") {
		fault, err := ParseFault(strings.TrimSpace(one))
		if err != nil {
			return nil, err
		}
		faults = append(faults, fault)
	}
	return faults, nil
}

// turn chooses the fault for the next trial. n is the number of that trial, not counting repeated ones.
func (f *Failover) turn(n int) {
	if len(f.cfg.Turns) > 0 {
		f.cfg.Fault = f.cfg.Turns[n%len(f.cfg.Turns)]
	}
}

// turnsWithDefaults validates each fault of the rotation, and applies the defaults.
func (c Config) turnsWithDefaults() (Config, error) {
	turns := c.Turns
	for _, fault := range turns {
		one := c
		one.Turns, one.Fault = nil, fault
		if _, err := one.withDefaults(); err != nil {
			return c, err
		}
		if fault.Wipe || fault.Disk != "" {
			return c, errors.New("failover: disk faults and wipe cannot be combined with other faults in --fault")
		}
	}
	c.Turns = nil
	c.Fault = turns[0]
	c, err := c.withDefaults()
	c.Turns, c.Tries = turns, c.Tries*len(turns)
	return c, err
}

// faultNames returns the value of Result.Fault.
func (c Config) faultNames() string {
	if len(c.Turns) == 0 {
		return c.Fault.String()
	}
	var names []string
	for _, f := range c.Turns {
		names = append(names, f.String())
	}
	return strings.Join(names, ",")
}

// Turn is the result for one fault of a rotation. The ratios divide its medians by those of the last fault in the list,
// so a ratio below 1 means less disruption.
type Turn struct {
	Fault    string    `json:"fault"`
	Tries    int       `json:"tries"`
	Leader   Quantiles `json:"leader_ms"`
	All      Quantiles `json:"all_leaders_ms"`
	FaultGap Quantiles `json:"fault_gap_ms"`
	HealGap  Quantiles `json:"heal_gap_ms"`
	FaultOut Quantiles `json:"fault_longest_outage_ms"`
	Ratio    float64   `json:"fault_gap_ratio"`
	OutRatio float64   `json:"fault_longest_outage_ratio"`
	Added    *Added    `json:"added,omitempty"` // set if the rotation includes the baseline "none"
}

// Added is how much longer the median outage was with a fault than without any. Noise can make it negative.
type Added struct {
	MS    float64  `json:"ms"`
	Ratio *float64 `json:"ratio"` // MS divided by the last fault's; null if that is not positive
}

// String formats a for Turn.String. It returns "" for nil.
func (a *Added) String() string {
	switch {
	case a == nil:
		return ""
	case a.Ratio == nil:
		return fmt.Sprintf(", %.1f ms more than none", a.MS)
	}
	return fmt.Sprintf(", %.1f ms more than none (%.2f)", a.MS, *a.Ratio)
}

// String formats t as a line of the summary.
func (t Turn) String() string {
	if t.Tries == 0 {
		return fmt.Sprintf("%-10s  not run", t.Fault)
	}
	share := func(ratio float64, of string) string {
		if ratio == 0 { // nothing to compare with
			return ""
		}
		return fmt.Sprintf(" (%.2f%s)", ratio, of)
	}
	return fmt.Sprintf("%-10s  %d tries  at the fault: gap %v%s, wait %v%s%v  until healed: gap %v  all leaders %v",
		t.Fault, t.Tries, t.FaultGap, share(t.Ratio, " of the last fault's"), t.FaultOut, share(t.OutRatio, ""), t.Added, t.HealGap, t.All)
}

func (r *Result) summarizeTurns(turns []Fault) {
	for _, f := range turns {
		turn := Turn{Fault: f.String()}
		var tries []Try
		for _, t := range r.Tries {
			if t.Fault == turn.Fault {
				tries = append(tries, t)
			}
		}
		turn.Tries, turn.Leader, turn.All = len(tries), overTries(tries, leaderMS), overTries(tries, allMS)
		turn.FaultGap = overTries(tries, func(t Try) *float64 { return &t.FaultGapMS })
		turn.HealGap = overTries(tries, func(t Try) *float64 { return &t.HealGapMS })
		turn.FaultOut = overTries(tries, func(t Try) *float64 { return &t.FaultOutMS })
		r.Turns = append(r.Turns, turn)
	}
	if len(r.Turns) == 0 {
		return
	}
	last := r.Turns[len(r.Turns)-1]
	ratio := func(a, b Quantiles) float64 {
		if b.Median == 0 {
			return 0
		}
		return a.Median / b.Median
	}
	for i := range r.Turns {
		r.Turns[i].Ratio = ratio(r.Turns[i].FaultGap, last.FaultGap)
		r.Turns[i].OutRatio = ratio(r.Turns[i].FaultOut, last.FaultOut)
	}
	r.compareWithControl()
}

// compareWithControl sets Added for each fault, by comparing its outage with that of the baseline "none".
func (r *Result) compareWithControl() {
	control := slices.IndexFunc(r.Turns, func(t Turn) bool { return t.Fault == noFault && t.Tries > 0 })
	if control < 0 {
		return
	}
	added := func(t Turn) float64 { return t.FaultOut.Median - r.Turns[control].FaultOut.Median }
	last := added(r.Turns[len(r.Turns)-1])
	for i, t := range r.Turns {
		if t.Fault == noFault || t.Tries == 0 {
			continue
		}
		r.Turns[i].Added = &Added{MS: added(t)}
		if last > 0 {
			r.Turns[i].Added.Ratio = new(added(t) / last)
		}
	}
}
