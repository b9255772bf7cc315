package audit

import (
	"bytes"
	"fmt"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/bench/report"
	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/mahjong/tablegame/mahjongpb"
	"teahouse/pkg/wire/wirepb"
)

// replay replays a hand and compares it with what the seats sent and received.
func (c *checker) replay(hand uint32) {
	archive := c.table.Hands[hand].Archive
	if archive == nil {
		c.blind = true
		if (len(c.table.Hands[hand].Scores) > 0 || c.table.Unscored) && !c.allCut() { // players cannot read the archives of a running round
			c.HandsUnsettled++
			c.note("table %v hand %d has no archive", c.table.ID, hand)
		}
		return
	}
	r := &replayed{c: c, hand: hand}
	err := r.begin(archive)
	switch {
	case err != nil:
	case c.game == nil:
		err = r.read(archive)
	default:
		err = table.ReplayEach(archive, c.game, r.entry)
	}
	if err != nil {
		c.blind = true
		c.EventsWrong++
		c.note("table %v hand %d: %v", c.table.ID, hand, err)
	}
	r.end()
	r.measure(archive)
}

// measure adds the hand's sizes. Several audits may see a hand at an open table, so only the means have a meaning.
func (r *replayed) measure(archive []byte) {
	if r.last != nil && r.last.Hand() != nil && !r.c.table.Unscored && !r.c.table.Hands[r.hand].Downloaded { // a download is smaller than the stored record
		r.c.Records.Add(report.Records{Hands: 1, Moves: r.moves, Bytes: len(archive), StateBytes: len(r.last.Hand().Snapshot())})
	}
}

// replayed is a hand during its replay.
type replayed struct {
	c     *checker
	hand  uint32
	seats []*place
	views []view
	begun time.Duration // latest send time of the moves replayed so far
	moves int           // of all players
	last  *table.Table  // the replay's table; nil = there is no replay
}

// place is the position of one of our seats in the replay.
type place struct {
	*seatCheck
	seat  int
	reach reach
	keeps game.Follower // builds the view from events, as a client does
	left  bool          // the player has left, so auto-play answers
}

// view is a snapshot of this hand that a seat received.
type view struct {
	p      *place
	number uint64
	m      *wirepb.TableView
	equal  bool // it has matched the seat's view at some moment with that event number
	hidden int  // tiles in it that the seat could not know, at the last comparison
}

// begin finds the seats, and the position of their streams just before the deal.
func (r *replayed) begin(archive []byte) error {
	var a wirepb.HandArchive
	if err := proto.Unmarshal(archive, &a); err != nil {
		return err
	}
	var before tablepb.Table
	if err := proto.Unmarshal(a.GetSnapshot(), &before); err != nil {
		return err
	}
	if a.GetTable() != uint64(r.c.table.ID) || a.GetHand() != r.hand {
		return fmt.Errorf("the archive belongs to table %v hand %d", game.TableID(a.GetTable()), a.GetHand())
	}
	for _, s := range r.c.seats {
		seat := slices.IndexFunc(before.GetSeats(), func(p *tablepb.Seat) bool { return p.GetPlayer() == uint64(s.Player) })
		if seat < 0 {
			return fmt.Errorf("player %d is not in the archive", s.Player)
		}
		last := before.GetSeats()[seat].GetDropped()
		p := &place{seatCheck: s, seat: seat, reach: reach{last + 1, last}}
		r.seats = append(r.seats, p)
		if r.c.game == nil {
			continue
		}
		var err error
		if p.keeps, err = r.c.game.Follow(seat, before.GetRules(), nil); err != nil {
			return err
		}
		for _, snap := range s.Stream.snapshots {
			m := new(wirepb.TableView)
			if err := proto.Unmarshal(snap.payload, m); err != nil {
				return fmt.Errorf("player %d snapshot at %d: %w", s.Player, snap.number, err)
			}
			if m.GetHand() == r.hand && (!m.GetVoided() || len(m.GetGame()) > 0) { // a voided table has no view
				r.views = append(r.views, view{p: p, number: snap.number, m: m})
			}
		}
	}
	return nil
}

