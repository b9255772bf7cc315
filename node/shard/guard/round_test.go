package guard

import (
	"testing"

	"teahouse/pkg/game"
)

type knockout struct{ game.Hand }

func (knockout) Finished(seat int) bool    { return seat == 1 }
func (knockout) Lists(_, move []byte) bool { return len(move) > 0 }

func TestHandForwardsFinishedSeatsAndLists(t *testing.T) {
	for inner, has := range map[game.Hand]bool{knockout{}: true, struct{ game.Hand }{}: false} {
		h, err := begin("Deal", Limit, func() (game.Hand, error) { return inner, nil })
		if err != nil {
			t.Fatal(err)
		}
		finisher, lister := h.(game.Finisher), h.(game.Lister)
		if finisher.Finished(0) || finisher.Finished(1) != has || lister.Lists(nil, nil) || lister.Lists(nil, []byte("1")) != has {
			t.Errorf("the guard of %T answers differently", inner)
		}
	}
}

// nextDoor lets each seat signal to the next one, and silences the chat of seat 0.
type nextDoor struct{ game.Hand }

func (nextDoor) SignalTo(seat int) game.Audience { return game.Audience(0).With(seat + 1) }
func (nextDoor) ChatTo(seat int) game.Audience   { return []game.Audience{0, game.Everybody}[seat] }

func TestHandForwardsAudiences(t *testing.T) {
	if got := game.AudiencesOf(wrapHand(knockout{}, Limit), 2); got.Signals != nil || got.Chat != nil {
		t.Errorf("a hand without audiences has %v", got)
	}
	h := wrapHand(nextDoor{}, Limit)
	if got := game.AudiencesOf(h, 2); !got.Signals[0].Has(1) || got.Signals[1].Has(1) || got.Chat[0] != 0 || got.Chat[1] != game.Everybody {
		t.Errorf("the audiences are %v", got)
	}
}
