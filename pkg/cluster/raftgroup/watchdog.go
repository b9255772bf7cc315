package raftgroup

import (
	"errors"
	"sort"
	"strings"
	"time"
)

// errStalledToo is a voter's reply when it is asked to take over from a stalled leader but is stalled itself.
var errStalledToo = errors.New("the log store of this voter is stalled as well")

// watchdog detects a stalled log store. A stall blocks raft's main loop while its other goroutines keep sending heartbeats
// (hashicorp/raft #503), so such a leader would neither commit nor be replaced. The watchdog tells the most advanced voter to
// campaign, and the groups that this host led send nothing to their followers until the stall ends.
//
// If the voters' stores are stalled too, as when all share one machine, the leader stays. Any other would wait for its own disk,
// and then for elections.
func (h *Host) watchdog() {
	last := time.Now()
	awake := last // when the process last resumed from a pause, during which no write could finish
	for hurry := false; ; {
		every := h.cfg.Timings.Stall * 2 / 5
		if hurry {
			every /= 2
		}
		select {
		case <-h.cfg.watchdogTick(every):
		case <-h.net.Done():
			return
		}
		now := time.Now()
		if now.Sub(last) > h.cfg.Timings.Stall {
			awake = now
		}
		last = now
		hurry = false
		for _, g := range h.all() {
			writing := min(g.log.StalledFor(), now.Sub(awake))
			stalled := writing > h.cfg.Timings.Stall
			hurry = hurry || writing > h.cfg.Timings.Stall/2
			switch {
			case stalled && !g.withheld.Load() && g.State().Leading && g.yielding.CompareAndSwap(false, true):
				if !h.net.Go(func() { defer g.yielding.Store(false); g.handOver() }) {
					return
				}
			case !stalled && g.withheld.Load():
				g.withheld.Store(false)
				g.notify() // wakes awaitPeer
			}
		}
	}
}

// handOver tells the voters to campaign, the most advanced first, until one has a newer term or the stall is
// over.
func (g *Group) handOver() {
	term := g.State().Term
	matched := g.matchedIn(term)
	var voters []ServerID
	for _, m := range g.members() {
		if m.Voter && m.ID != g.host.self && g.host.net.Peer(m.ID).Reachable() {
			voters = append(voters, m.ID)
		}
	}
	sort.Slice(voters, func(i, j int) bool {
		a, b := voters[i], voters[j]
		return matched[a].reach() > matched[b].reach() || matched[a].reach() == matched[b].reach() && a < b
	})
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
		g.withheld.Store(true) // until the watchdog finds that the stall is over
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
