package webhook

import (
	"encoding/json"
	"slices"
	"testing"

	"teahouse/pkg/game"
)

func TestSeatHasItsLossOnTime(t *testing.T) {
	e := game.Webhook{Type: game.RoundEnded, Result: game.WebhookResult{Players: []game.PlayerID{7, 8}, Scores: []int64{1, 0}, LostOnTime: []int{1}}}
	seats, _ := json.Marshal(ResultOf(e, nil).Seats)
	if string(seats) != `[{"player":"7","score":1},{"player":"8","score":0,"lost_on_time":true}]` {
		t.Errorf("the seats are %s", seats)
	}
}

func TestAResultThatSupersedesHasPlaces(t *testing.T) {
	e := game.Webhook{Type: game.RoundEnded, Supersedes: []string{"evt"}, Result: game.WebhookResult{Players: make([]game.PlayerID, 3), Scores: []int64{-2, 1, 1}}}
	var places []int
	for _, seat := range ResultOf(e, nil).Seats {
		places = append(places, seat.Place)
	}
	if !slices.Equal(places, []int{3, 1, 1}) {
		t.Errorf("the places are %v", places)
	}
}
