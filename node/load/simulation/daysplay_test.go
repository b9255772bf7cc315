package simulation

import (
	"bytes"
	"math"
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/node/load"
	"teahouse/node/load/measure"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/game"
)

const (
	gameName = "quiz"
	// moveCost is the seconds that a move takes on all nodes together.
	moveCost = 0.06
	// The players need between these numbers of nodes in a day's wave.
	trough, crest = 0.7, 5.5
)

// mode is a kind of table. Its rounds open with some seconds without a move.
type mode struct {
	name           string
	seats, opening int
	pace           float64 // moves per second
}

var modes = [...]mode{{name: "duel", seats: 2, pace: 0.4}, {name: "party", seats: 6, opening: 30, pace: 0.9}}

func queues() []state.Queue {
	q := state.Queue{Name: "open"}
	for _, m := range modes {
		q.Modes = append(q.Modes, state.Mode{Name: m.name, Game: gameName, Seats: m.seats})
	}
	return []state.Queue{q}
}

type table struct {
	id            game.TableID
	mode          int
	playsAt, ends int
}

type players struct {
	tables   []table
	wanting  [len(modes)]int // by mode: the tables that are seated, or whose players wait
	crowd    float64         // how many more nodes a crowd needs
	crowdEnd int
	breakEnd int // until then no table moves
}

func (w *world) startCrowd() {
	w.crowd, w.crowdEnd = 1+3*w.rng.Float64(), w.now+w.between(10*minute, 30*minute)
	w.figures.crowds++
}

func (w *world) startBreak() {
	w.breakEnd = w.now + w.between(15, 2*minute)
	w.figures.breaks++
}

// offered returns the load of the seated and the waiting players, if all played.
func (w *world) offered() (load float64) {
	for i, tables := range w.wanting {
		load += float64(tables) * modes[i].pace * moveCost
	}
	return load
}

func (w *world) seated() (n int) {
	for _, t := range w.tables {
		n += modes[t.mode].seats
	}
	return n
}

func (w *world) leaderOf(id game.GroupID) *machine {
	if g := w.groups[id]; g != nil {
		return w.servers[g.leader]
	}
	return nil
}

func (w *world) play() {
	if w.leader != nil {
		w.endRounds()
		w.arrive()
		w.pair()
	}
	w.move()
}

func (w *world) endRounds() {
	w.tables = slices.DeleteFunc(w.tables, func(t table) bool {
		if w.now < t.ends || w.leaderOf(t.id.Shard()) == nil {
			return false
		}
		w.must(w.state.Ending(t.id))
		w.wanting[t.mode]--
		return true
	})
}

// arrive queues as many players as the time of day and the crowd bring.
func (w *world) arrive() {
	nodes := trough + (crest-trough)*(1-math.Cos(2*math.Pi*float64(w.now)/float64(w.day)))/2
	if w.now < w.crowdEnd {
		nodes += w.crowd
	}
	for w.offered() < nodes*load.DefaultFull {
		i := w.rng.IntN(len(modes))
		w.wanting[i]++
		for range modes[i].seats {
			p := w.must(&coordpb.Command{Body: &coordpb.Command_Guest{Guest: &coordpb.Guest{Place: &coordpb.Place{Gateway: "gw", Session: 1}}}})
			join := &coordpb.Join{Player: uint64(p.Player), Epoch: p.Epoch, Number: 1, Queue: "open", Mode: modes[i].name}
			w.must(&coordpb.Command{Body: &coordpb.Command_Join{Join: join}})
		}
	}
}

// pair has the coordinator seat whom it admits, and the shards with a leader create the tables.
func (w *world) pair() {
	if due, _ := w.state.MatchDue(w.state.Now()); due {
		w.must(&coordpb.Command{Body: &coordpb.Command_Match{Match: &coordpb.Match{Seed: bytes.Repeat([]byte{1}, state.SeedLen)}}})
	}
	for _, id := range w.state.Outboxes() {
		if w.leaderOf(id) == nil {
			continue
		}
		for _, create := range w.state.Outbox(id) {
			w.must(&coordpb.Command{Body: &coordpb.Command_Created{Created: &coordpb.Created{Table: create.Table}}})
			i := slices.IndexFunc(modes[:], func(m mode) bool { return m.seats == len(create.Seats) })
			w.tables = append(w.tables, table{game.TableID(create.Table), i, w.now + modes[i].opening, w.now + w.between(4*minute, 12*minute)})
		}
	}
}

// work is what a second asks of a node.
type work struct {
	load float64
	uses []*linkpb.TableUse
}

// move plays a second at every table, and has each node measure that as package usage does.
func (w *world) move() {
	for _, m := range w.machines {
		m.load, m.seated, m.work = 0, 0, work{}
	}
	for _, t := range w.tables {
		leader := w.leaderOf(t.id.Shard())
		if leader == nil || w.now < max(t.playsAt, w.breakEnd) {
			continue
		}
		pace, moves := modes[t.mode].pace, 0.0
		if w.rng.Float64() < pace {
			moves = 1
			leader.work.uses = append(leader.work.uses, &linkpb.TableUse{Table: uint64(t.id), Moves: 1})
		}
		leader.seated += modes[t.mode].seats
		for _, replica := range w.groups[t.id.Shard()].members {
			m, cost := w.servers[replica.ID], w.costOn(replica.ID, leader.server)
			m.load += pace * cost
			m.work.load += moves * cost
		}
	}
	for _, m := range w.machines {
		if m.phase == running {
			w.meter(m)
		}
	}
}

func (w *world) costOn(replica, leader raftgroup.ServerID) float64 {
	switch {
	case w.scripted && replica == leader:
		return moveCost
	case w.scripted:
		return 0
	case replica == leader:
		return moveCost / 2
	}
	return moveCost / 4
}

func (w *world) meter(m *machine) {
	served := 1 / max(1, m.load) // players wait at a saturated node
	latest := m.work.load * served
	tables := latest
	r := &linkpb.Resource{Game: gameName, Name: "workers", Workers: 1, Tables: m.work.uses, Each: 1, Latest: &latest}
	if !w.scripted {
		r.Game, r.Name, r.Workers = "", "CPU", 0
		latest += 0.02 + w.catchUpLoad(m)
		tables = min(latest, 3*moveCost/2*float64(len(r.Tables)))
	}
	for _, use := range r.Tables {
		use.Busy, use.Moves = float32(tables/float64(len(r.Tables))), float32(served)
	}
	r.Busy = min(1, latest+(m.usage.Busy-latest)*math.Exp(-1/measure.Memory.Seconds()))
	m.usage = r
}

func (w *world) catchUpLoad(m *machine) float64 {
	for _, g := range w.groups {
		if g.behind[m.server] > 0 {
			return 0.3
		}
	}
	return 0
}
