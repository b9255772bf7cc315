package raftgroup

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"time"
)

// errStalledToo is a voter's reply when it is asked to take over from a stalled leader but is stalled itself.
var errStalledToo = errors.New("the log store of this voter is stalled as well")

// checkStall detects a stalled log store. A stall blocks raft's main loop while heartbeats and beats go on
// (hashicorp/raft #503), so such a leader would neither commit nor be replaced. It tells the most advanced voter to
// campaign, and sends nothing to its followers until the stall ends.
//
// If the voters' stores are stalled too, as when all share one machine, the leader stays. Any other would wait for its own disk,
// and then for elections.
//
// awake is the time since the process last resumed from a pause, during which no write could finish. The result is true if a write
// has taken half of Timings.Stall.
func (g *Group) checkStall(awake time.Duration) (soon bool) {
	writing := min(g.log.StalledFor(), awake)
	switch stalled := writing > g.host.cfg.Timings.Stall; {
	case stalled && !g.withheld.Load() && g.State().Leading && g.yielding.CompareAndSwap(false, true):
		g.host.net.Go(g.handOver)
	case !stalled && g.withheld.CompareAndSwap(true, false):
		g.changed.fire() // wakes awaitPeer
	}
	return writing > g.host.cfg.Timings.Stall/2
}

// handOver tells the voters to campaign, the most advanced first, until one has a newer term or the stall is
// over.
func (g *Group) handOver() {
	defer g.yielding.Store(false)
	term := g.State().Term
	voters, _ := g.otherVoters()
	voters = slices.DeleteFunc(voters, func(id ServerID) bool { return !g.host.net.Peer(id).Reachable() })
	slices.SortStableFunc(voters, func(a, b ServerID) int { return cmp.Compare(g.matchOf(b, term).reach(), g.matchOf(a, term).reach()) })
	stalled := 0
	for _, id := range voters {
		if g.log.StalledFor() <= g.host.cfg.Timings.Stall || g.newestTerm.Load() > term {
			return
		}
		err := g.host.net.Peer(id).Relieve(uint32(g.id), g.host.cfg.Timings.Stall, g.done)
		if err != nil && strings.Contains(err.Error(), errStalledToo.Error()) {
			stalled++
			continue
		}
		g.withheld.Store(true) // until checkStall finds that the stall is over
		g.host.cfg.Logger.Warn("log store is stalled; transferring leadership", "group", g.id, "voter", id, "error", err)
		select {
		case <-time.After(g.host.cfg.Timings.Stall):
		case <-g.done:
			return
		}
	}
	if stalled < len(voters) || stalled == 0 {
		g.withheld.Store(true)
		return
	}
	g.host.cfg.Logger.Warn("log store is stalled here and on every other candidate for leadership", "group", g.id)
}