// entry checks the effects of one archive entry on our seats.
func (r *replayed) entry(e *wirepb.ArchiveEntry, t *table.Table) {
	r.last = t
	if e.GetKind() == wirepb.ArchiveEntry_MOVE && e.GetPrompt() != 0 {
		r.moves++
	}
	for _, p := range r.seats {
		r.answer(p, e)
		for _, late := range t.Timeouts() {
			if late.Seat == p.seat && e.GetPrompt() != 0 {
				r.timedOut(p, late.Prompt)
			}
		}
		for _, told := range t.Events(p.seat, p.reach.last) {
			p.reach.last = told.Number
			m := new(wirepb.TableEvent)
			if proto.Unmarshal(told.Payload, m) != nil {
				m.Reset()
			}
			if status := m.GetSeatStatus(); status.GetLeft() && int(status.GetSeat()) == p.seat {
				p.left = true
			}
			r.event(p, told, m)
			r.keep(p, told.Number, m)
			r.secretTurn(p, e, told.Number, m, t)
		}
		if hand := t.Hand(); hand != nil && p.keeps != nil && !bytes.Equal(p.keeps.View(), hand.View(p.seat)) {
			r.c.EventsWrong++
			r.c.note("table %v hand %d player %d: the view differs from the one built from events up to %d", r.c.table.ID, r.hand, p.Player, p.reach.last)
			p.keeps = nil // report the mismatch only once
		}
	}
	for i := range r.views {
		r.look(&r.views[i], t)
	}
	r.ending(t)
}

// read checks the moves of an archive without replaying them.
func (r *replayed) read(archive []byte) error {
	var a wirepb.HandArchive
	if err := proto.Unmarshal(archive, &a); err != nil {
		return err
	}
	for i, e := range a.GetEntries() {
		if len(a.GetSeed()) == 0 && i > 0 && e.GetSeat() != a.Entries[i-1].GetSeat() { // joined seat records keep the order only within a seat
			r.begun = 0
		}
		for _, p := range r.seats {
			if int(e.GetSeat()) == p.seat {
				p.reach.last = max(p.reach.last, e.GetPrompt()) // the hand's events for this seat extend at least to this prompt
			}
			r.answer(p, e)
			if int(e.GetSeat()) == p.seat && e.GetKind() == wirepb.ArchiveEntry_TIMER && e.GetPrompt() != 0 {
				r.timedOut(p, e.GetPrompt())
			}
		}
	}
	return nil
}

// answer checks an entry if it is a move of the seat, and counts it if it is auto-play's.
func (r *replayed) answer(p *place, e *wirepb.ArchiveEntry) {
	switch {
	case int(e.GetSeat()) != p.seat:
	case p.AutoPlay && (e.GetKind() != wirepb.ArchiveEntry_MOVE || e.GetPrompt() == 0): // the client chose auto-play: check only its own answers
	case e.GetKind() == wirepb.ArchiveEntry_MOVE:
		r.move(p, e)
	case e.GetKind() == wirepb.ArchiveEntry_BOT && !p.left:
		r.c.AutoPlayed++
		r.c.lostTurn(p.seatCheck, e.GetPrompt(), p.reach.last+1)
	}
}

// timedOut judges a prompt that has timed out. The client could have answered if it had the prompt for half of its limit, because it
// thinks for at most that long. A Prolonged event gives it another chance, with the time that the event states.
func (r *replayed) timedOut(p *place, prompt uint64) {
	if p.AutoPlay || p.left {
		return
	}
	r.c.lostTurn(p.seatCheck, prompt, p.reach.last+1)
	if slices.Contains(p.Passed, prompt) {
		r.c.Passed++
		return
	}
	payload, known := p.Stream.at(prompt)
	var m wirepb.TableEvent
	if !known || proto.Unmarshal(payload, &m) != nil || m.GetPrompt() == nil {
		r.c.Unreachable = append(r.c.Unreachable, p.Stream.around(prompt)) // the client never received the prompt
		return
	}
	limit := time.Duration(m.GetPrompt().GetLimitMs()) * time.Millisecond
	if limit <= time.Millisecond { // a chess clock: only the time bank runs
		limit += time.Duration(m.GetPrompt().GetReserveMs()) * time.Millisecond
	}
	if limit == 0 { // a prompt without a limit times out after an hour
		limit = time.Hour
	}
	had, end := p.had(prompt, limit)
	if had < limit/2 && !p.hadProlonged(prompt) {
		r.c.Unreachable = append(r.c.Unreachable, report.Period{From: p.Stream.around(prompt).From, To: end})
		return
	}
	r.c.PromptsTimedOut++
	r.c.note("table %v hand %d player %d: prompt %d timed out", r.c.table.ID, r.hand, p.Player, prompt)
}

