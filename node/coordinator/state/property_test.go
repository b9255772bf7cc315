package state

import (
	"bytes"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"testing"

	"google.golang.org/protobuf/proto"
	"pgregory.net/rapid"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/game"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/versions"
	"teahouse/pkg/wire/wirepb"
)

// model drives a state with the commands of players, shards and leaders, which arrive late, twice and
// out of order, and remembers what it needs to check the invariants.
type model struct {
	t      *rapid.T
	state  *State
	twin   *State // gets the same log, and is restored from its own snapshot now and then
	events int
	open   bool // most clients understand open tables, and use them

	sessions []Result // of all logins, including superseded ones
	numbers  map[uint64]uint64
	sent     []*coordpb.Command
	made     map[game.TableID]*linkpb.CreateTable // every creation that was ever in an outbox
	answered map[game.TableID]bool                // the shard's answers: whether it refused
	over     map[game.TableID]bool
	spent    map[uint64]string // tickets that can never match again, and why
}

func (m *model) do(advance uint32, commands ...*coordpb.Command) *Effects {
	data, err := proto.Marshal(&coordpb.Batch{AdvanceMs: advance, Commands: commands})
	if err != nil {
		m.t.Fatal(err)
	}
	var all [2]*Effects
	for i, s := range []*State{m.state, m.twin} {
		b := &coordpb.Batch{}
		if err := proto.Unmarshal(data, b); err != nil {
			m.t.Fatal(err)
		}
		all[i] = s.Apply(b)
	}
	if fmt.Sprint(all[0].Results, all[0].notices, all[0].Outbox) != fmt.Sprint(all[1].Results, all[1].notices, all[1].Outbox) {
		m.t.Fatalf("twins answer differently: %+v, %+v", all[0], all[1])
	}
	for _, n := range all[0].notices {
		if n.open && !m.state.players.get(n.player).openTables {
			m.t.Fatalf("a released client is told %+v", n)
		}
	}
	for i, c := range commands {
		m.check(c, all[0].Results[i])
	}
	m.sent = append(m.sent, commands...)
	m.collect()
	return all[0]
}

// check follows one command's answer.
func (m *model) check(c *coordpb.Command, r Result) {
	switch c := c.GetBody().(type) {
	case *coordpb.Command_Guest, *coordpb.Command_Resume:
		if r.Code != wirepb.Code_OK {
			return
		}
		for _, s := range m.sessions {
			if s.Epoch >= r.Epoch {
				m.t.Fatalf("epoch %d after %d", r.Epoch, s.Epoch)
			}
		}
		m.sessions = append(m.sessions, r)
	case *coordpb.Command_Cancel:
		if r.Code == wirepb.Code_OK {
			m.spent[c.Cancel.Ticket] = "cancelled"
		}
	}
}

// collect records the new creations in the outboxes.
func (m *model) collect() {
	for _, sh := range m.state.shards {
		for _, item := range sh.outbox {
			if m.made[item.table()] != nil {
				continue
			}
			m.made[item.table()] = item.create
			for _, t := range item.tickets {
				if why := m.spent[t.id]; why != "" {
					m.t.Fatalf("ticket %d matched, but it is %s", t.id, why)
				}
			}
		}
	}
}

// session returns mostly the newest session of some player, sometimes an old one.
func (m *model) session() Result {
	p := rapid.SampledFrom(m.sessions).Draw(m.t, "session")
	if rapid.IntRange(0, 9).Draw(m.t, "old") > 0 {
		for _, s := range m.sessions {
			if s.Player == p.Player {
				p = s
			}
		}
	}
	return p
}

