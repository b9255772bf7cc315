package webhook

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

func TestSeatHasItsLossOnTime(t *testing.T) {
	e := store.Webhook{Type: store.RoundEnded, Result: store.WebhookResult{Players: []game.PlayerID{7, 8}, Scores: []int64{1, 0}, LostOnTime: []int{1}}}
	seats, _ := json.Marshal(ResultOf(e, nil).Seats)
	if string(seats) != `[{"player":"7","score":1},{"player":"8","score":0,"lost_on_time":true}]` {
		t.Errorf("the seats are %s", seats)
	}
}

func TestSeatsSayWhatHappened(t *testing.T) {
	e := store.Webhook{Type: store.RoundEnded, Result: store.WebhookResult{
		Players: []game.PlayerID{7, 8, 0}, Scores: []int64{1, 0, 0}, Resigned: []int{0}, Forfeited: []int{1},
		Moves: []store.MoveCount{{Auto: 4}, {Own: 3}, {}}, Ratings: []*store.RatingChange{{Before: 30}, {Before: 1000, After: 900}, nil},
	}}
	seats, _ := json.Marshal(ResultOf(e, nil).Seats)
	const want = `[{"player":"7","score":1,"resigned":true,"moves":0,"auto_moves":4,"rating_before":30,"rating_after":0},` +
		`{"player":"8","score":0,"forfeited":true,"moves":3,"auto_moves":0,"rating_before":1000,"rating_after":900},{"bot":true,"score":0}]`
	if string(seats) != want {
		t.Errorf("the seats are %s", seats)
	}
}

func TestResultSaysWhatItCountsFor(t *testing.T) {
	for want, r := range map[string]store.WebhookResult{
		`"rating_pool":"blitz","counts_for_points":true,"unrated_reason":"bots"}`:  {Pool: "blitz", CountsForPoints: new(true), UnratedReason: "bots"},
		`"rating_pool":"quiz","counts_for_points":false,"unrated_reason":"queue"}`: {CountsForPoints: new(false), UnratedReason: "queue"},
		`"rating_pool":"quiz","counts_for_points":true}`:                           {Rated: true}, // stored by an earlier release, like the next
		`"rating_pool":"quiz"}`: {},
	} {
		r.Mode = "quiz"
		data, _ := json.Marshal(ResultOf(store.Webhook{Type: store.HandSettled, Result: r}, nil))
		if !strings.HasSuffix(string(data), want) || !strings.Contains(string(data), `"mode":"quiz"`) {
			t.Errorf("got %s, want %s", data, want)
		}
	}
}

func TestAResultThatSupersedesHasPlaces(t *testing.T) {
	e := store.Webhook{Type: store.RoundEnded, Supersedes: []string{"evt"}, Result: store.WebhookResult{Players: make([]game.PlayerID, 3), Scores: []int64{-2, 1, 1}}}
	var places []int
	for _, seat := range ResultOf(e, nil).Seats {
		places = append(places, seat.Place)
	}
	if !slices.Equal(places, []int{3, 1, 1}) {
		t.Errorf("the places are %v", places)
	}
}
