package placement

import (
	"math"
	"time"
)

const (
	// troubleLimit is the score above which a member goes on probation. No single outage reaches it: one costs at most
	// repairAfter + outageCost.
	troubleLimit = 50 * time.Second
	// troubleHalfLife is the healthy time in which a score halves.
	troubleHalfLife = 2 * time.Minute
	// shortestOutage is the shortest outage that counts. An election or a busy CPU causes shorter ones.
	shortestOutage = 2 * time.Second
	// outageCost is added to the downtime of each outage, because even a short one costs elections.
	outageCost = 15 * time.Second
	// restartCost is the most that a graceful restart adds to the score, once the member has been healthy for excuseAfter.
	restartCost, excuseAfter = 5 * time.Second, 20 * time.Second
	// slowWeight is the cost of each second with a slow disk, in seconds.
	slowWeight = 2

	// A probation lasts twice as long as the member's previous one, within these limits.
	firstProbation, longestProbation = 30 * time.Second, 10 * time.Minute
	// relapseCost extends a probation for each new trouble during it.
	relapseCost = 10 * time.Second
	// probationHalfLife is the healthy time in which the length of the previous probation halves.
	probationHalfLife = 30 * time.Minute
)

// Cause says why a member is on probation; "" = it is not.
type Cause string

const (
	flapping Cause = "flapping"
	slowDisk Cause = "slow disk"
	rejoined Cause = "rejoined after eviction"
)

// Record is a member's recent trouble. It holds no points in time, so that one leader can continue another's.
type Record struct {
	Name      string
	Probation Cause
	Trouble   time.Duration // the score: weighted time of outages and slowness, which decays while the member is healthy
	Excused   time.Duration // the part of Trouble that is dropped if the member stays healthy after a graceful restart
	Outage    time.Duration // length of the current outage; 0 = the member responds
	Healthy   time.Duration // time since the last trouble
	Term      time.Duration // length of the current or previous probation, as the Healthy time that ends it
}

// downtime is what an outage of this length adds to the score while it lasts.
func downtime(outage time.Duration) time.Duration {
	if outage < shortestOutage {
		return 0
	}
	return min(outage, repairAfter)
}

// down records that the member has been unreachable for d more.
func (r *Record) down(d time.Duration) {
	before := downtime(r.Outage)
	r.Outage += d
	if cost := downtime(r.Outage) - before; cost > 0 {
		r.charge(cost, flapping)
	}
}

// responds ends the current outage, if there is one. A restart counts as an outage even if it was too short to be observed.
func (r *Record) responds(restarted, graceful bool) {
	down := downtime(r.Outage)
	r.Outage = 0
	switch {
	case graceful && down > 0:
		cost := min(down, outageCost)
		r.charge(cost, flapping)
		r.Excused = down + cost - min(down, restartCost)
	case graceful:
	case restarted, down > 0:
		r.charge(outageCost, flapping)
	}
}

// charge adds trouble, which starts or extends a probation.
func (r *Record) charge(cost time.Duration, cause Cause) {
	r.Trouble = min(r.Trouble+cost, 2*troubleLimit)
	switch {
	case r.Probation == "" && r.Trouble > troubleLimit:
		r.beginProbation(cause)
	case r.Probation != "" && r.Healthy > 0:
		r.Probation, r.Term = cause, min(r.Term+relapseCost, longestProbation)
	}
	r.Healthy, r.Excused = 0, 0
}

func (r *Record) beginProbation(cause Cause) {
	r.Probation, r.Healthy = cause, 0
	r.Term = min(max(2*r.Term, firstProbation), longestProbation)
}

// heal records that the member has been healthy for d more. No probation lasts longer than limit, unless that is 0.
func (r *Record) heal(d, limit time.Duration) {
	r.Healthy += d
	r.Trouble, r.Excused = decay(r.Trouble, d, troubleHalfLife), decay(r.Excused, d, troubleHalfLife)
	if r.Healthy >= excuseAfter {
		r.Trouble, r.Excused = r.Trouble-r.Excused, 0
	}
	switch {
	case r.Probation == "":
		r.Term = decay(r.Term, d, probationHalfLife)
	case r.Healthy >= r.Term, limit > 0 && r.Healthy >= limit:
		r.Probation = ""
	}
	if r.Probation == "" && r.Trouble < time.Second && r.Term <= firstProbation/2 {
		*r = Record{Name: r.Name}
	}
}

func (r Record) clean() bool { return r == Record{Name: r.Name} }

func decay(value, elapsed, halfLife time.Duration) time.Duration {
	if value == 0 {
		return 0
	}
	return time.Duration(float64(value) * math.Exp2(-float64(elapsed)/float64(halfLife)))
}
