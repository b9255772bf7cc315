package gormstore_test

import (
	"errors"
	"reflect"
	"testing"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

func TestChallengeEventsAreWrittenOnceAndDroppedFirst(t *testing.T) {
	l, ctx := newTimeline(t, time.Now()), t.Context()
	l.finish(game.MakeTableID(1, 1))
	events := []store.ChallengeEvent{{ID: 7, Players: []game.PlayerID{1, 2}}, {ID: 7, Players: []game.PlayerID{1, 2}, Outcome: "declined", By: 2}}
	must(t, l.Webhooks.SaveChallengeEvents(ctx, "c", events[:1]))
	must(t, l.Webhooks.SaveChallengeEvents(ctx, "c", events))
	_, err := l.Webhooks.DropWebhooks(ctx, time.Now(), 10)
	must(t, err)
	dropped, err := l.Webhooks.ListWebhooks(ctx, store.WebhookDropped, 0, 10)
	must(t, err)
	if len(dropped) != 2 || dropped[0].Type != store.ChallengeEnded || !reflect.DeepEqual(dropped[0].Result.Challenge, &events[1]) {
		t.Errorf("dropped: %+v", dropped)
	}
}

func TestDrawOfferIsAReminderBesideItsTurn(t *testing.T) {
	l, ctx, match := newTimeline(t, time.Now()), t.Context(), game.MakeTableID(1<<23-1, 1<<40-1)
	turn := store.Turn{Match: match, Table: match, Seat: 15, Player: 7, Prompt: 1 << 34}
	offer := turn
	offer.OfferedBy = 8
	saved := []store.Checkpoint{{Match: match, Table: match, Changes: 1, Spec: []byte{1}, State: []byte{1}, Saved: time.Now()}}
	_, err := l.Matches.SaveMatches(ctx, "c", saved, []store.Turn{turn, offer, offer})
	must(t, err)
	due, err := l.Webhooks.DueWebhooks(ctx, time.Now(), 10)
	must(t, err)
	if len(due) != 2 || due[1].Type != store.DrawOffered || !reflect.DeepEqual(due[1].Result.Players, []game.PlayerID{7, 8}) || len(due[1].ID) > 64 {
		t.Errorf("due: %+v", due)
	}
}

func TestFinishedMatchIsOnlyForItsPlayers(t *testing.T) {
	l, ctx := newTimeline(t, time.Now()), t.Context()
	finished := store.MatchResult{Match: game.MakeTableID(1, 1), Ended: time.Now(), Players: []game.PlayerID{2, 0, 1}, Settings: []byte("settings")}
	must(t, l.Matches.FinishMatch(ctx, "c", finished))
	must(t, errors.Join(l.Matches.SeeMatch(ctx, 1, finished.Match), l.Matches.SeeMatch(ctx, 2, finished.Match)))
	if r, err := l.Matches.FinishedMatch(ctx, "c", 1, finished.Match); err != nil || !reflect.DeepEqual(r.Players, finished.Players) || string(r.Settings) != "settings" {
		t.Errorf("got %+v, %v", r, err)
	}
	if _, err := l.Matches.FinishedMatch(ctx, "c", 3, finished.Match); !errors.Is(err, store.ErrNotFound) {
		t.Errorf("another player: %v", err)
	}
}
