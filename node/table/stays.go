package table

import (
	"cmp"
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// An open table keeps each arrival and departure until a Reported command says that the database has its webhook.

// maxNews is the number of unreported arrivals and departures at which a table refuses arrivals.
const maxNews = 256

// addNews notes the arrival of a player, or the departure if the stay is closed.
func (r *roster) addNews(s *seat, hand uint32) {
	r.state.News = append(r.state.News, &tablepb.StayNews{Player: uint64(s.player), Stay: proto.CloneOf(s.stay), Total: s.total, Hand: hand})
}

// closeStay finalizes the total of a stay and queues its departure webhook. The player must not be in an open hand.
func (r *roster) closeStay(s *seat) {
	if s.stay.Closed {
		return
	}
	s.stay.Closed, s.stay.Spent = true, s.Finished != 0
	r.addNews(s, r.hand)
	if heir := r.find(s.player); heir != nil && heir != s && heir.stay.Heir {
		heir.resume(s)
	}
}

// closeStays closes the stays that are left at the end of the round.
func (r *roster) closeStays() {
	for _, s := range r.members {
		if s.Bot {
			continue
		}
		reason := game.LeftClosed
		if s.Finished != 0 {
			reason = game.LeftFinished
		}
		s.stay.Reason = cmp.Or(s.stay.Reason, reason)
		r.closeStay(s)
	}
}

// undo subtracts the score of a discarded hand from a stay, whether that is seated, a bystander or departed.
func (r *roster) undo(stay uint64, score int64) {
	for _, s := range slices.Concat(r.seats, r.all()) {
		if s.stay.Number == stay {
			s.total -= score
		}
	}
	for _, n := range r.state.News {
		if n.Stay.Number == stay && n.Stay.Closed {
			n.Total -= score
		}
	}
}

// Stays returns the oldest arrivals and departures that the database lacks, and the number for their Reported command. A departure
// waits until the player's hands are settled.
func (t *Table) Stays() (events []store.StayEvent, news uint64) {
	if t.roster == nil {
		return nil, 0
	}
	for _, n := range t.roster.state.News {
		e := store.StayEvent{
			Type: store.PlayerArrived, Table: t.id, Game: t.game.Name(), Queue: t.queue, BackendKey: t.key, Hand: n.Hand, Player: game.PlayerID(n.Player),
			Stay: store.Stay{Number: n.Stay.Number, Chair: int(n.Stay.Chair), Key: n.Stay.Key, Total: n.Total, Heir: n.Stay.Heir && !n.Stay.Closed},
		}
		if n.Stay.Closed {
			if len(t.pending.list) > 0 && t.pending.list[0].GetHand() <= n.Hand {
				break
			}
			e.Type, e.Reason, e.Stay.Score = store.PlayerLeft, n.Stay.Reason, n.Total-n.Stay.Brought
		}
		events = append(events, e)
	}
	return events, t.roster.state.Reported + uint64(len(events))
}

// Unreported reports whether the database lacks an arrival or a departure.
func (t *Table) Unreported() bool { return t.roster != nil && len(t.roster.state.News) > 0 }

// UnreportedBefore reports whether the database lacks an arrival or a departure from before the deal of a hand. The hand's settlement
// waits for it, so that the database can attribute every score to a stay if the table is lost.
func (t *Table) UnreportedBefore(hand uint32) bool {
	return t.Unreported() && t.roster.state.News[0].Hand < hand
}

// reported applies a Reported command.
func (r *roster) reported(m *tablepb.Reported) {
	if r == nil {
		return
	}
	r.state.AttendanceReported = max(r.state.AttendanceReported, m.GetAttendance())
	if news := m.GetNews(); news > r.state.Reported {
		n := min(news-r.state.Reported, uint64(len(r.state.News)))
		r.state.News, r.state.Reported = slices.Delete(r.state.News, 0, int(n)), r.state.Reported+n
	}
}

// Closing returns the result of an open table that has closed normally, otherwise nil. It lists the players of the last hand.
func (t *Table) Closing() *store.WebhookResult {
	if t.roster == nil || !t.Over() || t.voided {
		return nil
	}
	return &store.WebhookResult{
		Game: t.game.Name(), Mode: t.results.mode(), Queue: t.queue, Stake: t.stake, Hand: t.hand, Players: t.Players(), Scores: t.seats.totals(),
		BackendKey: t.key, Drawn: t.offers.drawn, Places: convert[int](t.results.fixedPlaces),
		Pool: t.timing.GetRounds().GetRatingPool(), CountsForPoints: new(false), Moves: t.results.moveCounts(),
	}
}
