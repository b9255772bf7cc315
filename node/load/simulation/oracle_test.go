package simulation

import (
	"math"

	"teahouse/node/load"
	"teahouse/node/load/size"
)

// patience is for how long a party may wait while the oracle has room, before it counts as having waited.
const patience = 5

type figures struct {
	wanted, mostWanted, changes, longestStop int

	nodeSeconds, oracleSeconds                       float64
	seatedSeconds, waitingSeconds, overloadedSeconds float64 // of players
	wrongedSeconds                                   float64 // the part of waitingSeconds in which the oracle had room
	players, wronged                                 int     // those who got a table, and those of them who lost their patience

	fellAt int    // when the count last fell; 0 = it has risen since
	losses [2]int // when the last two nodes were taken that the cluster wanted, the latest first
}

func (f *figures) noteSeated(p party) {
	f.players += modes[p.mode].seats
	if p.wronged > patience {
		f.wronged += modes[p.mode].seats
	}
}

// noteLoss records that the cluster lacks a node at a time.
func (f *figures) noteLoss(at int) { f.losses = [2]int{max(at, f.losses[0]), min(at, f.losses[0])} }

// cost is the true load on each resource.
type cost [resources]float64

func (c cost) highest() float64 { return max(c[cpu], c[workers]) }

func (w *world) plus(c cost, m mode, move float64) cost {
	c[w.moves()] += m.pace * move
	c[cpu] += m.signals * signalCost
	return c
}

// seatedCost returns what the matches and the tables cost while all their players play.
func (w *world) seatedCost() (c cost) {
	c[w.moves()] = w.during(w.matches)
	for _, t := range w.tables {
		m := modes[t.mode]
		if w.deserted(t) {
			m = mode{pace: math.Ceil(m.pace) * autoPace}
		}
		c = w.plus(c, m, t.cost)
	}
	return c
}

// measure adds a second to the figures. The oracle seats the line on the nodes that the cluster has. For its own node-hours, it starts
// and stops nodes at once, and keeps one spare.
func (w *world) measure() {
	f := &w.figures
	// One spare covers one loss. After a second, play is slow until their replacements have started.
	afterLosses := f.losses[1] != 0 && w.now-f.losses[1] < 2*maxBoot+2*minute
	serving := 0.0
	for _, m := range w.machines {
		if m.phase != gone {
			f.nodeSeconds++
		}
		if m.phase != running {
			continue
		}
		serving++
		f.seatedSeconds += float64(m.seated)
		if max(m.work[cpu].mean, m.work[workers].mean) > 1 && !afterLosses && w.now >= w.outage.end {
			f.overloadedSeconds += float64(m.seated)
		}
	}

	all := w.seatedCost()
	all[cpu] += serving * idleCPU
	for i, p := range w.line {
		seats := float64(modes[p.mode].seats)
		all = w.plus(all, modes[p.mode], w.cost)
		f.waitingSeconds += seats
		if all.highest() <= serving*load.DefaultFull {
			f.wrongedSeconds += seats
			w.line[i].wronged++
		}
	}
	needed := max(all.highest(), w.stored) / load.DefaultFull
	f.oracleSeconds += max(size.Minimum, math.Ceil(needed)+1)
	w.watchCount(needed, int(serving), afterLosses || w.now < w.outage.end+minute)
}

// watchCount checks each change of the number of nodes wanted. After a fall, it may rise only to what the players need, give or take
// a tenth, with the spare and the nodes that do not run.
func (w *world) watchCount(needed float64, serving int, disturbed bool) {
	f, wanted := &w.figures, int(w.state.NodesWanted().GetCount())
	justified := int(math.Ceil(1.1*needed)) + 1 + max(0, f.wanted-serving)
	switch {
	case wanted == f.wanted:
		return
	case wanted < f.wanted:
		f.fellAt = w.now
		if left := w.sound(wanted); left < size.Minimum || float64(left) < w.stored {
			w.errorf("the count falls to %d, which leaves %d nodes for matches that fill %.1f", wanted, left, w.stored)
		}
	case f.fellAt != 0 && wanted > justified && !disturbed:
		w.errorf("the count oscillates: it fell %d s ago and rises to %d, but the players need %.2f nodes, and %d run",
			w.now-f.fellAt, wanted, needed, serving)
		fallthrough
	default:
		f.fellAt = 0
	}
	f.wanted, f.mostWanted = wanted, max(f.mostWanted, wanted)
	f.changes++
}
