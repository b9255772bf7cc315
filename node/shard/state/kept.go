package state

import (
	"bytes"
	"errors"
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
)

// A replica that quarantines a Go game's table loses the open hand. For a correspondence match that may be weeks of play, so the
// replica keeps each decoded match as it was when it last agreed with the leader, and all later commands. Once the match has
// stalled, snapshots store these too, and the next process replays them. The same goes for a live table whose game version this
// build lacks, so that the hand survives a rollback that is undone.

// maxKept limits the bytes of one table's kept commands. Beyond it the replica loses the open hand.
const maxKept = 4 << 20

// kept is a table's last agreed state and the commands since then (see tablepb.Kept). Snapshots share both, so commands is append-only.
type kept struct {
	table    []byte
	commands []*tablepb.Applied
	bytes    int
}

// recoverable reports whether a table's commands are to be kept.
func (st *State) recoverable(t *table.Table) bool {
	if t.Recoverable() || !t.Unplayable() {
		return t.Recoverable()
	}
	g := st.games[t.Game().Name()]
	return g == nil || g.Version() < t.GameVersion()
}

// Keeps reports whether a table is quarantined and this replica has kept its commands, so that another build can recover it.
func (st *State) Keeps(id game.TableID) bool {
	t := st.tables[id]
	return t != nil && t.Quarantined() && st.recoverable(t) && st.kept[id] != nil
}

// keepCreation starts recording the commands of a new table, if it is recoverable.
func (st *State) keepCreation(t *table.Table, c *tablepb.Create, nowMS uint64) {
	if st.recoverable(t) {
		st.kept[t.ID()] = new(kept)
		st.keepCommand(t, table.Entry{NowMS: nowMS, Command: &tablepb.Command{Body: &tablepb.Command_Create{Create: c}}}, 0)
	}
}

// keepCommand records a command that was applied to a recoverable table. executable identifies the leader that proposed it.
func (st *State) keepCommand(t *table.Table, e table.Entry, executable uint64) {
	if !st.recoverable(t) {
		return
	}
	id, check := t.ID(), e.Command.GetCheck()
	var agreed []byte
	if check != nil && !t.Quarantined() && !t.Changed() && t.Inspect(func() { agreed = t.Encode() }) {
		st.kept[id] = &kept{table: agreed}
		return
	}
	k := st.kept[id]
	if k == nil {
		return
	}
	c := e.Command
	if len(check.GetState()) > 0 && k.bytes > maxKept/4 { // drop the Check's state to leave room for moves
		c = proto.CloneOf(c)
		c.GetCheck().State = nil
	}
	raw, err := proto.Marshal(c)
	k.bytes += len(raw)
	if err != nil || k.bytes > maxKept {
		delete(st.kept, id)
		return
	}
	k.commands = append(k.commands, &tablepb.Applied{NowMs: e.NowMS, Term: e.Term, Others: uint32(e.Others), Command: raw, Executable: executable})
}

// keptMessage returns a quarantined table's last agreed state and later commands, for a snapshot. It is nil unless Keeps is true.
func (st *State) keptMessage(t *table.Table) *tablepb.Kept {
	if !st.Keeps(t.ID()) {
		return nil
	}
	k := st.kept[t.ID()]
	return &tablepb.Kept{Table: k.table, Commands: slices.Clip(k.commands)}
}

// fromSnapshot restores a table from a snapshot, by replaying its kept commands if possible. It does not retain encoded, the
// marshalled table.
func (st *State) fromSnapshot(stored table.Stored, encoded []byte) (*table.Table, error) {
	m := stored.Head
	if m.GetKept() != nil {
		if t, err := st.replay(m.GetKept()); err == nil && uint64(t.ID()) == m.GetId() {
			return t, nil
		}
		delete(st.kept, game.TableID(m.GetId()))
	}
	t, err := stored.Table(st.games.find)
	if err == nil && st.recoverable(t) && m.GetQuarantine() == nil {
		st.kept[t.ID()] = &kept{table: bytes.Clone(encoded)}
	}
	return t, err
}

// replay rebuilds a table from its kept state and commands. If this build cannot play the table either, they stay kept. It assumes
// that the shard had room for each deal at a live table; otherwise the leader's next Check finds the difference.
func (st *State) replay(k *tablepb.Kept) (t *table.Table, err error) {
	if len(k.GetTable()) > 0 {
		var stored table.Stored
		if stored, err = table.ReadStored(k.GetTable()); err == nil {
			stored.From = st.anyLineage()
			t, err = st.fromSnapshot(stored, k.GetTable())
		}
	}
	for _, a := range k.GetCommands() {
		e := table.Entry{
			NowMS: a.GetNowMs(), Term: a.GetTerm(), Others: int(a.GetOthers()), Leader: st.lineage(a.GetExecutable()),
			Room: 1, Command: new(tablepb.Command), Raw: a.GetCommand(), Unheard: true,
		}
		if err = errors.Join(err, proto.Unmarshal(e.Raw, e.Command)); err != nil {
			return nil, err
		}
		if c := e.Command.GetCreate(); t != nil {
			t.Apply(e)
			st.keepCommand(t, e, a.GetExecutable())
		} else if t, err = newTable(st.games[c.GetSpec().GetGame()], c, e.NowMS); err == nil {
			st.keepCreation(t, c, e.NowMS)
		}
	}
	if t == nil && err == nil {
		err = errors.New("nothing was kept")
	}
	return t, err
}
