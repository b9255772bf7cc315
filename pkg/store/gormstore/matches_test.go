package gormstore_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// matchStore stores both the checkpoints and the results of correspondence matches.
type matchStore interface {
	store.Checkpoints
	store.MatchResults
	UnseenMatch(context.Context, game.PlayerID, game.TableID) (store.MatchResult, error)
}

func checkpoint(match, table game.TableID, changes uint64, size int) store.Checkpoint {
	state := bytes.Repeat(fmt.Appendf(nil, "%7d", changes%1e7), size/7+1)[:size]
	return store.Checkpoint{Match: match, Table: table, Changes: changes, Saved: finished, Spec: fmt.Appendf(nil, "spec %d", changes), State: state}
}

// matchResult names its players "player 1" and so on.
func matchResult(match game.TableID, ended time.Time, players ...game.PlayerID) store.MatchResult {
	var seats []*wirepb.SeatInfo
	for _, p := range players {
		seats = append(seats, &wirepb.SeatInfo{Player: uint64(p), Name: fmt.Sprint("player ", p)})
	}
	r := store.MatchResult{Match: match, Ended: ended, Players: players}
	r.Summary, _ = proto.Marshal(&wirepb.Match{Id: uint64(match), Seats: seats})
	r.View, _ = proto.Marshal(&wirepb.TableView{Opened: &wirepb.Opened{Seats: seats}, FinalView: []byte("the board")})
	return r
}

func mustSave(t *testing.T, s store.Checkpoints, c store.Checkpoint, superseded bool, turns ...store.Turn) {
	t.Helper()
	got, err := s.SaveMatches(t.Context(), "c1", []store.Checkpoint{c}, turns)
	if err != nil || slices.Equal(got, []game.TableID{c.Table}) != superseded || len(got) > 1 {
		t.Fatalf("change %d of table %d: superseded %v, %v; want %t", c.Changes, c.Table, got, err, superseded)
	}
}

func mustFinish(t *testing.T, s store.Checkpoints, r store.MatchResult) {
	t.Helper()
	if err := s.FinishMatch(t.Context(), "c1", r); err != nil {
		t.Fatal(err)
	}
}

func testCheckpoints(t *testing.T, s matchStore) {
	ctx := t.Context()
	stored := func(want store.Checkpoint) {
		t.Helper()
		if got, err := s.Checkpoint(ctx, "c1", want.Match); err != nil || !reflect.DeepEqual(got, want) {
			t.Fatalf("change %d of table %d with %d bytes, %v; want change %d", got.Changes, got.Table, len(got.State), err, want.Changes)
		}
	}
	large, small, restored := checkpoint(1, 1, 2, 2<<20+1), checkpoint(1, 1, 3, 10), checkpoint(1, 9, 1<<32, 10)
	mustSave(t, s, large, false)
	mustSave(t, s, checkpoint(1, 1, 1, 10), false) // an older checkpoint that arrives late is ignored
	stored(large)
	mustSave(t, s, small, false)
	mustSave(t, s, small, false)
	stored(small)
	mustSave(t, s, restored, false)
	mustSave(t, s, checkpoint(1, 1, 4, 10), true)
	stored(restored)

	var many []store.Checkpoint
	for id := game.TableID(300); id > 1; id-- {
		many = append(many, checkpoint(id, id, 1, 10))
	}
	if superseded, err := s.SaveMatches(ctx, "c1", many, nil); err != nil || superseded != nil {
		t.Fatal(superseded, err)
	}
	mustFinish(t, s, matchResult(1, finished, 1, 2))
	mustFinish(t, s, matchResult(3, finished, 1, 2))
	mustFinish(t, s, matchResult(400, finished, 1, 2)) // it has no checkpoint
	mustSave(t, s, checkpoint(1, 9, 1<<33, 10), false)
	mustSave(t, s, checkpoint(1, 1, 1<<33, 10), true)
	mustSave(t, s, checkpoint(400, 400, 1, 10), true)
	for _, id := range []game.TableID{1, 3, 400, 401} {
		wantError(t, fmt.Sprint("the checkpoint of match ", id), errorOf(s.Checkpoint(ctx, "c1", id)), store.ErrNotFound)
	}
	for after, want := range map[game.TableID][]game.TableID{0: {2, 4}, 4: {5, 6}, 299: {300}, 300: nil} {
		var heads []store.Checkpoint
		for _, id := range want {
			c := checkpoint(id, id, 1, 0)
			c.State = nil
			heads = append(heads, c)
		}
		if got, err := s.OpenMatches(ctx, "c1", after, 2); err != nil || !reflect.DeepEqual(got, heads) {
			t.Errorf("open after %d: %v, %v; want %v", after, got, err, want)
		}
	}
}

