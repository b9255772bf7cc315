package rank

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// database is a fake store.Standings in which each change gives a player one point.
type database struct {
	points  map[game.PlayerID]int64
	changed map[game.PlayerID]int64
	fails   error
	during  func() // called by Standings, once
}

func (d *database) change(players ...game.PlayerID) {
	for _, p := range players {
		d.points[p]++
		d.changed[p] = d.points[p]
	}
}

func (d *database) Changed(_ context.Context, limit int) (all []store.Changed, err error) {
	for _, p := range slices.Sorted(maps.Keys(d.changed)) {
		if len(all) < limit {
			all = append(all, store.Changed{Player: p, Number: d.changed[p]})
		}
	}
	return all, d.fails
}

func (d *database) Shown(_ context.Context, all []store.Changed) error {
	for _, c := range all {
		if d.changed[c.Player] == c.Number {
			delete(d.changed, c.Player)
		}
	}
	return d.fails
}

func (d *database) Standings(_ context.Context, players []game.PlayerID, _ int) (all []store.Standing, err error) {
	for _, p := range players {
		if _, there := d.points[p]; !there {
			continue
		}
		all = append(all, store.Standing{Player: p, Gains: []store.Gain{{Score: d.points[p]}}})
	}
	if f := d.during; f != nil {
		d.during = nil
		f()
	}
	return all, d.fails
}

func (d *database) Ranked(_ context.Context, after game.PlayerID, limit int) (all []game.PlayerID, err error) {
	for _, p := range slices.Sorted(maps.Keys(d.points)) {
		if p > after && len(all) < limit {
			all = append(all, p)
		}
	}
	return all, d.fails
}

func (d *database) Names(_ context.Context, players []game.PlayerID) (map[game.PlayerID]string, error) {
	if d.fails != nil {
		return nil, d.fails
	}
	names := make(map[game.PlayerID]string)
	for _, p := range players {
		names[p] = fmt.Sprint("player ", p)
	}
	return names, nil
}

// memory is a store.Boards with one board.
type memory struct {
	mark   string
	points map[game.PlayerID]int64
	writes int
	clears int
	fails  error
	after  error        // the next write takes effect, but returns this error
	turn   atomic.Int64 // orders the test's writes before the keeper's next look, for the race detector
}

func (m *memory) Mark(context.Context) (string, error) {
	m.turn.Load()
	return m.mark, m.fails
}

func (m *memory) Write(_ context.Context, was, mark string, updates []store.BoardUpdate) error {
	if m.fails != nil {
		return m.fails
	}
	if was != m.mark {
		return store.ErrMark
	}
	m.mark = mark
	m.writes++
	for _, u := range updates {
		if m.points[u.Player] = u.Value; u.Gone {
			delete(m.points, u.Player)
		}
	}
	err := m.after
	m.after = nil
	return err
}

func (m *memory) Clear(_ context.Context, mark string) error {
	if m.fails == nil {
		m.mark, m.points = mark, make(map[game.PlayerID]int64)
		m.clears++
	}
	return m.fails
}

func (m *memory) Page(_ context.Context, _ string, player game.PlayerID, from, limit, around int64) (store.BoardPage, error) {
	return store.BoardPage{
		Places: []store.Place{{Number: from, Player: 1, Value: limit}, {Number: from + 1, Player: 2, Value: around}}, Players: 2,
		Own: store.Place{Number: 2, Player: player, Value: 5}, Boards: []string{"rating/", "rating/b", "points/a", "points/b"}, Mark: m.mark,
	}, m.fails
}

func (m *memory) Among(_ context.Context, _ string, players []game.PlayerID) (places []store.Place, err error) {
	for i, p := range players {
		places = append(places, store.Place{Number: int64(i + 1), Player: p})
	}
	return places, m.fails
}

type rig struct {
	*testing.T
	db     *database
	boards *memory
	term   uint64 // 0 = the keeper's node does not lead
}

func newRig(t *testing.T) *rig {
	return &rig{
		T: t, db: &database{points: make(map[game.PlayerID]int64), changed: make(map[game.PlayerID]int64)},
		boards: &memory{points: make(map[game.PlayerID]int64)}, term: 3,
	}
}

func (r *rig) keeper() *Keeper {
	return &Keeper{
		kept:      func() seasons { return seasons{} },
		standings: r.db, boards: r.boards, now: time.Now, log: slog.New(slog.DiscardHandler),
		leads: func() (uint64, bool) { return r.term, r.term > 0 },
	}
}

