package table

import (
	"cmp"
	"fmt"
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table/internal/clock"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// maxLineups is how many past seatings the table keeps, so that a report can name a seat of an earlier hand.
const maxLineups = 8

// plays reports whether a player of an open table wants to be dealt into a hand now.
func (s *seat) plays() bool { return s.Attached && !s.Departed && !s.stay.GetSitsOut() }

// dealsIn reports whether a player of an open table would be dealt into a hand now.
func (r *roster) dealsIn(s *seat) bool { return s.plays() && !r.skips(s) }

// candidates returns the players that hold a chair, except the skipped ones, whose chairs bots may keep.
func (r *roster) candidates() []*seat { return slices.DeleteFunc(r.holders(), r.skips) }

// expected reports whether a player has arrived, and has never attached.
func (s *seat) expected() bool { return s.attachment == 0 }

// nextSize returns the number of seats that a hand would have now, including its bots.
func (r *roster) nextSize() int {
	players, unused := 0, int(r.policy.Open.GetChairs())
	for _, s := range r.candidates() {
		if s.plays() {
			players++
		} else {
			unused--
		}
	}
	if players == 0 {
		return 0
	}
	return max(players, min(int(r.policy.Open.GetBots()), unused))
}

// lineup returns the seats of the next hand, in the order of their chairs. It makes the bots that are missing.
func (r *roster) lineup() (seats seatList) {
	var taken [game.MaxSeats + 1]bool
	for _, s := range r.candidates() {
		taken[s.stay.Chair] = true
		if s.plays() {
			seats = append(seats, s)
		}
	}
	size := r.nextSize()
	for _, s := range r.seats {
		if s.Bot && s.Finished == 0 && !taken[s.stay.Chair] && len(seats) < size {
			seats, taken[s.stay.Chair] = append(seats, s), true
		}
	}
	for chair := uint32(1); len(seats) < size; chair++ {
		if !taken[chair] {
			r.state.Stays++
			seats = append(seats, &seat{Seat: clock.Seat{Bot: true}, name: fmt.Sprint("bot-", chair), stay: &tablepb.Stay{Number: r.state.Stays, Chair: chair}})
		}
	}
	slices.SortFunc(seats, func(a, b *seat) int { return cmp.Compare(a.stay.Chair, b.stay.Chair) })
	return seats
}

// reseat gives an open table the seats of its next hand, directly before the deal.
func (t *Table) reseat() {
	r := t.roster
	if r == nil {
		return
	}
	if seats := t.roster.lineup(); !slices.Equal(seats, t.seats) {
		t.replaceSeats(seats)
		t.announceSeats()
		t.events.mark() // keep the seating events even if the deal panics
	}
	r.state.Arrivals = 0
	for _, s := range t.seats {
		s.stay.IdleDueMs, s.stay.Played = 0, t.policy.TracksPresence
	}
	for _, s := range r.bystanders {
		s.nonce, s.ready, s.switches = nil, false, 0
	}
}

// replaceSeats installs the new seats; players who lose theirs become bystanders. If the next dealer's chair is empty, the following
// occupied chair deals.
func (t *Table) replaceSeats(seats []*seat) {
	r := t.roster
	dealer := r.state.FirstDealer
	if len(t.seats) > 0 {
		dealer = t.seats[t.next].stay.Chair
	}
	for _, s := range t.seats {
		switch {
		case s.Bot:
			r.state.BotEvents = max(r.state.BotEvents, s.stream.last())
		case !slices.Contains(seats, s) && r.find(s.player) == nil:
			s.Seat, s.here, s.comings = clock.Seat{Attached: s.Attached, Departed: s.Departed, CreditEnd: s.CreditEnd}, false, 0
			r.bystanders = append(r.bystanders, s)
		}
	}
	r.bystanders = slices.DeleteFunc(r.bystanders, func(s *seat) bool { return slices.Contains(seats, s) })
	r.sweep()
	t.seats, t.clock.Seats = seats, nil
	lineup := &tablepb.Lineup{Hand: t.hand + 1}
	for _, s := range seats {
		if s.Bot { // a late Bot command names a seat and a prompt, and must not reach another bot
			s.stream = stream{dropped: r.state.BotEvents}
		}
		t.clock.Seats, lineup.Players = append(t.clock.Seats, &s.Seat), append(lineup.Players, uint64(s.player))
	}
	t.next = max(slices.IndexFunc(seats, func(s *seat) bool { return s.stay.Chair >= dealer }), 0)
	t.dealer, t.opened = t.next, t.makeOpened()
	r.state.Lineups = append(r.state.Lineups[max(len(r.state.Lineups)-maxLineups+1, 0):], lineup)
}

// announceSeats sends the new seats. Clients then discard what they know by seat, so auto-play is announced again, and the deal
// announces the players' presence.
func (t *Table) announceSeats() {
	t.roster.state.Shown = t.roster.list()
	t.events.tellSeating(true)
	for i, s := range t.seats {
		on := s.Auto
		s.here, s.Auto, s.AutoShown = false, false, false
		t.clock.switchTo(i, on, wirepb.AutoPlayChanged_ASKED)
	}
}

// list returns the public information about the bystanders.
func (r *roster) list() (all []*wirepb.Bystander) {
	for _, s := range r.bystanders {
		if !s.Departed {
			away := !s.Attached && !s.expected()
			all = append(all, &wirepb.Bystander{Info: s.info(), Total: s.total, SitsOut: s.stay.SitsOut || away})
		}
	}
	return all
}

// showBystanders sends a Seating if the bystanders have changed, or if always is set. The open hand's record gets the new list,
// so that a replay does not need the bystanders' commands.
func (t *Table) showBystanders(always bool) {
	shown := t.roster.list()
	if !always && slices.EqualFunc(shown, t.roster.state.Shown, func(a, b *wirepb.Bystander) bool { return proto.Equal(a, b) }) {
		return
	}
	c := &tablepb.Bystanders{Shown: shown}
	t.roster.adoptBystanders(c)
	t.note(&tablepb.Command{Body: &tablepb.Command_Bystanders{Bystanders: c}})
}

// adoptBystanders applies a Bystanders command.
func (r *roster) adoptBystanders(c *tablepb.Bystanders) {
	if r != nil {
		r.state.Shown = c.GetShown()
		r.events.tellSeating(false)
	}
}

// seating returns an open table's Seating for seat i, or for bystanders and spectators if i is noSeat. It is nil at other tables.
func (r *roster) seating(i int) *wirepb.Seating {
	if r == nil {
		return nil
	}
	m := &wirepb.Seating{Seats: r.opened.GetSeats(), Totals: r.seats.totals(), Bystanders: r.state.Shown, TooFew: r.state.TooFew}
	m.MoveOffered = r.offersMove()
	if i != noSeat {
		m.Seat = new(uint32(i))
	}
	return m
}

func (ev *events) tellSeating(reseated bool) {
	event := func(i int) []byte {
		m := ev.roster.seating(i)
		m.Reseated = reseated
		return encode(&wirepb.TableEvent{Body: &wirepb.TableEvent_Seating{Seating: m}})
	}
	for i := range ev.seats {
		ev.emit(i, event(i))
	}
	ev.publish(event(noSeat))
}

// PlayerAt returns the player at a seat in a hand; hand 0 means the latest. It is 0 for a bot, or for a seating that is no longer kept.
func (t *Table) PlayerAt(hand, seat uint32) game.PlayerID {
	if t.roster == nil || hand == 0 {
		if int(seat) < len(t.seats) {
			return t.seats[seat].player
		}
		return 0
	}
	for _, l := range slices.Backward(t.roster.state.Lineups) {
		if l.Hand <= hand {
			if int(seat) < len(l.Players) {
				return game.PlayerID(l.Players[seat])
			}
			break
		}
	}
	return 0
}

// skips reports whether the next hand is dealt as if a player had not arrived yet.
func (r *roster) skips(s *seat) bool { return r.skipsUnread() && s.lacksInventory() }
