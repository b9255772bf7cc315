package audit

import (
	"bytes"
	"maps"
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// CheckStays audits stays at an open table, which may still run. Each of t.Seats is one stay of a player, from arrival to departure.
// fetch returns the records of the hands that they have seen, and replaces t.Hands.
//
// A hand in which the player had a seat is checked as at any table. Of the other hands, the player must have received only public data.
// Only the stay of a hand's first player counts it as finished, so checking a table's stays in several calls counts no hand twice.
func CheckStays(t Table, fetch func(hands []uint32) (map[uint32]Hand, error)) (Result, error) {
	return newChecker(t).run(func(c *checker) error { return c.checkStays(fetch) })
}

func (c *checker) checkStays(fetch func(hands []uint32) (map[uint32]Hand, error)) (err error) {
	var stays []*stay
	seen := make(map[uint32]bool)
	for _, s := range c.seats {
		stays = append(stays, c.follow(s, seen))
	}
	hands := slices.Sorted(maps.Keys(seen))
	if c.table.Hands, err = fetch(hands); err != nil {
		return err
	}
	if err := c.choose(played(c.table)); err != nil {
		return err
	}
	for _, hand := range hands {
		c.checkOpenHand(hand, stays)
	}
	c.checkAudiences()
	for _, s := range stays {
		c.checkOwnMessages(s)
	}
	if c.voided {
		c.RoundsVoided++
	}
	return nil
}

// stay is what a player sent and received between arriving at an open table and leaving it.
type stay struct {
	*seatCheck
	seats   map[uint32]int        // the seat announced to the player, by hand number
	watched map[uint32][]received // payloads received without a seat, by hand number
	own     []uint64              // numbers of the game events, prompts and hand ends received at a seat
}

// received is a payload of the game that has reached a player without a seat.
type received struct {
	number  uint64
	payload []byte // a TableEvent, or the game's view from a snapshot
}

// follower is the position in a stay's stream.
type follower struct {
	*stay
	hand  uint32
	seat  int    // game.Public = none
	total *int64 // the player's total score after the last hand played; nil = not known
}

// follow sorts a stay's messages by hand, and adds those hands to seen.
func (c *checker) follow(s *seatCheck, seen map[uint32]bool) *stay {
	f := follower{stay: &stay{seatCheck: s, seats: make(map[uint32]int), watched: make(map[uint32][]received)}, seat: game.Public}
	snapshots := s.Stream.snapshots
	for i, e := range s.Stream.events {
		for ; len(snapshots) > 0 && snapshots[0].number < e.number; snapshots = snapshots[1:] {
			f.snapshot(snapshots[0])
		}
		if !f.event(e.number, s.Stream.payload(i)) {
			c.ScoreSumNonzero++
			c.note("table %v hand %d player %d: the total does not continue that of the player's last hand", c.table.ID, f.hand, s.Player)
		}
	}
	for _, snap := range snapshots {
		f.snapshot(snap)
	}
	for hand := range f.seats {
		seen[hand] = true
	}
	for hand := range f.watched {
		seen[hand] = true
	}
	return f.stay
}

func (f *follower) take(seating *wirepb.Seating) {
	f.seat = game.Public
	if seating != nil && seating.Seat != nil {
		f.seat = int(seating.GetSeat())
	}
}

func (f *follower) snapshot(snap snapshot) {
	m := new(wirepb.TableView)
	if proto.Unmarshal(snap.payload, m) != nil || len(m.GetGame()) == 0 {
		return
	}
	f.take(m.GetSeating())
	f.hand, f.total = m.GetHand(), nil
	if f.seat == game.Public {
		f.watched[f.hand] = append(f.watched[f.hand], received{snap.number, m.GetGame()})
	} else {
		f.seats[f.hand] = f.seat
	}
}

// event applies one event. It returns false if a hand ends with a total score that does not follow from the player's previous total.
func (f *follower) event(number uint64, payload []byte) (continues bool) {
	m := new(wirepb.TableEvent)
	if proto.Unmarshal(payload, m) != nil {
		return true // checker.listen has counted the malformed event
	}
	switch b := m.Body.(type) {
	case *wirepb.TableEvent_Seating:
		f.take(b.Seating)
	case *wirepb.TableEvent_HandStarted:
		f.hand = b.HandStarted.GetHand()
		if f.seat != game.Public {
			f.seats[f.hand] = f.seat
		}
	case *wirepb.TableEvent_Game, *wirepb.TableEvent_Prompt, *wirepb.TableEvent_HandEnded:
		if f.seat == game.Public {
			f.watched[f.hand] = append(f.watched[f.hand], received{number, payload})
			return true
		}
		f.own = append(f.own, number)
	}
	ended := m.GetHandEnded()
	if ended == nil || f.seat >= min(len(ended.GetScores()), len(ended.GetTotals())) {
		return true
	}
	before := f.total
	f.total = &ended.Totals[f.seat]
	return before == nil || *before+ended.Scores[f.seat] == *f.total
}

// checkOpenHand checks one hand for all stays that have seen it.
func (c *checker) checkOpenHand(hand uint32, stays []*stay) {
	stored := c.table.Hands[hand]
	first := slices.IndexFunc(stored.Players, func(p game.PlayerID) bool { return p != 0 })
	counts := false
	c.seats = nil
	for _, s := range stays {
		seat, plays := s.seats[hand]
		if !plays {
			continue
		}
		c.seats, counts = append(c.seats, s.seatCheck), counts || seat == first
		settledFor := seat < len(stored.Players) && stored.Players[seat] == s.Player
		if len(stored.Scores) > 0 && !settledFor {
			c.ScoreSumNonzero++
			c.note("table %v hand %d: player %d had seat %d, but the database has the players %v", c.table.ID, hand, s.Player, seat, stored.Players)
		}
	}
	c.checkWatchers(hand, stays)
	c.replay(hand)
	// checker.replay excuses a missing archive if all audited players have left, which is always so here. A settled hand must have one.
	if len(stored.Scores) > 0 && stored.Archive == nil && c.allCut() {
		c.HandsUnsettled++
		c.note("table %v hand %d has no archive", c.table.ID, hand)
	}
	finished := c.HandsFinished
	c.settlement(hand)
	if !counts {
		c.HandsFinished = finished
	}
}

// checkWatchers checks that players without a seat have received only the hand's public events and views.
func (c *checker) checkWatchers(hand uint32, stays []*stay) {
	archive := c.table.Hands[hand].Archive
	watched := slices.ContainsFunc(stays, func(s *stay) bool { return len(s.watched[hand]) > 0 })
	if !watched || archive == nil || c.game == nil {
		return
	}
	var public [][]byte
	hear := func(event []byte) { public = append(public, compactEvent(event)) }
	look := func(_ *wirepb.ArchiveEntry, t *table.Table) {
		public = append(public, digest(t.Hand().View(game.Public)))
	}
	if table.ReplayPublic(archive, c.game, hear, look) != nil {
		return // the seats' replay reports it
	}
	for _, s := range stays {
		for _, got := range s.watched[hand] {
			if !slices.ContainsFunc(public, func(known []byte) bool { return bytes.Equal(known, got.payload) }) {
				c.HiddenTilesSeen++
				c.note("table %v hand %d player %d: message %d is not public, and the player has no seat", c.table.ID, hand, s.Player, got.number)
			}
		}
	}
}

// checkOwnMessages checks that the replays have covered all that the player sent and received while seated during one stay.
func (c *checker) checkOwnMessages(s *stay) {
	if c.blind {
		return
	}
	for _, number := range s.own {
		if c.game != nil && !s.covers(number) {
			c.EventsWrong++
			c.note("table %v player %d: event %d is outside of every archived hand", c.table.ID, s.Player, number)
		}
	}
	for _, m := range s.Moves {
		if m.Number != 0 && !s.moves[m.Prompt].found {
			c.lost(s.seatCheck, m)
		}
	}
}

// withoutIdentities returns an event in which only the chair is left of each bystander's SeatInfo, as in a downloaded record.
func withoutIdentities(event []byte) []byte {
	m := new(wirepb.TableEvent)
	if proto.Unmarshal(event, m) != nil {
		return event
	}
	for _, b := range m.GetSeating().GetBystanders() {
		b.Info = &wirepb.SeatInfo{Chair: b.GetInfo().GetChair()}
	}
	anonymous, _ := proto.Marshal(m) // cannot fail: m has just been decoded
	return anonymous
}
