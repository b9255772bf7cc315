package proof

import (
	"bytes"
	"cmp"
	"encoding/json"
	"maps"
	"slices"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Witness builds records from the events that one seat receives. It is not safe for concurrent use.
type Witness struct {
	table   game.TableID
	seat    int
	opened  *wirepb.Opened
	hand    uint32  // number of the last hand dealt
	ended   bool    // the last hand dealt has ended
	totals  []int64 // each seat's score in the round so far
	records map[uint32]*Record
	over    bool // the seeds are revealed
}

func NewWitness(table game.TableID, seat int) *Witness {
	return &Witness{table: table, seat: seat, records: make(map[uint32]*Record)}
}

// Contributed records that the seat's nonce for a hand was acknowledged.
func (w *Witness) Contributed(hand uint32, nonce []byte) {
	if r := w.records[hand]; r != nil {
		r.Nonce = nonce
	}
}

// Missed takes a snapshot in place of events that will never come: it forgets hands that were not
// seen completely.
func (w *Witness) Missed(v *wirepb.TableView) {
	maps.DeleteFunc(w.records, func(hand uint32, _ *Record) bool {
		return hand <= v.GetHand() && (hand > w.hand || hand == w.hand && !w.ended)
	})
	if v.GetOpened() != nil {
		w.opened = v.GetOpened()
	}
	w.totals = v.GetTotals()
	w.dealt(v.GetHand())
	w.committed(v.GetCommitted())
	if v.GetRoundEnded() {
		w.revealed(v.GetRevealed())
	}
}

// Told takes the next event of the stream.
func (w *Witness) Told(e *wirepb.TableEvent) {
	switch b := e.GetBody().(type) {
	case *wirepb.TableEvent_Opened:
		w.opened = b.Opened
	case *wirepb.TableEvent_Committed:
		w.committed(b.Committed)
	case *wirepb.TableEvent_HandStarted:
		w.dealt(b.HandStarted.GetHand())
		if r := w.records[w.hand]; r != nil {
			r.Dealer = int(b.HandStarted.GetDealer())
			for _, total := range w.totals {
				r.Totals = append(r.Totals, total/int64(max(1, w.opened.GetStake())))
			}
		}
	case *wirepb.TableEvent_Game:
		if r := w.records[w.hand]; r != nil {
			r.Told = append(r.Told, b.Game)
		}
	case *wirepb.TableEvent_HandEnded:
		w.ended, w.totals = true, b.HandEnded.GetTotals()
	case *wirepb.TableEvent_RoundEnded:
		w.revealed(b.RoundEnded.GetRevealed())
	}
}

func (w *Witness) dealt(hand uint32) {
	if hand > w.hand {
		w.hand, w.ended = hand, false
	}
}

// committed starts a hand's record at its first commitment, and adds any different one. It ignores commitments after the deal.
func (w *Witness) committed(c *wirepb.Committed) {
	if w.opened == nil || c.GetHand() <= w.hand {
		return
	}
	if r := w.records[c.GetHand()]; r != nil {
		if !slices.ContainsFunc(r.Commitments, func(old Hex) bool { return bytes.Equal(old, c.GetCommitment()) }) {
			r.Commitments = append(r.Commitments, c.GetCommitment())
		}
		return
	}
	r := &Record{
		Version: version,
		Table:   cmp.Or(w.opened.GetMatch(), uint64(w.table)), Hand: c.GetHand(), Seat: w.seat, Game: w.opened.GetGame(),
		Rules: json.RawMessage(w.opened.GetRules()), Commitments: []Hex{c.GetCommitment()},
	}
	for _, s := range w.opened.GetSeats() {
		r.Players = append(r.Players, s.GetPlayer())
	}
	w.records[r.Hand] = r
}

func (w *Witness) revealed(all []*wirepb.Revealed) {
	w.over = true
	for _, told := range all {
		if r := w.records[told.GetHand()]; r != nil {
			r.Seed, r.Nonces = told.GetSeed(), nil
			for _, n := range told.GetNonces() {
				r.Nonces = append(r.Nonces, n)
			}
		}
	}
}

// Records returns the dealt hands of a finished round, in order; none before.
func (w *Witness) Records() []*Record {
	if !w.over {
		return nil
	}
	var all []*Record
	for _, hand := range slices.Sorted(maps.Keys(w.records)) {
		if hand <= w.hand {
			all = append(all, w.records[hand])
		}
	}
	return all
}