// hadProlonged reports whether the client had half of the time that a Prolonged event left for a prompt.
func (p *place) hadProlonged(prompt uint64) bool {
	for number := prompt + 1; number <= p.reach.last; number++ {
		payload, _ := p.Stream.at(number)
		var m wirepb.TableEvent
		if proto.Unmarshal(payload, &m) != nil || m.GetProlonged().GetPrompt() != prompt {
			continue
		}
		left := time.Duration(max(m.GetProlonged().GetLimitMs(), table.TakeoverWindow)) * time.Millisecond
		if had, _ := p.had(number, left); had >= left/2 {
			return true
		}
	}
	return false
}

// had returns for how long the client could act after it received an event, and until when: at most for limit, and until the timeout.
func (p *place) had(event uint64, limit time.Duration) (had time.Duration, end time.Time) {
	asked, _ := p.Stream.when(event)
	end = asked.Add(limit)
	if next, ok := p.Stream.when(p.reach.last + 1); ok && next.Before(end) {
		end = next
	}
	if !p.Cut.IsZero() && p.Cut.Before(end) {
		end = p.Cut
	}
	had = end.Sub(asked)
	if p.Out != nil {
		had -= p.Out(asked, end)
	}
	return had, end
}

// move checks a recorded move against the move that the client sent.
func (r *replayed) move(s *place, e *wirepb.ArchiveEntry) {
	c := r.c
	key := moveKey{s.Player, e.GetNumber()}
	if c.numbers[key] {
		c.DuplicateMoves++
		c.note("table %v hand %d player %d: move %d was recorded twice", c.table.ID, r.hand, s.Player, e.GetNumber())
	}
	c.numbers[key] = true
	var command tablepb.Command
	if err := proto.Unmarshal(e.GetCommand(), &command); err != nil {
		return // the replay has already failed
	}
	m := s.moves[e.GetPrompt()]
	if m == nil || m.Hash != HashMove(command.GetMove().GetMove()) || m.Number != 0 && m.Number != e.GetNumber() {
		c.DuplicateMoves++
		c.note("table %v hand %d player %d: move %d, on prompt %d, was recorded but never sent", c.table.ID, r.hand, s.Player, e.GetNumber(), e.GetPrompt())
		return
	}
	m.found = true
	// The archive gives the order, so no search is needed: the history is linearizable if no move was answered before an earlier one was sent.
	if r.begun = max(r.begun, m.Sent); m.Number != 0 && m.Answered < r.begun {
		c.MovesOutOfOrder++
		c.note("table %v hand %d player %d: move %d was acknowledged before an earlier recorded move was sent", c.table.ID, r.hand, s.Player, m.Number)
	}
}

// event compares an event with what the seat received under its number. m is the decoded event.
func (r *replayed) event(s *place, told table.StreamEvent, m *wirepb.TableEvent) {
	got, ok := s.Stream.at(told.Number)
	if !ok {
		if m.GetHandEnded() != nil {
			r.c.round.event(m) // record the scores from the replay, in case no seat received them
		}
		// A client that stopped listening during the hand received no more of it.
		if cut := !s.Cut.IsZero() && told.Number > s.Stream.last; !cut && !s.Stream.skipped(told.Number) {
			r.c.EventsWrong++
			r.c.note("table %v hand %d player %d: event %d was never received", r.c.table.ID, r.hand, s.Player, told.Number)
		}
		return
	}
	received, expected := got, compactEvent(told.Payload)
	if r.c.table.Hands[r.hand].Downloaded && len(m.GetSeating().GetBystanders()) > 0 {
		received, expected = withoutIdentities(received), withoutIdentities(expected)
		r.c.Anonymous++
	}
	if !sameEvent(received, expected) {
		r.c.EventsWrong++
		r.c.note("table %v hand %d player %d: event %d differs from the replay", r.c.table.ID, r.hand, s.Player, told.Number)
	}
	if !bytes.Equal(got, told.Payload) {
		m = new(wirepb.TableEvent)
		if proto.Unmarshal(got, m) != nil {
			return
		}
	}
	r.c.tiles(s.seatCheck, s.seat, told.Number, m)
}

