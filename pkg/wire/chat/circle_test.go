package chat

import (
	"fmt"
	"testing"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

func TestRemoveKeepsLaterMessagesAndOtherPlayers(t *testing.T) {
	var c Circles[int]
	for _, line := range []*wirepb.ChatLine{{Player: 7, TimeMs: 4}, {Player: 8, TimeMs: 4}, {Player: 7, TimeMs: 5}, {Player: 7, TimeMs: 6}} {
		c.Say(1, line, []game.PlayerID{9}, 0, time.UnixMilli(line.TimeMs))
	}
	c.Remove(7, time.UnixMilli(5))
	if got := c.After(1, 9, 0); len(got) != 2 || got[0].Player != 8 || got[1].TimeMs != 6 {
		t.Errorf("what is left: %v", got)
	}
}

// A circle retains its latest messages, returns each only to its recipients, and rate-limits the senders.
func TestCircles(t *testing.T) {
	var c Circles[int]
	now := time.Unix(1_800_000_000, 0)
	say := func(in int, player uint64, text string, by ...game.PlayerID) (*wirepb.ChatLine, bool, error) {
		return c.Say(in, &wirepb.ChatLine{Player: player, Text: text, Key: uint64(len(text))}, by, 100, now)
	}
	first, fresh, err := say(1, 7, "one", 7, 8)
	if err != nil || !fresh || first.Number != 100 {
		t.Fatalf("%v, %v, %v", first, fresh, err)
	}
	if again, fresh, err := say(1, 7, "one", 7, 8, 9); err != nil || fresh || again != first {
		t.Errorf("sent again: %v, %v, %v", again, fresh, err)
	}
	if second, _, _ := say(1, 8, "second", 8); second.Number != 101 {
		t.Errorf("the next line is %v", second)
	}
	for player, want := range map[game.PlayerID]int{7: 1, 8: 2, 9: 0} {
		if got := c.After(1, player, 0); len(got) != want {
			t.Errorf("player %d reads %v", player, got)
		}
	}
	for i := range circleBurst - 1 {
		if _, _, err := say(1, 7, fmt.Sprintf("%*d", i+10, i), 7); err != nil {
			t.Fatal(err)
		}
	}
	if _, _, err := say(1, 7, "flood", 7); game.CodeOf(err, 0) != wirepb.Code_TOO_OFTEN {
		t.Errorf("a flood: %v", err)
	}
	for i := range 2 * CircleLines {
		now = now.Add(circleEvery)
		if _, _, err := say(1, 8, fmt.Sprintf("%*d", i+10, i), 7, 8); err != nil {
			t.Fatal(err)
		}
	}
	if got := c.After(1, 8, 0); len(got) != CircleLines {
		t.Errorf("%d lines are remembered", len(got))
	}
	for in := range 9 {
		say(in, 8, "hello", 8)
	}
	c.Keep(3, func(in int) bool { return in < 3 })
	if len(c.all) != 3 {
		t.Errorf("%d circles are left", len(c.all))
	}
}
