package ending

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"teahouse/pkg/game"
)

// hand has a fixed result, or none, and a fixed conclusion, or none.
type hand struct {
	game.Hand
	result     game.Result
	conclusion *game.Conclusion
}

func (h hand) Result() (game.Result, bool) { return h.result, h.result.Scores != nil }

func (h hand) Conclude(e game.Ending) (game.Conclusion, error) {
	if e.Reason == game.ByVoid {
		panic("the rules are asked after a void")
	}
	if h.conclusion == nil {
		return game.Conclusion{}, errors.ErrUnsupported
	}
	return *h.conclusion, nil
}

func scored(scores ...int64) hand { return hand{result: game.Result{Scores: scores}} }

func TestPlaces(t *testing.T) {
	for name, c := range map[string]struct {
		seats []Seat
		want  []int
	}{
		"totals":                {[]Seat{{Total: 1}, {Total: 5}, {Total: 1}, {}}, []int{2, 1, 2, 4}},
		"the first to resign":   {[]Seat{{Total: 9, Resigned: 1}, {Total: 5, Resigned: 2}, {}}, []int{3, 2, 1}},
		"resigned together":     {[]Seat{{Total: 4, Resigned: 1}, {Total: 5, Resigned: 1}, {}}, []int{3, 2, 1}},
		"equal totals":          {[]Seat{{Resigned: 1}, {Resigned: 2}, {}}, []int{3, 2, 1}},
		"a knockout's final":    {[]Seat{{Finished: 1}, {Total: 1, Finished: 1}, {Total: 3, Resigned: 1}, {Total: 2}}, []int{4, 3, 2, 1}},
		"a race":                {[]Seat{{Total: 3, Finished: 1}, {Total: 1, Resigned: 1}, {}}, []int{1, 3, 2}},
		"finished afterwards":   {[]Seat{{Finished: 2}, {Total: 1, Resigned: 1}, {Total: 2}}, []int{2, 3, 1}},
		"level with a finisher": {[]Seat{{Finished: 1}, {Resigned: 1}, {Total: 2}}, []int{2, 2, 1}},
		"mean totals":           {[]Seat{{Team: 1, Total: 2}, {Team: 2, Total: 3}, {Team: 1, Total: 2}}, []int{2, 1, 2}},
		"a team plays on":       {[]Seat{{Team: 1, Total: 5, Resigned: 1}, {Team: 2}, {Team: 1}, {Team: 2}}, []int{4, 2, 1, 2}},
		"a team resigns":        {[]Seat{{Team: 1, Total: 5, Resigned: 1}, {Team: 2}, {Team: 1, Resigned: 2}, {Team: 2}}, []int{3, 1, 3, 1}},
	} {
		if got := (Round{Seats: c.seats}).Places(); !slices.Equal(got, c.want) {
			t.Errorf("%s: the places are %v, want %v", name, got, c.want)
		}
	}
}

func TestEachResignedSeatGetsItsOwnFine(t *testing.T) {
	r := Round{Seats: []Seat{{Resigned: 1, Fined: true}, {}, {Resigned: 2}}}
	if got := r.Withdrawals(); !slices.Equal(got, []int{2, 0}) {
		t.Errorf("a new hand learns of the seats %v", got)
	}
	for _, reason := range []game.EndReason{game.ByResignation, game.ByForfeit} {
		o := Outcome{Ending: game.Ending{Reason: reason, Seats: []int{2}}}
		if o.Fines(1) || o.Fines(2) != (reason == game.ByResignation) {
			t.Errorf("a %s of seat 2 fines seat 1: %t, and seat 2: %t", reason, o.Fines(1), o.Fines(2))
		}
	}
}

func TestFinedSeatDoesNotPayForAnotherResignation(t *testing.T) {
	r := Round{Scoring: game.ZeroSum, Seats: []Seat{{Resigned: 1, Fined: true}, {Resigned: 2}, {}}}
	o, err := r.End(hand{}, Cause{game.ByResignation, []int{0, 1}})
	if want := []int64{0, -1, 1}; err != nil || !slices.Equal(o.Scores, want) {
		t.Errorf("scores %v, %v; want %v", o.Scores, err, want)
	}
}

