package gormstore_test

import (
	"errors"
	"slices"
	"sync"
	"testing"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// testDailies: a day has one deal, and a player one attempt at it, whose answers are stored one after another.
func testDailies(t *testing.T, open handles) {
	s, ctx := open(), t.Context()
	first, err := s.Dailies.Daily(ctx, store.Daily{Day: 10, Secret: []byte("first"), Game: "mahjong", Version: 2, Rules: []byte("{}")})
	if err != nil || string(first.Secret) != "first" {
		t.Fatal(first, err)
	}
	if again, err := open().Dailies.Daily(ctx, store.Daily{Day: 10, Secret: []byte("other"), Game: "gomoku", Rules: []byte("[]")}); err != nil || string(again.Secret) != "first" || again.Version != 2 {
		t.Errorf("another node's deal: %+v, %v", again, err)
	}
	_, err = s.Dailies.Dealt(ctx, 11)
	wantError(t, "a day without a deal", err, store.ErrNotFound)

	_, err = s.Dailies.Attempt(ctx, 10, 1)
	wantError(t, "who has not begun", err, store.ErrNotFound)
	begin := func(day int32, player game.PlayerID, state string) store.Attempt {
		t.Helper()
		a, err := s.Dailies.Begin(ctx, store.Attempt{Day: day, Player: player, AtMs: finished.UnixMilli(), State: []byte(state)})
		if err != nil {
			t.Fatal(err)
		}
		return a
	}
	if a := begin(10, 1, "a"); string(a.State) != "a" || a.Answers != 0 || a.Done {
		t.Errorf("%+v", a)
	}
	if a := begin(10, 1, "b"); string(a.State) != "a" {
		t.Errorf("a second attempt: %+v", a)
	}

	// Of concurrent answers, only one is stored.
	var wait sync.WaitGroup
	outcomes := make([]error, 4)
	for i := range outcomes {
		wait.Go(func() {
			_, outcomes[i] = s.Dailies.Answer(ctx, store.Attempt{Day: 10, Player: 1, Answers: 1, State: []byte{byte(i)}})
		})
	}
	wait.Wait()
	won := slices.Index(outcomes, nil)
	a, err := s.Dailies.Attempt(ctx, 10, 1)
	if err != nil || won < 0 || a.Answers != 1 || !slices.Equal(a.State, []byte{byte(won)}) {
		t.Errorf("%+v, %v after %v", a, err, outcomes)
	}
	for i, err := range outcomes {
		if i != won && !errors.Is(err, store.ErrReplaced) {
			t.Errorf("answer %d: %v", i, err)
		}
	}
	end := func(day int32, player game.PlayerID, answers int, points int64) (store.Attempt, error) {
		return s.Dailies.Answer(ctx, store.Attempt{Day: day, Player: player, Answers: answers, State: []byte("end"), Done: true, Points: points})
	}
	share := func(token string, day int32, player game.PlayerID) error {
		_, _, err := s.Links.Share(ctx, store.Link{Token: token, Key: store.HandKey{Cluster: "c1", Table: store.DailyTable(day), Hand: 1}, Player: player, Made: finished}, 9)
		return err
	}
	wantError(t, "a link to a hand that is played", share("x", 10, 1), store.ErrNotOver)
	if a, err := end(10, 1, 2, -8); err != nil || a.Streak != 1 {
		t.Error(a, err)
	}
	_, err = end(10, 1, 3, 100)
	wantError(t, "an answer after the end", err, store.ErrReplaced)

	// A streak counts consecutive days whose hands were finished.
	begin(11, 1, "")
	if a, err := end(11, 1, 1, 5); err != nil || a.Streak != 2 {
		t.Errorf("the day after: %+v, %v", a, err)
	}
	begin(12, 1, "")
	begin(13, 1, "")
	if a, err := end(13, 1, 1, 5); err != nil || a.Streak != 1 {
		t.Errorf("after a day that was not played to the end: %+v, %v", a, err)
	}
	if a, err := end(12, 1, 1, 5); err != nil || a.Streak != 3 {
		t.Errorf("a hand that ends after midnight: %+v, %v", a, err)
	}
	if a, err := s.Dailies.Attempt(ctx, 13, 1); err != nil || a.Streak != 4 {
		t.Errorf("the next one, which had ended before it: %+v, %v", a, err)
	}
	for player, points := range map[game.PlayerID]int64{2: 24, 3: -8} {
		begin(10, player, "")
		if _, err := end(10, player, 1, points); err != nil {
			t.Error(err)
		}
	}
	if scores, err := s.Dailies.Scores(ctx, 10); err != nil || !slices.Equal(scores, []store.Scored{{Points: -8, Players: 2}, {Points: 24, Players: 1}}) {
		t.Errorf("%v, %v", scores, err)
	}
	all, err := s.Dailies.Attempts(ctx, 1, 3)
	if err != nil || len(all) != 3 || all[0].Day != 13 || all[2].Day != 11 || all[2].Points != 5 || len(all[0].State) != 0 {
		t.Errorf("%+v, %v", all, err)
	}

	// A shared attempt never expires.
	if err := share("daily", 10, 1); err != nil {
		t.Fatal(err)
	}
	if l, err := s.Links.Linked(ctx, "daily"); err != nil || l.Key.Table != store.DailyTable(10) || l.Key.Hand != 1 || l.Player != 1 {
		t.Errorf("%+v, %v", l, err)
	}
	gone, err := s.Retention.Expire(ctx, store.Expiry{What: store.OldDailies, Before: finished.Add(time.Hour), Limit: 20, Term: 1})
	if err != nil || gone.Gone != 5 {
		t.Errorf("%+v, %v", gone, err)
	}
	if _, err := s.Dailies.Attempt(ctx, 10, 1); err != nil {
		t.Errorf("a shared hand: %v", err)
	}
}
