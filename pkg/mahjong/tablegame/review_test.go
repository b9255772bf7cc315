package tablegame_test

import (
	"slices"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/game"
	"teahouse/pkg/mahjong/tablegame"
	"teahouse/pkg/mahjong/tablegame/mahjongpb"
)

// Review finds no mistakes in the strong bot's play, and rates stronger bots higher than weaker ones.
func TestReview(t *testing.T) {
	g := newGame(t, tablegame.Config{})
	rules, err := g.Rules(nil)
	if err != nil {
		t.Fatal(err)
	}
	accuracy := map[game.Strength]float64{}
	for _, strength := range game.Strengths() {
		sum, choices, lost := 0.0, 0, 0.0
		for n := range uint64(4) {
			h, err := g.Deal(game.Setup{Rules: rules, Seed: seedOf(70 + n)})
			if err != nil {
				t.Fatal(err)
			}
			for {
				if _, over := h.Result(); over {
					break
				}
				seat := slices.IndexFunc([]int{0, 1, 2, 3}, func(i int) bool { return h.Prompt(i).Serial != 0 })
				if seat < 0 {
					if _, err := h.Release(); err != nil {
						t.Fatal(err)
					}
					continue
				}
				view, prompt := h.View(seat), h.Prompt(seat).Payload
				move, err := g.Think(rules, view, prompt, strength)
				if err != nil {
					t.Fatal(err)
				}
				r, err := g.(game.Reviewer).Review(rules, view, prompt, move)
				if err != nil {
					t.Fatal(err)
				}
				var m mahjongpb.Review
				if err := proto.Unmarshal(r.Payload, &m); err != nil {
					t.Fatal(err)
				}
				shares := uint32(0)
				for _, o := range m.Options {
					shares += o.Share
				}
				if len(m.Options) > 0 && (shares < 990 || shares > 1010 || !proto.Equal(m.Options[0].Move, m.Hint.Move)) {
					t.Fatalf("%v", &m)
				}
				if r.Choice {
					sum, choices, lost = sum+r.Accuracy, choices+1, lost+r.Loss
				} else if r.Accuracy != 0 || r.Loss != 0 {
					t.Fatalf("%+v", r)
				}
				if _, err := h.Move(seat, move); err != nil {
					t.Fatal(err)
				}
			}
		}
		accuracy[strength] = sum / float64(choices)
		t.Logf("%v: accuracy %.3f, %.2f points lost an answer", strength, accuracy[strength], lost/float64(choices))
	}
	if s := accuracy[game.Strong]; s != 1 || accuracy[game.Middle] >= s || accuracy[game.Weak] >= accuracy[game.Middle] {
		t.Errorf("accuracies %v", accuracy)
	}
	if _, err := g.(game.Reviewer).Review(rules, nil, nil, nil); err == nil {
		t.Error("nothing is judged")
	}
}
