package simulation

import (
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"testing"
	"time"

	"teahouse/node/coordinator"
	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/node/load"
	"teahouse/node/load/size"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/cluster/ring"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// The files days*_test.go simulate days of a cluster under an autoscaler, second by second. The coordinator's state, the planners of
// placement, headroom and this package, the rule for stopping and the steps of a Raft group's reconfiguration are the real ones.
// Players, load, elections and the copying of replicas and objects are modelled.

// Times are in seconds.
const minute, hour = 60, 3600

const (
	maxNodeHours  = 1.3   // relative to hindsight
	maxOverloaded = 0.005 // part of the seated players' time
)

// A scenario is a game, and the days for which it is played.
type scenario struct {
	seed      uint64
	days, day int // day is the length of one
	// scripted games load only the leader's workers. A Go game loads the CPU of every replica, and that of the leader twice.
	scripted bool
}

func TestDaysUnderAnAutoscaler(t *testing.T) {
	scenarios := []scenario{{seed: 1, days: 1, day: 4 * hour, scripted: true}, {seed: 2, days: 1, day: 4 * hour}}
	if os.Getenv("TEAHOUSE_SLOW") != "" {
		scenarios = append(scenarios, scenario{seed: 3, days: 2, day: 24 * hour, scripted: true}, scenario{seed: 4, days: 2, day: 24 * hour})
	}
	for _, s := range scenarios {
		t.Run(fmt.Sprint("seed=", s.seed), func(t *testing.T) {
			t.Parallel()
			simulate(t, s)
		})
	}
}

func simulate(t *testing.T, s scenario) {
	w := newWorld(t, s)
	for w.now < s.days*s.day {
		w.disturb()
		w.second()
		w.measure()
	}
	for range 20 * minute {
		w.second()
	}
	w.checkAtRest()

	f := w.figures
	nodeHours, overloaded := f.nodeSeconds/f.hindsightSeconds, f.overloadedSeconds/f.seatedSeconds
	t.Logf("%d h, scripted %t: %d crowds, %d breaks, %d stops (longest wait %d s), %d crashes; up to %d nodes wanted, %d changes; "+
		"%.1f node-hours, %.2f times hindsight; players overloaded for %.2f%% of their time, and waiting for %.1f%%",
		s.days*s.day/hour, s.scripted, f.crowds, f.breaks, f.stops, f.longestStop, f.crashes, f.mostWanted, f.changes,
		f.nodeSeconds/hour, nodeHours, 100*overloaded, 100*f.waitingSeconds/(f.waitingSeconds+f.seatedSeconds))
	if nodeHours > maxNodeHours {
		t.Errorf("the node-hours are %.2f times those of hindsight", nodeHours)
	}
	if nodeHours < 0.95 {
		t.Errorf("the cluster has had only %.2f of the nodes that it needed", nodeHours)
	}
	if overloaded > maxOverloaded {
		t.Errorf("seated players were on an overloaded node for %.2f%% of their time", 100*overloaded)
	}
}

type world struct {
	scenario
	t   *testing.T
	rng *rand.Rand
	now int

	state  *state.State
	view   coordinator.View
	leader *leader // of the coordinator; nil = none

	machines []*machine // including those that are gone
	servers  map[raftgroup.ServerID]*machine
	groups   map[game.GroupID]*group
	runs     uint64 // processes started so far
	players

	onRing       []ring.Member
	objectShares map[*machine]uint64 // for onRing

	figures figures
}

type figures struct {
	crowds, breaks, stops, crashes, longestStop int
	wanted, mostWanted, changes                 int

	nodeSeconds, hindsightSeconds                    float64
	seatedSeconds, waitingSeconds, overloadedSeconds float64

	fellAt     int     // when the count last fell; 0 = it has risen since
	neededThen float64 // the least that the players have needed since
	losses     [2]int  // when the last two nodes were taken that the cluster wanted, the latest first
}

func (w *world) second() {
	w.now++
	w.state.Apply(&coordpb.Batch{AdvanceMs: 1000})
	w.autoscale()
	w.runMachines()
	w.runGroups()
	w.repairObjects()
	w.play()
	w.lead()
}

// disturb starts the events of a day. Their rates are per day, so that a short day has them all.
func (w *world) disturb() {
	happens := func(perDay int) bool { return w.rng.IntN(w.day) < perDay }
	if happens(3) {
		w.startCrowd()
	}
	if happens(12) {
		w.startBreak()
	}
	if happens(6 + w.day/hour) {
		for range w.between(1, 3) {
			if w.stopAny() {
				w.noteLoss()
			}
		}
	}
	if happens(4 + w.day/hour/2) {
		w.crashAny()
		w.noteLoss()
	}
}

func (w *world) noteLoss() { w.figures.losses = [2]int{w.now, w.figures.losses[0]} }

// measure adds a second to the figures. Hindsight starts and stops nodes at once, and knows what the players cost.
func (w *world) measure() {
	f := &w.figures
	needed := w.offered() / load.DefaultFull
	f.hindsightSeconds += max(size.Minimum, math.Ceil(needed)+1)
	// One spare covers one loss. After a second, play is slow until their replacements have started.
	excused := f.losses[1] != 0 && w.now-f.losses[1] < 2*maxBoot+2*minute
	for _, m := range w.machines {
		if m.phase != gone {
			f.nodeSeconds++
		}
		if m.phase == running && m.load > 1 && !excused {
			f.overloadedSeconds += float64(m.seated)
		}
	}
	f.seatedSeconds += float64(w.seated())
	f.waitingSeconds += float64(w.state.Counts().Waiting)

	wanted := int(w.state.NodesWanted().GetCount())
	f.neededThen = min(f.neededThen, needed)
	switch {
	case wanted == f.wanted:
		return
	case wanted < f.wanted:
		f.fellAt, f.neededThen = w.now, needed
	case f.fellAt != 0 && needed < 1.05*f.neededThen:
		w.errorf("the count oscillates: it fell %d s ago and rises to %d, but the players need %.2f nodes, and have needed %.2f",
			w.now-f.fellAt, wanted, needed, f.neededThen)
		fallthrough
	default:
		f.fellAt = 0
	}
	f.wanted, f.mostWanted = wanted, max(f.mostWanted, wanted)
	f.changes++
}

func (w *world) checkAtRest() {
	if !w.replicated() {
		w.errorf("at rest, a group or an object lacks a copy")
	}
	for _, m := range w.view.Members.Members {
		if !w.up(raftgroup.ServerID(m.Server)) {
			w.errorf("%s is gone, but still a member", m.Name)
		}
	}
}

func (w *world) errorf(format string, args ...any) {
	w.t.Helper()
	w.t.Errorf("after %v: %s", time.Duration(w.now)*time.Second, fmt.Sprintf(format, args...))
}

func (w *world) time() time.Time { return time.Unix(int64(1_000_000+w.now), 0) }

func (w *world) between(least, most int) int { return least + w.rng.IntN(most-least+1) }

// try applies a command to the coordinator's state.
func (w *world) try(c *coordpb.Command) state.Result {
	e := w.state.Apply(&coordpb.Batch{Commands: []*coordpb.Command{c}})
	if e.Viewed {
		w.view = coordinator.ViewOf(w.state.View())
	}
	return e.Results[0]
}

// must is try for a command that the state has to accept.
func (w *world) must(c *coordpb.Command) state.Result {
	r := w.try(c)
	if r.Code != wirepb.Code_OK {
		w.t.Fatalf("after %d s: %v: %v", w.now, c, r.Code)
	}
	return r
}