func (m *model) actions() map[string]func(*rapid.T) {
	return map[string]func(*rapid.T){
		"guest": func(t *rapid.T) {
			c := guest("")
			c.GetGuest().Place.Origin, c.GetGuest().Place.OpenTables = m.origin(), m.understands()
			m.do(0, c)
		},
		"resume": func(t *rapid.T) {
			c := resume(m.session().Player)
			c.GetResume().Place.Origin, c.GetResume().Place.OpenTables = m.origin(), m.understands()
			m.do(1, c)
		},
		"presence": func(t *rapid.T) {
			if Level(m.state.members) < LevelOwners {
				t.Skip("not below level 3")
			}
			p := m.session()
			h := []*coordpb.Holder{{Ticket: m.ticket(), Epoch: p.Epoch}}
			if held := m.state.players.get(p.Player); held != nil && held.ticket != 0 {
				h[0].Ticket = held.ticket
			}
			says := &coordpb.Presence{}
			*rapid.SampledFrom([]*[]*coordpb.Holder{&says.Away, &says.Back, &says.Ended}).Draw(t, "what") = h
			all := m.do(1, &coordpb.Command{Body: &coordpb.Command_Presence{Presence: says}}).lost
			for _, n := range all {
				if n.epoch != p.Epoch && n.code != wirepb.Code_PARTY_ENDED || n.ticket != h[0].Ticket || m.spent[n.ticket] != "" {
					t.Fatalf("ended %+v, asked for %v", n, h)
				}
			}
			for _, n := range all {
				m.spent[n.ticket] = "ended"
			}
		},
		"queues": func(t *rapid.T) {
			queues := tookOverAt(LevelOwners, nil).GetTookOver().GetSettings().GetQueues()
			if rapid.Bool().Draw(t, "fewer") {
				queues = queues[:1]
			} else if m.open {
				queues = append(queues, cashQueue("{}")...)
			}
			for _, n := range m.do(1, &coordpb.Command{Body: &coordpb.Command_Queues{Queues: &coordpb.Queues{Queues: queues}}}).lost {
				m.spent[n.ticket] = "ended"
			}
		},
		"join": func(t *rapid.T) {
			p := m.session()
			m.numbers[p.Epoch]++
			c := join(p, m.numbers[p.Epoch], rapid.SampledFrom([]string{"bench", "standard", "practice"}).Draw(t, "queue"))
			if m.open && rapid.IntRange(0, 4).Draw(t, "cash") > 0 {
				c.GetJoin().Queue = "cash"
			} else if rapid.Bool().Draw(t, "wishes") {
				c.GetJoin().Stake = rapid.SampledFrom([]uint32{0, 1, 2, 3, maxStake + 1}).Draw(t, "stake")
				c.GetJoin().Hands = rapid.SampledFrom([]uint32{0, 1, 3, 17}).Draw(t, "hands")
			}
			r := m.do(1, c).Results[0]
			if r.Code == wirepb.Code_OK && m.spent[r.Ticket] != "" {
				t.Fatalf("ticket %d given out again", r.Ticket)
			}
		},
		"cancel": func(t *rapid.T) {
			p := m.session()
			m.numbers[p.Epoch]++
			ticket := m.ticket()
			if held := m.state.players.get(p.Player); held != nil && held.ticket != 0 {
				ticket = held.ticket
			}
			m.do(1, cancel(p, m.numbers[p.Epoch], ticket))
		},
		"logout": func(t *rapid.T) {
			if Level(m.state.members) < LevelFamilies || rapid.IntRange(0, 3).Draw(t, "stays") > 0 { // who has gone does not come back
				t.Skip("nobody logs out")
			}
			p, ticket := m.session(), uint64(0)
			if held := m.state.players.get(p.Player); held != nil {
				ticket = held.ticket
			}
			for _, n := range m.do(1, revoke(p, p.Epoch, 0)).lost {
				if n.code != wirepb.Code_PARTY_ENDED || n.ticket != ticket {
					t.Fatalf("ended %+v", n)
				}
			}
			if ticket != 0 && m.state.tickets[ticket] == nil {
				m.spent[ticket] = "given up"
			}
		},
		"room":  m.room,
		"rooms": m.room, // there is much to do in one
		"stays": func(t *rapid.T) {
			p := m.session()
			h := []*coordpb.Holder{{Player: uint64(p.Player), Epoch: p.Epoch}}
			says := &coordpb.Presence{}
			*rapid.SampledFrom([]*[]*coordpb.Holder{&says.Away, &says.Back, &says.Left}).Draw(t, "what") = h
			if Level(m.state.members) < LevelRooms {
				t.Skip("not below level 6")
			}
			m.end(m.do(1, &coordpb.Command{Body: &coordpb.Command_Presence{Presence: says}}).lost)
		},
		"match": func(t *rapid.T) {
			advance := rapid.SampledFrom([]uint32{0, 20, 5_000, 20_000}).Draw(t, "advance")
			due, _ := m.state.MatchDue(m.state.now + uint64(advance))
			if e := m.do(advance, matchWith(byte(m.events))); due != (len(e.Outbox) > 0) {
				t.Fatalf("due %v, made tables %v", due, e.Outbox)
			}
		},
		"created": func(t *rapid.T) {
			if len(m.made) == 0 {
				t.Skip("no table was made")
			}
			id := m.table()
			refused, known := m.answered[id]
			if item := m.state.pendingAt(id); item != nil && item.create.Withdrawn {
				refused, m.answered[id] = true, true
			} else if !known {
				refused = rapid.Bool().Draw(t, "refused")
				m.answered[id] = refused
			}
			all := m.do(1, created(id, refused)).notices
			for _, n := range all {
				if refused || m.spent[n.ticket] != "" {
					t.Fatalf("notice %+v of a ticket that is %q", n, m.spent[n.ticket])
				}
			}
			for _, n := range all {
				m.spent[n.ticket] = "seated"
			}
		},
		"ended": func(t *rapid.T) {
			if len(m.made) == 0 {
				t.Skip("no table was made")
			}
			id := m.table()
			if refused, known := m.answered[id]; known && refused || m.made[id].Arrival != nil {
				t.Skip("there is no such table")
			}
			m.answered[id], m.over[id] = false, true
			var players []game.PlayerID
			for _, s := range m.made[id].Seats {
				players = append(players, game.PlayerID(s.Player))
			}
			m.do(1, ended(id, players...))
		},
		"again": func(t *rapid.T) {
			c := rapid.SampledFrom(m.sent).Draw(t, "command")
			if c.GetGuest() != nil || c.GetMatch() != nil {
				t.Skip("makes new things each time")
			}
			m.do(0, c)
		},
		"raise": func(t *rapid.T) {
			for _, n := range []string{"node-1", "node-2"} {
				m.do(0, reports(n, n+".disk", able()))
			}
			m.do(0, raise(newest))
			if Level(m.state.members) != newest {
				t.Fatalf("level %d", Level(m.state.members))
			}
			if rapid.Bool().Draw(t, "settings") { // the leader does so at once, but what was asked before comes first
				m.do(0, tookOverAt(newest, m.limits))
			}
		},
		"restore": func(t *rapid.T) {
			s, err := Restore(m.twin.bytes())
			if err != nil {
				t.Fatal(err)
			}
			m.twin = s
		},
		"": m.invariants,
	}
}

