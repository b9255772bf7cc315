package rank

import (
	"context"
	"maps"
	"slices"
	"strconv"
	"testing"
	"testing/synctest"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

func (m *memory) Entries(_ context.Context, players []game.PlayerID) (all []store.BoardUpdate, _ error) {
	for _, p := range players {
		if value, ok := m.points[p]; ok {
			all = append(all, store.BoardUpdate{Board: "points/", Player: p, Value: value})
		}
	}
	return all, nil
}

func (m *memory) Members(_ context.Context, cursor string, limit int) ([]game.PlayerID, string, error) {
	after, _ := strconv.ParseUint(cursor, 10, 64)
	all := slices.DeleteFunc(slices.Sorted(maps.Keys(m.points)), func(p game.PlayerID) bool { return uint64(p) <= after })
	if len(all) <= limit {
		return all, "", nil
	}
	return all[:limit], strconv.FormatUint(uint64(all[limit-1]), 10), nil
}

func TestConvergesWhateverTheMarkSays(t *testing.T) {
	const players = 10 * fillBatch
	for name, c := range map[string]struct {
		lose      func(*rig)
		newLeader bool
		looks     int
	}{
		"a board is evicted":                       {func(r *rig) { clear(r.boards.points) }, false, auditEvery},
		"one old entry is lost":                    {func(r *rig) { delete(r.boards.points, 555) }, false, auditEvery * (players/fillBatch + 1)},
		"one old player is lost":                   {func(r *rig) { delete(r.db.points, 555) }, false, auditEvery * (players/fillBatch + 1)},
		"the database loses its last hand":         {func(r *rig) { r.db.points[900]--; delete(r.db.points, players+1) }, false, auditEvery},
		"the database is emptied":                  {func(r *rig) { clear(r.db.points) }, false, auditEvery},
		"Redis goes back while the leader changes": {func(r *rig) { r.term++; r.boards.points[900]-- }, true, 1},
		"a restore begins with a lower term":       {func(r *rig) { r.term = 1; delete(r.db.points, 7) }, true, yieldFor + 1},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) { // time stands still, so the audit's time budget never runs out
				r := newRig(t)
				for p := range game.PlayerID(players) {
					r.db.change(p + 1)
				}
				clear(r.db.changed)
				k := r.keeper()
				r.db.change(900, players+1)
				r.looks(k, "before", 1)
				if c.lose(r); c.newLeader {
					k = r.keeper()
				}
				for range c.looks {
					if err := k.look(t.Context()); err != nil {
						t.Fatal(err)
					}
				}
				if !maps.Equal(r.boards.points, r.db.points) {
					t.Errorf("after %d looks the boards (%d players) differ from the database (%d)", c.looks, len(r.boards.points), len(r.db.points))
				}
			})
		})
	}
}

func TestAuditLeavesCorrectBoardsAlone(t *testing.T) {
	r := newRig(t)
	r.db.change(1, 2, 3)
	k := r.keeper()
	r.looks(k, "before", 1)
	writes := r.boards.writes
	for range 3 * auditEvery {
		r.looks(k, "idle", 1)
	}
	r.db.change(2) // settled between a look's write and its audit
	if err := k.scanDatabase(t.Context(), r.term); err != nil || r.boards.writes != writes || k.repaired.Load() != 0 {
		t.Errorf("%d writes, %d repairs, %v", r.boards.writes-writes, k.repaired.Load(), err)
	}
}

// manyBoards has each player on several boards, and counts the players that are looked up.
type manyBoards struct {
	*memory
	boards, lookups int
}

func (m *manyBoards) Entries(ctx context.Context, players []game.PlayerID) ([]store.BoardUpdate, error) {
	m.lookups += len(players)
	return m.memory.Entries(ctx, players)
}

func (m *manyBoards) Members(ctx context.Context, cursor string, limit int) ([]game.PlayerID, string, error) {
	players, next, err := m.memory.Members(ctx, cursor, limit)
	if next == "" && m.boards > 1 {
		m.boards--
		next = "0"
	}
	return players, next, err
}

func TestNewLeaderLooksUpEachPlayerOnce(t *testing.T) {
	const players = 10*fillBatch + 1
	synctest.Test(t, func(t *testing.T) { // time stands still, so one look completes the audit
		r := newRig(t)
		for p := range game.PlayerID(players) {
			r.db.change(p + 1)
		}
		r.looks(r.keeper(), "before", 1)
		boards := &manyBoards{memory: r.boards, boards: 20}
		k := r.keeper()
		k.boards = boards
		if err := k.look(t.Context()); err != nil || !k.audit.clean() || boards.boards != 1 || boards.lookups != players {
			t.Errorf("%d lookups for %d players, %d boards left: %v", boards.lookups, players, boards.boards-1, err)
		}
	})
}
