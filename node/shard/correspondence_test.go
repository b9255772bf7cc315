package shard

import (
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/base/panics"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
	"teahouse/pkg/gomoku"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

func matchSpec(seq uint64, turn time.Duration, players ...uint64) *linkpb.CreateTable {
	m := createTable(seq, "slow", ``, 1, players...)
	m.Timers = &linkpb.Timers{Correspondence: true, TurnMs: uint32(turn.Milliseconds())}
	return m
}

// visit attaches a player and returns the snapshot.
func (c *cluster) visit(seq, player uint64) *wirepb.TableView {
	c.t.Helper()
	c.want(c.call("table.attach", tableID(seq), player, 1, &wirepb.AttachRequest{LastEvent: 1 << 60}), wirepb.Code_RESUME_INVALID)
	synctest.Wait() // the snapshot follows the reply
	pushes, v := c.pushed(player*100+1), new(wirepb.TableView)
	if err := proto.Unmarshal(pushes[len(pushes)-1].Payload, v); err != nil {
		c.t.Fatal(err)
	}
	return v
}

// answer visits a match and answers the player's prompt.
func (c *cluster) answer(seq, player uint64, move string) game.Code {
	c.t.Helper()
	v := c.visit(seq, player)
	return c.call("table.move", tableID(seq), player, 1, &wirepb.MoveRequest{Number: v.NextNumber, Prompt: v.GetPrompt().GetNumber(), Move: []byte(move)}).Code
}

// wantLeft checks a player's remaining time, within slack.
func (c *cluster) wantLeft(seq, player uint64, paused bool, want, slack time.Duration) {
	c.t.Helper()
	v := c.visit(seq, player)
	if left := time.Duration(v.GetPrompt().GetPrompt().GetLimitMs()) * time.Millisecond; v.Paused != paused || (left-want).Abs() > slack {
		c.t.Fatalf("player %d has %v left, paused %t; want %v, paused %t", player, left, v.Paused, want, paused)
	}
}

func (c *cluster) commandsSince(entry int) (n int) {
	return len(slices.DeleteFunc(c.logged(entry), func(c *tablepb.Command) bool { return c.GetDetach() != nil || c.GetSaved() != nil }))
}

// A takeover skips sleeping matches, and resumes the work of the others. Their clocks run only while the shard has a leader.
func TestSleepingMatches(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, 2, func(cfg *Config) { cfg.MaxTables, cfg.TakeAtOnce, cfg.Unsettled = 1, 1, 1 })
		defer c.close()
		c.lead(0)
		for seq := uint64(1); seq <= 20; seq++ {
			c.create(matchSpec(seq, 0, 1, 2, 3, 100+seq), false)
		}
		c.results.fail(fmt.Errorf("down"))
		for _, player := range []uint64{1, 2, 3} {
			c.want(c.call(link.MethodForfeit, tableID(20), 0, 0, &linkpb.Forfeit{Player: player}), wirepb.Code_OK)
		}
		c.create(matchSpec(21, time.Hour, 9, 0, 0, 0), false)
		c.visit(1, 1)
		time.Sleep(5 * time.Second)
		if st := c.shards[0].Status(); st.Tables != 0 || st.Matches != 21 || st.Unsettled != 1 || st.Delayed {
			t.Fatalf("status %+v", st)
		}
		c.lead(-1)
		c.results.fail(nil)
		time.Sleep(100 * time.Hour)
		from := c.entryCount()
		c.lead(1)
		time.Sleep(30 * time.Minute)
		for _, m := range c.logged(from) {
			if seq := game.TableID(m.Table).Seq(); seq > 1 && seq < 20 {
				t.Fatalf("a sleeping match gets %v", m)
			}
		}
		if n, st := c.entryCount()-from, c.shards[1].Status(); c.attachedSeats() != 0 || st.Unsettled != 0 || st.Matches != 20 || n > 350 {
			t.Errorf("%d seats are attached, and the log has %d more entries; status %+v", c.attachedSeats(), n, st)
		}
		c.wantLeft(2, 1, false, 71*time.Hour+30*time.Minute, 6*time.Second)
		c.create(createTable(22, "bench", ``, 1, 5, 6, 7, 8), false)
		c.create(createTable(23, "bench", ``, 1, 5, 6, 7, 8), true)
		c.create(matchSpec(24, 15*24*time.Hour, 1, 2, 3, 4), true)
		c.want(c.call(link.MethodAbort, tableID(2), 0, 0, &linkpb.EndTable{Reason: "why"}), wirepb.Code_OK)
		time.Sleep(5 * time.Second)
		if v := c.visit(2, 1); !v.Voided || v.Reason != "why" || !v.Released {
			t.Errorf("after admin end: %v", v)
		}
		c.equal()
	})
}

