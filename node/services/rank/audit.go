package rank

import (
	"context"
	"maps"
	"math"
	"slices"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

const (
	// auditEvery is the number of looks (calls of Keeper.look) between two audit steps while no difference is suspected.
	auditEvery = 3
	// auditFor is how long the audit runs in each look while a difference is suspected.
	auditFor = 250 * time.Millisecond
	// maxRecent is how many recently written players the audit revisits. A database failover loses their rows first.
	maxRecent = 3000
	// memberBatch is how many players one step takes from the boards. Each player has entries on many of them.
	memberBatch = 500
)

// audit is the progress of the comparison. In the zero value neither side is verified, which is how a new leader must start.
type audit struct {
	looks            int
	database, boards scan
	player           game.PlayerID   // the database scan continues after this player
	cursor           string          // where the scan of the boards continues
	recent           []game.PlayerID // players that were written recently, oldest first
	revisited        int             // index into recent
}

// scan tracks the repeated passes over one side of the comparison: the database or the boards.
type scan struct {
	clean   bool // a full pass has found no difference, and neither has any step since
	tainted bool // a difference was found during the current pass
}

func (s *scan) endPass() { *s = scan{clean: !s.tainted} }

func (a *audit) clean() bool { return a.database.clean && a.boards.clean }

func (a *audit) remember(players []game.PlayerID) {
	a.recent = append(a.recent, players...)
	a.recent = a.recent[max(0, len(a.recent)-maxRecent):]
}

// verify does this look's share of the audit. Both scans advance every few looks. A scan that is not clean also advances for
// auditFor, without the other one: the boards have many entries per player, so their scan is much the longer.
func (k *Keeper) verify(ctx context.Context, term uint64) error {
	a := &k.audit
	a.looks++
	routine := a.looks%auditEvery == 0
	for until := time.Now().Add(auditFor); routine || !a.clean(); routine = false {
		if routine || !a.database.clean {
			if err := k.scanDatabase(ctx, term); err != nil {
				return err
			}
		}
		if routine || !a.boards.clean {
			if err := k.scanBoards(ctx, term); err != nil {
				return err
			}
		}
		if time.Now().After(until) {
			break
		}
	}
	return nil
}

// scanDatabase compares a batch from the database and a batch of recent players with their entries, and repairs what differs.
func (k *Keeper) scanDatabase(ctx context.Context, term uint64) error {
	ctx, cancel := context.WithTimeout(ctx, 2*batchTimeout)
	defer cancel()
	a, kept := &k.audit, k.kept().periods(k.now(), maxSeasons)
	ranked, err := k.standings.Ranked(ctx, a.player, fillBatch)
	if err != nil {
		return err
	}
	if a.revisited >= len(a.recent) {
		a.revisited = 0
	}
	recent := a.recent[a.revisited:min(a.revisited+fillBatch, len(a.recent))]
	wrong, err := k.differing(ctx, slices.Compact(slices.Sorted(slices.Values(slices.Concat(ranked, recent)))), kept)
	if err != nil {
		return err
	}
	if err := k.repair(ctx, term, wrong, kept); err != nil {
		return err
	}
	a.revisited += len(recent)
	if len(ranked) == fillBatch {
		a.player = ranked[len(ranked)-1]
		return nil
	}
	a.player = 0
	a.database.endPass()
	return nil
}

// scanBoards takes a batch of players from the boards, and removes those that have no standing in the database.
func (k *Keeper) scanBoards(ctx context.Context, term uint64) error {
	ctx, cancel := context.WithTimeout(ctx, 2*batchTimeout)
	defer cancel()
	members, cursor, err := k.boards.Members(ctx, k.audit.cursor, memberBatch)
	if err != nil {
		return err
	}
	if len(members) > 0 {
		standings, err := k.standings.Standings(ctx, members, math.MaxInt32) // no days: it only matters which players exist
		if err != nil {
			return err
		}
		known := make(map[game.PlayerID]bool, len(standings))
		for _, s := range standings {
			known[s.Player] = true
		}
		unknown := slices.DeleteFunc(members, func(p game.PlayerID) bool { return known[p] })
		if err := k.repair(ctx, term, unknown, k.kept().periods(k.now(), maxSeasons)); err != nil {
			return err
		}
	}
	k.audit.cursor = cursor
	if cursor == "" {
		k.audit.boards.endPass()
	}
	return nil
}

// differing returns the players whose entries are not what the database says.
func (k *Keeper) differing(ctx context.Context, players []game.PlayerID, kept []season) ([]game.PlayerID, error) {
	if len(players) == 0 {
		return nil, nil
	}
	standings, err := k.standings.Standings(ctx, players, firstDay(kept))
	if err != nil {
		return nil, err
	}
	found, err := k.boards.Entries(ctx, players)
	if err != nil {
		return nil, err
	}
	type entry struct {
		board  string
		player game.PlayerID
		value  int64
	}
	want := make(map[entry]bool)
	for _, s := range standings {
		for _, u := range updates(s, kept) {
			want[entry{u.Board, u.Player, u.Value}] = true
		}
	}
	wrong := make(map[game.PlayerID]bool)
	for _, u := range found {
		e := entry{u.Board, u.Player, u.Value}
		if !want[e] && served(u.Board, kept) {
			wrong[u.Player] = true
		}
		delete(want, e)
	}
	for missing := range want {
		wrong[missing.player] = true
	}
	return slices.Sorted(maps.Keys(wrong)), nil
}

// served reports whether clients can ask for a board. An older one stays in Redis for up to a day.
func served(board string, kept []season) bool {
	is := func(what string) bool { return board == boardName(what, modeOf(board)) }
	return is(byRating) || is(byPoints) || slices.ContainsFunc(kept, func(s season) bool { return is(s.name) })
}

// repair replaces all entries of the players.
func (k *Keeper) repair(ctx context.Context, term uint64, players []game.PlayerID, kept []season) error {
	if len(players) == 0 {
		return nil
	}
	// Skip players whose standing has just changed: their entries are only late, and the next update writes them.
	pending, err := k.standings.Changed(ctx, 10*batch)
	if err != nil {
		return err
	}
	players = slices.DeleteFunc(players, func(p game.PlayerID) bool {
		return slices.ContainsFunc(pending, func(c store.Changed) bool { return c.Player == p })
	})
	if len(players) == 0 {
		return nil
	}
	if err := k.write(ctx, players, kept, mark{term, k.at.write + 1, true}, true); err != nil {
		return err
	}
	if !k.audit.database.tainted && !k.audit.boards.tainted {
		k.log.Info("leaderboards differ from the database; repairing them")
	}
	k.audit.database, k.audit.boards = scan{tainted: true}, scan{tainted: true}
	k.repaired.Add(uint64(len(players)))
	return nil
}
