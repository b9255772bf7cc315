package table_test

import (
	"bytes"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/typed"
	"teahouse/pkg/gomoku"
	"teahouse/pkg/mahjong/tablegame"
	"teahouse/pkg/wire/wirepb"
)

// newerMatch is newMatch at cluster level 12. If queue is not "", the match comes from that queue and allows aborts.
func newerMatch(t *testing.T, g game.Game, people int, hands uint32, queue string) *party {
	c := &tablepb.Clock{Declared: true, Correspondence: true, NoAuto: true, TurnMs: 3 * dayMS}
	return newParty(t, g, people, 0, hands, c, func(c *tablepb.Create) {
		c.Spec.Queue, c.Timing.Budgeted, c.Timing.Rounds = queue, true, &tablepb.Rounds{Aborts: queue != ""}
	})
}

// snapshotOf returns what a seat gets when it attaches without a valid position.
func (p *party) snapshotOf(seat int) *wirepb.TableView {
	v := new(wirepb.TableView)
	if err := proto.Unmarshal(p.apply(attachCommand(uint64(seat+1), 1, 1<<40)).Pushes[0].Payload, v); err != nil {
		p.Fatal(err)
	}
	return v
}

// relayMoves makes a move for each of the seats in turn.
func (p *party) relayMoves(seats ...int) {
	p.Helper()
	for _, seat := range seats {
		p.numbers[seat]++
		m := &tablepb.Move{Player: uint64(seat + 1), Epoch: 1, Number: p.numbers[seat], Prompt: p.snapshotOf(seat).GetPrompt().GetNumber(), Move: []byte("1")}
		if r := p.apply(&tablepb.Command{Body: &tablepb.Command_Move{Move: m}}).Reply; r.Code != wirepb.Code_OK {
			p.Fatalf("seat %d: %+v", seat, r)
		}
	}
}

// bare is a game whose hands have no optional method, and panic on auto-play.
type bare struct{ game.Game }

type bareHand struct{ game.Hand }

func (bareHand) Auto(int) (game.Step, error) { panic("auto-play has moved") }

func (g bare) Traits() game.Traits { return game.TraitsOf(g.Game) }

func (g bare) Deal(s game.Setup) (game.Hand, error) {
	h, err := g.Game.Deal(s)
	return bareHand{h}, err
}

func (g bare) Restore(snapshot []byte) (game.Hand, error) {
	h, err := g.Game.Restore(snapshot)
	return bareHand{h}, err
}

func TestRulesThatCannotPassASeatEndTheMatch(t *testing.T) {
	ignoring := func(g *relayGame) { g.Resign = func(typed.Table, *[]int, int) {} }
	for name, g := range map[string]game.Game{"typed": relay(nil, 3), "resign keeps the seat": relay(ignoring, 3), "raw": bare{relay(nil, 3)}} {
		for cause, leave := range map[string]func(*party){
			"late":     func(p *party) { p.relayMoves(0); p.wait(3 * dayMS) },
			"resigned": func(p *party) { p.resign(1); p.wait(dayMS); p.relayMoves(0) },
			"banned":   func(p *party) { p.relayMoves(0); p.apply(forfeitCommand(2)) },
		} {
			t.Run(name+"/"+cause, func(t *testing.T) {
				p := newerMatch(t, g, 3, 4, "")
				if leave(p); !p.table.Over() {
					t.Fatal("the match goes on")
				}
				end, outs := p.replays(), p.table.MatchResult(time.Time{}).Outs
				if !slices.Equal(end.Places, []uint32{1, 3, 1}) || string(end.View) != `{"Moved":[0]}` || len(p.results) != 1 {
					t.Errorf("the match ends with %v", end)
				}
				if (outs[1] == wirepb.Out_OUT_TIMEOUT) != (cause == "late") || outs[1] == 0 || outs[0] != 0 {
					t.Errorf("the seats are out by %v", outs)
				}
			})
		}
	}
}

func TestRulesPassAnAbsentSeat(t *testing.T) {
	phased := func(g *relayGame) {
		g.Phase = func(s *[]int) typed.Phase { return typed.Phase{Key: strings.Repeat("x", len(*s)), Limit: time.Minute} }
		g.Expire = func(_ typed.Table, s *[]int) { *s = append(*s, -1) }
	}
	for name, change := range map[string]func(*relayGame){"timeout": skipping, "phase": phased} {
		t.Run(name, func(t *testing.T) {
			p := newerMatch(t, relay(change, 3), 3, 2, "")
			p.apply(forfeitCommand(2))
			listed, exit := p.table.Listing(2, table.Moment{}), p.table.Exit(2)
			if listed.Out != wirepb.Out_OUT_RESIGNED || listed.YourTurn || !listed.Rated || exit.Reason != game.LeftRemoved || exit.Seat != 1 {
				t.Errorf("the player has %v and %+v", listed, exit)
			}
			for range 6 { // covers both hands, without waiting for the absent seat's deadline
				p.relayMoves(0)
				p.wait(1000)
				p.relayMoves(2)
				p.wait(3000)
			}
			if end := p.replays(); string(end.View) != `{"Moved":[0,-1,2,0,-1,2,0,-1,2]}` || end.Places[1] != 3 || len(p.results) != 2 {
				t.Errorf("the match ends with %v", end)
			}
		})
	}
}

