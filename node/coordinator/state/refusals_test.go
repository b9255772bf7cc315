package state

import (
	"bytes"
	"slices"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/placement"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

const badRequest, unavailable = wirepb.Code_BAD_REQUEST, wirepb.Code_UNAVAILABLE

// refuses checks that a command gets a code and changes nothing.
func (w *world) refuses(t *testing.T, what string, c *coordpb.Command, want game.Code) {
	t.Helper()
	before := w.bytes()
	if got := w.one(c).Code; got != want || !bytes.Equal(before, w.bytes()) {
		t.Errorf("%s: %v, want %v and the same state", what, got, want)
	}
}

func banning(p Result) *coordpb.Command {
	return revoking(p, &coordpb.Revoke{BanEndsUnixMs: today + dayMs})
}

func maintenanceOf(m *coordpb.Maintenance) *coordpb.Command {
	return &coordpb.Command{Body: &coordpb.Command_Maintenance{Maintenance: m}}
}

func TestOrdersThatAreRefused(t *testing.T) {
	c := newCasino(t, 6)
	table, _ := c.starts(0, 1)
	a, b, banned := c.all[2].Player, c.all[3].Player, c.all[4]
	c.one(banning(banned))
	edited := func(c *coordpb.Command, edit func(*coordpb.OpenTable)) *coordpb.Command {
		edit(c.GetOpen())
		return c
	}
	for name, r := range map[string]struct {
		order *coordpb.Command
		want  game.Code
	}{
		"no seed":           {edited(order("k", a, b), func(o *coordpb.OpenTable) { o.Seed = nil }), badRequest},
		"no key":            {order("", a, b), badRequest},
		"too many seats":    {order("k", append(make([]game.PlayerID, SeedLen), a)...), badRequest},
		"data without seat": {edited(order("k", a), func(o *coordpb.OpenTable) { o.Play.Order.SeatData = make([][]byte, 2) }), badRequest},
		"an id never issued": {
			edited(matchOrder("k", a, 1<<60), func(o *coordpb.OpenTable) { o.Play.Order.Names = []string{"a", "b"} }), wirepb.Code_NOT_FOUND,
		},
		"a banned arrival":   {seatOrder("k", table, banned.Player), wirepb.Code_BANNED},
		"a bot that arrives": {edited(seatOrder("k", table, a), func(o *coordpb.OpenTable) { o.Play.Order.Seats = []uint64{uint64(a), 0} }), badRequest},
		"an ended table":     {edited(seatOrder("k", table+1, a), func(o *coordpb.OpenTable) { o.Play.Open = false }), wirepb.Code_TABLE_GONE},
	} {
		c.refuses(t, name, r.order, r.want)
	}
	c.refuses(t, "too many testers", maintenanceOf(&coordpb.Maintenance{FromUnixMs: today, Testers: make([]uint64, MaxTesters+1)}), unavailable)

	c.one(stall(uint32(table.Shard())))
	c.refuses(t, "a stalled shard", seatOrder("k", table, a), wirepb.Code_BUSY)
	c.one(stall())
	c.one(tend(&coordpb.Tend{Retire: uint32(table.Shard())}))
	c.refuses(t, "a retiring shard", seatOrder("k", table, a), wirepb.Code_TABLE_GONE)
	c.one(tookOver(func(s *coordpb.Settings) { s.MaxTables = 1 }))
	c.refuses(t, "the limit of tables", order("k", a, b), wirepb.Code_QUEUE_FULL)
	c.joins(5, "bench", ok)
	if due, _ := c.MatchDue(c.now + dayMs); due {
		t.Error("a table is due beyond the limit")
	}
}

func TestNothingStartsWithAGameThatANodeLacks(t *testing.T) {
	w := newMatchWorld(t, nil)
	all := w.guests(2)
	without := able()
	without.Games = without.Games[:1]
	w.expect(reports("node-1", "node-1.disk", without), ok)
	w.refuses(t, "a table", order("k", all[0].Player, all[1].Player), wirepb.Code_QUEUE_FULL)
	w.refuses(t, "a match", matchOrder("k", all[0].Player, all[1].Player), wirepb.Code_QUEUE_FULL)
	w.call(w.sending(all[0], all[1]), wirepb.Code_RULES_INVALID)
	newcomer := joining("node-4")
	newcomer.GetReplace().Versions = without
	w.expect(newcomer, ok) // admitted: the game that the new node lacks is already unplayable
}

func TestSeatDataReachesItsSeat(t *testing.T) {
	c := newCasino(t, 3)
	opens := order("opens", c.all[0].Player, c.all[1].Player)
	play := opens.GetOpen().Play
	play.Open, play.Seats, play.MinSeats, play.Data, play.Order.SeatData = true, 3, 2, []byte("blinds"), [][]byte{[]byte("a"), []byte("b")}
	play.Order.KeyText, play.Order.Owner = "opens", "studio"
	c.expect(opens, ok)
	item := c.item()
	c.confirm(item)
	table := game.TableID(item.Table)
	if spec, _ := c.OpenSpec(table, 0); string(item.Seats[0].Data)+string(item.Seats[1].Data) != "ab" || string(spec.GetData()) != "blinds" {
		t.Errorf("the table starts as %v, and later arrivals are checked against %v", item, spec)
	}
	arrives := seatOrder("arrives", table, c.all[2].Player)
	arrives.GetOpen().Play.Order.SeatData = [][]byte{[]byte("c")}
	c.expect(arrives, ok)
	if seats := c.item().Arrival.Seats; string(seats[0].Data) != "c" || c.BackendKey(table) != "opens" {
		t.Errorf("the table with the key %q gets %v", c.BackendKey(table), seats)
	}
}

func TestBackendsMatchKeepsItsKey(t *testing.T) {
	w := newMatchWorld(t, nil)
	all := w.guests(2)
	id := w.ordered("key", all[0].Player, all[1].Player)
	for _, table := range []game.TableID{id, w.move(id)} {
		if got := w.BackendKey(table); got != "key" {
			t.Errorf("table %v has the key %q", table, got)
		}
	}
}

func TestOnlyARatedOrderIsRated(t *testing.T) {
	for _, rated := range []bool{false, true} {
		w := newWorld(t, nil)
		c := order("key", w.one(guest("")).Player, w.one(guest("")).Player)
		c.GetOpen().Play.Order.Rated = rated
		w.expect(c, ok)
		id := w.unconfirmed()[0].ID()
		if got := w.Tables(id.Shard()); !slices.Equal(got, []game.TableID{id}) || len(w.Tables(nextShard(id))) != 0 {
			t.Errorf("the shard is to get the tables %v", got)
		}
		if table, _ := w.confirm(); table.Unrated == rated || w.Maintenance().Playing != 2 {
			t.Errorf("rated %t: %v, with %v", rated, table, w.Maintenance())
		}
		w.expect(w.Ending(id), ok)
		if got := w.Maintenance().Playing; got != 0 {
			t.Errorf("%d players are still bound", got)
		}
	}
}

func TestPlacementsThatAreRefused(t *testing.T) {
	p := newPeople(t, 4)
	place := func(players ...int) *coordpb.Command {
		m := &coordpb.PlaceTogether{Play: party("standard", "gomoku")}
		for _, i := range players {
			m.Players = append(m.Players, uint64(p.all[i].Player))
		}
		return &coordpb.Command{Body: &coordpb.Command_Place{Place: m}}
	}
	if got := p.Start(place(0, 1)); got.Game != "gomoku" || !slices.Equal(got.Players, []game.PlayerID{p.all[0].Player, p.all[1].Player}) {
		t.Errorf("a placement would start %+v", got)
	}
	if got := p.Start(join(p.all[0], 1, "none")); got.Players != nil {
		t.Errorf("an unknown queue would start %+v", got)
	}
	p.refuses(t, "three players for two seats", place(0, 1, 2), wirepb.Code_ROOM_FULL)
	p.one(join(p.all[2], 1, "standard"))
	p.refuses(t, "a queued player", place(0, 2), wirepb.Code_ROOM_UNREADY)
	p.ask(3, create(party("standard", "")), ok)
	if got, _ := p.Party(p.all[3].Player); len(got) != 1 {
		t.Errorf("the party is %v", got)
	}
	p.one(tookOver(func(s *coordpb.Settings) { s.MaxRooms, s.MaxTickets = 1, 1 }))
	p.refuses(t, "the limit of rooms", place(0, 1), wirepb.Code_ROOM_FULL)
	p.ask(3, start, wirepb.Code_QUEUE_FULL)
}

func TestChallengesThatAreRefused(t *testing.T) {
	w := newMatchWorld(t, nil)
	all := w.guests(3)
	first := w.sending(all[2], byLink)
	w.call(first, ok)
	for name, c := range map[string]struct {
		edit func(*coordpb.ChallengeAct)
		want game.Code
	}{
		"for another player": {func(a *coordpb.ChallengeAct) { slices.Reverse(a.Send.Seats) }, badRequest},
		"too many players":   {func(a *coordpb.ChallengeAct) { a.Send.Play.Seats = 1 }, badRequest},
		"a link in use":      {func(a *coordpb.ChallengeAct) { a.Send.Link = first.Send.Link }, badRequest},
		"a deleted sender":   {func(a *coordpb.ChallengeAct) { a.Parties[0].Gone = true }, wirepb.Code_LOGGED_OUT},
	} {
		w.refuses(t, name, w.sending(all[0], all[1]).with(c.edit).command(), c.want)
	}
}

func TestTicketsAndChallengesHaveSeparateKeys(t *testing.T) {
	w := newMatchWorld(t, nil)
	all := w.guests(2)
	withKey := func(a *coordpb.ChallengeAct) { a.Key = 7 }
	ticket := w.expect(matchJoin(all[0], 7), ok).Results[0].Ticket
	challenges := []uint64{w.call(w.sending(all[0], byLink).with(withKey), ok), w.call(w.sending(all[1], byLink).with(withKey), ok)}
	w.expect(matchJoin(all[1], 7), ok)
	for i, p := range all {
		w.holds(p, 0, 1)
		w.lists(p, challenges[i])
	}
	if again := w.expect(matchJoin(all[0], 7), ok).Results[0].Ticket; again != ticket {
		t.Errorf("a repeated join gets ticket %d, want %d", again, ticket)
	}
	w.refuses(t, "a bot account", matchJoin(w.one(guest(store.BotName+"x")), 1), wirepb.Code_QUEUE_UNKNOWN)
}

func TestChallengeAgainstBotsStartsAtOnce(t *testing.T) {
	w := newMatchWorld(t, nil)
	p := w.one(guest(""))
	w.call(w.sending(p).with(func(a *coordpb.ChallengeAct) { a.Send.Play = overDays(4, true) }), ok)
	w.expect(matchTicketsAt(today), ok)
	w.confirm()
	w.holds(p, 1, 0)
}

func TestPlannerStepsThatAreRefused(t *testing.T) {
	w := newWorld(t, nil)
	step := func(a *coordpb.Arrange) *coordpb.Command {
		a.Members = w.View().Members.Number
		return &coordpb.Command{Body: &coordpb.Command_Arrange{Arrange: a}}
	}
	replicas := func(group uint32, nodes ...string) *coordpb.Arrange {
		return &coordpb.Arrange{Replicas: []*coordpb.Replicas{{Group: group, Nodes: nodes}}}
	}
	w.expect(joining("node-4"), ok)
	w.do(0, w.arrive()...)
	w.expect(draining("node-3", false), ok)
	w.expect(tend(&coordpb.Tend{Retire: 2}), ok)
	w.expect(step(replicas(2, "node-1", "node-4")), ok)
	w.step(placement.Step{Retire: 3})
	w.step(placement.Step{Close: 3})
	for name, a := range map[string]*coordpb.Arrange{
		"no replicas":                   replicas(1),
		"a replica twice":               replicas(1, "node-1", "node-1"),
		"an unknown node":               replicas(1, "node-9"),
		"a gap in the shards' ids":      replicas(8, "node-1"),
		"replicas of a closed shard":    replicas(3, "node-1"),
		"retiring a closed shard":       {Retire: 3},
		"restoring an open shard":       {Restore: 1},
		"restoring against an operator": {Restore: 2},
		"closing an open shard":         {Close: 1},
		"closing a shard that moves":    {Close: 2},
	} {
		w.refuses(t, name, step(a), badRequest)
	}
	w.refuses(t, "an operator retires a closed shard", tend(&coordpb.Tend{Retire: 3}), wirepb.Code_NOT_FOUND)
	w.refuses(t, "a repeated retirement", tend(&coordpb.Tend{Retire: 2}), ok)

	// A draining node is dismissed only after it has lost its vote, and then its replicas.
	dismissal := func() *coordpb.Command { return step(&coordpb.Arrange{Dismiss: "node-3"}) }
	others := []string{"node-1", "node-2", "node-4"}
	w.expect(step(replicas(0, others...)), ok)
	w.do(0, w.arrive()...)
	w.refuses(t, "a node with replicas", dismissal(), badRequest)
	for _, group := range []uint32{1, 4, 5, 6} {
		w.expect(step(replicas(group, others...)), ok)
	}
	w.expect(step(replicas(0, "node-1", "node-2", "node-3")), ok)
	w.do(0, w.arrive()...)
	w.refuses(t, "a voter", dismissal(), badRequest)
	w.expect(step(replicas(0, others...)), ok)
	w.refuses(t, "a late confirmation", &coordpb.Command{Body: &coordpb.Command_Arranged{Arranged: &coordpb.Arranged{Members: 1}}}, ok)
	w.refuses(t, "a voter that the group still has", dismissal(), badRequest)
	w.do(0, w.arrive()...)
	w.expect(dismissal(), ok)
}

func TestOperatorsSettingsReachTheView(t *testing.T) {
	w := newWorld(t, nil)
	settings := tend(&coordpb.Tend{Hold: new(true), Votes: new(uint32(5)), Manual: new(true)})
	w.expect(settings, ok)
	w.refuses(t, "the same settings", settings, ok)
	pause := &linkpb.MatchClocks{Revision: 1, Paused: true}
	w.expect(&coordpb.Command{Body: &coordpb.Command_MatchClocks{MatchClocks: pause}}, ok)
	w.refuses(t, "an outdated order", &coordpb.Command{Body: &coordpb.Command_MatchClocks{MatchClocks: &linkpb.MatchClocks{Revision: 1}}}, wirepb.Code_BUSY)
	if v := w.View(); !v.Hold || v.Votes != 5 || !v.Manual || !proto.Equal(v.MatchClocks, pause) {
		t.Errorf("the view is %v", v)
	}
}

func TestCommandsBelowTheirLevel(t *testing.T) {
	for name, c := range map[string]struct {
		needs   versions.Feature
		command *coordpb.Command
	}{
		"a hold":        {versions.Scaling, tend(&coordpb.Tend{Hold: new(true)})},
		"a maintenance": {versions.Rooms, maintenanceOf(&coordpb.Maintenance{FromUnixMs: today})},
		"voters":        {versions.Placement, tend(&coordpb.Tend{Votes: new(uint32(3))})},
	} {
		newWorldAt(t, c.needs.Level()-1, nil).refuses(t, name, c.command, unavailable)
		newWorldAt(t, c.needs.Level(), nil).expect(c.command, ok)
	}
	newWorld(t, func(s *coordpb.Settings) { s.LedShards = 0 }).refuses(t, "no shards per node", draining("node-1", true), unavailable)
	newWorld(t, func(s *coordpb.Settings) { s.Replicas = 0 }).refuses(t, "no replicas", tend(&coordpb.Tend{Hold: new(true)}), unavailable)
}
