package tablegame_test

import (
	"slices"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/game"
	"teahouse/pkg/mahjong"
	"teahouse/pkg/mahjong/bot"
	"teahouse/pkg/mahjong/tablegame"
	"teahouse/pkg/mahjong/tablegame/mahjongpb"
)

// Given the encoded view, prompt and rules, Think chooses the same move as a bot that has the engine's view.
func TestThinkKnowsTheView(t *testing.T) {
	g := newGame(t, tablegame.Config{})
	for name, text := range map[string]string{
		"default": ``, "xueliu": `{"mode":"xueliu"}`, "shown": `{"cap":0,"show_winners":true,"hide_angang":true,"zimo":"fan"}`,
	} {
		t.Run(name, func(t *testing.T) {
			rules, err := mahjong.ParseRules([]byte(text))
			if err != nil {
				t.Fatal(err)
			}
			for i, strength := range game.Strengths() {
				seed := seedOf(uint64(40 + i))
				dealt, err := mahjong.New(rules, mahjong.DealFromSeed(seed, 1))
				if err != nil {
					t.Fatal(err)
				}
				canonical, err := g.Rules([]byte(text))
				if err != nil {
					t.Fatal(err)
				}
				table, err := g.Deal(game.Setup{Rules: canonical, Seed: seed, Dealer: 1})
				if err != nil {
					t.Fatal(err)
				}
				same(t, g, strength, bot.New(strength, rules), dealt, table)
			}
		})
	}
}

// A hint is the strong bot's move, with a reason.
func TestAdvise(t *testing.T) {
	g := newGame(t, tablegame.Config{})
	rules, err := g.Rules(nil)
	if err != nil {
		t.Fatal(err)
	}
	h, err := g.Deal(game.Setup{Rules: rules, Seed: seedOf(7)})
	if err != nil {
		t.Fatal(err)
	}
	for asked := 0; ; asked++ {
		if _, over := h.Result(); over {
			if asked < 20 {
				t.Errorf("%d questions", asked)
			}
			return
		}
		seat := slices.IndexFunc([]int{0, 1, 2, 3}, func(i int) bool { return h.Prompt(i).Serial != 0 })
		if seat < 0 {
			if _, err := h.Release(); err != nil {
				t.Fatal(err)
			}
			continue
		}
		view, prompt := h.View(seat), h.Prompt(seat).Payload
		raw, err := g.(game.Adviser).Advise(rules, view, prompt)
		if err != nil {
			t.Fatal(err)
		}
		move, err := g.Think(rules, view, prompt, game.Strong)
		if err != nil {
			t.Fatal(err)
		}
		hint, thought := unmarshal(t, raw, new(mahjongpb.Hint)), unmarshal(t, move, new(mahjongpb.Move))
		slices.Sort(thought.GetSwap().GetTiles())
		if !proto.Equal(hint.Move, thought) || hint.Why == 0 || mahjongpb.Hint_Reason_name[int32(hint.Why)] == "" {
			t.Fatalf("%v for %v", hint, unmarshal(t, prompt, new(mahjongpb.Prompt)))
		}
		if _, err := h.Move(seat, move); err != nil {
			t.Fatal(err)
		}
	}
}

// same plays the same hand on the engine and on a table.
func same(t *testing.T, g game.Game, strength game.Strength, p *bot.Player, dealt *mahjong.Hand, table game.Hand) {
	t.Helper()
	for !dealt.Finished() {
		for seat := range mahjong.Seats {
			view := dealt.View(seat)
			if view.Prompt.Kind == mahjong.PromptNone {
				continue
			}
			c := p.Choose(&view)
			if _, err := dealt.Apply(c); err != nil {
				t.Fatal(err)
			}
			if dealt.Finished() {
				return
			}
			if table.Prompt(seat).Serial == 0 { // a locked hand's turn without a choice
				if _, err := table.Release(); err != nil {
					t.Fatal(err)
				}
				continue
			}
			move, err := think(g, table, seat, strength)
			if err != nil {
				t.Fatal(err)
			}
			if _, err := table.Move(seat, move); err != nil {
				t.Fatal(err)
			}
			was, is := dealt.View(seat), unmarshal(t, table.View(seat), new(mahjongpb.View))
			if !slices.EqualFunc(was.Hand, is.GetHand(), func(a mahjong.Tile, b uint32) bool { return uint32(a.Kind()) == b }) ||
				was.Wall != int(is.GetWall()) || len(was.Seats[seat].Melds) != len(is.GetSeats()[seat].GetMelds()) {
				t.Fatalf("%v, seat %d: %+v from the view, %v from the prompt", strength, seat, c,
					unmarshal(t, move, new(mahjongpb.Move)))
			}
		}
	}
}
