package simulate

import (
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/client/engine"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// stay is one browser tab's view of a table.
type stay struct {
	table    *engine.Table
	from     source
	began    time.Duration  // when this tab opened the table; earlier events are replayed
	opened   *wirepb.Opened // nil = no event has arrived yet
	hand     uint32
	dealer   int
	playing  bool // a hand runs, perhaps without this player
	lastHand time.Duration
	prompt   uint64
	moved    bool

	total int64

	auto        bool
	absenceAuto bool // auto-play is on without the player's choice: it began before this tab opened, or after a disconnect
	sitsOut     bool
	moveOffered bool

	offered      bool // an opponent's draw offer is open
	offerPrompts int  // prompts that the player has had while the draw offer was open

	ended, released bool
}

func (s *stay) open() bool       { return s.opened.GetChairs() > 0 }
func (s *stay) seated() bool     { return s.table.Seat() != game.Public }
func (s *stay) movesFirst() bool { return s.dealer == s.table.Seat() }

// waits reports whether the player is ready for a hand that has not begun, and has no offer to move to another table.
func (s *stay) waits() bool {
	return s.opened != nil && !s.playing && !s.sitsOut && !s.ended && !s.moveOffered
}

// opponent returns the other player at a table with two fixed seats, or 0.
func (s *stay) opponent() uint64 {
	if len(s.opened.Seats) != 2 || s.open() {
		return 0
	}
	return s.opened.Seats[1-s.table.Seat()].Player
}

func (p *person) sit(id game.TableID, from source) {
	d := p.device
	p.t.tracef("player %d opens table %v", p.id, id)
	p.stay = &stay{table: d.engine.Use(id, d), from: from, began: p.t.now, lastHand: p.t.now}
	d.thinkSoon()
}

// read takes the events that have arrived.
func (p *person) read() {
	s := p.stay
	for {
		push, err := s.table.Receive()
		if err != nil {
			p.t.tracef("player %d loses table %v: %v", p.id, s.table.ID(), err)
			p.stay = nil
			return
		}
		if push == nil {
			return
		}
		view, event := &wirepb.TableView{}, &wirepb.TableEvent{}
		if push.Kind == wirepb.Push_SNAPSHOT && proto.Unmarshal(push.Payload, view) == nil {
			p.seeView(view)
		} else if proto.Unmarshal(push.Payload, event) == nil {
			p.seeEvent(event, push.Number, time.UnixMilli(int64(push.TimeMs)).Sub(beginning))
		}
	}
}

func (p *person) seeView(v *wirepb.TableView) {
	s := p.stay
	p.seeOpened(v.Opened)
	s.hand, s.dealer, s.prompt = v.Hand, int(v.Dealer), v.Prompt.GetNumber()
	s.playing, s.moved = len(v.Turn.GetSeats()) > 0, false
	s.ended, s.released = v.RoundEnded, v.Released
	s.auto, s.absenceAuto = s.seated() && s.table.Seat() < len(v.AutoPlay) && v.AutoPlay[s.table.Seat()], false
	p.seeSeating(v.Seating)
	for _, status := range v.Statuses {
		s.seeStatus(status)
	}
	s.seeOffer(v.DrawOffer)
	if v.Opened.Match != 0 && s.playing {
		p.dealt()
	}
	if v.Released {
		p.seeRelease(v.Release)
	}
}

func (p *person) seeEvent(e *wirepb.TableEvent, number uint64, at time.Duration) {
	t, s := p.t, p.stay
	switch b := e.Body.(type) {
	case *wirepb.TableEvent_Opened:
		p.seeOpened(b.Opened)
	case *wirepb.TableEvent_Seating:
		p.seeSeating(b.Seating)
	case *wirepb.TableEvent_SeatStatus:
		s.seeStatus(b.SeatStatus)
	case *wirepb.TableEvent_DrawOffer:
		if s.offered && len(b.DrawOffer.Seats) == 0 && b.DrawOffer.DeclinedBy == nil {
			t.note(offerIgnored)
		}
		s.seeOffer(b.DrawOffer)
	case *wirepb.TableEvent_HandStarted:
		s.hand, s.dealer, s.playing = b.HandStarted.Hand, int(b.HandStarted.Dealer), true
		p.dealt()
	case *wirepb.TableEvent_HandEnded:
		s.playing, s.prompt, s.offered = false, 0, false
		if s.seated() {
			s.lastHand, s.total = t.now, b.HandEnded.Totals[s.table.Seat()]
		}
	case *wirepb.TableEvent_Prompt:
		s.prompt = number
		s.offerPrompts++
		if s.offered && s.offerPrompts > 1 {
			t.violate(offerLapses, "a turn of player %d at table %v has passed, and the draw offer is still open", p.id, s.table.ID())
		}
	case *wirepb.TableEvent_Closed:
		s.prompt = 0
	case *wirepb.TableEvent_AutoPlay:
		p.seeAutoPlay(b.AutoPlay, at < s.began)
	case *wirepb.TableEvent_RoundEnded:
		s.ended, s.prompt = true, 0
	case *wirepb.TableEvent_Released:
		s.ended, s.released = true, true
		p.seeRelease(b.Released)
	}
}

func (p *person) seeOpened(o *wirepb.Opened) {
	s := p.stay
	s.opened = o
	if s.open() {
		p.chair = s.table.ID()
	}
}

func (p *person) seeSeating(seating *wirepb.Seating) {
	s := p.stay
	if seating.GetReseated() {
		s.sitsOut, s.auto, s.absenceAuto = false, false, false
	}
	s.moveOffered = seating.GetMoveOffered()
	for _, b := range seating.GetBystanders() {
		if b.Info.Player == uint64(p.id) {
			s.sitsOut = b.SitsOut
		}
	}
}

func (s *stay) seeStatus(status *wirepb.SeatStatus) {
	if int(status.Seat) == s.table.Seat() {
		s.sitsOut, s.moved = status.SitsOut, status.Moved
	}
}

func (s *stay) seeOffer(o *wirepb.DrawOffer) {
	s.offered, s.offerPrompts = len(o.GetSeats()) > 0 && !slices.Contains(o.GetSeats(), uint32(s.table.Seat())), 0
	if s.prompt != 0 {
		s.offerPrompts = 1
	}
}

func (p *person) seeAutoPlay(changed *wirepb.AutoPlayChanged, replayed bool) {
	s := p.stay
	if int(changed.Seat) != s.table.Seat() {
		return
	}
	s.auto, s.absenceAuto = changed.On, false
	switch {
	case !changed.On:
	case changed.Reason == wirepb.AutoPlayChanged_ASKED:
		p.t.reach(string(returnedToChosen), replayed)
	case replayed, changed.Reason == wirepb.AutoPlayChanged_AWAY:
		s.absenceAuto = true
		p.t.note(returnedToAuto)
	}
}

func (p *person) dealt() {
	t, s := p.t, p.stay
	switch {
	case s.opened.Match != 0:
		t.checkRematch(p, s)
		return
	case s.open() && !s.seated():
	case s.from.room != 0 && s.from.queue != "":
		t.note(partySeated)
	case s.from.room != 0:
		t.note(roomSeated)
	case s.from.queue == "":
		t.note(backendSeated)
	}
	t.checkFirstMove(p, s)
}

// play does one thing at the table.
func (p *person) play() {
	t, s := p.t, p.stay
	switch {
	case s.opened == nil:
	case s.opened.Match != 0:
		p.playMatch()
	case s.released:
		p.leave()
	case s.ended:
	case s.moveOffered && t.chance(3):
		t.note(moveTaken)
		p.askedToMove = s.table.ID()
		p.do(wirepb.TableAction_MOVE_TABLE, nil)
	case s.open():
		p.playOpen()
	case s.playing:
		p.playHand()
	}
}

func (p *person) playOpen() {
	t, s := p.t, p.stay
	switch {
	case t.fidgeting && s.from.queue == "slow":
		p.playLong()
	case t.fidgeting, t.pastime == ratedRounds, t.pastime == letters, t.steady && s.from.queue != "open":
		p.leave()
	case s.sitsOut:
		if t.chance(4) {
			p.do(wirepb.TableAction_SIT_IN, nil)
		}
	case !t.steady && t.chance(20):
		p.leave()
	case !t.steady && t.chance(40):
		p.do(wirepb.TableAction_SIT_OUT, nil)
	case s.playing && s.seated():
		p.playHand()
	}
}

// playLong replaces play during town.fidget. The third person sits in only briefly during a hand, to avoid being dealt in.
func (p *person) playLong() {
	t, s := p.t, p.stay
	switch fidgets := p.index == 3; {
	case fidgets && !s.sitsOut:
		p.do(wirepb.TableAction_SIT_OUT, nil)
	case s.prompt != 0 && t.chance(15):
		p.move()
	case s.sitsOut && !fidgets, s.sitsOut && s.playing && t.chance(60):
		p.do(wirepb.TableAction_SIT_IN, func(error) {
			if fidgets && p.stay == s {
				p.do(wirepb.TableAction_SIT_OUT, nil)
			}
		})
	}
}

func (p *person) wantsToAbort() bool {
	s := p.stay
	return p.aborts && s.opened.Aborts && s.hand == 1 && !s.moved && !s.movesFirst() && s.opponent() != 0
}

func (p *person) playHand() {
	t, s := p.t, p.stay
	switch {
	case p.choseAuto == s.table.ID(), s.absenceAuto: // auto-play moves for the person
	case p.wantsToAbort():
		p.do(wirepb.TableAction_ABORT, func(err error) {
			s.moved = true
			if err == nil {
				p.aborted = abort{table: uint64(s.table.ID()), opponent: s.opponent(), queued: s.from == source{queue: "rated"}}
				if s.from.queue == "" {
					p.aborted.room = s.from.room
				}
			}
		})
	case !s.open() && t.chance(30):
		p.send(&wirepb.MoveRequest{AutoPlay: wirepb.AutoPlay_AUTO_ON}, func(err error) {
			if err == nil {
				p.choseAuto = s.table.ID()
				p.device.after(0, func() {
					p.closeTab()
					p.returnAfter(t.between(0, 3*time.Second))
				})
			}
		})
	case s.offered && t.chance(4):
		p.do(wirepb.TableAction_ACCEPT_DRAW, nil)
	case s.prompt != 0:
		p.move()
	case t.chance(8):
		p.do(wirepb.TableAction_OFFER_DRAW, nil)
	}
}

func (p *person) move() {
	s := p.stay
	prompt := s.prompt
	p.send(&wirepb.MoveRequest{Prompt: prompt, Move: []byte{"112"[p.t.rand.IntN(3)]}}, func(error) {
		if s.prompt == prompt {
			s.prompt = 0
		}
	})
}

func (p *person) do(action wirepb.TableAction, then func(error)) {
	p.send(&wirepb.MoveRequest{Action: action}, then)
}

func (p *person) send(m *wirepb.MoveRequest, then func(error)) {
	done := p.waitFor(shown{m}, then)
	p.stay.table.Move(m, func(_ uint64, _ bool, err error) { done(err) })
}

// leave gives up the table. After a round for two, the person may block the opponent or want a rematch.
func (p *person) leave() {
	t, s := p.t, p.stay
	p.chair = 0
	s.ended = true
	s.table.Leave(p.waitFor("leave", nil))
	opponent := t.person(s.opponent())
	switch {
	case s.opponent() == 0 || opponent == nil:
	case t.chance(5):
		t.block(p, opponent)
	case t.chance(2):
		p.rematch = uint64(s.table.ID())
		if t.hasBlocked(s.opponent(), uint64(p.id), t.now) {
			t.note(blockedRematch)
		}
	}
}

// seeRelease checks that an open table says why it releases a player, and that only a player with a total score of 0 is moved to
// another table without asking for it.
func (p *person) seeRelease(r *wirepb.Released) {
	t, s := p.t, p.stay
	if p.chair != s.table.ID() {
		return
	}
	p.chair = 0
	switch {
	case r.GetReason() == "":
		t.violate(seesRemoval, "table %v releases player %d without a reason", s.table.ID(), p.id)
	case r.Reason == game.LeftMoved && p.askedToMove != s.table.ID():
		t.note(movedByQueue)
		if s.total != 0 {
			t.violate(keepsTotal, "player %d is moved from table %v with a total of %d", p.id, s.table.ID(), s.total)
		}
	case r.Reason == game.LeftAbsent && t.fidgeting && p.index == 3:
		t.note(fidgeterRemoved)
		t.fidgeting = false
	}
}

// checkRemoval checks that the login reply tells a player why it was removed from an open table while offline. If a queue was
// moving the player to another table as the tab closed, a ticket or a new table in the reply is enough.
func (p *person) checkRemoval() {
	p.t.note(returnedRemoved)
	e := p.device.engine
	moving := p.wish.queue != "" && (e.Ticket() != 0 || e.Bound() != 0)
	if p.unseated.GetReason() == "" && !moving {
		p.t.violate(seesRemoval, "player %d has lost the chair at table %v, and the login says %v", p.id, p.chair, p.unseated)
	}
	p.chair = 0
}
