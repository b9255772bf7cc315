package measure

import (
	"time"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

const (
	// maxTables is how many tables a resource's report names. A busier node reports a sample.
	maxTables = 256
	// replicas is how often a cluster applies each move.
	replicas = 3
	// heavy is the load from which the CPU time around the rules counts as the tables' too. Below it, group commit makes each further
	// move far cheaper than the average one.
	heavy = 0.5
)

// tableWork is what a resource has done for one table that the node leads.
type tableWork struct {
	took           time.Duration
	moves, signals int
}

func (w work) book(name string, id game.TableID, add tableWork) {
	if w.tables[name] == nil {
		w.tables[name] = make(map[game.TableID]tableWork)
	}
	t := w.tables[name][id]
	w.tables[name][id] = tableWork{t.took + max(add.took, time.Nanosecond), t.moves + add.moves, t.signals + add.signals}
}

// step returns the work of one call or command.
func step(took time.Duration, move bool) tableWork {
	if move {
		return tableWork{took: took, moves: 1}
	}
	return tableWork{took: took}
}

// Played records that a table's leader has spent time in its rules or bots, and whether that has completed a move.
func (m *Meter) Played(id game.TableID, took time.Duration, move bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.work.book("", id, step(took, move))
}

// Unattended records that the server plays for at least half of a table's players.
func (m *Meter) Unattended(id game.TableID) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.work.unattended[id] = true
}

// Relayed records that a table's leader has spent time on one of its signals.
func (m *Meter) Relayed(id game.TableID, took time.Duration) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.work.book("", id, tableWork{took: took / replicas, signals: 1}) // unlike a move, a signal costs the other replicas nothing
}

// Called records a call of a scripted game for a table, without the wait for a worker.
func (m *Meter) Called(name string, id game.TableID, took time.Duration, move bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.work.book(name, id, step(took, move))
	m.work.book("", id, step(took, false))
}

// led returns the time that a resource has spent on the node's tables.
func (w work) led(name string) (all time.Duration) {
	for _, t := range w.tables[name] {
		all += t.took
	}
	return all
}

// tablesPart returns which part of the shared resources' load the node's tables have caused. average is that load over the last
// seconds. The rules' time is all that can be measured by table, so it bounds the result: logins or a catch-up make no table dear.
func (p period) tablesPart(load, average, cores float64) float64 {
	if p.used == 0 {
		return 0
	}
	rules := replicas * p.share(p.led("")) * p.used / (p.used + p.waited)
	if average < heavy {
		return min(load, rules/cores)
	}
	return load * min(1, rules/(rulesShare*p.used))
}

// addTables divides a load among the tables, by their time.
func (p period) addTables(r *linkpb.Resource, load float64) {
	tables, all := p.tables[r.Game], p.led(r.Game)
	r.Each = max(1, float64(len(tables))/maxTables)
	for id, t := range tables { // in a random order
		if len(r.Tables) == maxTables {
			break
		}
		r.Tables = append(r.Tables, &linkpb.TableUse{
			Table: uint64(id), Busy: float32(load * float64(t.took) / float64(all)), Unattended: p.unattended[id],
			Moves: float32(float64(t.moves) / p.length.Seconds()), Signals: float32(float64(t.signals) / p.length.Seconds()),
		})
	}
}
