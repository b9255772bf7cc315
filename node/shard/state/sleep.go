package state

import (
	"cmp"
	"unique"

	"teahouse/node/table"
	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
)

// An idle correspondence match is kept compressed, as a table.Sleeper, and decoded on access. Replicas need not agree on
// which matches are decoded, and only a compact snapshot shows it.

// sleeperBytes estimates the memory that a sleeping match uses in addition to its compressed bytes, including index entries.
const sleeperBytes = 300

// sleeper is an encoded match. Snapshots share it, so it is never modified.
type sleeper struct {
	table.Sleeper
	facts    unique.Handle[Facts]
	players  []game.PlayerID
	revision uint64 // revision of the last clock orders that the match has applied
	due      uint64 // match time of its next deadline; 0 = none
}

// Facts are what the shard's indexes need of a table.
type Facts struct {
	Game    string
	Version uint32
	// QueueBuild is the script's build at an open table that a queue fills, and "" at any other table.
	QueueBuild string
	// Failure tells an operator how the game has failed at a stalled or paused match; "" = no failure is recorded.
	Failure string

	Match, Scripted, Over, Paused         bool
	Quarantined, Unplayable, Incompatible bool
	Stalled                               bool
	ChangesSeats                          bool
}

// FactsOf describes a decoded table.
func FactsOf(t *table.Table) Facts {
	return Facts{
		Game: t.Game().Name(), Version: t.GameVersion(), Match: t.Correspondence(), Scripted: t.Scripted(), Over: t.Over(), Paused: pausedInLog(t),
		Stalled:     t.Stalled(),
		Quarantined: t.Quarantined(), Unplayable: t.Unplayable(), Incompatible: t.Incompatible(), ChangesSeats: t.ChangesSeats(),
		QueueBuild: t.QueueBuild(), Failure: t.Failure(),
	}
}

// pausedInLog reports whether the Raft log has paused a match. Table.Paused may be out of date if this replica has quarantined the
// match.
func pausedInLog(t *table.Table) bool {
	if t.Stalled() {
		return t.Suspended()
	}
	return t.Paused()
}

// ScriptCheck returns a function that builds the check of whether a script can continue the match's current position. That function may
// run while the state changes, so decoding a sleeping match holds up no other table.
func (st *State) ScriptCheck(id game.TableID) func() script.Trial {
	if s := st.sleepers[id]; s != nil {
		return func() script.Trial { return s.Wake(st.games.find).ScriptCheck() }
	}
	trial := cmp.Or(st.tables[id], new(table.Table)).ScriptCheck()
	return func() script.Trial { return trial }
}

// Describe returns a table's facts and the players whose requests it answers, without decoding it. The caller must not modify the
// players.
func (st *State) Describe(id game.TableID) (f Facts, players []game.PlayerID, ok bool) {
	if t := st.tables[id]; t != nil {
		return FactsOf(t), t.Guests(), true
	}
	if s := st.sleepers[id]; s != nil {
		return s.facts.Value(), s.players, true
	}
	return f, nil, false
}

// Has reports whether there is such a table.
func (st *State) Has(id game.TableID) bool { return st.tables[id] != nil || st.sleepers[id] != nil }

// Table returns a table, or nil. It decodes a sleeping match. Only Apply may change the table. The pointer is valid until Rest, or
// for as long as table.Table.Watch lasts.
func (st *State) Table(id game.TableID) *table.Table {
	if t := st.tables[id]; t != nil {
		return t
	}
	return st.wake(id)
}

// Decoded is like Table, but returns nil for a sleeping match, which has no attached session, unsaved change or work for the leader.
func (st *State) Decoded(id game.TableID) *table.Table { return st.tables[id] }

// Outline is like Table, but does not wake a sleeping match. The result supports only the methods that call no game code.
func (st *State) Outline(id game.TableID) *table.Table {
	if s := st.sleepers[id]; s != nil {
		return s.Outline(st.games.find, st.orders)
	}
	return st.tables[id]
}

// MatchBytes estimates the memory of the correspondence matches on this replica.
func (st *State) MatchBytes() int64 { return st.matchBytes }

// Rest puts idle matches to sleep. It considers the named ones, and those accessed since the last call.
func (st *State) Rest(named ...game.TableID) {
	for _, id := range append(st.stirred, named...) {
		if t := st.tables[id]; t != nil && !t.Changed() { // a changed table is about to get a checksum (Check), which would wake it again
			st.sleep(t, true)
		}
	}
	st.stirred = st.stirred[:0]
}

// stir marks a match for the next Rest.
func (st *State) stir(id game.TableID) {
	if n := len(st.stirred); n == 0 || st.stirred[n-1] != id {
		st.stirred = append(st.stirred, id)
	}
}

// sleep replaces a match with its compressed form, unless table.Table.Sleep declines.
func (st *State) sleep(t *table.Table, verify bool) {
	var encoded table.Sleeper
	var ok bool
	if !t.Asleep() || !st.Inspect(t, func() { encoded, ok = t.Sleep(verify) }) {
		return
	}
	id := t.ID()
	if !ok {
		st.measure(t)
		return
	}
	st.forgetDecoded(id)
	due, _ := t.NextDeadline()
	s := &sleeper{Sleeper: encoded, facts: unique.Make(FactsOf(t)), players: t.Players(), revision: t.Revision(), due: due}
	st.sleepers[id] = s
	st.countSleeper(s, 1)
}

// wake decodes a sleeping match, or returns nil.
func (st *State) wake(id game.TableID) *table.Table {
	s := st.takeSleeper(id)
	if s == nil {
		return nil
	}
	t := s.Wake(st.games.find)
	if t.Recoverable() {
		st.kept[id] = &kept{table: s.Encoded(nil)}
	}
	if t.Quarantined() {
		st.came = append(st.came, id)
	}
	st.tables[id] = t
	st.count(t, 1)
	st.index(t)
	st.noteFault(t)
	return t
}

// takeSleeper removes an encoded match, or returns nil. Its deadline stays.
func (st *State) takeSleeper(id game.TableID) *sleeper {
	s := st.sleepers[id]
	if s != nil {
		delete(st.sleepers, id)
		st.countSleeper(s, -1)
	}
	return s
}

// countSleeper adds a sleeping match to matchBytes and revisions (sign 1), or removes it (sign -1). Sleepers add nothing to the load.
func (st *State) countSleeper(s *sleeper, sign int) {
	st.matchBytes += int64(sign * (sleeperBytes + s.Size()))
	st.revisions[s.revision] += sign
	if st.revisions[s.revision] == 0 {
		delete(st.revisions, s.revision)
	}
}

// measure updates the size of a decoded match.
func (st *State) measure(t *table.Table) {
	size := t.Size()
	st.matchBytes += int64(size - st.sizes[t.ID()])
	st.sizes[t.ID()] = size
}

// forgetDecoded drops the decoded form of a table, and its kept commands.
func (st *State) forgetDecoded(id game.TableID) {
	st.matchBytes -= int64(st.sizes[id])
	delete(st.sizes, id)
	delete(st.tables, id)
	delete(st.kept, id)
}
