package state

import (
	"testing"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

func spending(name string, version uint32) *coordpb.Command {
	return &coordpb.Command{Body: &coordpb.Command_Spending{Spending: &coordpb.Spending{Game: name, Version: version}}}
}

// spend records that the current version of a game spends.
func (w *world) spend(name string) {
	w.t.Helper()
	w.expect(spending(name, w.topology.GameVersion(&coordpb.Mode{Game: name})), wirepb.Code_OK)
}

func (w *world) wantHeld(when string, p Result, want bool) {
	w.t.Helper()
	if got := w.InventoryHeld(p.Player, "mahjong"); got != want || w.InventoryHeld(p.Player, "gomoku") {
		w.t.Fatalf("%s: held is %t, want %t, and only in that game", when, got, want)
	}
}

func TestMatchHoldsOnceItsGameSpends(t *testing.T) {
	w := newMatchWorld(t, nil)
	a, b := w.one(guest("")), w.one(guest(""))
	w.spend("gomoku")
	first, second := w.ordered("1", a.Player, b.Player, 0, 0), w.ordered("2", a.Player, 0, 0, 0)
	w.wantHeld("while hands only add", a, false)
	w.spend("mahjong")
	w.wantHeld("in two matches", a, true)
	w.wantHeld("of a player that the coordinator has forgotten", Result{Player: b.Player + 1}, false)
	w.expect(matchOrder("3", a.Player, 0, 0, 0), wirepb.Code_AT_TABLE)
	w.expect(order("4", a.Player, 0, 0, 0), wirepb.Code_AT_TABLE)
	w.expect(ended(second, a.Player), wirepb.Code_OK)
	w.wantHeld("in one match", a, true)

	for range 2 { // a shard repeats a message whose answer was lost
		w.expect(ended(first, a.Player), wirepb.Code_OK)
	}
	w.holds(a, 0, 0)
	w.wantHeld("after resigning from a match that continues", a, true)
	w.one(ended(first, a.Player, b.Player))
	w.wantHeld("after the match", a, false)
	w.wantHeld("after the match", b, false)
	w.expect(order("4", a.Player, 0, 0, 0), wirepb.Code_OK)
	w.expect(matchOrder("3", a.Player, 0, 0, 0), wirepb.Code_AT_TABLE)
}

func TestSpendingCountsForTwoVersions(t *testing.T) {
	const current = 9
	w, birth := &world{t: t, State: New()}, birthAt(newest, "node-1")
	birth.GetBirth().Members[0].Versions = joining("node-1").GetReplace().Versions
	w.do(0, birth, tookOver(nil))
	for _, step := range []struct {
		version uint32
		want    bool
	}{{current - 2, false}, {current - 1, true}, {current - 2, true}, {current + 1, true}} {
		w.expect(spending("mahjong", step.version), wirepb.Code_OK)
		if w.spends("mahjong") != step.want {
			t.Errorf("version %d of %d has spent: want %t", step.version, current, step.want)
		}
	}
	newWorldAt(t, versions.Holders.Level()-1, nil).expect(spending("mahjong", 1), wirepb.Code_LEVEL_LOW)
}

func TestTicketsWaitForTheHolder(t *testing.T) {
	c := newCasino(t, 2)
	player := c.all[0].Player
	c.spend("mahjong")
	c.expect(order("live", player, 0, 0, 0), wirepb.Code_OK)
	live := c.item()
	c.confirm(live)
	for range 2 {
		c.ask(1, create(overDays(4, true)), wirepb.Code_OK)
		c.ask(0, enter(c.room(1).Code()), wirepb.Code_OK)
		c.ask(0, accepting(ready(c.room(1).PlayRevision())), wirepb.Code_OK)
		c.ask(1, accepting(start), wirepb.Code_OK)
	}
	c.expect(matchTicketsAt(today), wirepb.Code_OK)
	c.holds(c.all[0], 0, 2)

	before := c.Agenda().Revision
	c.one(ended(game.TableID(live.Table), player))
	if due, _ := c.TicketsDue(c.now, today); !due || c.Agenda().Revision == before {
		t.Fatal("the end of the live table starts no match")
	}
	c.expect(matchTicketsAt(today), wirepb.Code_OK)
	match := c.item()
	c.confirm(match)
	c.expect(matchTicketsAt(today), wirepb.Code_OK)
	c.holds(c.all[0], 1, 1)

	c.ask(0, create(playing(4, true)), wirepb.Code_OK)
	c.ask(0, start, wirepb.Code_OK)
	c.waitsUnsettled(0)
	c.one(ended(game.TableID(match.Table), player, c.all[1].Player))
	c.at(0, c.pairAndConfirm()[0])
}

func TestChairWaitsForAMatch(t *testing.T) {
	for _, resigns := range []bool{false, true} {
		c := newCasino(t, 3)
		c.spend("mahjong")
		match := c.ordered("match", c.all[1].Player, c.all[2].Player, 0, 0)
		c.ask(0, create(openPlay(2)), wirepb.Code_OK)
		c.ask(0, start, wirepb.Code_OK)
		table := c.pairAndConfirm()[0]
		c.ask(1, enter(c.room(0).Code()), wirepb.Code_OK)
		if resigns {
			c.one(ended(match, c.all[1].Player))
		}
		c.waitsUnsettled(1)
		c.one(ended(match, c.all[1].Player, c.all[2].Player))
		c.confirm(c.item())
		c.at(1, table)
	}
}
