package gormstore_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
)

// cashTable simulates a shard's database writes for one open table.
type cashTable struct {
	t  *testing.T
	s  *gormstore.Store
	id game.TableID
}

func (c cashTable) record(kind string, player game.PlayerID, hand uint32, stay store.Stay) {
	c.t.Helper()
	e := store.StayEvent{Type: kind, Table: c.id, Game: "poker", BackendKey: "cash", Hand: hand, Player: player, Stay: stay}
	must(c.t, c.s.Results.RecordStays(c.t.Context(), "c", []store.StayEvent{e}))
}

// settle stores a hand in which player 1 wins from player 2.
func (c cashTable) settle(hand uint32, won int64) {
	c.t.Helper()
	r := handOf(hand)
	r.Key.Table, r.Players, r.Names, r.Scores, r.Last = c.id, []game.PlayerID{1, 2}, make([]string, 2), []int64{won, -won}, false
	must(c.t, c.s.Results.Settle(c.t.Context(), r))
}

func pending(t *testing.T, s *gormstore.Store, kind string) []store.Webhook {
	t.Helper()
	all, err := s.Webhooks.DueWebhooks(t.Context(), time.Now(), 10_000)
	must(t, err)
	return slices.DeleteFunc(all, func(e store.Webhook) bool { return e.Type != kind })
}

// expireAll delivers the outbox and lets it expire.
func expireAll(t *testing.T, s *gormstore.Store) {
	t.Helper()
	all, err := s.Webhooks.DueWebhooks(t.Context(), time.Now(), 10_000)
	must(t, err)
	must(t, s.Webhooks.RecordWebhooks(t.Context(), time.Now(), all))
	_, err = s.Webhooks.ExpireWebhooks(t.Context(), time.Now().Add(time.Hour), 10_000)
	must(t, err)
}

