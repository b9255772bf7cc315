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