// secretTurn checks that the Turn event after a move names no seat whose prompt is secret. It skips other archive entries, which may
// advance the game by several steps, and the Turn of a new phase, which may repeat earlier seats.
func (r *replayed) secretTurn(p *place, e *wirepb.ArchiveEntry, number uint64, m *wirepb.TableEvent, t *table.Table) {
	moved := e.GetKind() == wirepb.ArchiveEntry_MOVE || e.GetKind() == wirepb.ArchiveEntry_BOT
	if !moved || !t.Declared() || m.GetTurn().GetPhaseMs() != 0 {
		return
	}
	for _, seat := range m.GetTurn().GetSeats() {
		if t.Hand().Prompt(int(seat)).Secret {
			r.c.HiddenTilesSeen++
			r.c.note("table %v player %d event %d reveals the secret prompt of seat %d", r.c.table.ID, p.Player, number, seat)
		}
	}
}

// ending compares the end of a replayed round with what the seats received.
func (r *replayed) ending(t *table.Table) {
	ending, view, _ := t.Conclusion()
	if ending == wirepb.Ending_ENDING_UNSPECIFIED {
		return
	}
	for _, got := range r.c.ends {
		if !got.voided && (got.ending != ending || !got.snapshot && !bytes.Equal(got.view, digest(view))) {
			r.c.EventsWrong++
			r.c.note("table %v: a seat received the ending %v, and the replay has %v or another final view", r.c.table.ID, got.ending, ending)
		}
	}
}

// keep passes an event to the seat's game.Follower, which builds the view from events as a client does.
func (r *replayed) keep(p *place, number uint64, m *wirepb.TableEvent) {
	if p.keeps == nil {
		return
	}
	if payload, is := m.Body.(*wirepb.TableEvent_Game); is {
		if err := p.keeps.Told(payload.Game); err != nil {
			r.c.EventsWrong++
			r.c.note("table %v hand %d player %d: cannot apply event %d: %v", r.c.table.ID, r.hand, p.Player, number, err)
			p.keeps = nil
		}
	}
}

// look compares a snapshot with what the seat can see now. Some entries add no event, so several moments share an event
// number, and the snapshot must match one of them.
func (r *replayed) look(v *view, t *table.Table) {
	p := v.p
	over := t.Phase() != tablepb.Phase_PLAYING
	if p.reach.last != v.number && !(over && v.number > p.reach.last) {
		return
	}
	v.equal = v.equal || bytes.Equal(v.m.GetGame(), digest(t.Hand().View(p.seat)))
	v.hidden = r.c.hidden(p.seat, v.m.GetGame(), new(mahjongpb.View)) +
		r.c.hidden(p.seat, v.m.GetPrompt().GetPrompt().GetGame(), new(mahjongpb.Prompt))
}

// end finishes the hand's checks.
func (r *replayed) end() {
	for _, p := range r.seats {
		p.covered = append(p.covered, p.reach)
	}
	for _, v := range r.views {
		if !v.equal {
			r.c.EventsWrong++
			r.c.note("table %v hand %d player %d: the snapshot at %d differs from the seat's view", r.c.table.ID, r.hand, v.p.Player, v.number)
		}
		r.c.HiddenTilesSeen += v.hidden
	}
}

// tiles counts the tiles in an event that seat cannot know now.
func (c *checker) tiles(s *seatCheck, seat int, number uint64, e *wirepb.TableEvent) {
	n := 0
	switch b := e.Body.(type) {
	case *wirepb.TableEvent_Game:
		n = c.hidden(seat, b.Game, new(mahjongpb.Event))
	case *wirepb.TableEvent_Prompt:
		n = c.hidden(seat, b.Prompt.GetGame(), new(mahjongpb.Prompt))
	case *wirepb.TableEvent_HandEnded:
		n = c.hidden(seat, b.HandEnded.GetGame(), new(mahjongpb.Summary))
	}
	if n > 0 {
		c.HiddenTilesSeen += n
		c.note("table %v player %d event %d shows %d hidden tiles", c.table.ID, s.Player, number, n)
	}
}

// hidden counts the tiles in a game payload that the seat cannot know. m receives the decoded payload.
func (c *checker) hidden(seat int, payload []byte, m proto.Message) int {
	if c.open || proto.Unmarshal(payload, m) != nil {
		return 0 // there are no hidden tiles to look for, or the payload is malformed, which the comparison with the replay reports
	}
	return c.known.Hidden(seat, m)
}