func wantDepartures(t *testing.T, s *gormstore.Store, want ...string) {
	t.Helper()
	var got []string
	for _, e := range pending(t, s, store.PlayerLeft) {
		r := e.Result
		got = append(got, fmt.Sprintf("stay %d of %d %s: %d, total %d, hand %d", r.Stay.Number, r.Players[0], r.Stay.Key, r.Stay.Score, r.Stay.Total, r.Hand))
	}
	if !slices.Equal(got, want) {
		t.Errorf("the departures are\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
}

func withWebhooks(t *testing.T, dsn string) *gormstore.Store {
	s := open(t, dsn)
	must(t, s.Schema.Migrate(t.Context()))
	s.Webhooks.EnableWebhooks()
	return s
}

func TestLostStays(t *testing.T) { testLostStays(t, sqliteDSN(t)) }

func testLostStays(t *testing.T, dsn string) {
	s := withWebhooks(t, dsn)
	lost, other := cashTable{t, s, 1}, cashTable{t, s, 11}
	for _, c := range []cashTable{lost, other} {
		c.record(store.PlayerArrived, 1, 0, store.Stay{Number: 1, Key: "a"})
		c.record(store.PlayerArrived, 2, 0, store.Stay{Number: 2, Key: "b"})
		c.record(store.PlayerArrived, 3, 0, store.Stay{Number: 3, Key: "c"})
		c.record(store.PlayerLeft, 3, 0, store.Stay{Number: 3, Key: "c"})
		c.settle(1, 1)
	}
	expireAll(t, s)
	// Player 2 leaves during hand 2 and returns twice, the second time with a new buy-in.
	lost.record(store.PlayerArrived, 2, 2, store.Stay{Number: 4, Key: "d", Total: -1, Heir: true})
	lost.settle(2, 10)
	lost.settle(3, 100)
	lost.record(store.PlayerArrived, 2, 4, store.Stay{Number: 5, Key: "e"})
	lost.settle(4, 1000)
	lost.settle(5, 10000)
	lost.record(store.PlayerArrived, 4, 6, store.Stay{Number: 6, Key: "f"})
	lost.record(store.PlayerArrived, 5, 6, store.Stay{Number: 7, Key: "g"})
	lost.record(store.PlayerLeft, 5, 6, store.Stay{Number: 7, Key: "own"})
	for range 2 {
		must(t, s.Results.Void(t.Context(), "c", lost.id))
		lost.record(store.PlayerArrived, 6, 6, store.Stay{Number: 8}) // a late write by the lost shard's replicas, which must be discarded
	}
	wantDepartures(t, s,
		"stay 7 of 5 own: 0, total 0, hand 6",
		"stay 1 of 1 a: 11111, total 11111, hand 5",
		"stay 2 of 2 b: -11, total -11, hand 2",
		"stay 4 of 2 d: -1100, total -1111, hand 4",
		"stay 5 of 2 e: -10000, total -10000, hand 5",
		"stay 6 of 4 f: 0, total 0, hand 6")
	if arrivals := pending(t, s, store.PlayerArrived); len(arrivals) != 4 {
		t.Errorf("a void table has the arrivals %+v", arrivals)
	}
}

func TestEarlierStays(t *testing.T) { testEarlierStays(t, sqliteDSN(t)) }

// testEarlierStays has events of release 0.5.0, from before the migration and after it.
func testEarlierStays(t *testing.T, dsn string) {
	ctx, s, db := t.Context(), withWebhooks(t, dsn), look(t, dsn)
	c := cashTable{t, s, 1}
	for n := range uint64(3) {
		c.record(store.PlayerArrived, game.PlayerID(n+1), 0, store.Stay{Number: n + 1})
	}
	c.record(store.PlayerLeft, 2, 0, store.Stay{Number: 2})
	must(t, s.Webhooks.SaveChallengeEvents(ctx, "c", []store.ChallengeEvent{{ID: 1}, {ID: 2}, {ID: 2, Outcome: "declined"}}))
	want := db.rows(t)["unpaired_events"]
	must(t, s.Schema.MigrateTo(ctx, 29))
	must(t, s.Schema.Migrate(ctx))
	if got := db.rows(t)["unpaired_events"]; len(got) != 3 || !slices.EqualFunc(got, want, slices.Equal) {
		t.Errorf("the migration finds %q, want %q", got, want)
	}

	// A node of release 0.5.0 does not maintain the table unpaired_events.
	byEarlierNode := func(write func()) {
		db.strings(t, "CREATE TABLE saved AS SELECT * FROM unpaired_events")
		write()
		for _, statement := range []string{"DELETE FROM unpaired_events", "INSERT INTO unpaired_events SELECT * FROM saved", "DROP TABLE saved"} {
			db.strings(t, statement)
		}
	}
	byEarlierNode(func() { c.record(store.PlayerLeft, 3, 0, store.Stay{Number: 3}) })
	expireAll(t, s)
	byEarlierNode(func() { c.record(store.PlayerArrived, 4, 0, store.Stay{Number: 4}) })
	must(t, s.Results.Void(ctx, "c", c.id))
	wantDepartures(t, s, "stay 1 of 1 : 0, total 0, hand 0", "stay 4 of 4 : 0, total 0, hand 0")
}

func TestStaysAndChallengesAfterARestore(t *testing.T) {
	ctx, first := t.Context(), newTimeline(t, time.Now().Add(-time.Hour))
	c := cashTable{t, first.Store, game.MakeTableID(1, 1)}
	c.record(store.PlayerArrived, 1, 0, store.Stay{Number: 1})
	c.settle(1, 5)
	challenges := make([]store.ChallengeEvent, 300) // several pages
	for i := range challenges {
		challenges[i].ID = uint64(i + 1)
	}
	must(t, first.Webhooks.SaveChallengeEvents(ctx, "c", append(challenges, store.ChallengeEvent{ID: 1, Outcome: "declined"})))
	must(t, first.Webhooks.EndInterrupted(ctx, "c", nil))
	dump := first.dump()
	c.settle(2, 50)
	c.record(store.PlayerLeft, 1, 2, store.Stay{Number: 1, Score: 55, Total: 55})
	paid := pending(t, first.Store, store.PlayerLeft)[0]

	l := dump.restore(time.Now())
	r := l.History.Restores().Last()
	if arrival := pending(t, l.Store, store.PlayerArrived)[0]; arrival.Stored.After(r.Until) && !slices.Contains(r.Later, arrival.ID) {
		t.Errorf("%+v omits %+v", r, arrival)
	}
	cashTable{t, l.Store, game.MakeTableID(1, r.Generation)}.record(store.PlayerArrived, 2, 0, store.Stay{Number: 1})
	must(t, l.Webhooks.SaveChallengeEvents(ctx, "c", []store.ChallengeEvent{{ID: 1000}}))
	for range 2 {
		must(t, l.Webhooks.EndInterrupted(ctx, "c", map[uint64]bool{7: true}))
	}
	if n := len(pending(t, l.Store, store.ChallengeEnded)); n != len(challenges)-1 {
		t.Fatalf("%d challenges have ended, although one continues", n)
	}
	must(t, l.Webhooks.SaveChallengeEvents(ctx, "c", []store.ChallengeEvent{{ID: 7, Outcome: "failed"}}))
	wantDepartures(t, l.Store, "stay 1 of 1 : 5, total 5, hand 1")
	left := pending(t, l.Store, store.PlayerLeft)[0]
	if left.ID != paid.ID || left.Generation != r.Generation || !slices.Equal(left.Supersedes, []string{paid.ID}) || paid.Supersedes != nil {
		t.Errorf("after %+v, the restore sends %+v", paid, left)
	}
	ended := pending(t, l.Store, store.ChallengeEnded)
	if len(ended) != len(challenges) || ended[0].Result.Challenge.Outcome != "declined" || ended[0].Supersedes != nil {
		t.Fatalf("%d challenges have ended, the first as %+v", len(ended), ended[0])
	}
	for _, e := range ended[1:] {
		if e.Result.Challenge.Outcome != "failed" || !slices.Equal(e.Supersedes, []string{e.ID}) {
			t.Fatalf("a challenge ends with %+v", e)
		}
	}
}

// testArrivalDuringVoid commits an arrival only after the void of its table has begun.
func testArrivalDuringVoid(t *testing.T, dsn string) {
	s, db := withWebhooks(t, dsn), look(t, dsn)
	cashTable{t, s, 1}.record(store.PlayerArrived, 1, 0, store.Stay{Number: 1})
	expireAll(t, s)
	row := db.rows(t)["unpaired_events"][0]
	db.strings(t, "DELETE FROM unpaired_events")
	tx, err := db.BeginTx(t.Context(), nil)
	must(t, err)
	_, err = tx.Exec("INSERT INTO unpaired_events VALUES (?, ?, ?)", row[0], row[1], row[2])
	must(t, err)
	committed := make(chan error, 1)
	time.AfterFunc(300*time.Millisecond, func() { committed <- tx.Commit() })
	must(t, s.Results.Void(t.Context(), "c", 1))
	must(t, <-committed)
	wantDepartures(t, s, "stay 1 of 1 : 0, total 0, hand 0")
}
