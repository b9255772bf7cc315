package shard

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
	"teahouse/pkg/wire/chat"
	"teahouse/pkg/wire/wirepb"
)

// wolves is a worker whose seats 0 and 1 talk at night, while seat 2 is silent. A move of seat 0 brings the day.
type wolves struct{ d script.Description }

func (w *wolves) Describe() *script.Description { return &w.d }

func (w *wolves) Call(_ context.Context, r *script.Request) (*script.Reply, error) {
	hearers := `[[1],[0],[]]`
	if r.Op == script.Move {
		hearers = `[[1,2],[0,2],[0,1]]`
	}
	reply := new(script.Reply)
	if err := json.Unmarshal(fmt.Appendf(nil, `{"state":0,"public":{"op":%q},"active":[0],"chat_to":%s}`, r.Op, hearers), reply); err != nil {
		return nil, err
	}
	return reply, w.d.Check(r, reply)
}

func wolvesCluster(t *testing.T, change func(*Config)) *cluster {
	c := newCluster(t, 2, func(cfg *Config) {
		g, err := script.New(&wolves{script.Description{Protocol: 4, Name: "tiny", MinSeats: 3, LimitMS: 3_600_000, ChatTo: true}})
		if err != nil {
			t.Fatal(err)
		}
		cfg.Games = map[string]game.Game{"tiny": g}
		cfg.Line = func(_ game.PlayerID, text string, emote wirepb.ChatLine_Emote) (*wirepb.ChatLine, error) {
			return &wirepb.ChatLine{Text: text, Emote: emote}, nil
		}
		change(cfg)
	})
	c.lead(0)
	return c
}

func (c *cluster) talk(player uint64, m *wirepb.TalkRequest, want wirepb.Code) *wirepb.TalkReply {
	c.t.Helper()
	r, reply := c.call("table.talk", tableID(1), player, 1, m), new(wirepb.TalkReply)
	c.want(r, want)
	if err := proto.Unmarshal(r.Payload, reply); err != nil {
		c.t.Fatal(err)
	}
	return reply
}

// received returns the chat messages that were pushed to a player, and the number of the player's last event.
func (c *cluster) received(player uint64) (lines []*wirepb.ChatLine, seen uint64) {
	for _, p := range c.pushed(player*100 + 1) {
		n := new(wirepb.Notice)
		if p.Kind == wirepb.Push_NOTICE && proto.Unmarshal(p.Payload, n) == nil && n.GetSaid() != nil {
			lines = append(lines, n.GetSaid().GetLine())
		}
		seen = max(seen, p.Number)
	}
	return lines, seen
}

func TestWithheldChatLeavesNoTrace(t *testing.T) {
	// villager returns all that player 3 can read after a night in which the wolves have said this many lines.
	villager := func(lines int) (read string) {
		synctest.Test(t, func(t *testing.T) {
			c := wolvesCluster(t, func(*Config) {})
			defer c.close()
			c.seatScripted(createTable(1, "bench", ``, 1, 1, 2, 3))
			if own := c.talk(3, &wirepb.TalkRequest{Emote: wirepb.ChatLine_TEA}, wirepb.Code_OK).Line; !own.Unheard {
				t.Errorf("a silenced player gets %v", own)
			}
			for i := range chat.CircleLines + 1 {
				time.Sleep(2 * time.Second)
				if i < lines && c.talk(1, &wirepb.TalkRequest{Text: "eat 3"}, wirepb.Code_OK).Line.Unheard {
					t.Error("a wolf is told that nobody hears")
				}
			}
			c.talk(3, &wirepb.TalkRequest{Text: "anybody?"}, wirepb.Code_OK)
			c.want(c.call("table.move", tableID(1), 1, 1, c.scriptedMove(1, 1, "1")), wirepb.Code_OK)
			c.talk(2, &wirepb.TalkRequest{Text: "good morning"}, wirepb.Code_OK)
			if heard, _ := c.received(2); len(heard) != lines {
				t.Errorf("the other wolf has received %v", heard)
			}
			pushed, _ := c.received(3)
			history := c.talk(3, &wirepb.TalkRequest{}, wirepb.Code_OK).Lines
			if len(pushed) != 1 || len(history) != 3 || !history[1].Unheard || !proto.Equal(pushed[0], history[2]) {
				t.Errorf("the villager has received %v, and fetches %v", pushed, history)
			}
			read = fmt.Sprint(history)
		})
		return read
	}
	if quiet, loud := villager(0), villager(chat.CircleLines+1); quiet != loud {
		t.Errorf("after a quiet night:\n%s\nafter a loud one:\n%s", quiet, loud)
	}
}

func TestNightChatThatArrivesByDayIsRefused(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := wolvesCluster(t, func(*Config) {})
		defer c.close()
		c.seatScripted(createTable(1, "bench", ``, 1, 1, 2, 3))
		_, night := c.received(2)
		c.lead(1)
		early := &wirepb.TalkRequest{Text: "eat 3", Key: 1, Seen: night}
		posted := c.talk(2, early, wirepb.Code_OK)
		c.want(c.call("table.move", tableID(1), 1, 1, c.scriptedMove(1, 1, "1")), wirepb.Code_OK)
		if again := c.talk(2, early, wirepb.Code_OK); !proto.Equal(again, posted) {
			t.Errorf("the retry of %v gets %v", posted, again)
		}
		c.talk(2, &wirepb.TalkRequest{Text: "late", Key: 2, Seen: night}, wirepb.Code_PROMPT_GONE)
		c.lead(0)
		c.talk(2, early, wirepb.Code_PROMPT_GONE)
		_, day := c.received(2)
		c.talk(2, &wirepb.TalkRequest{Text: "good morning", Seen: day}, wirepb.Code_OK)
		if got := c.talk(3, &wirepb.TalkRequest{}, wirepb.Code_OK).Lines; len(got) != 1 || got[0].Text != "good morning" {
			t.Errorf("the villager reads %v", got)
		}
	})
}

func TestChatOfAMatchFollowsTheRules(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var last *linkpb.Audience
		c := wolvesCluster(t, func(cfg *Config) {
			cfg.TalkInMatch = func(_ *linkpb.Request, a *linkpb.Audience, reply func(*linkpb.Response)) {
				last = a
				reply(&linkpb.Response{})
			}
		})
		defer c.close()
		c.seatScripted(matchSpec(1, time.Hour, 1, 2, 3))
		for player, want := range map[uint64][]bool{1: {true, true, false}, 3: {false, false, true}} {
			c.talk(player, &wirepb.TalkRequest{Text: "hello"}, wirepb.Code_OK)
			hears := []bool{last.Seats[0].Hears, last.Seats[1].Hears, last.Seats[2].Hears}
			if !slices.Equal(hears, want) || last.Unheard != (player == 3) || !last.Governed {
				t.Errorf("player %d has the audience %v", player, last)
			}
		}
		_, night := c.received(2)
		c.want(c.call("table.move", tableID(1), 1, 1, c.scriptedMove(1, 1, "1")), wirepb.Code_OK)
		c.talk(2, &wirepb.TalkRequest{Text: "late", Seen: night}, wirepb.Code_PROMPT_GONE)
	})
}

func TestGameWithAudiencesNeedsItsLevel(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var level atomic.Uint32
		level.Store(versions.Audiences.Level() - 1)
		c := wolvesCluster(t, func(cfg *Config) { cfg.Level = level.Load })
		defer c.close()
		c.create(createTable(1, "bench", ``, 1, 1, 2, 3), true)
		level.Add(1)
		c.create(createTable(2, "bench", ``, 1, 1, 2, 3), false)
	})
}