// A match's bots answer within seconds.
func TestBotsOfAMatch(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, 1, nil)
		defer c.close()
		c.lead(0)
		c.create(matchSpec(1, 0, 0, 0, 0, 1), false)
		time.Sleep(time.Second)
		c.answer(1, 1, "\x02")
		time.Sleep(20 * time.Second)
		c.wantLeft(1, 1, false, game.DefaultCorrespondenceTurn, 20*time.Second)
	})
}

// fragile is a worker whose processes can be down.
type fragile struct {
	*tally
	down atomic.Bool
}

func (w *fragile) Running() bool { return !w.down.Load() }

// scriptedMatches starts replicas, of which the last lacks the script, and opens matches of the players 1 and 2 with a turn of 10 minutes.
func scriptedMatches(t *testing.T, matches uint64, change func(*script.Description)) (*cluster, *fragile) {
	w := &fragile{tally: newTally(1)}
	if change != nil {
		change(w.Describe())
	}
	g, err := script.New(w)
	if err != nil {
		t.Fatal(err)
	}
	c := newCluster(t, 3, func(cfg *Config) {
		if cfg.Games = (map[string]game.Game{"tiny": g}); cfg.Node == "n2" {
			cfg.Games = map[string]game.Game{"other": gomoku.New()}
		}
	})
	c.lead(0)
	for seq := uint64(1); seq <= matches; seq++ {
		c.create(matchSpec(seq, 10*time.Minute, 1, 2), false)
	}
	time.Sleep(time.Minute)
	return c, w
}

func (c *cluster) wantPaused(want int) {
	c.t.Helper()
	synctest.Wait()
	for _, s := range c.shards {
		if st := s.Status(); st.Paused != want || st.Voided != 0 {
			c.t.Fatalf("%d matches are paused and %d voided, want %d paused", st.Paused, st.Voided, want)
		}
	}
}

func TestMissingScriptPausesMatches(t *testing.T) {
	for _, how := range []string{"no script", "no process"} {
		t.Run(how, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				const matches = tendAtOnce + 2
				c, w := scriptedMatches(t, matches, nil)
				defer c.close()
				if how == "no script" {
					c.lead(2)
				} else {
					w.down.Store(true)
					w.fail(script.ErrUnavailable)
				}
				time.Sleep(20 * time.Second)
				c.wantPaused(matches)
				from, calls := c.entryCount(), len(w.calls())
				time.Sleep(20 * time.Minute)
				if c.commandsSince(from) != 0 || len(w.calls()) != calls {
					t.Errorf("paused matches cause %d commands and %d calls", c.commandsSince(from), len(w.calls())-calls)
				}
				wantCompactRestores(t, c.shards[1])
				c.wantLeft(1, 1, true, 9*time.Minute, 8*time.Second)
				if code := c.answer(1, 1, "1"); code != wirepb.Code_INTERNAL {
					t.Errorf("a move gets %v", code)
				}
				w.down.Store(false)
				w.fail(nil)
				c.lead(1)
				time.Sleep(2 * time.Second)
				c.wantPaused(0)
				c.wantLeft(1, 1, false, 9*time.Minute, 10*time.Second)
				c.equal()
			})
		})
	}
}

func TestBrokenScriptPausesItsMatch(t *testing.T) {
	for name, move := range map[string]string{"listed move": "1", "unlisted move": "5"} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c, w := scriptedMatches(t, 1, nil)
				defer c.close()
				c.answer(1, 2, "1")
				if code := c.answer(1, 1, `"throw"`); code != wirepb.Code_INTERNAL {
					t.Errorf("a malformed move gets %v", code)
				}
				c.wantPaused(0)
				w.fail(script.ErrException)
				for range 5 {
					if code := c.answer(1, 1, move); code != wirepb.Code_INTERNAL {
						t.Errorf("a move gets %v", code)
					}
				}
				time.Sleep(3 * time.Second)
				c.lead(1)
				from, calls := c.entryCount(), len(w.calls())
				time.Sleep(20 * time.Minute)
				c.wantPaused(1)
				if c.commandsSince(from) > 1 || len(w.calls())-calls > 2000 {
					t.Errorf("a paused match causes %d commands and %d calls", c.commandsSince(from), len(w.calls())-calls)
				}
				c.visit(1, 1)
				w.fail(nil)
				time.Sleep(12 * time.Second)
				c.wantPaused(0)
				c.wantLeft(1, 1, false, 9*time.Minute, 13*time.Second)
				c.wantLog("setup0 move1")
				for _, player := range []uint64{1, 1, 2} {
					c.answer(1, player, "1")
				}
				time.Sleep(5 * time.Second)
				streams, err := table.Replay(c.results.all()[store.HandKey{Cluster: "c", Table: tableID(1), Hand: 1}].Archive, nil, nil)
				if err != nil {
					t.Fatal(err)
				}
				for _, p := range c.pushed(101) {
					if i := slices.IndexFunc(streams[0], func(e table.StreamEvent) bool { return e.Number == p.Number }); i >= 0 && p.Kind == wirepb.Push_EVENT && !slices.Equal(streams[0][i].Payload, p.Payload) {
						t.Errorf("event %d differs from the replay", p.Number)
					}
				}
				c.equal()
			})
		})
	}
}

