package shard

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table/tabletest"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// won is a game in which seat 1 has won from the start, and is out.
type won struct{ tabletest.Game }

func (g won) Deal(s game.Setup) (game.Hand, error) {
	h, err := g.Game.Deal(s)
	return wonHand{h}, err
}

type wonHand struct{ game.Hand }

func (wonHand) Left(seat int) bool { return seat == 1 }

// A chat message reaches the other players at once, but one from a player who is out of the hand reaches only those who are out too.
// Players can fetch again only the messages that they may see.
func TestTalk(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var block store.Block
		c := newCluster(t, 1, func(cfg *Config) {
			cfg.Games = map[string]game.Game{"tiny": won{}}
			cfg.HasBlock = func(b store.Block) bool { return b == block }
			cfg.Line = func(_ game.PlayerID, text string, emote wirepb.ChatLine_Emote) (*wirepb.ChatLine, error) {
				if text == "forbidden" {
					return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "no")
				}
				return &wirepb.ChatLine{Text: strings.ToUpper(text), Emote: emote}, nil
			}
		})
		defer c.close()
		c.lead(0)
		c.create(createTable(1, "bench", ``, 1, 11, 12, 0, 14), false)
		talk := func(player, epoch uint64, m *wirepb.TalkRequest, want wirepb.Code) *wirepb.TalkReply {
			t.Helper()
			r := c.call("table.talk", tableID(1), player, epoch, m)
			c.want(r, want)
			reply := new(wirepb.TalkReply)
			if err := proto.Unmarshal(r.Payload, reply); err != nil {
				t.Fatal(err)
			}
			return reply
		}
		heard := func(player uint64) (lines []string) {
			t.Helper()
			for _, p := range c.pushed(player*100 + 1) {
				n := new(wirepb.Notice)
				if p.Kind == wirepb.Push_NOTICE && proto.Unmarshal(p.Payload, n) == nil {
					lines = append(lines, fmt.Sprintf("%d %s%v", n.GetSaid().Line.Player, n.GetSaid().Line.Text, n.GetSaid().Line.Emote))
				}
			}
			return lines
		}
		want := func(player uint64, lines ...string) {
			t.Helper()
			if got := heard(player); fmt.Sprint(got) != fmt.Sprint(lines) {
				t.Errorf("player %d has heard %q, want %q", player, got, lines)
			}
		}

		talk(11, 1, &wirepb.TalkRequest{Text: "before the hand"}, wirepb.Code_OK) // nobody is attached
		for _, player := range []uint64{11, 12, 14} {
			c.want(c.call("table.attach", tableID(1), player, 1, &wirepb.AttachRequest{}), wirepb.Code_OK)
		}
		time.Sleep(time.Second) // the hand is dealt
		synctest.Wait()
		entries := c.entryCount()
		first := talk(11, 1, &wirepb.TalkRequest{Text: "hello", Key: 5}, wirepb.Code_OK)
		if again := talk(11, 1, &wirepb.TalkRequest{Text: "hello", Key: 5}, wirepb.Code_OK); !proto.Equal(first, again) || first.Line.Text != "HELLO" {
			t.Errorf("said twice: %v, then %v", first, again)
		}
		talk(12, 1, &wirepb.TalkRequest{Text: "he has 5 tong"}, wirepb.Code_OK)
		talk(14, 1, &wirepb.TalkRequest{Emote: wirepb.ChatLine_TEA}, wirepb.Code_OK)
		talk(14, 1, &wirepb.TalkRequest{Text: "forbidden"}, wirepb.Code_BAD_REQUEST)
		talk(13, 1, &wirepb.TalkRequest{Text: "a stranger"}, wirepb.Code_NOT_SEATED)
		talk(11, 0, &wirepb.TalkRequest{Text: "an older session"}, wirepb.Code_SUPERSEDED)
		want(11, "14 TEA")
		want(12, "11 HELLOEMOTE_UNSPECIFIED", "14 TEA")
		want(14, "11 HELLOEMOTE_UNSPECIFIED")

		for player, lines := range map[uint64]int{11: 3, 12: 4, 14: 3} {
			if got := talk(player, 1, &wirepb.TalkRequest{}, wirepb.Code_OK).Lines; len(got) != lines {
				t.Errorf("player %d reads %v, want %d lines", player, got, lines)
			}
		}
		if got := talk(12, 1, &wirepb.TalkRequest{After: first.Line.Number}, wirepb.Code_OK).Lines; len(got) != 2 {
			t.Errorf("after the first line there are %v", got)
		}
		block = store.Block{Player: 11, Other: 14}
		blocked := talk(14, 1, &wirepb.TalkRequest{Emote: wirepb.ChatLine_TEA}, wirepb.Code_OK).Line
		want(11, "14 TEA") // only the earlier one
		want(12, "11 HELLOEMOTE_UNSPECIFIED", "14 TEA", "14 TEA")
		if got := talk(11, 1, &wirepb.TalkRequest{After: blocked.Number - 1}, wirepb.Code_OK).Lines; len(got) != 0 {
			t.Errorf("of a blocked player, there are %v", got)
		}
		for range 3 {
			talk(11, 1, &wirepb.TalkRequest{Text: "flood"}, wirepb.Code_OK)
		}
		talk(11, 1, &wirepb.TalkRequest{Text: "flood"}, wirepb.Code_TOO_OFTEN)
		if got := talk(14, 1, &wirepb.TalkRequest{After: blocked.Number}, wirepb.Code_OK).Lines; len(got) != 0 || slices.ContainsFunc(heard(14), func(l string) bool { return strings.Contains(l, "FLOOD") }) {
			t.Errorf("a blocked player fetches %v, and has received %v", got, heard(14))
		}
		talk(14, 1, &wirepb.TalkRequest{Text: "not mine"}, wirepb.Code_OK)
		if n := c.entryCount(); n != entries {
			t.Errorf("talk took %d entries", n-entries)
		}
	})
}
