package raftgroup

import (
	"time"

	"teahouse/pkg/cluster/raftgroup/transport"
)

// timings returns the host's Timings, stretched for the round-trip time to this group's farthest voter and for Config.Slack.
func (g *Group) timings() Timings {
	t := g.host.cfg.Timings
	roundTrip, slack := time.Duration(g.roundTrip.Load()), time.Duration(g.slack.Load())
	if roundTrip == 0 && slack == 0 {
		return t
	}
	times := transport.Stretch(t.Heartbeat, roundTrip)
	t.Heartbeat, t.Election, t.Lease = times*t.Heartbeat+slack, times*t.Election+slack, times*t.Lease+slack
	t.Survey, t.Stagger = t.Survey+2*roundTrip, t.Stagger+4*roundTrip
	return t
}

// beat is how often a host sends beats and checks for silent peers.
func (t Timings) beat() time.Duration { return transport.BeatEvery(t.Heartbeat) }

// monitor checks the host's connections and log stores, and adapts its groups' timings, until the host closes.
func (h *Host) monitor() {
	every, adaptEvery := h.cfg.Timings.beat(), h.cfg.Timings.Heartbeat/2
	last := time.Now()
	resumed := last // when the process last resumed from a pause
	for {
		select {
		case <-h.cfg.monitorTick(every):
		case <-h.net.Done():
			return
		}
		now := time.Now()
		every = h.tick(now.Sub(last))
		if now.Sub(last) > h.cfg.Timings.Stall {
			resumed = now
		}
		adapts := !now.Truncate(adaptEvery).Equal(last.Truncate(adaptEvery)) // by the wall clock, because a starved process misses most ticks
		for _, g := range h.all() {
			if g.checkStall(now.Sub(resumed)) {
				every = min(every, h.cfg.Timings.beat()/2)
			}
			if adapts {
				g.adapt()
			}
		}
		last = now
	}
}

// tick advances the transport's clock, acts on the peers that have been silent for too long, and returns the time until the next tick.
func (h *Host) tick(passed time.Duration) (every time.Duration) {
	every = h.cfg.Timings.beat()
	h.net.Tick(passed, every)
	if h.detector.Tick() {
		return every / 4
	}
	return every
}

// adapt sets the group's timings from the round-trip times and Config.Slack, and starts the snapshots that are due. It also keeps the voters
// connected, so that round trips are measured and an election needs no handshake.
func (g *Group) adapt() {
	if g.tombstone.Load() != nil || g.halting.halted() {
		return
	}
	var farthest time.Duration
	voters := []string{string(g.host.self)}
	others, _ := g.otherVoters()
	for _, id := range others {
		voters = append(voters, string(id))
		if p := g.host.net.Peer(id); p.Keep() {
			farthest = max(farthest, p.RoundTrip())
		}
	}
	g.roundTrip.Store(int64(farthest))
	if g.host.cfg.Slack != nil {
		g.slack.Store(int64(g.host.cfg.Slack(voters...)))
	}
	g.replaceDamagedSnapshot()
	g.snapshotIfUrgent()
}

// otherVoters returns the voters other than this replica, and whether this replica is a voter.
func (g *Group) otherVoters() (others []ServerID, voting bool) {
	for _, m := range g.members() {
		switch {
		case !m.Voter:
		case m.ID == g.host.self:
			voting = true
		default:
			others = append(others, m.ID)
		}
	}
	return others, voting
}

// Steady reports whether this replica could keep the leadership: its connections to a quorum show no packet loss for about two
// seconds, and its snapshot is not known to be damaged. A replica that is not steady should not ask to lead.
func (g *Group) Steady() bool {
	if g.snapshots.problem() != nil {
		return false
	}
	others, voting := g.otherVoters()
	steady := 1
	for _, id := range others {
		if g.host.net.Peer(id).Steady() {
			steady++
		}
	}
	return voting && steady > (len(others)+1)/2
}
