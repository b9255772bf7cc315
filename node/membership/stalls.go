package membership

import (
	"context"
	"slices"
	"time"

	"teahouse/node/coordinator"
	"teahouse/node/runtime/duty"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

const (
	stallCheckEvery = 200 * time.Millisecond
	// stalledAfter is how many checks in a row must find a shard leaderless: 2 s, which is longer than an election. It counts checks instead
	// of time, so that a pause of this process does not make a shard look stalled.
	stalledAfter = 10
	// fenceWithin bounds one write to the database.
	fenceWithin = 5 * time.Second
)

// leaderless counts, by shard, the consecutive checks that have found no leader.
type leaderless map[game.GroupID]int

// check returns the updated counts of leaderless checks, and the stalled shards in order. A leaderless shard that the member list marks
// as stalled stays so, even though a new leader of the coordinator counts from 0.
func (before leaderless) check(v coordinator.View, leader func(game.GroupID) string) (now leaderless, stalled []uint32) {
	now = make(leaderless)
	for _, s := range v.Shards {
		id := uint32(s.ID)
		if leader(s.ID) != "" || slices.Contains(v.Members.GetOpening(), id) {
			continue
		}
		now[s.ID] = before[s.ID] + 1
		if now[s.ID] >= stalledAfter || slices.Contains(v.Members.GetStalled(), id) {
			stalled = append(stalled, id)
		}
	}
	return now, stalled
}

// declareStalls keeps the member list's stalled shards current while this node leads the coordinator.
func (p *planner) declareStalls(ctx context.Context) error {
	var counts leaderless
	step := func(ctx context.Context) error {
		v := p.coord.View()
		var stalled []uint32
		counts, stalled = counts.check(v, p.peers.Leader)
		if slices.Equal(stalled, v.Members.GetStalled()) {
			return nil
		}
		err := logged(ctx, func(done func(*linkpb.Response)) { p.coord.SetStalled(stalled, done) })
		if err == nil { // otherwise the next check repeats it
			p.log.Info("new tables avoid the shards without a leader", "shards", stalled)
		}
		return err
	}
	return duty.Poll{Every: stallCheckEvery, Leads: p.groups.ServesCoordinator, Step: step, Idle: func() { counts = nil }}.Run(ctx)
}

// fenceWithdrawn voids, in the database, the tables whose creation the coordinator has withdrawn from a stalled shard. The shard may
// recover while the coordinator is down, and would then play such a table without its players.
func (p *planner) fenceWithdrawn(ctx context.Context) error {
	fenced := make(map[uint64]bool)
	step := func(ctx context.Context) error {
		var tables []*linkpb.CreateTable
		for _, shard := range p.coord.View().Members.GetStalled() {
			tables = append(tables, p.coord.Withdrawn(game.GroupID(shard))...)
		}
		if len(tables) == 0 {
			clear(fenced)
		}
		for _, t := range tables {
			if fenced[t.Table] {
				continue
			}
			within, cancel := context.WithTimeout(ctx, fenceWithin)
			err := p.fence(within, p.cluster, game.TableID(t.Table), t.GetTimers().GetCorrespondence())
			cancel()
			if err != nil {
				p.log.Debug("cannot fence a withdrawn table yet, will retry", "table", game.TableID(t.Table).String(), "error", err)
				break
			}
			fenced[t.Table] = true
		}
		return nil
	}
	return duty.Poll{Every: stallCheckEvery, Leads: p.groups.ServesCoordinator, Step: step, Idle: func() { clear(fenced) }}.Run(ctx)
}
