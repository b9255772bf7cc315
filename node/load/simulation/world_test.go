package simulation

import (
	"cmp"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"testing"
	"time"

	"teahouse/node/coordinator"
	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/node/load"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/cluster/ring"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Times are in seconds.
const minute, hour = 60, 3600

const (
	maxNodeHours  = 1.2  // relative to the oracle's
	maxWronged    = 0.02 // part of the players who wait while the oracle has room
	maxOverloaded = 0.01 // part of the seated players' time; a surge of matches or a lost zone overloads the nodes until more have started
)

var (
	first = flag.Uint64("first", 3, "first seed")
	seeds = flag.Uint64("seeds", 0, "number of seeds; 0 = 2, or 4 with TEAHOUSE_SLOW")
	hours = flag.Int("hours", 0, "length of a day; 0 = 4, or 12 with TEAHOUSE_SLOW")
)

// A scenario is a cluster and the length of its day. Eight seeds in a row have every combination of the last three fields.
type scenario struct {
	seed uint64
	day  int

	scripted    bool // the game is a script, and not in Go
	statefulSet bool // the autoscaler keeps the first machines, even dead ones, instead of replacing any that is gone
	zoned       bool // the machines are in three zones
}

func TestDaysUnderAnAutoscaler(t *testing.T) {
	count, day := cmp.Or(*seeds, 2), cmp.Or(*hours, 4)
	if os.Getenv("TEAHOUSE_SLOW") != "" {
		count, day = cmp.Or(*seeds, 4), cmp.Or(*hours, 12)
	}
	for seed := *first; seed < *first+count; seed++ {
		t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) {
			t.Parallel()
			simulate(t, scenario{seed: seed, day: day * hour, scripted: seed&1 != 0, statefulSet: seed&2 != 0, zoned: (seed^seed>>2)&1 != 0})
		})
	}
}

func simulate(t *testing.T, s scenario) {
	w := newWorld(t, s)
	for w.now < s.day {
		w.disturb()
		w.second()
		w.measure()
	}
	f := w.figures
	for _, m := range w.machines {
		m.brokenUntil = 0
	}
	for rest := 0; rest < 30*minute && (rest < minute || !w.atRest()); rest++ {
		w.second()
	}
	if !w.atRest() {
		w.errorf("at rest, a group or an object lacks a copy, or a node that is gone is still a member")
	}

	nodeHours, wronged, overloaded := f.nodeSeconds/f.oracleSeconds, float64(f.wronged)/float64(f.players), f.overloadedSeconds/f.seatedSeconds
	all := f.waitingSeconds + f.seatedSeconds
	t.Logf("%+v: %v; the longest stop took %d s; up to %d nodes wanted, with %d changes", s, w.events, f.longestStop, f.mostWanted, f.changes)
	t.Logf("%.3f times the oracle's node-hours; %.2f%% of the players waited while it had room, for %.2f%% of all players' time; "+
		"%.2f%% of that time was spent waiting, and %.2f%% overloaded", nodeHours, 100*wronged, 100*f.wrongedSeconds/all, 100*f.waitingSeconds/all, 100*overloaded)
	if nodeHours > maxNodeHours || nodeHours < 0.9 {
		t.Errorf("the node-hours are %.2f times the oracle's", nodeHours)
	}
	if wronged >= maxWronged {
		t.Errorf("%.2f%% of the players have waited while the oracle had room", 100*wronged)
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

	fate    *rand.Rand     // draws the events, so that they do not depend on what the cluster does
	events  map[string]int // how often each has happened
	figures figures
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
	happens := func(event string, perDay int) bool {
		now := w.fate.IntN(w.day) < perDay
		if now {
			w.events[event]++
		}
		return now
	}
	draw := func(least, most float64) float64 { return least + (most-least)*w.fate.Float64() }
	until := func(least, most float64) int { return w.now + int(draw(least, most)) }
	if happens("crowd", 3) {
		w.crowd = period{draw(1, 4), until(10*minute, 30*minute)}
	}
	if happens("matches", 2) {
		w.matches = period{draw(0.5, 2.5) * load.DefaultFull, until(20*minute, hour)}
	}
	if happens("stored", 2) {
		w.stored = draw(0, 3)
	}
	if happens("break", 12) {
		w.breakEnd = until(15, 2*minute)
	}
	if happens("outage", 3) {
		w.outage = period{min(1, draw(0.3, 1.7)), until(10, 90)}
	}
	if happens("upgrade", 3) {
		w.upgrade(moveCost * draw(0.7, 1.4))
	}
	if happens("rename", 2) {
		w.renaming = true
	}
	if happens("stop", 6+w.day/hour) {
		w.reclaim(int(draw(1, 4)))
	}
	if happens("crash", 4+w.day/hour/2) {
		w.crashAny()
	}
	if w.zoned && happens("zone", 2) {
		w.failZone(fmt.Sprint(w.fate.IntN(zones)), until(minute, 15*minute))
	}
}

func (w *world) atRest() bool {
	isGone := func(m *linkpb.Member) bool { return !w.up(raftgroup.ServerID(m.Server)) }
	return w.replicated() && !slices.ContainsFunc(w.view.Members.Members, isGone)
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