func TestScriptedDeadlines(t *testing.T) {
	for name, c := range map[string]struct {
		timeout, bot bool
		log          string
	}{
		"no timeout":      {false, false, "setup0 move1 move1 resign0"},
		"a bot's timeout": {true, true, "setup0 move1 move1 resign0"},
		"its own timeout": {true, false, "setup0 move1 move1 timeout0"},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				shard, w := scriptedMatches(t, 1, func(d *script.Description) { d.Timeout, d.BotTimeout = c.timeout, c.bot })
				defer shard.close()
				shard.answer(1, 2, "1")
				shard.answer(1, 2, "1")
				w.fail(script.ErrException) // the reaction to the deadline waits for the repair
				time.Sleep(30 * time.Minute)
				shard.wantPaused(1)
				w.fail(nil)
				time.Sleep(15 * time.Second)
				shard.wantPaused(0)
				if v := shard.visit(1, 2); !strings.Contains(string(v.Game), c.log+`"`) || v.RoundEnded == (c.timeout && !c.bot) {
					t.Errorf("the match is at %v", v)
				}
			})
		})
	}
}

// A bot's move that fails pauses the match, and is made afterwards.
func TestBrokenScriptAndBots(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, w := scriptedMatches(t, 0, nil)
		defer c.close()
		c.create(matchSpec(1, time.Hour, 1, 0), false)
		time.Sleep(100 * time.Millisecond)
		w.fail(script.ErrException)
		time.Sleep(time.Minute)
		c.wantPaused(1)
		if len(w.calls()) > 24 {
			t.Errorf("%d calls", len(w.calls()))
		}
		w.fail(nil)
		time.Sleep(time.Minute)
		c.wantLog("setup0 move1 move1")
	})
}

// A Go game's match survives builds that cannot play it. It continues if one replica has such a build, and is paused if all do.
func TestRollbackPausesMatches(t *testing.T) {
	v2 := secondRelease(countMoves)
	rollouts(t, v2, func(t *testing.T, r *rollout) {
		r.deploy(firstRelease(), 0, 2)
		for seq := uint64(1); seq <= 2; seq++ {
			m := matchSpec(seq, 2*time.Hour, 10*seq, 10*seq+1)
			m.GameVersion = 2
			r.create(m, false)
		}
		time.Sleep(time.Second)
		r.play(1, 1)
		r.deploy(nil, 0, 1)
		r.play(1, 1)
		r.deploy(firstRelease(), 1, 0, 1, 2)
		time.Sleep(time.Minute)
		from := r.entryCount()
		r.want(r.call("table.attach", tableID(1), 10, 1, &wirepb.AttachRequest{}), wirepb.Code_OK)
		if time.Sleep(3 * time.Hour); r.shards[1].Status().Paused != 2 || r.commandsSince(from) != 0 {
			t.Fatalf("%d commands, status %+v", r.commandsSince(from), r.shards[1].Status())
		}
		r.want(r.call(link.MethodAbort, tableID(2), 0, 0, &linkpb.EndTable{Reason: "why"}), wirepb.Code_OK)
		time.Sleep(time.Second)
		if v := r.view(2, 0); !v.Released || !v.Voided || v.Reason != "why" {
			t.Errorf("after admin end: %v", v)
		}
		time.Sleep(time.Second)
		r.deploy(v2, 2, 0, 1, 2)
		time.Sleep(time.Second)
		r.wantLeft(1, 10, false, 2*time.Hour, 15*time.Second)
		var copies []*tablepb.Table
		for _, s := range r.shards {
			s.mu.Lock()
			m := s.state.Table(tableID(1)).Message()
			s.mu.Unlock()
			m.Inherited = false // only a replica that has replayed the whole log has computed the hand itself
			copies = append(copies, m)
		}
		if !proto.Equal(copies[0], copies[1]) || !proto.Equal(copies[0], copies[2]) {
			t.Errorf("the replicas differ: %v", copies)
		}
		r.play(1, 2)
		r.finish(v2, 1, 1)
	})
}

// A replica that was too slow once gives the leadership away before it voids a match that the others still play.
func TestHangOnOneReplicaSparesAMatch(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, _ := faultCluster(t, nil, buggyGame{bug: noBug}, buggyGame{bug: failOnce("Deal", &panics.Hang{What: "the stack"})})
		defer c.close()
		c.create(matchSpec(1, 0, 1, 2, 3, 4), false)
		time.Sleep(time.Second)
		c.lead(1)
		if time.Sleep(2 * time.Second); !c.shards[1].LacksScript() {
			t.Error("the replica wants to lead")
		}
		c.lead(0)
		time.Sleep(time.Minute)
		c.wantLeft(1, 1, false, game.DefaultCorrespondenceTurn, 2*time.Minute)
	})
}
