package shard

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
	"teahouse/pkg/game/typed"
	"teahouse/pkg/wire/wirepb"
)

// sealedBids is a game that stores any JSON as a bid, and compares the two as Python would. It rejects 0, and fails on 13.
type sealedBids struct {
	unscorable bool // the second bid always fails
	talks      bool // the first seat stays active, and may repeat its bid
}

type bids struct{ Bids [2]any }

func (g sealedBids) bid(s *bids, seat int, move map[string]any) error {
	bid, present := move["bid"]
	if !present || bid == 13.0 {
		panic(hiddenState)
	}
	if bid == 0.0 {
		return errors.New("too low")
	}
	s.Bids[seat] = bid
	return nil
}

func (g sealedBids) active(s *bids, seat int) bool {
	return s.Bids[seat] == nil || g.talks && seat == 0
}

func (g sealedBids) result(s *bids) ([]int64, bool) {
	if s.Bids[0] == nil || s.Bids[1] == nil {
		return nil, false
	}
	if g.unscorable {
		panic(hiddenState)
	}
	if text, is := s.Bids[0].(string); is {
		return []int64{int64(cmp.Compare(text, s.Bids[1].(string))), 0}, true
	}
	return []int64{int64(cmp.Compare(s.Bids[0].(float64), s.Bids[1].(float64))), 0}, true
}

func (g sealedBids) typed() game.Game {
	return typed.New(typed.Game[bids, map[string]any, struct{}]{
		Name: "tiny", MinSeats: 2, Limit: time.Minute, Active: g.active, Result: g.result,
		Setup:   func(typed.Table) bids { return bids{} },
		Move:    func(_ typed.Table, s *bids, seat int, move map[string]any) error { return g.bid(s, seat, move) },
		View:    func(*bids, int) struct{} { return struct{}{} },
		Timeout: func(t typed.Table, _ *bids, _ int) { t.Forfeit() },
	})
}

func (g sealedBids) Describe() *script.Description {
	return &script.Description{Protocol: 2, Name: "tiny", MinSeats: 2, MaxSeats: 2, LimitMS: 60_000, Timeout: true, Checks: true}
}

func (g sealedBids) Call(_ context.Context, r *script.Request) (reply *script.Reply, err error) {
	defer func() {
		if recover() != nil {
			reply, err = nil, script.ErrException
		}
	}()
	var s bids
	var move map[string]any
	_ = json.Unmarshal(r.State, &s)
	_ = json.Unmarshal(r.Move, &move)
	if r.Op == script.Move && g.bid(&s, r.Seat, move) != nil {
		return &script.Reply{Reject: new("too low")}, nil
	}
	reply = &script.Reply{Forfeit: r.Op == script.Timeout}
	reply.State, _ = json.Marshal(s)
	reply.Public = []byte("{}")
	reply.Result, _ = g.result(&s)
	reply.Active = slices.DeleteFunc([]int{0, 1}, func(seat int) bool { return !g.active(&s, seat) })
	return reply, nil
}

func (b brittleTable) bid(player uint64, bid string, want game.Code) {
	b.t.Helper()
	request := b.request(player, "")
	request.Move = []byte(`{"bid":` + bid + `}`)
	b.want(b.call("table.move", tableID(1), player, 1, request), want)
}

// The first player's bid is accepted, and the second one's fails. The second player then lets the deadline pass.
func TestWhoIsBlamedForAFailingBid(t *testing.T) {
	for _, c := range []struct {
		name          string
		game          sealedBids
		first, second string
		blamed        bool
	}{
		{"a text is stored", sealedBids{}, `"3"`, `5`, false},
		{"an array is stored", sealedBids{}, `[]`, `5`, false},
		{"the sender of junk can still move", sealedBids{talks: true}, `"3"`, `5`, false},
		{"the game cannot score", sealedBids{unscorable: true}, `3`, `5`, false},
		{"a text follows a number", sealedBids{}, `5`, `"3"`, true},
		{"an array follows a number", sealedBids{}, `5`, `[]`, true},
		{"only this number fails", sealedBids{}, `5`, `13`, true},
	} {
		for _, form := range []string{"Go/live", "Go/match", "script/live", "script/match"} {
			t.Run(c.name+"/"+form, func(t *testing.T) {
				synctest.Test(t, func(t *testing.T) {
					g := guarded(t, c.game.typed())
					if form[0] == 's' {
						g, _ = script.New(c.game)
					}
					cluster, log := faultCluster(t, nil, g, g)
					defer cluster.close()
					b := brittleTable{cluster: cluster, log: log, match: form[len(form)-1] == 'h'}
					if b.match {
						b.create(matchSpec(1, time.Minute, 1, 2), false)
						time.Sleep(time.Second)
					} else {
						b.seatScripted(createTable(1, "bench", ``, 1, 1, 2))
					}
					time.Sleep(10 * time.Second)
					b.bid(1, c.first, wirepb.Code_OK)
					b.bid(2, c.second, wirepb.Code_INTERNAL)
					time.Sleep(30 * time.Second)
					if len(b.results.voids()) > 0 {
						t.Fatal("the player has not kept its time")
					}
					if b.match {
						b.lead(1)
					}
					time.Sleep(30 * time.Second)
					switch {
					case c.blamed:
						b.wantLoser(1)
					case b.match:
						b.wantPaused(1)
					default:
						b.wantVoid()
					}
				})
			})
		}
	}
}

