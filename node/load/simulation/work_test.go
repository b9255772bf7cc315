package simulation

import (
	"math"

	"teahouse/node/load/measure"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

// The resources of a node.
const (
	cpu = iota
	workers
	resources
)

// idleCPU is the load of a node without any work.
const idleCPU = 0.02

// work is what a second asks of one resource of a node.
type work struct {
	mean, drawn float64 // may exceed 1
	uses        []*linkpb.TableUse
}

// moves returns the resource that moves load.
func (w *world) moves() int {
	if w.scripted {
		return workers
	}
	return cpu
}

// move plays a second at every table and in the matches, and has each node measure that.
func (w *world) move() {
	for _, m := range w.machines {
		m.seated, m.work = 0, [resources]work{}
	}
	for i := range w.tables {
		w.playTable(&w.tables[i])
	}
	for _, s := range w.view.Shards {
		pace := w.during(w.matches) / float64(len(w.view.Shards)) / w.cost
		if w.leaderOf(s.ID) != nil {
			w.apply(game.MakeTableID(s.ID, 1), pace, w.cost, false) // no live table has so low a number
		}
	}
	for _, m := range w.machines {
		if m.phase == running {
			w.meter(m)
		}
	}
}

func (w *world) playTable(t *table) {
	leader, m := w.leaderOf(t.id.Shard()), modes[t.mode]
	switch {
	case leader == nil:
		return
	case w.away(*t) && m.pace > 0:
		t.seconds -= autoPace / m.pace
		w.apply(t.id, autoPace, t.cost, true)
		return
	}
	t.seconds--
	if w.away(*t) || w.now < max(t.playsAt, w.breakEnd) {
		return
	}
	leader.seated += m.seats
	w.apply(t.id, m.pace, t.cost, false)
	if m.signals > 0 {
		relay, cost := &leader.work[cpu], m.signals*signalCost
		relay.mean, relay.drawn = relay.mean+cost, relay.drawn+cost
		relay.uses = append(relay.uses, &linkpb.TableUse{Table: uint64(t.id), Busy: float32(cost), Signals: float32(m.signals)})
	}
}

// apply makes a second's moves at a table. A script loads only the leader's workers. A Go game loads the CPU of every replica, and
// that of the leader twice. The leader takes each replica to work as much as it does itself.
func (w *world) apply(id game.TableID, pace, cost float64, unattended bool) {
	if pace == 0 {
		return
	}
	g, moves := w.groups[id.Shard()], math.Floor(pace+w.rng.Float64())
	add := func(to *work, part float64) { to.mean, to.drawn = to.mean+part*pace*cost, to.drawn+part*moves*cost }
	own, seen := &w.servers[g.leader].work[w.moves()], 1.0
	if w.scripted {
		add(own, 1)
	} else {
		seen = 1.5
		add(own, 0.25)
		for _, replica := range g.members {
			add(&w.servers[replica.ID].work[cpu], 0.25)
		}
	}
	if moves > 0 {
		own.uses = append(own.uses, &linkpb.TableUse{Table: uint64(id), Busy: float32(seen * moves * cost), Moves: float32(moves), Unattended: unattended})
	}
}

// meter makes a node's report as package measure does.
func (w *world) meter(m *machine) {
	u := &linkpb.Usage{MatchMemory: make(map[uint32]float64)}
	for i, one := range m.work[:w.moves()+1] {
		served := 1 / max(1, one.mean) // players wait at a saturated node
		latest := one.drawn * served
		r := &linkpb.Resource{Game: gameName, Name: "workers", Workers: 1, Tables: one.uses, Latest: &latest}
		if i == cpu {
			r.Game, r.Name, r.Workers = "", "CPU", 0
			latest += idleCPU + w.catchUpLoad(m)
		}
		var tables float64
		for _, use := range r.Tables {
			tables += float64(use.Busy)
		}
		for _, use := range r.Tables {
			use.Busy *= float32(min(served, latest/tables))
			use.Moves *= float32(served)
		}
		m.busy[i] = min(1, latest+(m.busy[i]-latest)*math.Exp(-1/measure.Memory.Seconds()))
		r.Busy = m.busy[i]
		u.Resources = append(u.Resources, r)
	}
	for _, s := range w.view.Shards {
		if w.leaderOf(s.ID) == m {
			u.MatchMemory[uint32(s.ID)] = w.stored * ledShards / float64(len(w.view.Shards))
		}
	}
	m.usage = u
}

func (w *world) catchUpLoad(m *machine) float64 {
	for _, g := range w.groups {
		if len(g.behind) > 0 && g.behind[m.server] > 0 {
			return 0.3
		}
	}
	return 0
}
