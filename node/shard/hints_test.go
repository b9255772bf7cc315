package shard

import (
	"bytes"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table/tabletest"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// advised is a game whose advice echoes the view and the prompt.
type advised struct{ tabletest.Game }

func (advised) Advise(_, view, prompt []byte) ([]byte, error) {
	return append(bytes.Clone(view), prompt...), nil
}

// A player alone with bots at an untimed table gets hints, computed from the player's own view. Hints write nothing to the log.
func TestHints(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, 1, func(cfg *Config) { cfg.Games = map[string]game.Game{"tiny": advised{}} })
		defer c.close()
		c.lead(0)
		asked := func(seq uint64, player uint64) uint64 {
			t.Helper()
			c.want(c.call("table.attach", tableID(seq), player, 2, &wirepb.AttachRequest{}), wirepb.Code_OK)
			time.Sleep(time.Second)
			for _, p := range c.pushed(player*100 + 2) {
				var e wirepb.TableEvent
				if err := proto.Unmarshal(p.GetPayload(), &e); err != nil {
					t.Fatal(err)
				} else if e.GetPrompt() != nil {
					return p.GetNumber()
				}
			}
			t.Fatal("nothing was asked")
			return 0
		}
		hint := func(seq, player, epoch, prompt uint64, want wirepb.Code) []byte {
			t.Helper()
			r := c.call("table.hints", tableID(seq), player, epoch, &wirepb.HintsRequest{Prompt: prompt})
			c.want(r, want)
			var m wirepb.HintsReply
			if err := proto.Unmarshal(r.GetPayload(), &m); err != nil {
				t.Fatal(err)
			}
			return m.Hint
		}
		alone := createTable(1, "bench", `{}`, 1, 11, 0, 0, 0)
		alone.Untimed = true
		c.create(alone, false)
		prompt := asked(1, 11)
		entries := c.entryCount()
		s := c.shards[0]
		s.mu.Lock()
		play := s.state.Table(tableID(1)).Hand()
		own := append(play.View(0), play.Prompt(0).Payload...)
		s.mu.Unlock()
		if got := hint(1, 11, 2, prompt, wirepb.Code_OK); len(got) == 0 || !bytes.Equal(got, own) {
			t.Errorf("a hint from %q, the seat's own is %q", got, own)
		}
		hint(1, 11, 2, prompt+100, wirepb.Code_PROMPT_UNKNOWN)
		hint(1, 11, 2, prompt-1, wirepb.Code_PROMPT_GONE)
		hint(1, 11, 2, 0, wirepb.Code_PROMPT_GONE)
		hint(1, 11, 1, prompt, wirepb.Code_SUPERSEDED)
		hint(1, 12, 1, prompt, wirepb.Code_NOT_SEATED)
		if n := c.entryCount(); n != entries {
			t.Errorf("%d entries for hints", n-entries)
		}

		c.create(createTable(2, "bench", `{}`, 1, 21, 0, 0, 0), false) // a timed table
		hint(2, 21, 2, asked(2, 21), wirepb.Code_NOT_PRACTICE)
		company := createTable(3, "bench", `{}`, 1, 31, 32, 0, 0)
		company.Untimed = true
		c.create(company, false)
		c.want(c.call("table.attach", tableID(3), 32, 2, &wirepb.AttachRequest{}), wirepb.Code_OK)
		hint(3, 31, 2, asked(3, 31), wirepb.Code_NOT_PRACTICE)
	})
}

func TestAGameWithoutHints(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, 1, nil)
		defer c.close()
		c.lead(0)
		alone := createTable(1, "bench", `{}`, 1, 11, 0, 0, 0)
		alone.Untimed = true
		c.create(alone, false)
		c.want(c.call("table.attach", tableID(1), 11, 1, &wirepb.AttachRequest{}), wirepb.Code_OK)
		time.Sleep(time.Second)
		for prompt := uint64(1); prompt < 12; prompt++ {
			if r := c.call("table.hints", tableID(1), 11, 1, &wirepb.HintsRequest{Prompt: prompt}); r.GetCode() == wirepb.Code_NOT_FOUND {
				return
			}
		}
		t.Error("no question was answered NOT_FOUND")
	})
}