// The sender of junk causes another examination, and moves on before it begins.
func TestAnotherSeatsMovesHideNoStuckPlayer(t *testing.T) {
	scripted, _ := script.New(sealedBids{talks: true})
	for _, g := range []game.Game{guarded(t, sealedBids{talks: true}.typed()), scripted} {
		synctest.Test(t, func(t *testing.T) {
			cluster, log := faultCluster(t, nil, g, g)
			defer cluster.close()
			b := brittleTable{cluster: cluster, log: log}
			b.seatScripted(createTable(1, "bench", ``, 1, 1, 2))
			time.Sleep(10 * time.Second)
			b.bid(1, `"3"`, wirepb.Code_OK)
			b.bid(2, `5`, wirepb.Code_INTERNAL)
			b.bid(1, `"4"`, wirepb.Code_OK)
			b.bid(1, `13`, wirepb.Code_INTERNAL)
			b.bid(1, `"5"`, wirepb.Code_OK)
			time.Sleep(time.Minute)
			b.wantVoid()
		})
	}
}

func TestStuckPlayerMayStillFindAMove(t *testing.T) {
	eachBrittle(t, nil, func(t *testing.T, b brittleTable) {
		b.say(2, "pass", wirepb.Code_OK)
		b.failing.Store("move")
		b.say(1, "pass", wirepb.Code_INTERNAL)
		time.Sleep(20 * time.Second)
		b.failing.Store("")
		time.Sleep(20 * time.Second)
		b.say(1, "pass", wirepb.Code_OK)
		time.Sleep(time.Minute)
		b.wantLoser(1)
	})
}

func TestFailureAtADeadline(t *testing.T) {
	eachBrittle(t, nil, func(t *testing.T, b brittleTable) {
		time.Sleep(30 * time.Second)
		b.say(2, "pass", wirepb.Code_OK)
		b.failing.Store("afterHand")
		time.Sleep(30 * time.Second)
		b.wantLoser(0)
	})
}

// A script that cannot show its state is broken, whoever is late.
func TestBrokenScriptMakesNoLateSeatForfeit(t *testing.T) {
	eachBrittle(t, nil, func(t *testing.T, b brittleTable) {
		if b.kind != "script" {
			return
		}
		time.Sleep(30 * time.Second)
		b.say(2, "pass", wirepb.Code_OK)
		b.failing.Store("view")
		time.Sleep(35 * time.Second)
		if b.match {
			b.wantPaused(1)
		} else {
			b.wantVoid()
		}
	})
}

func TestDetachNamesAServerFailure(t *testing.T) {
	for _, c := range []struct {
		lose func(*disruption)
		want bool
	}{
		{(*disruption).kill, true},
		{func(o *disruption) { o.closeSession(true) }, true},
		{func(o *disruption) { o.closeSession(false) }, false},
		{func(o *disruption) { o.closeSession(false); o.kill() }, false},
	} {
		testDisruption(t, &linkpb.Timers{NoTimeCredit: true}, func(o *disruption) {
			c.lose(o)
			time.Sleep(time.Minute)
			i := slices.IndexFunc(o.logged(0), func(c *tablepb.Command) bool { return c.GetDetach() != nil && c.GetDetach().GetSeat() == 0 })
			if i < 0 || o.logged(0)[i].GetDetach().GetServerFailure() != c.want {
				o.t.Errorf("want a Detach with server_failure = %t in %v", c.want, o.logged(0))
			}
		})
	}
}
