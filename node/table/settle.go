package table

import (
	"crypto/sha256"
	"encoding/binary"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// PendingHands returns the hands whose results are to be settled, oldest first.
func (t *Table) PendingHands() []uint32 {
	hands := make([]uint32, 0, len(t.pending.list))
	for _, p := range t.pending.list {
		hands = append(hands, p.GetHand())
	}
	return hands
}

// newPending returns the result of the hand that has just ended. An open table may have other seats by the time it is settled.
func (t *Table) newPending(scores []int64, changes [][]byte) *tablepb.Pending {
	t.spectators.handEnded(&t.record, t.hand)
	p := &tablepb.Pending{Hand: t.hand, Scores: scores, Archive: t.record.finish(t), Drawn: t.offers.drawn, InventoryChanges: changes}
	if t.roster != nil {
		for _, s := range t.seats {
			p.Seats = append(p.Seats, &tablepb.Seat{Player: uint64(s.player), Name: s.name, Stay: &tablepb.Stay{Number: s.stay.Number}})
		}
	}
	return p
}

// Result returns the result of a pending hand. The caller fills in what the table does not know or
// need: cluster id, hash (see Hash) and time.
func (t *Table) Result(hand uint32) (r store.HandResult, ok bool) {
	p := t.pending.find(hand)
	if p == nil {
		return r, false
	}
	r = store.HandResult{
		Key:     store.HandKey{Table: t.MatchID(), Hand: hand},
		Game:    t.game.Name(),
		Queue:   t.queue,
		Stake:   t.stake,
		Scores:  p.GetScores(),
		Archive: p.GetArchive(),
		Drawn:   p.GetDrawn(),

		Practice: t.policy.Unrated, // untimed tables are not comparable, and private ones have their own rules
		Mode:     t.results.mode(),
		Pool:     t.timing.GetRounds().GetRatingPool(),
		Bots:     game.Strength(t.timing.GetClock().GetStrength()),
		Unstaked: t.scoring != "" || t.Correspondence(),

		InventoryChanges: p.GetInventoryChanges(),

		BackendKey:    t.key,
		UnratedReason: t.results.unratedReason(),
	}
	r.Unrated = r.UnratedReason != ""
	if t.roster != nil { // an open table's hands carry no round result; Table.Closing reports it
		for _, s := range p.GetSeats() {
			r.Players, r.Names = append(r.Players, game.PlayerID(s.GetPlayer())), append(r.Names, s.GetName())
		}
		return r, true
	}
	r.Last = hand == t.finalHand()
	if r.Last {
		r.Ending, r.View, _ = t.results.conclusion()
		r.Practice = r.Practice || t.results.unrated
		r.Places, r.LostOnTime = convert[int](t.results.places()), convert[int](t.results.lostOnTime())
		r.Moves = t.results.moveCounts()
		t.results.addQuitters(&r)
	}
	for _, s := range t.seats {
		r.Players = append(r.Players, s.player)
		r.Names = append(r.Names, s.name)
		if s.team != 0 {
			r.Teams = append(r.Teams, int(s.team))
		}
		if r.Last {
			r.RoundTotals = append(r.RoundTotals, s.total)
		}
		if r.Last && !r.Practice && !r.Unrated {
			r.Totals = append(r.Totals, s.total)
		}
	}
	return r, true
}

// settled records that a hand is in the database, or that the database has refused it.
func (t *Table) settled(c *tablepb.Settled) {
	hand := c.GetHand()
	if t.pending.find(hand) == nil {
		return
	}
	t.cmd.out.changed = true
	if c.Overdrawn != nil {
		t.overdraw(hand, int(c.GetOverdrawn()))
		return
	}
	t.pending.remove(hand)
	t.results.noteRatings(c.GetRatings())
	t.events.broadcast(&wirepb.TableEvent{Body: &wirepb.TableEvent_HandSettled{HandSettled: &wirepb.HandSettled{Hand: hand}}})
	t.endRound()
}

// EndsUnannounced reports whether the round's end waits for settlements, and the players have not been told that it is late.
func (t *Table) EndsUnannounced() bool { return t.phase == tablepb.Phase_SETTLING && !t.endDelayed }

// delayEnd applies a DelayEnd command.
func (t *Table) delayEnd() {
	if !t.EndsUnannounced() {
		return
	}
	t.endDelayed = true
	t.events.broadcast(&wirepb.TableEvent{Body: &wirepb.TableEvent_EndDelayed{EndDelayed: &wirepb.EndDelayed{}}})
}

// endRound ends the round once every hand is settled.
func (t *Table) endRound() {
	if t.phase != tablepb.Phase_SETTLING || len(t.pending.list) > 0 {
		return
	}
	t.phase, t.endDelayed = tablepb.Phase_ENDED, false
	if t.roster != nil {
		t.roster.closeStays()
	}
	ending, view, _ := t.results.conclusion()
	t.events.broadcast(&wirepb.TableEvent{Body: &wirepb.TableEvent_RoundEnded{RoundEnded: &wirepb.RoundEnded{
		Totals: t.seats.totals(), Voided: t.voided, Reason: t.reason, Revealed: t.seeds.revealed(), Places: t.results.places(),
		Ending: ending, View: view, Drawn: t.offers.drawn, Aborted: t.offers.aborted,
		Unrated: t.results.showsUnrated(), UnratedReason: t.results.shownUnratedReason(), LostOnTime: t.results.lostOnTime(), SeatResults: t.results.seatResults(),
	}}})
}

// releaseAll records that the coordinator has freed the players, who may queue again.
func (t *Table) releaseAll() {
	if t.phase != tablepb.Phase_ENDED {
		return
	}
	t.phase = tablepb.Phase_RELEASED
	for i, s := range t.members {
		t.events.emitReleased(i, s)
	}
	if t.events.onPublic != nil {
		t.events.onPublic(encodeReleased(nil))
	}
	t.clock.arm(max(t.timing.GetRetentionMs(), 1))
	t.forgetIfLeft()
}

// Hash hashes a result, without its key, its time and the fields that the table determines. The length of every field of
// variable size is hashed before the field, so that different results cannot give the same input.
func Hash(r store.HandResult) [32]byte {
	h := sha256.New()
	num := func(n uint64) { h.Write(binary.BigEndian.AppendUint64(nil, n)) }
	text := func(b []byte) { num(uint64(len(b))); h.Write(b) }
	text([]byte(r.Game))
	text([]byte(r.Queue))
	num(uint64(r.Stake))
	num(uint64(len(r.Players)))
	for i := range r.Players {
		num(uint64(r.Players[i]))
		text([]byte(r.Names[i]))
		num(uint64(r.Scores[i]))
	}
	text(r.Archive)
	if r.Last {
		num(1)
	}
	if r.Practice {
		num(2)
	}
	return [32]byte(h.Sum(nil))
}
