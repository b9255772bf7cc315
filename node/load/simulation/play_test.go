package simulation

import (
	"bytes"
	"fmt"
	"math"
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/node/load"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
)

const (
	gameName = "quiz"
	// moveCost is the seconds that a move of the first version takes on all nodes together, and signalCost those of a signal.
	moveCost, signalCost = 0.06, 0.003
	// autoPace is the moves per second of auto-play.
	autoPace = 2
	// desertion is the part of the tables whose players leave in the middle of the round.
	desertion = 0.05
	// The players need between these numbers of nodes in a day's wave.
	trough, crest = 0.7, 5.5
)

// mode is a kind of table. Its rounds open with some seconds without a move.
type mode struct {
	name           string
	seats, opening int
	pace, signals  float64 // per second
}

var modes = [...]mode{{name: "duel", seats: 2, pace: 0.4}, {name: "party", seats: 6, opening: 30, pace: 0.9}, {name: "sketch", seats: 4, signals: 10}}

// weight is the load of a table at the first version.
func (m mode) weight() float64 { return m.pace*moveCost + m.signals*signalCost }

type table struct {
	id               game.TableID
	mode             int
	cost             float64 // of a move in its version
	playsAt, leftAt  int     // leftAt is when its players leave for good
	seconds, exposed float64 // what remains of the round at the players' pace; how likely an outage is to spare it
}

// party is the players of one table while they wait.
type party struct {
	mode    int
	wronged int // for how long the oracle has had room for them
}

// period is an event that lasts until a time, with its size.
type period struct {
	size float64
	end  int
}

type players struct {
	tables []table
	line   []party // oldest first

	version, renames int
	cost             float64 // of a move in that version
	renaming         bool    // the operator renames the queue as soon as nobody waits in it

	crowd, matches period  // in nodes
	outage         period  // the part of the tables whose players are cut off
	breakEnd       int     // until then no table moves
	stored         float64 // how many nodes' shards the correspondence matches fill
}

func (w *world) during(p period) float64 {
	if w.now >= p.end {
		return 0
	}
	return p.size
}

func (w *world) queue() string { return fmt.Sprint("open-", w.renames) }

func (w *world) settings() *coordpb.Settings {
	q := state.Queue{Name: w.queue()}
	for _, m := range modes {
		q.Modes = append(q.Modes, state.Mode{Name: m.name, Game: gameName, Seats: m.seats})
	}
	return state.Settings{Queues: []state.Queue{q}, Limits: state.Limits{Idle: 100}}.WithDefaults().Message(versions.Levels().Max)
}

func (w *world) deserted(t table) bool { return w.now >= t.leftAt }

// away reports whether auto-play runs a table.
func (w *world) away(t table) bool { return w.deserted(t) || t.exposed < w.during(w.outage) }

func (w *world) leaderOf(id game.GroupID) *machine {
	if g := w.groups[id]; g != nil {
		return w.servers[g.leader]
	}
	return nil
}

func (w *world) play() {
	if w.leader != nil {
		w.rename()
		w.endRounds()
		w.arrive()
		w.pair()
	}
	w.move()
}

func (w *world) rename() {
	if w.renaming && len(w.line) == 0 {
		w.renaming = false
		w.renames++
		w.must(&coordpb.Command{Body: &coordpb.Command_Queues{Queues: &coordpb.Queues{Queues: w.settings().Queues}}})
	}
}

func (w *world) endRounds() {
	w.tables = slices.DeleteFunc(w.tables, func(t table) bool {
		if t.seconds > 0 || w.leaderOf(t.id.Shard()) == nil {
			return false
		}
		w.must(w.state.Ending(t.id))
		return true
	})
}

// arrive queues as many players as the time of day and the crowd bring. Nobody arrives during an outage.
func (w *world) arrive() {
	if w.now < w.outage.end {
		return
	}
	nodes := trough + (crest-trough)*(1-math.Cos(2*math.Pi*float64(w.now)/float64(w.day)))/2 + w.during(w.crowd)
	room := nodes * load.DefaultFull
	for _, t := range w.tables {
		if !w.deserted(t) {
			room -= modes[t.mode].weight()
		}
	}
	for _, p := range w.line {
		room -= modes[p.mode].weight()
	}
	for room > 0 {
		i := w.rng.IntN(len(modes))
		room -= modes[i].weight()
		w.line = append(w.line, party{mode: i})
		for range modes[i].seats {
			p := w.must(&coordpb.Command{Body: &coordpb.Command_Guest{Guest: &coordpb.Guest{Place: &coordpb.Place{Gateway: "gw", Session: 1}}}})
			join := &coordpb.Join{Player: uint64(p.Player), Epoch: p.Epoch, Number: 1, Queue: w.queue(), Mode: modes[i].name}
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
			w.seat(game.TableID(create.Table), slices.IndexFunc(modes[:], func(m mode) bool { return m.seats == len(create.Seats) }))
		}
	}
}

func (w *world) seat(id game.TableID, mode int) {
	first := slices.IndexFunc(w.line, func(p party) bool { return p.mode == mode })
	w.figures.noteSeated(w.line[first])
	w.line = slices.Delete(w.line, first, first+1)
	length := w.between(4*minute, 12*minute)
	t := table{id, mode, w.cost, w.now + modes[mode].opening, math.MaxInt, float64(length), w.rng.Float64()}
	if w.rng.Float64() < desertion {
		t.leftAt = w.now + w.rng.IntN(length)
	}
	w.tables = append(w.tables, t)
}
