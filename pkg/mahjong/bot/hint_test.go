package bot_test

import (
	"os"
	"testing"

	"teahouse/pkg/game"
	"teahouse/pkg/mahjong"
	"teahouse/pkg/mahjong/bot"
)

// TestHintsAreTrue asks for a hint at every prompt of whole hands. The hint must match Choose, and its claims about the player's
// hand are checked against the rules and Advise, which are independent of the strong player's reasons.
func TestHintsAreTrue(t *testing.T) {
	if os.Getenv("TEAHOUSE_SLOW") == "" {
		t.Skip("TEAHOUSE_SLOW is not set")
	}
	seen := map[bot.Reason]int{}
	for _, text := range ruleSets {
		rules := parse(t, text)
		p := bot.New(game.Strong, rules)
		ask := func(view *mahjong.View) mahjong.Command {
			h := p.Hint(view)
			if c := p.Choose(view); c != h.Command {
				t.Fatalf("%s: the hint says %v, the player plays %v", text, h.Command, c)
			}
			seen[h.Why]++
			checkHint(t, rules, view, h)
			return h.Command
		}
		for n := range uint64(botHands) {
			play(t, rules, deal(100+n), [mahjong.Seats]player{ask, ask, ask, ask})
		}
	}
	for why := bot.Promising; why <= bot.Closed; why++ {
		if seen[why] == 0 && botHands > 10 {
			t.Errorf("reason %d never came", why)
		}
	}
	if seen[bot.Promising] > seen[bot.Nearer] {
		t.Errorf("most hints say little: %v", seen)
	}
}

func checkHint(t *testing.T, rules mahjong.Rules, view *mahjong.View, h bot.Hint) {
	t.Helper()
	own := &view.Seats[view.Seat]
	counts := mahjong.Count(view.Hand)
	fail := func(why string) {
		t.Helper()
		t.Fatalf("%+v of %v, hand %v: %s", h, view.Prompt, counts, why)
	}
	after := mahjong.Shape{Concealed: counts, Void: view.Void}
	for _, m := range own.Melds {
		after.Melds = append(after.Melds, mahjong.MeldShape{Type: m.Type, Kind: m.Kind})
	}
	switch h.Command.Action {
	case mahjong.ActDiscard:
		after.Concealed[h.Command.Tile.Kind()]--
	case mahjong.ActPeng:
		after.Concealed[view.Prompt.Tile.Kind()] -= 2
		after.Melds = append(after.Melds, mahjong.MeldShape{Type: mahjong.Peng, Kind: view.Prompt.Tile.Kind()})
	}
	switch h.Why {
	case bot.Forced:
		for _, tile := range view.Prompt.Discard {
			if tile.Kind() != h.Command.Tile.Kind() {
				fail("something else may go")
			}
		}
	case bot.Locked:
		if !own.Locked {
			fail("the hand is not locked")
		}
	case bot.LeastSuit:
		if h.Tiles != counts.InSuit(h.Suit) {
			fail("it holds another number of that suit")
		}
	case bot.VoidFirst:
		if h.Tiles != counts.InSuit(view.Void) || h.Tiles == 0 || h.Command.Tile.Kind().Suit() != view.Void {
			fail("it holds another number of void tiles")
		}
	case bot.Safer:
		if h.Instead == h.Command.Tile.Kind() || counts[h.Instead] == 0 {
			fail("there is nothing to compare with")
		}
	case bot.Ready:
		if h.Command.Action == mahjong.ActPeng { // the hint does not name the discard after the peng, so try each
			for _, d := range bot.AdviseDiscards(after) {
				if d.Shanten == 0 {
					return
				}
			}
			fail("no discard leaves a hand that waits")
		}
		most := 0
		for _, k := range h.Waits.Kinds() {
			most += 4 - int(counts[k])
		}
		if after.Waits() != h.Waits || h.Waits == 0 || h.Tiles > most {
			fail("it waits for something else")
		}
	case bot.Nearer:
		advice := bot.Advise(after)
		if h.Command.Action == mahjong.ActPeng {
			advice = bot.AdviseDiscards(after)[0]
		}
		if advice.Shanten > h.Away || h.Tiles > advice.Tiles && advice.Shanten == h.Away && h.Command.Action != mahjong.ActPeng {
			fail("it is farther away")
		}
	case bot.WinNow, bot.PlayOn:
		if !view.Prompt.Hu || (h.Why == bot.WinNow) != (h.Command.Action == mahjong.ActHu) {
			fail("there is no win, or another answer")
		}
		if h.Why == bot.PlayOn && h.Now >= h.Later {
			fail("the win brings more")
		}
	case bot.Higher:
		if len(h.Aim) == 0 {
			fail("it aims for nothing")
		}
	}
}

func TestNoHint(t *testing.T) {
	h, err := mahjong.New(mahjong.DefaultRules(), deal(1))
	if err != nil {
		t.Fatal(err)
	}
	watched, own := h.View(mahjong.Spectator), h.View(0)
	if got := bot.New(game.Strong, h.Rules()).Hint(&watched); got.Why != 0 {
		t.Errorf("%+v without a prompt", got)
	}
	if got := bot.New(game.Weak, h.Rules()).Hint(&own); got.Why != 0 {
		t.Errorf("%+v of a weak player", got)
	}
}

func BenchmarkHint(b *testing.B) {
	rules := mahjong.DefaultRules()
	p := bot.New(game.Strong, rules)
	var views []mahjong.View
	record := func(view *mahjong.View) mahjong.Command {
		views = append(views, *view)
		return p.Choose(view)
	}
	for n := range uint64(50) {
		play(b, rules, deal(n), [mahjong.Seats]player{record, record, record, record})
	}
	for i := 0; b.Loop(); i++ {
		p.Hint(&views[i%len(views)])
	}
}
