package state

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"maps"
	"slices"
	"unique"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
)

// A compact snapshot stores sleeping matches compressed, as they are in memory. The build that wrote it has already accepted them,
// and restores them without decoding. Any other build decodes them all, because it may not know a field or be able to continue a hand.

// SetBuild sets the function that identifies this executable. build returns "" if it cannot, and its first call may block.
// Call SetBuild before any other method.
func (st *State) SetBuild(build func() string) { st.build = build }

// CompactSnapshot is Snapshot in the compact format, which needs versions.Growth. Equal states may give different bytes.
func (st *State) CompactSnapshot(guard func(func())) io.WriterTo {
	w := st.Snapshot(guard)
	st.snapshot.compact = true
	return w
}

// identity returns the build and the Go games' versions, which decide how this process decodes a table; "" if the build is unknown.
// It reads only immutable fields.
func (st *State) identity() string {
	if st.build == nil {
		return ""
	}
	identity := st.build()
	if identity == "" {
		return ""
	}
	for _, name := range slices.Sorted(maps.Keys(st.games)) {
		if _, scripted := st.games[name].(*script.Game); !scripted { // a scripted table stores its own description of the game
			identity += fmt.Sprintf(" %q:%d", name, st.games[name].Version())
		}
	}
	return identity
}

func (s *sleeper) message(id game.TableID) *tablepb.Sleeper {
	f := s.facts.Value()
	m := &tablepb.Sleeper{
		Table: s.Compressed(), Id: uint64(id), Game: f.Game, GameVersion: f.Version, Scripted: f.Scripted, Paused: f.Paused,
		Players: make([]uint64, len(s.players)), Revision: s.revision, DueMs: s.due,
	}
	for seat, player := range s.players {
		m.Players[seat] = uint64(player)
	}
	return m
}

// restoreSleepers reads the sleeping matches of a compact snapshot. Its results are those of Restore.
func (st *State) restoreSleepers(in *bufio.Reader, head *tablepb.Shard, from table.Lineage) (unknown string, err error) {
	var data bytes.Buffer
	var m tablepb.Sleeper
	var encoded []byte
	for range head.GetSleepers() {
		if err := readDelimited(in, &data); err != nil {
			return "", err
		}
		if err := proto.Unmarshal(data.Bytes(), &m); err != nil {
			return "", err
		}
		if from == table.SameBuild {
			st.insertSleeper(&m)
			continue
		}
		if what := versions.Unknown(&m); what != "" {
			return what, nil
		}
		if encoded, err = table.SleeperOf(m.GetTable()).Decompress(encoded); err != nil {
			return "", err
		}
		if unknown, err = st.restoreTable(encoded, from); unknown != "" || err != nil {
			return unknown, err
		}
	}
	return "", nil
}

// insertSleeper has the effect of insert and sleep. A match that sleeps is neither over nor quarantined.
func (st *State) insertSleeper(m *tablepb.Sleeper) {
	id := game.TableID(m.GetId())
	facts := Facts{Game: m.GetGame(), Version: m.GetGameVersion(), Match: true, Scripted: m.GetScripted(), Paused: m.GetPaused()}
	s := &sleeper{
		Sleeper: table.SleeperOf(m.GetTable()), facts: unique.Make(facts), players: make([]game.PlayerID, len(m.GetPlayers())),
		revision: m.GetRevision(), due: m.GetDueMs(),
	}
	for seat, player := range m.GetPlayers() {
		s.players[seat] = game.PlayerID(player)
	}
	st.sleepers[id] = s
	st.countSleeper(s, 1)
	st.came = append(st.came, id)
	if !st.transfers.Frozen(id) {
		st.turns.setDue(id, s.due)
	}
}
