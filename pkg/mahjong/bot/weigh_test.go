package bot_test

import (
	"testing"

	"teahouse/pkg/game"
	"teahouse/pkg/mahjong"
	"teahouse/pkg/mahjong/bot"
)

// TestWeigh plays whole hands. The first option must be Choose's answer and have the highest value, and each legal answer must appear once.
func TestWeigh(t *testing.T) {
	kinds := map[mahjong.Action]int{}
	for _, text := range ruleSets {
		p := bot.New(game.Strong, parse(t, text))
		ask := func(view *mahjong.View) mahjong.Command {
			chosen, all, q := p.Choose(view), p.Weigh(view), &view.Prompt
			if q.Kind == mahjong.PromptSwap || q.Kind == mahjong.PromptVoid || view.Seats[view.Seat].Locked {
				if all != nil {
					t.Fatalf("%v: values for what nobody weighs: %v", q, all)
				}
				return chosen
			}
			want := len(q.An) + len(q.Bu)
			if q.Kind == mahjong.PromptTurn {
				counts := mahjong.Count(q.Discard)
				for _, n := range counts {
					want += min(int(n), 1)
				}
			} else {
				want++ // passing is an option too
			}
			for _, offered := range []bool{q.Hu, q.Gang, q.Peng} {
				if offered {
					want++
				}
			}
			if len(all) != want {
				t.Fatalf("%v: %d options, want %d", q, len(all), want)
			}
			first := all[0].Command
			if first.Action != chosen.Action || first.Kind != chosen.Kind || first.Action == mahjong.ActDiscard && first.Tile.Kind() != chosen.Tile.Kind() {
				t.Fatalf("%v: first %v, chosen %v", q, first, chosen)
			}
			for i, o := range all {
				kinds[o.Command.Action]++
				if i > 1 && o.Value > all[i-1].Value || o.Value > all[0].Value || o.Danger < 0 {
					t.Fatalf("%v: the options are not in their order: %v", q, all)
				}
			}
			return chosen
		}
		for n := range uint64(max(2, botHands/5)) {
			play(t, parse(t, text), deal(300+n), [mahjong.Seats]player{ask, ask, ask, ask})
		}
	}
	for _, a := range []mahjong.Action{mahjong.ActDiscard, mahjong.ActHu, mahjong.ActPass, mahjong.ActPeng, mahjong.ActGang} {
		if kinds[a] == 0 {
			t.Errorf("%v was never an option", a)
		}
	}
}
