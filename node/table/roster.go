package table

import (
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table/internal/clock"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/wire/wirepb"
)

// At an open table, a seat value represents one stay of a player. It keeps its stream, move numbers, total and data as it moves from
// the bystanders to the seats of a hand and back (seating.go), and finally to the departed. So the game, the clock and the archive
// see an ordinary hand, and a newcomer inherits nothing from a chair.

const (
	// noSeat is the index of a player that is not dealt in.
	noSeat = game.Public
	// maxDeparted limits the departed players whose totals a table remembers.
	maxDeparted = 64
	// maxArrivals bounds the arrivals during one hand, each of which adds to its record.
	maxArrivals = 256
)

// roster holds the players of an open table that are not in round.seats. It holds at most one stay of a player, which is newer
// than any in round.seats. Players that have not departed have different chairs. The methods that only read accept a nil roster.
type roster struct {
	facts
	cmd    *command // gives the time
	events *events

	state      *tablepb.Roster // without the two lists below; changed in place, so messages get a copy
	bystanders []*seat         // players who are not dealt in, including departed ones that are not released yet
	departed   []*seat         // players who have left and been released, oldest first; their events and setup data are dropped
}

// ChangesSeats reports whether the table is an open table.
func (t *Table) ChangesSeats() bool { return t.roster != nil }

// watchers returns the players that get only the public events.
func (r *roster) watchers() []*seat {
	if r == nil {
		return nil
	}
	return r.bystanders
}

// all returns the bystanders and the departed players.
func (r *roster) all() []*seat {
	if r == nil {
		return nil
	}
	return slices.Concat(r.bystanders, r.departed)
}

func (r *roster) find(player game.PlayerID) *seat {
	for _, s := range r.all() {
		if s.player == player {
			return s
		}
	}
	return nil
}

// members yields the seats with their indexes, and then the bystanders with noSeat.
func (r *round) members(yield func(int, *seat) bool) {
	for i, s := range r.seats {
		if !yield(i, s) {
			return
		}
	}
	for _, s := range r.roster.watchers() {
		if !yield(noSeat, s) {
			return
		}
	}
}

// member is like seatOf, but also finds a player who is not dealt in (index noSeat). It returns the player's newest stay.
func (t *Table) member(player uint64) (int, *seat, error) {
	i, s, err := t.seatOf(player)
	if err == nil && !s.Departed {
		return i, s, nil
	}
	if newer := t.roster.find(game.PlayerID(player)); newer != nil {
		return noSeat, newer, nil
	}
	return i, s, err
}

// Guests returns all players whose requests the table answers, including those that have left it. Bots appear as 0.
func (t *Table) Guests() []game.PlayerID {
	players := t.Players()
	for _, s := range t.roster.all() {
		players = append(players, s.player)
	}
	return players
}

// Holds reports whether a player is at the table. A player that has left an open table is not.
func (t *Table) Holds(player game.PlayerID) bool {
	_, s, err := t.member(uint64(player))
	return err == nil && !s.vacated()
}

// vacated reports whether the player has departed from an open table.
func (s *seat) vacated() bool { return s.Departed && s.stay != nil }

// hasTicket reports whether a command with this ticket is meant for the stay. 0 means any.
func (s *seat) hasTicket(ticket uint64) bool { return ticket == 0 || ticket == s.stay.GetTicket() }

// holders returns the players that hold a chair.
func (r *roster) holders() (all []*seat) {
	for _, s := range r.members {
		if !s.Bot && !s.Departed {
			all = append(all, s)
		}
	}
	return all
}

// openRoster makes a new table an open one. Its first players get events from Opened on.
func (t *Table) openRoster(spec *linkpb.CreateTable) error {
	t.roster = &roster{state: &tablepb.Roster{TooFew: true, FirstDealer: spec.GetDealer() + 1}}
	t.next = 0
	t.wire()
	if err := t.arrive(&tablepb.Arrive{Arrival: &linkpb.Arrival{Seats: spec.GetSeats()}}); err != nil {
		return err
	}
	for _, s := range t.roster.bystanders {
		s.stream = stream{}
	}
	t.roster.state.Shown = t.roster.list()
	return nil
}

// arrive gives chairs to all players of an arrival, or to none. TABLE_GONE means that no later arrival can succeed.
func (t *Table) arrive(a *tablepb.Arrive) error {
	if t.roster == nil || t.Over() || t.hand >= t.finalHand() {
		return game.Errorf(wirepb.Code_TABLE_GONE, "the table takes no more players")
	}
	state, holders, arriving := t.roster.state, t.roster.holders(), a.GetArrival().GetSeats()
	data, players := len(t.data), []uint64{0}
	for _, s := range holders {
		data, players = data+len(s.data), append(players, uint64(s.player))
	}
	for _, s := range arriving {
		if slices.Contains(players, s.GetPlayer()) {
			return game.Errorf(wirepb.Code_BAD_REQUEST, "player %d is a bot, or already has a chair", s.GetPlayer())
		}
		data, players = data+len(s.GetData()), append(players, s.GetPlayer())
	}
	switch {
	case len(holders)+len(arriving) > int(t.policy.Open.GetChairs()):
		return game.Errorf(wirepb.Code_TABLE_FULL, "the table is full")
	case data > budget.Setup:
		return game.Errorf(wirepb.Code_TABLE_FULL, "the data of the table and its players would exceed %d bytes", budget.Setup)
	case state.Arrivals >= maxArrivals:
		return game.Errorf(wirepb.Code_BUSY, "too many players have arrived during this hand")
	case len(state.News) >= maxNews:
		return game.Errorf(wirepb.Code_BUSY, "too many arrivals and departures are waiting for the database")
	}
	if t.phase == tablepb.Phase_PLAYING {
		state.Arrivals++
	}
	for _, s := range arriving {
		t.admit(s, a.GetKey(), a.GetArrival().GetFresh())
	}
	return nil
}

