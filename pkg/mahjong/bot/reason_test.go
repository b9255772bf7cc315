package bot

import (
	"testing"

	"teahouse/pkg/game"
	"teahouse/pkg/mahjong"
)

// A hint's claims about risks and better answers match the strong player's evaluation.
func TestReasonsFollowTheEvaluation(t *testing.T) {
	rules := mahjong.DefaultRules()
	p := New(game.Strong, rules)
	s := p.style.(*strong)
	seen := map[Reason]int{}
	for n := range byte(12) {
		h, err := mahjong.New(rules, mahjong.DealFromSeed([32]byte{n}, int(n%4)))
		if err != nil {
			t.Fatal(err)
		}
		for !h.Finished() {
			for seat := range mahjong.Seats {
				if h.Prompt(seat).Serial == 0 {
					continue
				}
				view := h.View(seat)
				hint := p.Hint(&view)
				o := s.look(&view)
				seen[hint.Why]++
				fail := func() { t.Errorf("%+v for %+v, hand %v", hint, view.Prompt, o.counts) }
				switch hint.Why {
				case Safer:
					if k := hint.Command.Tile.Kind(); o.danger(k) >= o.danger(hint.Instead) {
						fail()
					}
				case WinNow:
					win := o.selfDrawn
					if view.Prompt.Kind != mahjong.PromptTurn {
						win = o.claimed
					}
					if o.points(win(&view)) < hint.Later*patience {
						fail()
					}
				case FreeGang, PaidGang:
					kept := o.without(&view)
					k, how := hint.Command.Kind, mahjong.AnGang
					switch hint.Command.Action {
					case mahjong.ActBuGang:
						how = mahjong.BuGang
					case mahjong.ActGang:
						k, how = view.Prompt.Tile.Kind(), mahjong.ZhiGang
					}
					if loses := kept - (o.gang(k, how) - settled*o.money(how)); hint.Why == FreeGang != (loses <= 0) || loses > o.money(how) {
						fail()
					}
				}
				if _, err := h.Apply(hint.Command); err != nil {
					t.Fatal(err)
				}
			}
		}
	}
	for _, why := range []Reason{Safer, WinNow, FreeGang} {
		if seen[why] == 0 {
			t.Errorf("reason %d never came", why)
		}
	}
}