func describe(o Outcome) string {
	text := fmt.Sprintf("%s %v: %v, totals %v, places %v, dealer %d, carries %q", o.Reason, o.Seats, o.Scores, o.Totals, o.Places, o.Result.NextDealer, o.Carried)
	for i, set := range []bool{o.Cut, o.Reused, o.Ranked, o.Conceded, o.Over} {
		if set {
			text += []string{", cut", ", reused", ", ranked", ", conceded", ", over"}[i]
		}
	}
	return text
}

func TestEnd(t *testing.T) {
	three := Round{Scoring: game.ZeroSum, Seats: make([]Seat, 3), Carried: []byte("1")}
	with := func(change func(*Round)) Round {
		r := three
		r.Seats = slices.Clone(r.Seats)
		change(&r)
		return r
	}
	resigns := func(r *Round) { r.Seats[0].Resigned = 1 }
	final := func(r *Round) { r.Seats = []Seat{{Total: 1, Resigned: 1}, {Finished: 1, Retired: true}, {Total: 2}} }
	fined := func(r *Round) { r.Seats[0], r.Ranking = Seat{Resigned: 1, Fined: true}, []int{3, 1, 2} }
	legacyFinal := func(r *Round) { final(r); r.Legacy = true }
	resignation, rules := Cause{game.ByResignation, []int{0}}, &game.Conclusion{Carry: []byte("2"), EndsRound: true, Places: []int64{7, -1, 7}}
	for _, c := range []struct {
		round Round
		hand  hand
		cause Cause
		want  string
	}{
		{three, scored(2, -1, -1), Cause{}, `result []: [2 -1 -1], totals [2 -1 -1], places [1 2 2], dealer 0, carries ""`},
		{three, hand{result: game.Result{Scores: []int64{1, 1, -2}, TimedOut: true, Forfeited: []int{2}, Carry: []byte("1")}}, Cause{},
			`forfeit [2]: [1 1 -2], totals [1 1 -2], places [1 1 3], dealer 0, carries "1", reused`},
		{three, hand{result: game.Result{Scores: []int64{1, 1, -2}, TimedOut: true, Forfeited: []int{2}, Carry: []byte("2")}}, Cause{},
			`forfeit [2]: [1 1 -2], totals [1 1 -2], places [1 1 3], dealer 0, carries "2"`},
		{three, hand{}, Cause{Reason: game.ByDraw}, `draw []: [0 0 0], totals [0 0 0], places [1 1 1], dealer 1, carries "1", cut, reused`},
		{with(func(r *Round) { r.Scoring, r.Dealer = game.Ranks, 2 }), hand{conclusion: rules}, Cause{Reason: game.ByDraw},
			`draw []: [1 1 1], totals [0 0 0], places [2 1 2], dealer 0, carries "2", cut, ranked, over`},
		{with(func(r *Round) { r.Legacy = true }), hand{conclusion: rules}, Cause{Reason: game.ByDraw},
			`draw []: [0 0 0], totals [0 0 0], places [1 1 1], dealer 1, carries "2", cut, over`},
		{three, hand{result: game.Result{Scores: []int64{0, 0, 0}}, conclusion: &game.Conclusion{}}, Cause{},
			`result []: [0 0 0], totals [0 0 0], places [1 1 1], dealer 0, carries "1"`},
		{three, hand{conclusion: &game.Conclusion{}}, Cause{Reason: game.ByDraw},
			`draw []: [0 0 0], totals [0 0 0], places [1 1 1], dealer 1, carries "1", cut, reused`},
		{three, hand{conclusion: &game.Conclusion{Carry: []byte("1")}}, Cause{Reason: game.ByDraw},
			`draw []: [0 0 0], totals [0 0 0], places [1 1 1], dealer 1, carries "1", cut`},
		{three, hand{result: game.Result{Scores: []int64{1, 1, -2}, TimedOut: true, Forfeited: []int{2}}, conclusion: &game.Conclusion{EndsRound: true}}, Cause{},
			`forfeit [2]: [1 1 -2], totals [1 1 -2], places [1 1 3], dealer 0, carries "1", over`},
		{with(fined), scored(-6, 3, 3), resignation, `resignation [0]: [0 0 0], totals [0 0 0], places [3 1 2], dealer 0, carries "1", cut, ranked, conceded, over`},
		{with(func(r *Round) { fined(r); r.Ranking = nil }), scored(-6, 3, 3), resignation,
			`resignation [0]: [0 0 0], totals [0 0 0], places [3 1 1], dealer 0, carries "1", cut, conceded, over`},
		{with(resigns), scored(-6, 3, 3), Cause{Reason: game.ByResignation}, // the deal has decided the hand of an older table
			`resignation []: [-6 3 3], totals [-6 3 3], places [3 1 1], dealer 0, carries "", conceded, over`},
		{with(fined), scored(-6, 3, 3), Cause{}, `result []: [-6 3 3], totals [-6 3 3], places [3 1 1], dealer 0, carries ""`},
		{with(func(r *Round) { fined(r); r.Seats[1].Resigned = 2 }), scored(-6, 3, 3), resignation,
			`resignation [0]: [0 0 0], totals [0 0 0], places [3 2 1], dealer 0, carries "1", cut, conceded, over`},
		{with(resigns), scored(0, 0, 0), resignation, `resignation [0]: [0 0 0], totals [0 0 0], places [3 1 1], dealer 0, carries "", conceded, over`},
		{with(func(r *Round) { resigns(r); r.Resumes = true }), scored(0, 0, 0), resignation,
			`resignation [0]: [0 0 0], totals [0 0 0], places [3 1 1], dealer 0, carries ""`},
		{with(func(r *Round) { final(r); r.Penalty = 5 }), hand{}, resignation,
			`resignation [0]: [-10 5 5], totals [-9 5 7], places [2 3 1], dealer 0, carries "1", cut, conceded, over`},
		{with(legacyFinal), hand{}, resignation, `resignation [0]: [-2 1 1], totals [-1 1 3], places [3 2 1], dealer 0, carries "1", cut, conceded, over`},
		{with(final), scored(0, 0, 0), Cause{Reason: game.ByDeal}, `deal []: [0 0 0], totals [1 0 2], places [2 3 1], dealer 0, carries "", conceded, over`},
		{with(legacyFinal), scored(0, 0, 0), Cause{Reason: game.ByDeal}, `deal []: [0 0 0], totals [1 0 2], places [2 3 1], dealer 0, carries ""`},
		{three, hand{}, Cause{game.ByAbort, []int{1}}, `abort [1]: [], totals [0 0 0], places [1 1 1], dealer 0, carries "1", over`},
		{with(final), hand{}, Cause{Reason: game.ByVoid}, `void []: [], totals [1 0 2], places [2 3 1], dealer 0, carries "1", over`},
	} {
		o, err := c.round.End(c.hand, c.cause)
		if got := describe(o); err != nil || got != c.want {
			t.Errorf(" got %s, %v\nwant %s", got, err, c.want)
		}
	}
}

func TestEndListsResignationsInOrder(t *testing.T) {
	o, err := Round{Seats: []Seat{{Resigned: 2}, {}, {Resigned: 1}, {}}}.End(scored(0, 0, 0, 0), Cause{})
	if err != nil || !slices.Equal(o.Resigned, []int{2, 0}) {
		t.Errorf("got %v, %v", o.Resigned, err)
	}
}

func TestEndRejectsBrokenRules(t *testing.T) {
	for want, h := range map[string]hand{
		"not over":       {},
		"1 scores":       scored(0),
		"sum to 2":       scored(1, 1),
		"next dealer 2":  {result: game.Result{Scores: []int64{0, 0}, NextDealer: 2}},
		"next dealer -1": {result: game.Result{Scores: []int64{0, 0}, NextDealer: -1}},
		"1 places":       {result: game.Result{Scores: []int64{0, 0}}, conclusion: &game.Conclusion{Places: []int64{1}}},
	} {
		if _, err := (Round{Seats: make([]Seat, 2)}).End(h, Cause{}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}