// admit starts a player's stay at an open table. Its event and move numbers start above any that the client may still hold from an
// earlier stay, so the client gets a snapshot, and a resent move has no effect.
func (t *Table) admit(in *linkpb.Seat, key string, fresh bool) {
	r := t.roster
	r.state.Stays++
	s := &seat{
		player: game.PlayerID(in.GetPlayer()), name: in.GetName(), rating: in.GetRating(), data: in.GetData(), number: r.state.ForgottenMoves,
		stay: &tablepb.Stay{Number: r.state.Stays, Ticket: in.GetTicket(), Key: key},
	}
	events, chair := r.state.ForgottenEvents, uint32(0)
	if _, old, err := t.member(in.GetPlayer()); err == nil {
		t.releaseEarly(old)
		events, s.number = max(events, old.stream.last()), max(s.number, old.lastNumber())
		chair, s.epoch = old.stay.Chair, old.epoch
		if !fresh {
			s.resume(old)
		}
		isOld := func(other *seat) bool { return other == old }
		r.bystanders, r.departed = slices.DeleteFunc(r.bystanders, isOld), slices.DeleteFunc(r.departed, isOld)
	}
	if t.policy.TracksPresence {
		s.stay.ExpectedDueMs, r.state.StrandedDueMs = t.cmd.now+uint64(max(t.timing.GetAttachMs(), 1)), 0
	}
	s.stream = stream{dropped: events + 1}
	s.mark, s.stay.Chair = s.stream.last(), t.roster.freeChair(chair)
	r.bystanders = append(r.bystanders, s)
	r.addNews(s, t.hand)
}

// lastNumber returns a move number above that of any move that the stay's client has sent.
func (s *seat) lastNumber() uint64 { return s.number + 2 }

// resume continues the total of the player's earlier stay.
func (s *seat) resume(old *seat) {
	s.total = old.total
	if old.stay.Spent {
		s.total = 0
	}
	s.stay.Brought, s.stay.Heir = s.total, old.stay.Heir || !old.stay.Closed
	s.stay.Played = s.stay.Played || old.stay.Played
}

// releaseEarly releases a stay whose player has come back before its Freed command: the coordinator has evidently freed the player.
func (t *Table) releaseEarly(old *seat) {
	freed := &tablepb.Freed{Player: uint64(old.player)}
	if t.policy.BindingChanges && old.released == 0 { // the lost command may have said that the player is unsettled
		freed.Ticket, freed.Unsettled = old.stay.Ticket, true
	}
	t.releasePlayer(freed)
	if t.cmd.out.changed { // record a Freed command instead, because arrivals are not recorded
		t.cmd.out.changed = false
		t.note(&tablepb.Command{Body: &tablepb.Command_Freed{Freed: freed}})
	}
}

// freeChair returns a chair that no player holds: preferred if it is empty or vacated, else an empty one, a vacated one, or last a bot's.
func (r *roster) freeChair(preferred uint32) (best uint32) {
	const vacated, bot, held = 1, 2, 3
	var use [game.MaxSeats + 1]int
	for _, s := range r.members {
		kind := held
		if s.Bot {
			kind = bot
		} else if s.Departed {
			kind = vacated
		}
		use[s.stay.Chair] = max(use[s.stay.Chair], kind)
	}
	if preferred != 0 && use[preferred] <= vacated {
		return preferred
	}
	return uint32(1 + slices.Index(use[1:], slices.Min(use[1:1+r.policy.Open.GetChairs()])))
}

// sweep moves the released bystanders to the departed, and forgets the oldest of those.
func (r *roster) sweep() {
	r.bystanders = slices.DeleteFunc(r.bystanders, func(s *seat) bool {
		if s.released != 0 {
			s.stream.forget()
			s.name, s.data, s.inventory, s.nonce = "", nil, nil, nil
			r.departed = append(r.departed, s)
		}
		return s.released != 0
	})
	for len(r.departed) > maxDeparted {
		oldest := r.departed[0]
		r.state.ForgottenEvents = max(r.state.ForgottenEvents, oldest.stream.last())
		r.state.ForgottenMoves = max(r.state.ForgottenMoves, oldest.lastNumber())
		r.departed = slices.Delete(r.departed, 0, 1)
	}
}

func (r *roster) message() *tablepb.Roster {
	if r == nil {
		return nil
	}
	save := func(seats []*seat) (all []*tablepb.Seat) {
		for _, s := range seats {
			m := s.message()
			m.Attached, m.Departed = s.Attached, s.Departed
			s.saveRest(m, true)
			all = append(all, m)
		}
		return all
	}
	m := proto.CloneOf(r.state)
	m.Bystanders, m.Departed = save(r.bystanders), save(r.departed)
	return m
}

// loadRoster is the inverse of message.
func loadRoster(m *tablepb.Roster) *roster {
	if m == nil {
		return nil
	}
	load := func(seats []*tablepb.Seat) (all []*seat) {
		for _, in := range seats {
			s := loadSeat(in)
			s.Seat = clock.Seat{Attached: in.GetAttached(), Departed: in.GetDeparted(), CreditEnd: in.GetCreditEndMs()}
			all = append(all, s)
		}
		return all
	}
	r := &roster{state: proto.CloneOf(m), bystanders: load(m.GetBystanders()), departed: load(m.GetDeparted())}
	r.state.Bystanders, r.state.Departed = nil, nil
	return r
}