func TestNoAutoPlayInMahjong(t *testing.T) {
	g, err := tablegame.New(tablegame.Config{})
	if err != nil {
		t.Fatal(err)
	}
	p := newerMatch(t, bare{g}, 4, 1, "")
	p.resign(3)
	if end := p.finish(); end.Voided || end.Places[3] != 4 {
		t.Errorf("the match ends with %v", end)
	}
}

func TestUnplayedMatchIsAborted(t *testing.T) {
	late := func(p *party) { p.wait(3 * dayMS) }
	for name, c := range map[string]struct {
		g       game.Game
		queue   string
		play    func(*party)
		aborted bool
	}{
		"the game's own timeout": {gomoku.New(), "daily", late, true},
		"the second seat":        {relay(nil, 2), "daily", func(p *party) { p.relayMoves(0); late(p) }, true},
		"a ban":                  {relay(nil, 2), "daily", func(p *party) { p.apply(forfeitCommand(2)) }, true},
		"both have moved":        {relay(nil, 2), "daily", func(p *party) { p.relayMoves(0, 1); late(p) }, false},
		"a ban after a move":     {relay(nil, 2), "daily", func(p *party) { p.relayMoves(0); p.apply(forfeitCommand(1)) }, false},
		"a resignation":          {relay(nil, 2), "daily", func(p *party) { p.resign(0) }, false},
		"a room":                 {gomoku.New(), "private", late, false},
		"no aborts":              {relay(nil, 2), "", late, false},
	} {
		t.Run(name, func(t *testing.T) {
			p := newerMatch(t, c.g, 2, 1, c.queue)
			c.play(p)
			for p.table.Ended() == nil && p.step() {
			}
			m := new(wirepb.Match)
			if err := proto.Unmarshal(p.table.MatchResult(time.Time{}).Summary, m); err != nil {
				t.Fatal(err)
			}
			if m.Aborted != c.aborted || m.Rated == c.aborted || (len(p.results) == 0) != c.aborted {
				t.Errorf("the match ends as %v, with %d hands", m, len(p.results))
			}
		})
	}
}

func TestPreviousHand(t *testing.T) {
	hidden := func(g *relayGame) {
		g.View = func(s *[]int, seat int) struct{ Moved []int } {
			return struct{ Moved []int }{append(slices.Clone(*s), 100+seat)}
		}
	}
	p := newerMatch(t, relay(hidden, 2), 2, 2, "")
	p.relayMoves(0, 1, 0, 1, 0, 1, 0, 1, 0)
	if v := p.snapshotOf(1); v.Previous != nil || v.Hand != 1 {
		t.Errorf("between the hands, the view is %v", v)
	}
	p.wait(3000)
	p.relayMoves(0)
	if v := p.snapshotOf(1).Previous; v.GetEnded().GetHand() != 1 || !bytes.HasSuffix(v.GetView(), []byte("1,0,99]}")) || p.snapshotOf(0).Previous != nil {
		t.Errorf("the absent seat has %v, and the other one %v", v, p.snapshotOf(0).Previous)
	}
	if p.relayMoves(1); p.table.Message().Correspondence.Previous != nil {
		t.Error("the match keeps a hand that all have seen")
	}

	older := newMatch(t, relay(nil, 2), 2, 0, 2, &tablepb.Clock{})
	if older.relayMoves(0, 1, 0, 1, 0, 1, 0, 1, 0); older.table.Message().Correspondence.Behind != 0 {
		t.Error("a match from level 11 has a field of level 12")
	}
}

func TestMayMiss(t *testing.T) {
	p := newerMatch(t, relay(nil, 2), 2, 1, "")
	p.wait(2 * dayMS)
	now := table.Moment{LogMS: p.now, Wall: time.Unix(1_700_000_000, 0)}
	for player, left := range map[game.PlayerID]time.Duration{1: 24 * time.Hour, 2: 72 * time.Hour} {
		if deadline := now.Wall.Add(left); p.table.MayMiss(player, deadline.Add(-time.Second), now) || !p.table.MayMiss(player, deadline, now) {
			t.Errorf("the earliest deadline of player %d is not in %v", player, left)
		}
	}
}
