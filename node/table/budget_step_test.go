package table_test

import (
	"slices"
	"strings"
	"testing"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/node/table/tabletest"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
)

// talkative is a game whose hands open with the given events.
type talkative struct {
	tabletest.Game
	opening []game.Event
}

type talkativeHand struct {
	game.Hand
	opening []game.Event
}

func (g talkative) Deal(s game.Setup) (game.Hand, error) {
	h, err := g.Game.Deal(s)
	return talkativeHand{h, g.opening}, err
}

func (h talkativeHand) Opening() []game.Event { return h.opening }

func TestOutputLimitIsPerStepAndSeat(t *testing.T) {
	half := make([]byte, budget.View/2)
	atLimit := slices.Repeat([]game.Event{{Seats: [][]byte{half, half, half, half}}}, 2)
	oneMore := append(slices.Clone(atLimit), game.Event{Seats: [][]byte{nil, nil, {1}, nil}})
	for wantVoided, opening := range map[bool][]game.Event{false: atLimit, true: oneMore} {
		tb, err := table.New(talkative{opening: opening}, &tablepb.Create{
			Spec:   &linkpb.CreateTable{Table: uint64(tableID), Secret: make([]byte, 32), Hands: 1, Seats: make([]*linkpb.Seat, 4)},
			Timing: &tablepb.Timing{Budgeted: true},
		}, 1)
		if err != nil {
			t.Fatal(err)
		}
		for !tb.Over() {
			expire(tb)
		}
		if reason := tb.PublicView().Reason; tb.Voided() != wantVoided || strings.Contains(reason, "output for one seat") != wantVoided {
			t.Errorf("%d events: voided %t with the reason %q", len(opening), tb.Voided(), reason)
		}
	}
}