// origin is from where somebody logs in; below level 3 leaders do not say.
func (m *model) origin() uint64 {
	if Level(m.state.members) < LevelOwners {
		return 0
	}
	return rapid.Uint64Range(0, 2).Draw(m.t, "origin")
}

func (m *model) table() game.TableID {
	return rapid.SampledFrom(slices.Sorted(maps.Keys(m.made))).Draw(m.t, "table")
}

// ticket returns one that somebody holds or that is over, or the number after the last one.
func (m *model) ticket() uint64 {
	all := slices.Sorted(maps.Keys(m.state.tickets))
	all = append(append(all, slices.Sorted(maps.Keys(m.spent))...), m.state.lastTicket+1)
	return rapid.SampledFrom(all).Draw(m.t, "ticket")
}

// invariants checks what must hold after every command.
func (m *model) invariants(t *rapid.T) {
	m.events++
	if !bytes.Equal(m.state.bytes(), m.twin.bytes()) {
		t.Fatal("twins differ")
	}
	if !reflect.DeepEqual(m.state.open, m.twin.open) {
		t.Fatalf("twins index %+v and %+v", m.state.open, m.twin.open)
	}
	m.consistent(t, m.state)
	m.consistent(t, m.twin)
}

func (m *model) consistent(t *rapid.T, s *State) {
	waiting, tickets := 0, 0
	for key, q := range s.queues {
		if len(q.tickets) == 0 {
			t.Fatalf("empty queue %v", key)
		}
		for i, tk := range q.tickets {
			if tk.table != 0 || tk.key != key || s.tickets[tk.id] != tk || i > 0 && q.tickets[i-1].id >= tk.id {
				t.Fatalf("ticket %+v in queue %v", tk, key)
			}
			waiting++
		}
	}
	for _, sh := range s.shards {
		open := 0
		for id := range s.tables.all() {
			if id.Shard() == sh.id {
				open++
			}
		}
		if open != sh.open {
			t.Fatalf("shard %d counts %d tables, has %d", sh.id, sh.open, open)
		}
		for _, item := range sh.outbox {
			for _, tk := range item.tickets {
				if tk.table != item.table() || s.tickets[tk.id] != tk {
					t.Fatalf("ticket %+v in the outbox at %v", tk, item.table())
				}
				tickets++
			}
		}
	}
	if waiting != s.waiting || waiting+tickets != len(s.tickets) {
		t.Fatalf("%d tickets wait, %d are matched, of %d; counted %d", waiting, tickets, len(s.tickets), s.waiting)
	}
	if len(s.queues) > int(s.settings.GetMaxQueues()) {
		t.Fatalf("%d kinds of tables", len(s.queues))
	}
	for id, tb := range s.tables.all() {
		if tb.modeKey != (modeKey{}) && (Level(s.members) < versions.Choices.Level() || tb.name == "" || tb.mode == "") {
			t.Fatalf("table %v of %q at level %d", id, tb.modeKey, Level(s.members))
		}
	}
	seated := map[modeKey]int{}
	for _, tb := range s.tables.all() {
		if len(tb.players) > 0 {
			seated[tb.modeKey] += len(tb.players)
		}
	}
	if !maps.Equal(seated, s.seated) {
		t.Fatalf("seated players: counted %v, want %v", s.seated, seated)
	}
	idle, busy := 0, map[uint64]int{}
	for id, p := range s.players.all() {
		if p.id != id || p.ticket != 0 && p.table != 0 {
			t.Fatalf("player %+v", p)
		}
		if p.ticket != 0 && (s.tickets[p.ticket] == nil || !slices.Contains(s.tickets[p.ticket].players, id)) {
			t.Fatalf("player %d lost ticket %d", id, p.ticket)
		}
		if p.table != 0 && (s.tables.get(p.table) == nil || m.over[p.table]) {
			t.Fatalf("player %d is bound to %v, which is no more", id, p.table)
		}
		if (p.standing.idle != nil) != (p.ticket == 0 && p.table == 0 && p.room == nil) || (p.standing.own != nil) != (p.standing.idle != nil && p.origin != 0) {
			t.Fatalf("player %+v on the wrong list", p)
		}
		if p.standing.idle != nil {
			idle++
		} else if p.origin != 0 {
			busy[p.origin]++
		}
	}
	v := &s.visitors
	if idle != v.idle() || max(v.regulars.Len(), v.newcomers.Len()) > int(s.settings.GetMaxIdle()) {
		t.Fatalf("%d idle players, %d and %d on the lists", idle, v.regulars.Len(), v.newcomers.Len())
	}
	for id, o := range v.origins {
		if o.busy != busy[id] || o.busy+o.regulars.Len()+o.newcomers.Len() == 0 {
			t.Fatalf("origin %d counts %+v, %d are busy", id, o, busy[id])
		}
		if most := int(s.settings.GetMaxOriginIdle()); most > 0 && max(o.regulars.Len(), o.newcomers.Len()) > most {
			t.Fatalf("origin %d has %d and %d idle players", id, o.regulars.Len(), o.newcomers.Len())
		}
		delete(busy, id)
	}
	if len(busy) > 0 {
		t.Fatalf("origins %v are not counted", busy)
	}
	for _, tk := range s.tickets {
		for _, id := range tk.players {
			if s.players.get(id) == nil || s.players.get(id).ticket != tk.id {
				t.Fatalf("ticket %+v without its player", tk)
			}
		}
	}
	checkRooms(t, s)
	checkChairs(t, s)
}

