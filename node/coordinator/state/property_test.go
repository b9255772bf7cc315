package state

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"testing"

	"google.golang.org/protobuf/proto"
	"pgregory.net/rapid"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/outbox"
	"teahouse/node/coordinator/state/internal/queueconfig"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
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

	sessions []Result // results of all logins, including superseded ones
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
		if n.open && !m.state.players.Get(n.player).OpenTables {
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

// check verifies one command's result against the model.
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
	for _, sh := range m.state.topology.Shards() {
		for _, item := range m.state.pending(sh.ID()) {
			if m.made[item.ID()] != nil {
				continue
			}
			m.made[item.ID()] = item.Create
			for _, t := range item.Tickets {
				if why := m.spent[t.ID]; why != "" {
					m.t.Fatalf("ticket %d matched, but it is %s", t.ID, why)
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
			if Level(m.state.topology.Members()) < LevelOwners {
				t.Skip("not below level 3")
			}
			p := m.session()
			h := []*coordpb.Holder{{Ticket: m.ticket(), Epoch: p.Epoch}}
			if held := m.state.players.Get(p.Player); held != nil && held.Ticket != 0 {
				h[0].Ticket = held.Ticket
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
				c.GetJoin().Stake = rapid.SampledFrom([]uint32{0, 1, 2, 3, queueconfig.MaxStake + 1}).Draw(t, "stake")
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
			if held := m.state.players.Get(p.Player); held != nil && held.Ticket != 0 {
				ticket = held.Ticket
			}
			m.do(1, cancel(p, m.numbers[p.Epoch], ticket))
		},
		"logout": func(t *rapid.T) {
			if Level(m.state.topology.Members()) < LevelFamilies || rapid.IntRange(0, 3).Draw(t, "stays") > 0 { // keep logouts rare, because they are final
				t.Skip("nobody logs out")
			}
			p, ticket := m.session(), uint64(0)
			if held := m.state.players.Get(p.Player); held != nil {
				ticket = held.Ticket
			}
			for _, n := range m.do(1, revoke(p, p.Epoch, 0)).lost {
				if n.code != wirepb.Code_PARTY_ENDED || n.ticket != ticket {
					t.Fatalf("ended %+v", n)
				}
			}
			if ticket != 0 && m.state.live.Get(ticket) == nil {
				m.spent[ticket] = "given up"
			}
		},
		"room":  m.room,
		"rooms": m.room, // listed twice to be drawn more often, because rooms have many actions
		"stays": func(t *rapid.T) {
			p := m.session()
			h := []*coordpb.Holder{{Player: uint64(p.Player), Epoch: p.Epoch}}
			says := &coordpb.Presence{}
			*rapid.SampledFrom([]*[]*coordpb.Holder{&says.Away, &says.Back, &says.Left}).Draw(t, "what") = h
			if Level(m.state.topology.Members()) < LevelRooms {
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
			if item := m.state.outboxes.Find(id); item != nil && item.Create.Withdrawn {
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
			if Level(m.state.topology.Members()) != newest {
				t.Fatalf("level %d", Level(m.state.topology.Members()))
			}
			if rapid.Bool().Draw(t, "settings") { // a leader rewrites its settings at once, but earlier requests may come first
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

// origin returns a client address hash for a login, or 0 below level 3, where leaders log none.
func (m *model) origin() uint64 {
	if Level(m.state.topology.Members()) < LevelOwners {
		return 0
	}
	return rapid.Uint64Range(0, 2).Draw(m.t, "origin")
}

func (m *model) table() game.TableID {
	return rapid.SampledFrom(slices.Sorted(maps.Keys(m.made))).Draw(m.t, "table")
}

// ticket returns the id of a live ticket, of an ended one, or of one that was not issued yet.
func (m *model) ticket() uint64 {
	all := slices.Sorted(maps.Keys(m.state.liveTickets()))
	all = append(append(all, slices.Sorted(maps.Keys(m.spent))...), m.state.lastID+1)
	return rapid.SampledFrom(all).Draw(m.t, "ticket")
}

// invariants checks what must hold after every command.
func (m *model) invariants(t *rapid.T) {
	m.events++
	data, image := m.state.bytes(), &coordpb.Snapshot{}
	if err := proto.Unmarshal(data, image); err != nil || !bytes.Equal(data, m.twin.bytes()) {
		t.Fatal("twins differ")
	}
	derived := func(s *State) string { return indexes(s.tables, s.rooms, s.live, s.players) }
	if derived(m.state) != derived(m.twin) {
		t.Fatalf("twins index\n%s\nand\n%s", derived(m.state), derived(m.twin))
	}
	m.consistent(t, m.state, image)
	m.consistent(t, m.twin, image)
}

func (m *model) consistent(t *rapid.T, s *State, image *coordpb.Snapshot) {
	waiting, tickets := 0, 0
	for _, key := range s.live.Keys() {
		q := s.live.Queue(key)
		if len(q) == 0 {
			t.Fatalf("empty queue %v", key)
		}
		for i, tk := range q {
			if tk.Item() != 0 || tk.Key != key || s.live.Get(tk.ID) != tk || i > 0 && q[i-1].ID >= tk.ID {
				t.Fatalf("ticket %+v in queue %v", tk, key)
			}
			waiting++
		}
	}
	for _, sh := range s.topology.Shards() {
		open := 0
		for id := range s.allTables {
			if id.Shard() == sh.ID() {
				open++
			}
		}
		if open != s.tables.OnShard(sh.ID()) {
			t.Fatalf("shard %d counts %d tables, has %d", sh.ID(), s.tables.OnShard(sh.ID()), open)
		}
		for _, item := range s.pending(sh.ID()) {
			for _, tk := range item.Tickets {
				if tk.Item() != item.ID() || s.live.Get(tk.ID) != tk {
					t.Fatalf("ticket %+v in the outbox at %v", tk, item.ID())
				}
				tickets++
			}
		}
	}
	if waiting != s.live.Waiting() || waiting+tickets != s.live.Len() {
		t.Fatalf("%d tickets wait, %d are matched, of %d; counted %d", waiting, tickets, s.live.Len(), s.live.Waiting())
	}
	if s.live.Queues() > int(s.config.Settings().GetMaxQueues()) {
		t.Fatalf("%d kinds of tables", s.live.Queues())
	}
	for id, tb := range s.allTables {
		if tb.Mode != (queueconfig.ModeKey{}) && (Level(s.topology.Members()) < versions.Choices.Level() || tb.Mode.Queue == "" || tb.Mode.Mode == "") {
			t.Fatalf("table %v of %q at level %d", id, tb.Mode, Level(s.topology.Members()))
		}
	}
	seated := map[queueconfig.ModeKey]int{}
	for _, tb := range s.allTables {
		if len(tb.Players()) > 0 {
			seated[tb.Mode] += len(tb.Players())
		}
	}
	if !maps.Equal(seated, s.tables.Seated()) {
		t.Fatalf("seated players: counted %v, want %v", s.tables.Seated(), seated)
	}
	idle, busy := 0, map[uint64]int{}
	for id, p := range s.allPlayers {
		if p.ID != id || p.Ticket != 0 && p.Table != 0 {
			t.Fatalf("player %+v", p)
		}
		if p.Ticket != 0 && (s.live.Get(p.Ticket) == nil || !slices.Contains(s.live.Get(p.Ticket).Players, id)) {
			t.Fatalf("player %d lost ticket %d", id, p.Ticket)
		}
		if p.Table != 0 && (s.tables.Get(p.Table) == nil || m.over[p.Table]) {
			t.Fatalf("player %d is bound to %v, which is no more", id, p.Table)
		}
		if p.Busy() {
			busy[p.Origin()]++
		} else {
			idle++
		}
	}
	limits := s.config.Settings()
	if idle != s.players.Idle() || idle != len(image.Idle)+len(image.Newcomers) || max(len(image.Idle), len(image.Newcomers)) > int(limits.GetMaxIdle()) {
		t.Fatalf("%d idle players, %v and %v on the lists", idle, image.Idle, image.Newcomers)
	}
	for _, list := range [][]uint64{image.Idle, image.Newcomers} {
		from := map[uint64]uint32{}
		for _, id := range list {
			p := s.players.Get(game.PlayerID(id))
			from[p.Origin()]++
			counted := p.Origin() != 0 && limits.GetMaxOriginIdle() > 0
			if p.Busy() || counted && from[p.Origin()] > limits.GetMaxOriginIdle() {
				t.Fatalf("player %+v is on an idle list", p)
			}
			if full := counted && busy[p.Origin()] >= int(limits.GetMaxOriginBusy()); full != s.players.OriginFull(p) {
				t.Fatalf("origin %d has %d busy players, but is full: %v", p.Origin(), busy[p.Origin()], !full)
			}
		}
	}
	for _, tk := range s.liveTickets() {
		for _, id := range tk.Players {
			if s.players.Get(id) == nil || s.players.Get(id).Ticket != tk.ID {
				t.Fatalf("ticket %+v without its player", tk)
			}
		}
	}
	checkRooms(t, s, image)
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
		m.do(queueconfig.DefaultStartAfterMs, matchWith(0))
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

// arrives sends a player to an open table: through a queue, by a backend's order, by room.sit or by entering a room.
func (m *model) arrives(t *rapid.T) {
	p := m.session()
	m.numbers[p.Epoch]++
	number := m.numbers[p.Epoch]
	ways := [][]*coordpb.Command{
		{join(p, number, "cash"), matchWith(byte(m.events))}, {roomAct(p, number, sit)}, {seatOrder(fmt.Sprint(m.events), m.table(), p.Player)},
	}
	for _, r := range m.state.rooms.Sorted() {
		ways = append(ways, []*coordpb.Command{roomAct(p, number, enter(r.Code()))})
	}
	m.do(1, rapid.SampledFrom(ways).Draw(t, "way")...)
}

// leaves ends a stay that the shard has accepted, perhaps before the coordinator knows that, or long after it has ended.
func (m *model) leaves(t *rapid.T) {
	id := m.table()
	item := &outbox.Item{Create: m.made[id]}
	seats := slices.Concat(item.Create.Seats, item.Create.GetArrival().GetSeats())
	if m.answered[id] || seats[0].Ticket == 0 {
		t.Skip("no stay has begun")
	}
	m.answered[id] = false
	seat := rapid.SampledFrom(seats).Draw(t, "seat")
	_, before := m.state.OpenSpec(item.Destination(), game.PlayerID(seat.Player))
	m.do(1, staysEnd(item.Destination(), true, seat))
	_, after := m.state.OpenSpec(item.Destination(), game.PlayerID(seat.Player))
	if another := before != 0 && before != seat.Ticket; after == seat.Ticket || another && after != before {
		t.Fatalf("the end of stay %d turns stay %d into %d", seat.Ticket, before, after)
	}
}

// checkChairs checks that no chair is given twice, and that each stay is a player's one table or pending arrival.
func checkChairs(t *rapid.T, s *State) {
	for id, table := range s.allTables {
		if !table.IsOpen() {
			continue
		}
		confirmed, seen := 0, make(map[game.PlayerID]bool)
		for _, st := range table.Stays() {
			p := s.players.Get(st.Player)
			if seen[st.Player] || p == nil || s.openTableOf(p) != table {
				t.Fatalf("stay %+v at %v, of player %+v", st, id, p)
			}
			seen[st.Player] = true
			if p.Table == id {
				confirmed++
			}
		}
		if table.FreeChairs() < 0 || confirmed != len(table.Players()) {
			t.Fatalf("table %v has the stays %+v and the players %v", id, table.Stays(), table.Players())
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
				c = cancel(p, number, rapid.Uint64Range(0, w.lastID+1).Draw(t, "ticket"))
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