func testMatchResults(t *testing.T, s matchStore) {
	ctx := t.Context()
	older, newer := matchResult(2, finished, 1, 0, 2), matchResult(1, finished.Add(time.Hour), 3, 1)
	unseen := func(player game.PlayerID, limit int, want ...store.MatchResult) {
		t.Helper()
		for i := range want {
			want[i].View = nil
		}
		if got, err := s.UnseenMatches(ctx, player, limit); err != nil || !reflect.DeepEqual(got, want) {
			t.Fatalf("player %d: %v, %v; want %v", player, got, err, want)
		}
	}
	see := func(player game.PlayerID, id game.TableID) {
		t.Helper()
		if err := s.SeeMatch(ctx, player, id); err != nil {
			t.Fatal(err)
		}
	}
	mustSave(t, s, checkpoint(2, 2, 1, 10), false)
	see(1, 2) // no effect: the match has not finished yet
	unseen(1, 9)
	mustFinish(t, s, older)
	mustFinish(t, s, newer)
	unseen(1, 9, newer, older)
	unseen(1, 1, newer)
	unseen(0, 9)
	see(3, 2) // not a player of the match
	see(1, 2)
	mustFinish(t, s, matchResult(2, finished.Add(time.Minute), 1, 0, 2))
	unseen(1, 9, newer)
	if got, err := s.UnseenMatch(ctx, 2, 2); err != nil || !reflect.DeepEqual(got, older) {
		t.Errorf("the opponent's result is %v, %v", got, err)
	}
	see(2, 2)
	for player := range game.PlayerID(4) {
		wantError(t, fmt.Sprint("the result for player ", player), errorOf(s.UnseenMatch(ctx, player, 2)), store.ErrNotFound)
	}
}

// A checkpoint that races with the end of its match must not reopen it.
func testSaveAndFinishAtOnce(t *testing.T, open handles) {
	a, b, ctx := open().Matches, open().Matches, t.Context()
	for id := game.TableID(1); id <= 20; id++ {
		var both sync.WaitGroup
		var saved, ended error
		both.Go(func() { _, saved = a.SaveMatches(ctx, "c1", []store.Checkpoint{checkpoint(id, id, 1, 10)}, nil) })
		both.Go(func() { ended = b.FinishMatch(ctx, "c1", matchResult(id, finished, 1, 2)) })
		both.Wait()
		_, read := a.Checkpoint(ctx, "c1", id)
		left, listed := a.OpenMatches(ctx, "c1", 0, 9)
		if err := errors.Join(saved, ended, listed); err != nil || len(left) > 0 || !errors.Is(read, store.ErrNotFound) {
			t.Fatalf("match %d: open %v, checkpoint %v, error %v", id, left, read, err)
		}
	}
}

func testTurnEvents(t *testing.T, open handles) {
	s, ctx := open(), t.Context()
	matches, outbox := s.Matches, s.Webhooks
	match := game.MakeTableID(1<<23-1, 1<<40-1) // the longest id
	turn := func(table game.TableID, seat int, prompt uint64) store.Turn {
		return store.Turn{Match: match, Table: table, Game: "go", Queue: "q", BackendKey: "k", Hand: 1, Seat: seat, Player: 7, Prompt: prompt, Deadline: finished}
	}
	mustSave(t, matches, checkpoint(match, match, 1, 10), false, turn(match, 0, 1)) // before webhooks are enabled
	outbox.EnableWebhooks()
	for range 2 {
		mustSave(t, matches, checkpoint(match, match, 2, 10), false, turn(match, 15, 1<<34), turn(match, 0, 5), turn(match, 1, 5))
	}
	mustSave(t, matches, checkpoint(match, 9, 1<<32, 10), false, turn(9, 0, 5))
	mustSave(t, matches, checkpoint(match, match, 3, 10), true, turn(match, 0, 6))
	wantError(t, "the last event of an open match", errorOf(s.Webhooks.RoundEvent(ctx, match)), store.ErrNotFound)
	mustFinish(t, matches, matchResult(match, finished, 7, 8))
	mustSave(t, matches, checkpoint(match, 9, 1<<33, 10), false, turn(9, 0, 7))

	due, err := outbox.DueWebhooks(ctx, finished, 9)
	if err != nil || len(due) != 4 {
		t.Fatalf("events %+v, %v; want 4", due, err)
	}
	want := store.WebhookResult{Game: "go", Queue: "q", BackendKey: "k", Hand: 1, Seat: 15, Players: []game.PlayerID{7}, DeadlineMs: finished.UnixMilli()}
	if e := due[0]; e.Type != store.TurnStarted || e.Table != match || !reflect.DeepEqual(e.Result, want) || len(e.ID) > 64 {
		t.Errorf("the event is %+v, want %+v", e, want)
	}
	if n, _, err := outbox.RedeliverWebhooks(ctx, finished, store.WebhookFilter{Table: match}, 0); err != nil || n != 4 {
		t.Errorf("%d events of the match are redelivered, %v", n, err)
	}
}