func (m *model) limits(s *coordpb.Settings) {
	s.MaxIdle, s.MaxTickets, s.MaxPending = 6, 12, 2
	if s.MaxTables > 0 {
		s.MaxTables, s.MaxOriginIdle, s.MaxOriginBusy, s.MaxAbsenceS = 8, 4, 5, 60
	}
	if s.MaxRooms > 0 {
		s.MaxRooms = 3
	}
}

func newModel(t *rapid.T) *model {
	return &model{
		t: t, state: New(), twin: New(), numbers: map[uint64]uint64{},
		made: map[game.TableID]*linkpb.CreateTable{}, answered: map[game.TableID]bool{},
		over: map[game.TableID]bool{}, spent: map[uint64]string{},
	}
}

func TestStateMachine(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		m := newModel(t)
		level := rapid.Uint32Range(1, newest).Draw(t, "level")
		m.do(0, birthAt(level, "node-1", "node-2"), tookOverAt(level, m.limits))
		for range 6 {
			m.do(0, guest(""))
		}
		t.Repeat(m.actions())
	})
}

// understands draws whether a login's client understands open tables.
func (m *model) understands() bool {
	return m.open && rapid.IntRange(0, 5).Draw(m.t, "understands") < 5
}

// TestStateMachineWithOpenTables starts with a queue's open table and a room's, at which players then come and go.
func TestStateMachineWithOpenTables(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		m := newModel(t)
		m.open = true
		m.do(0, birthOf("node-1", "node-2"), tookOver(func(s *coordpb.Settings) {
			m.limits(s)
			s.Queues = append(s.Queues, cashQueue("{}")...)
		}))
		for range 6 {
			m.do(0, capable(guest("")))
		}
		a, b, host := m.sessions[0], m.sessions[1], m.sessions[2]
		m.numbers[a.Epoch], m.numbers[b.Epoch], m.numbers[host.Epoch] = 1, 1, 2
		m.do(0, join(a, 1, "cash"), join(b, 1, "cash"), roomAct(host, 1, create(openPlay(3))), roomAct(host, 2, start))
		m.do(defaultStartAfterMs, matchWith(0))
		for _, id := range slices.Sorted(maps.Keys(m.made)) {
			m.answered[id] = false
			m.do(0, created(id, false))
		}
		actions := m.actions()
		delete(actions, "raise")
		actions["leaves"], actions["leaves too"] = m.leaves, m.leaves
		actions["arrives"], actions["arrives too"], actions["arrives again"] = m.arrives, m.arrives, m.arrives
		actions["stalls"] = func(t *rapid.T) { m.do(1, stall(uint32(m.table().Shard())), stall()) }
		t.Repeat(actions)
	})
}

