package state

import (
	"slices"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// duel has two guests, who play gomoku.
type duel struct{ *people }

// round plays the table that is due to its end.
func (d duel) round(seed byte, edit func(*coordpb.Ended)) *linkpb.CreateTable {
	d.t.Helper()
	table, _ := d.matched(seed)
	end := ended(game.TableID(table.Table), d.all[0].Player, d.all[1].Player)
	if edit != nil {
		edit(end.GetEnded())
	}
	d.do(0, created(game.TableID(table.Table), false), end)
	return table
}

func (d duel) joins(i int) game.Code {
	d.numbers[i]++
	c := join(d.all[i], d.numbers[i], "standard")
	c.GetJoin().Mode = "gomoku"
	return d.one(c).Code
}

func (d duel) again(seed byte) *linkpb.CreateTable {
	d.t.Helper()
	d.ask(1, ready(d.room(0).PlayRevision()), wirepb.Code_OK)
	d.ask(0, start, wirepb.Code_OK)
	return d.round(seed, nil)
}

func dealerOf(t *linkpb.CreateTable) uint64 { return t.Seats[t.Dealer].Player }

// offered lists the guests that get RematchOffered.
func (d duel) offered(e *Effects) (guests []int) {
	for _, o := range e.offers {
		for _, to := range o.to {
			guests = append(guests, slices.IndexFunc(d.all, func(p Result) bool { return p.Epoch == to.epoch }))
		}
	}
	return guests
}

func TestRematchPassesTheFirstMoveOn(t *testing.T) {
	gomoku := &coordpb.RoomPlay{Game: "gomoku", Seats: 2, Hands: 1}
	for seed := range byte(16) {
		for _, way := range []string{"queue", "room", "chosen seats"} {
			d := duel{newPeople(t, 2)}
			var last *linkpb.CreateTable
			if way == "queue" {
				d.joins(0)
				d.joins(1)
				last = d.round(seed, nil)
			} else {
				d.ask(0, create(gomoku), wirepb.Code_OK)
				d.ask(1, enter(d.room(0).Code()), wirepb.Code_OK)
				if way == "chosen seats" {
					d.ask(0, choose(0), wirepb.Code_OK)
				}
				last = d.again(seed)
				d.ask(1, leave, wirepb.Code_OK)
			}
			if got := d.offered(d.ask(0, rematch(game.TableID(last.Table)), wirepb.Code_OK)); !slices.Equal(got, []int{1}) {
				t.Fatalf("%s: guests %v are notified", way, got)
			}
			if got := d.offered(d.ask(1, rematch(game.TableID(last.Table)), wirepb.Code_OK)); way == "queue" && got != nil {
				t.Fatalf("guests %v are notified of what their room shows", got)
			}
			for range 3 {
				next := d.again(seed + 1)
				if keptSeats := next.Seats[0].Player == last.Seats[0].Player; dealerOf(next) == dealerOf(last) || keptSeats != (way == "chosen seats") {
					t.Fatalf("%s, seed %d: %v follows %v", way, seed, next, last)
				}
				last = next
			}
			d.ask(0, rematch(game.TableID(last.Table)), wirepb.Code_OK)
			if got := d.offered(d.ask(0, rematch(game.TableID(last.Table)), wirepb.Code_OK)); got != nil {
				t.Fatalf("%s: guests %v are notified twice", way, got)
			}
		}
	}
}

// declines returns the RematchDeclined notices among some pushes, by guest.
func (d duel) declines(all []Push) map[int]*wirepb.RematchDeclined {
	found := make(map[int]*wirepb.RematchDeclined)
	for _, p := range all {
		var n wirepb.Notice
		if err := proto.Unmarshal(p.Push.Payload, &n); err == nil && n.GetRematchDeclined() != nil {
			found[slices.IndexFunc(d.all, func(r Result) bool { return r.Epoch == p.Push.Epoch })] = n.GetRematchDeclined()
		}
	}
	return found
}

func TestRematchDeclined(t *testing.T) {
	d := duel{newPeople(t, 3)}
	d.joins(0)
	d.joins(1)
	table := game.TableID(d.round(1, nil).Table)
	ann, bob := d.all[0].Player, d.all[1].Player
	decline := func(id game.PlayerID, table game.TableID) []Push {
		return d.DeclineRematch(id, table, d.RematchPlayers(id, table))
	}

	want := &wirepb.RematchDeclined{Table: uint64(table), Player: uint64(bob)}
	if got := d.declines(decline(bob, table)); len(got) != 1 || !proto.Equal(got[0], want) {
		t.Errorf("after a refusal: %v", got)
	}
	if got := append(decline(d.all[2].Player, table), decline(bob, table+1)...); len(got) != 0 {
		t.Errorf("a refusal for a table of other players causes %v", got)
	}

	d.joins(1)
	d.joins(2)
	next, _ := d.matched(2)
	d.do(0, created(game.TableID(next.Table), false))
	want.Left = true
	if got := d.declines(d.Pushes(d.ask(0, rematch(table), wirepb.Code_OK))); len(got) != 1 || !proto.Equal(got[0], want) {
		t.Errorf("with the opponent at another table: %v", got)
	}
	if got := decline(ann, table); len(got) != 0 {
		t.Errorf("a player at another table gets %v", got)
	}
}

func TestNoBotReplacesAMemberThatLeftBeforeTheStart(t *testing.T) {
	d := duel{newPeople(t, 2)}
	d.joins(0)
	d.joins(1)
	table := game.TableID(d.round(1, nil).Table)
	startWithBoth := func(a *coordpb.RoomAct) {
		start(a)
		a.MinMembers = 2
	}
	if got := d.declines(d.Pushes(d.ask(0, rematch(table), wirepb.Code_OK))); len(got) != 0 {
		t.Errorf("an opponent that can come causes %v", got)
	}
	d.ask(0, startWithBoth, wirepb.Code_ROOM_UNREADY)
	d.ask(1, rematch(table), wirepb.Code_OK)
	d.ask(1, ready(d.room(0).PlayRevision()), wirepb.Code_OK)
	d.ask(0, startWithBoth, wirepb.Code_OK)
}

func TestRepeatedAbortsBarAPlayer(t *testing.T) {
	for abandonAfter, aborts := range map[uint32]int{0: defaultAbandonAfter, 1: 2} {
		d := duel{newPeople(t, 2)}
		if abandonAfter != 0 {
			queues := tookOver(nil).GetTookOver().Settings.Queues
			queues[0].AbandonAfter = abandonAfter
			d.one(setQueues(queues))
		}
		for n := range aborts {
			if a, b := d.joins(0), d.joins(1); a != wirepb.Code_OK || b != wirepb.Code_OK {
				t.Fatalf("after %d aborts: %v and %v", n, a, b)
			}
			d.round(1, func(m *coordpb.Ended) { m.AbortedBy = uint64(d.all[0].Player) })
		}
		if a, b := d.joins(0), d.joins(1); a != wirepb.Code_BARRED || b != wirepb.Code_OK {
			t.Errorf("after %d aborts: %v, and %v for the opponent", aborts, a, b)
		}
	}
}