func testTurnsAreDroppedFirst(t *testing.T, open handles) {
	s, ctx := open(), t.Context()
	matches, outbox := s.Matches, s.Webhooks
	outbox.EnableWebhooks()
	for _, table := range []game.TableID{1, 2, 3} {
		if err := s.Results.Settle(ctx, result(table, 1, 1, 2, 3, 4)); err != nil {
			t.Fatal(err)
		}
	}
	turn := func(match game.TableID) {
		mustSave(t, matches, checkpoint(match, match, 1, 10), false, store.Turn{Match: match, Table: match, Player: 7, Prompt: 1, Deadline: finished})
	}
	drop := func(left ...game.TableID) {
		t.Helper()
		if n, err := outbox.DropWebhooks(ctx, finished, 1); n != 1 || err != nil {
			t.Fatalf("dropped %d, %v; want 1", n, err)
		}
		due, err := outbox.DueWebhooks(ctx, finished, 9)
		if err != nil || !slices.EqualFunc(due, left, func(e store.Webhook, id game.TableID) bool { return e.Table == id }) {
			t.Fatalf("due: %+v, %v; want tables %d", due, err, left)
		}
	}
	turn(11)
	turn(12)
	drop(1, 2, 3, 12)
	drop(1, 2, 3)
	drop(2, 3)
	turn(13)
	drop(2, 3)
}

func testDeletedInMatches(t *testing.T, open handles) {
	s, ctx := open(), t.Context()
	matches := s.Matches
	if err := s.Accounts.Register(ctx, someone(1, "player 1")); err != nil {
		t.Fatal(err)
	}
	mustFinish(t, matches, matchResult(1, finished, 1, 2))
	if err := s.Accounts.Delete(ctx, 1, "deleted"); err != nil {
		t.Fatal(err)
	}
	mustFinish(t, matches, matchResult(2, finished, 1, 2)) // finishes after the deletion, like a match that the deletion resigns
	for _, id := range []game.TableID{1, 2} {
		r, err := matches.UnseenMatch(ctx, 2, id)
		for _, text := range []string{string(r.Summary), string(r.View)} {
			if err != nil || strings.Contains(text, "player 1") || !strings.Contains(text, "deleted") || !strings.Contains(text, "player 2") {
				t.Errorf("match %d: %q, %v", id, text, err)
			}
		}
	}
}

func testDeparted(t *testing.T, open handles) {
	s, ctx := open(), t.Context()
	db := s.Accounts
	const present, deleted, banned, guest, bannedGuest = 1, 2, 3, 4, 5
	barred := someone(banned, "player 3")
	barred.Banned = true
	err := errors.Join(
		s.Accounts.Register(ctx, someone(present, "player 1")), s.Accounts.Register(ctx, someone(deleted, "player 2")), s.Accounts.Delete(ctx, deleted, "deleted"),
		s.Accounts.Register(ctx, barred), db.Ban(ctx, store.Ban{Player: bannedGuest, Name: "guest", Guest: true}),
	)
	if err != nil {
		t.Fatal(err)
	}
	gone, err := db.Departed(ctx, []game.PlayerID{present, deleted, banned, guest, bannedGuest})
	if slices.Sort(gone); err != nil || !slices.Equal(gone, []game.PlayerID{deleted, banned, bannedGuest}) {
		t.Errorf("departed: %d, %v", gone, err)
	}
}

func testOldMatches(t *testing.T, open handles) {
	s, ctx, late := open(), t.Context(), finished.Add(time.Hour)
	matches := s.Matches
	mustSave(t, matches, checkpoint(1, 1, 1, 10), false)
	for i, at := range []time.Time{finished, finished, finished.Add(time.Second), late} {
		mustFinish(t, matches, matchResult(game.TableID(2+i), at, 1, 2))
	}
	for i, want := range []int64{3, 3, 0} {
		if got := expire(t, s.Retention, store.Expiry{What: store.OldMatches, Before: late, Limit: 1, DryRun: i == 0}); got != want {
			t.Errorf("pass %d deletes %d matches, want %d", i, got, want)
		}
	}
	left, listed := matches.UnseenMatches(ctx, 1, 9)
	if _, err := matches.Checkpoint(ctx, "c1", 1); errors.Join(err, listed) != nil || len(left) != 1 || left[0].Match != 5 {
		t.Errorf("results %v, %v; the open match: %v", left, listed, err)
	}
	mustFinish(t, matches, matchResult(2, late, 1, 2)) // reusing an expired match's id fails if its seat records were not deleted
}

func errorOf[T any](_ T, err error) error { return err }
