package engine

import (
	"slices"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Match is the id of the table's correspondence match; 0 at a live table, and before the first attach has been answered.
func (t *Table) Match() game.TableID { return t.match }

// matchChanged ends a table whose match has been restored at another one.
func (e *Engine) matchChanged(m *wirepb.MatchChanged) {
	if m.GetKind() != wirepb.MatchChanged_STARTED || m.GetId() == 0 || m.GetTable() == 0 {
		return
	}
	for _, t := range e.sorted() {
		if uint64(t.match) == m.GetId() && uint64(t.id) != m.GetTable() {
			t.lost()
		}
	}
}

// findMatch handles TABLE_UNAVAILABLE for a match's table: it attaches again unless the player's match list no longer has the table.
// A cluster restored from a backup has never had that table, and would answer TABLE_UNAVAILABLE forever.
func (t *Table) findMatch() {
	e, list := t.e, &wirepb.MatchListReply{}
	r := e.request("match.list", 0, nil, list, nil, true)
	r.done = func(err error) {
		if err == nil && !slices.ContainsFunc(list.GetMatches(), func(m *wirepb.Match) bool { return m.GetTable() == uint64(t.id) }) {
			t.lost()
			return
		}
		e.out.Timers = append(e.out.Timers, Timer{retryAttach, t.attach})
	}
	e.start(r)
}

func (t *Table) lost() {
	t.end(game.Errorf(wirepb.Code_TABLE_GONE, "match %v is no longer played at table %v: open it again", t.match, t.id))
}