// looks runs one look, and checks that the boards match the database and have been rebuilt clears times in total.
func (r *rig) looks(k *Keeper, what string, clears int) {
	r.Helper()
	if err := k.look(r.Context()); err != nil {
		r.Errorf("%s: %v", what, err)
	}
	if !maps.Equal(r.boards.points, r.db.points) || len(r.db.changed) > 0 {
		r.Errorf("%s: the boards show %v, the database has %v and %d changes", what, r.boards.points, r.db.points, len(r.db.changed))
	}
	if r.boards.clears != clears {
		r.Errorf("%s: made anew %d times, want %d", what, r.boards.clears, clears)
	}
}

func TestKeeper(t *testing.T) {
	r := newRig(t)
	for p := range game.PlayerID(2*batch + 7) {
		r.db.change(p + 1)
	}
	clear(r.db.changed) // a database from before leaderboards were enabled
	k := r.keeper()
	r.looks(k, "the first look", 1)
	r.looks(k, "nothing new", 1)
	r.db.change(3, 5)
	r.looks(k, "two have played", 1)
	delete(r.db.points, 4)
	r.db.changed[4] = 0
	r.looks(k, "a guest was forgotten", 1)

	r.db.change(1, 2)
	r.db.during = func() { r.db.change(2) }
	if err := k.look(t.Context()); err != nil {
		t.Fatal(err)
	}
	r.looks(k, "who plays while he is written is written again", 1)

	old, oldMark := maps.Clone(r.boards.points), r.boards.mark
	r.db.change(9)
	r.looks(k, "one has played", 1)
	r.boards.points, r.boards.mark = old, oldMark
	r.looks(k, "the last write is lost", 2)
	r.boards.points, r.boards.mark = make(map[game.PlayerID]int64), ""
	r.looks(k, "all is lost", 3)
	k.Rebuild()
	r.looks(k, "an operator wants it", 4)
	r.looks(k, "once", 4)

	r.boards.after = errors.New("no answer")
	r.db.change(4)
	if err := k.look(t.Context()); err == nil {
		t.Error("a write without an answer succeeds")
	}
	r.looks(k, "a write that nobody has confirmed", 4)

	half := func() {
		t.Helper()
		r.boards.after = errors.New("no answer")
		k.Rebuild()
		if err := k.look(t.Context()); err == nil {
			t.Error("half of the boards are enough")
		}
	}
	half()
	writes := r.boards.writes
	r.looks(k, "it goes on where it was", 5)
	if n := r.boards.writes - writes; n != 2*batch/fillBatch+1 { // the batch with the unknown outcome, and the remaining ones
		t.Errorf("%d more writes", n)
	}
	half()
	r.looks(r.keeper(), "somebody else finds half of the boards", 7)
}

// A deposed leader does not overwrite what its successor has written.
func TestTwoKeepers(t *testing.T) {
	r := newRig(t)
	r.db.change(1, 2, 3)
	old, next := r.keeper(), r.keeper()
	r.looks(old, "the first", 1)
	r.db.change(1)
	r.db.during = func() {
		r.db.change(1)
		r.term = 4
		r.looks(next, "its successor, who takes the boards as they are", 1)
	}
	if err := old.look(t.Context()); !errors.Is(err, store.ErrMark) {
		t.Errorf("an older state of things is written: %v", err)
	}
	r.db.change(2)
	r.term = 3 // the term in which the old keeper still believes it leads
	if err := old.look(t.Context()); err != nil || r.boards.points[2] != 1 || r.boards.clears != 1 {
		t.Errorf("the old one does something: %v, %+v", err, r.boards)
	}
	r.term = 0
	if err := old.look(t.Context()); err != nil || old.at != (mark{}) {
		t.Errorf("who leads nothing: %v, %v", err, old.at)
	}
	r.term = 4
	r.looks(next, "the successor", 1)
}

// An outage is logged once, and updates resume by themselves afterwards.
func TestOutage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRig(t)
		var said strings.Builder
		k := r.keeper()
		k.log = slog.New(slog.NewTextHandler(&said, nil))
		ctx, cancel := context.WithCancel(t.Context())
		done := make(chan error)
		go func() { done <- k.Run(ctx) }()
		synctest.Wait()
		r.db.change(1)
		pass := func(looks time.Duration) {
			r.boards.turn.Add(1)
			time.Sleep(looks * lookEvery)
			synctest.Wait()
		}
		for range 2 {
			r.boards.fails = errors.New("away")
			pass(10)
			r.boards.fails = nil
			r.db.change(2)
			pass(2)
			if !maps.Equal(r.boards.points, r.db.points) {
				t.Errorf("the boards show %v, the database has %v", r.boards.points, r.db.points)
			}
		}
		r.boards.turn.Add(1)
		cancel()
		if err := <-done; err != nil {
			t.Error(err)
		}
		if warnings := strings.Count(said.String(), "level=WARN"); warnings != 2 {
			t.Errorf("%d warnings for two outages:\n%s", warnings, &said)
		}
	})
}
