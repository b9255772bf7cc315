package rank

import (
	"context"
	"log/slog"
	"slices"
	"sync/atomic"
	"time"

	"teahouse/node/runtime/duty"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

const (
	// lookEvery is how often the leaderboards are updated.
	lookEvery = time.Second
	// batch is how many players one write has.
	batch = 500
	// fillBatch is the batch size for writing all periods, where each player may have a year of daily rows.
	fillBatch = 100
	// batchTimeout limits each call that a batch makes.
	batchTimeout = 5 * time.Second
	// yieldFor is how many looks the keeper waits when the boards' mark has a higher term than its own. A deposed leader steps down
	// well before that; one that still leads has found the mark of a cluster from before a restore.
	yieldFor = 5
)

// Keeper brings the boards up to date with the database, on one node at a time.
type Keeper struct {
	standings store.Standings
	boards    store.Boards
	leads     func() (term uint64, leading bool)
	kept      func() seasons
	now       func() time.Time
	log       *slog.Logger

	again    atomic.Bool // an operator has requested a rebuild
	written  atomic.Uint64
	repaired atomic.Uint64

	// owned by Run
	at, tried mark          // the marks of the last successful and the last attempted write; zero = unknown
	filled    game.PlayerID // the last player that a rebuild has written
	yielded   int           // consecutive updates (looks) that found the boards written in a higher term
	audit     audit
}

// Rebuild schedules a rebuild of all leaderboards.
func (k *Keeper) Rebuild() { k.again.Store(true) }

// Run updates the boards while this node leads, until ctx ends.
func (k *Keeper) Run(ctx context.Context) error {
	return duty.Poll{
		Job: duty.Leaderboards, Every: lookEvery, Step: k.look,
		Failed:    func(err error) { k.log.Warn("cannot update the leaderboards; retrying", "error", err) },
		Recovered: func(int) { k.log.Info("leaderboard updates have resumed") },
	}.Run(ctx)
}

// look is one update, run every lookEvery: it writes the changed standings. It rebuilds all leaderboards if their mark is not the
// one that the last write has left.
func (k *Keeper) look(ctx context.Context) error {
	term, leading := k.leads()
	if !leading {
		k.at, k.tried, k.yielded, k.audit = mark{}, mark{}, 0, audit{}
		return nil
	}
	text, err := within(ctx, k.boards.Mark)
	if err != nil {
		return err
	}
	found := parseMark(text)
	if found.term > term && k.yielded < yieldFor {
		k.yielded++
		return nil // another node leads, and this one is about to learn that
	}
	k.yielded = 0
	// A new leader keeps serving complete boards while it audits them.
	begins := k.at == mark{}
	expected := begins || found == k.at || found == k.tried
	if k.again.Load() || !expected || found.term > term || begins && !found.whole {
		if err := k.clear(ctx, term, found); err != nil {
			return err
		}
	} else {
		k.at = found
	}
	if !k.at.whole {
		if err := k.fill(ctx, term); err != nil {
			return err // the next look continues the rebuild
		}
	}
	if err := k.catchUp(ctx, term); err != nil {
		return err
	}
	return k.verify(ctx, term)
}

// catchUp writes the players whose standing has changed.
func (k *Keeper) catchUp(ctx context.Context, term uint64) error {
	for {
		changed, err := within(ctx, func(ctx context.Context) ([]store.Changed, error) { return k.standings.Changed(ctx, batch) })
		if err != nil || len(changed) == 0 {
			return err
		}
		players := make([]game.PlayerID, len(changed))
		for i, c := range changed {
			players[i] = c.Player
		}
		if err := k.write(ctx, players, k.kept().open(k.now()), mark{term, k.at.write + 1, true}, false); err != nil {
			return err
		}
		k.audit.remember(players)
		if _, err := within(ctx, func(ctx context.Context) (any, error) { return nil, k.standings.Shown(ctx, changed) }); err != nil || len(changed) < batch {
			return err
		}
	}
}

// clear starts a rebuild by emptying all leaderboards.
func (k *Keeper) clear(ctx context.Context, term uint64, found mark) error {
	k.log.Info("rebuilding all leaderboards", "found", found.String(), "expected", k.at.String())
	next := mark{term, max(found.write, k.at.write, k.tried.write) + 1, false}
	if _, err := within(ctx, func(ctx context.Context) (any, error) { return nil, k.boards.Clear(ctx, next.String()) }); err != nil {
		return err
	}
	k.again.Store(false)
	k.at, k.filled = next, 0
	return nil
}

// fill writes all players that the database knows. What changes meanwhile is on the list of changed players.
func (k *Keeper) fill(ctx context.Context, term uint64) error {
	for !k.at.whole {
		players, err := within(ctx, func(ctx context.Context) ([]game.PlayerID, error) {
			return k.standings.Ranked(ctx, k.filled, fillBatch)
		})
		if err != nil {
			return err
		}
		if err := k.write(ctx, players, k.kept().periods(k.now(), maxSeasons), mark{term, k.at.write + 1, len(players) < fillBatch}, false); err != nil {
			return err
		}
		if len(players) > 0 {
			k.filled = players[len(players)-1]
		}
	}
	k.log.Info("leaderboards rebuilt")
	return nil
}

// firstDay is the earliest day of the seasons.
func firstDay(in []season) int {
	since := in[0].from
	for _, p := range in {
		since = min(since, p.from)
	}
	return since
}

// write writes the players' standings to the leaderboards. With replace, it first removes the players from all of them.
func (k *Keeper) write(ctx context.Context, players []game.PlayerID, in []season, next mark, replace bool) error {
	standings, err := within(ctx, func(ctx context.Context) ([]store.Standing, error) {
		return k.standings.Standings(ctx, players, firstDay(in))
	})
	if err != nil {
		return err
	}
	var all []store.BoardUpdate
	for _, p := range players { // a player without a standing is a guest who has expired
		if replace || !slices.ContainsFunc(standings, func(s store.Standing) bool { return s.Player == p }) {
			all = append(all, store.BoardUpdate{Player: p, Gone: true})
		}
	}
	for _, s := range standings {
		all = append(all, updates(s, in)...)
	}
	k.tried = next
	_, err = within(ctx, func(ctx context.Context) (any, error) {
		return nil, k.boards.Write(ctx, k.at.String(), next.String(), all)
	})
	if err != nil {
		return err // the next look reads the mark to learn the outcome
	}
	k.at = next
	k.written.Add(uint64(len(standings)))
	return nil
}

func within[T any](ctx context.Context, f func(context.Context) (T, error)) (T, error) {
	ctx, cancel := context.WithTimeout(ctx, batchTimeout)
	defer cancel()
	return f(ctx)
}