// arrives sends a player to an open table, in one of the three ways.
func (m *model) arrives(t *rapid.T) {
	p := m.session()
	m.numbers[p.Epoch]++
	number := m.numbers[p.Epoch]
	ways := [][]*coordpb.Command{
		{join(p, number, "cash"), matchWith(byte(m.events))}, {roomAct(p, number, sit)}, {seatOrder(fmt.Sprint(m.events), m.table(), p.Player)},
	}
	for _, r := range m.state.sortedRooms() {
		ways = append(ways, []*coordpb.Command{roomAct(p, number, enter(r.code))})
	}
	m.do(1, rapid.SampledFrom(ways).Draw(t, "way")...)
}

// leaves ends a stay that the shard has accepted, perhaps before the coordinator knows that, or long after it has ended.
func (m *model) leaves(t *rapid.T) {
	id := m.table()
	item := &pending{create: m.made[id]}
	seats := slices.Concat(item.create.Seats, item.create.GetArrival().GetSeats())
	if m.answered[id] || seats[0].Ticket == 0 {
		t.Skip("no stay has begun")
	}
	m.answered[id] = false
	seat := rapid.SampledFrom(seats).Draw(t, "seat")
	_, before := m.state.OpenSpec(item.destination(), game.PlayerID(seat.Player))
	m.do(1, staysEnd(item.destination(), true, seat))
	_, after := m.state.OpenSpec(item.destination(), game.PlayerID(seat.Player))
	if another := before != 0 && before != seat.Ticket; after == seat.Ticket || another && after != before {
		t.Fatalf("the end of stay %d turns stay %d into %d", seat.Ticket, before, after)
	}
}

// checkChairs checks that no chair is given twice, and that each stay is a player's one table or pending arrival.
func checkChairs(t *rapid.T, s *State) {
	for id, table := range s.tables.all() {
		if table.chairs == nil {
			continue
		}
		confirmed, seen := 0, make(map[game.PlayerID]bool)
		for _, st := range table.chairs.stays {
			p := s.players.get(st.player)
			if seen[st.player] || p == nil || s.openTableOf(p) != table {
				t.Fatalf("stay %+v at %v, of player %+v", st, id, p)
			}
			seen[st.player] = true
			if p.table == id {
				confirmed++
			}
		}
		if table.chairs.free() < 0 || confirmed != len(table.players) {
			t.Fatalf("table %v has the stays %+v and the players %v", id, table.chairs.stays, table.players)
		}
	}
}

// TestRepeatedCommandsGetTheSameAnswer sends commands again, as a sender does after an unknown
// outcome.
func TestRepeatedCommandsGetTheSameAnswer(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		w := &world{t: t, State: New()}
		w.do(0, birthOf("node-1"), tookOver(nil))
		p := w.one(guest(""))
		number := uint64(0)
		for range rapid.IntRange(1, 10).Draw(t, "steps") {
			number += rapid.Uint64Range(1, 3).Draw(t, "step")
			c := join(p, number, rapid.SampledFrom([]string{"bench", "standard", "none"}).Draw(t, "queue"))
			if rapid.Bool().Draw(t, "cancel") {
				c = cancel(p, number, rapid.Uint64Range(0, w.lastTicket+1).Draw(t, "ticket"))
			}
			first := w.one(c)
			if rapid.Bool().Draw(t, "meanwhile") {
				w.do(20_000, matchWith(byte(number)))
			}
			before := w.bytes()
			if again := w.one(c); again != first || !bytes.Equal(before, w.bytes()) {
				t.Fatalf("number %d: %+v, then %+v", number, first, again)
			}
		}
	})
}
