package gamecase_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"teahouse/pkg/game"
	"teahouse/pkg/game/typed"
	"teahouse/pkg/gamecase"
)

type pot struct {
	Turn, Left int
	Bids       []int64
	Out        []bool
}

type potGame = typed.Game[pot, int64, pot]

// potting is a game in which each seat bids twice and scores its bids. It has no bot, so a timeout forfeits.
func potting(change func(*potGame)) game.Game {
	def := potGame{
		Name: "pot", MinSeats: 2, MaxSeats: 4,
		Setup: func(t typed.Table) pot {
			s := pot{Left: 2 * t.Seats, Bids: make([]int64, t.Seats)}
			for _, total := range t.Totals {
				s.Out = append(s.Out, total < 0)
			}
			return s
		},
		Active: func(s *pot, seat int) bool { return s.Turn == seat },
		Move: func(t typed.Table, s *pot, seat int, bid int64) error {
			s.Bids[seat] += bid
			s.Turn, s.Left = (seat+1)%t.Seats, s.Left-1
			return nil
		},
		View:   func(s *pot, _ int) pot { return *s },
		Result: func(s *pot) ([]int64, bool) { return s.Bids, s.Left <= 0 },
	}
	change(&def)
	return typed.New(def)
}

func setupOf(t *testing.T, g game.Game, c gamecase.Case) game.Setup {
	t.Helper()
	c.Game = g.Name()
	s, err := c.Setup(g)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestResignationIsFinedOnce(t *testing.T) {
	g := potting(func(d *potGame) {
		d.Resign = func(_ typed.Table, s *pot, seat int) { s.Bids[seat], s.Left = -6, 0 }
		d.AfterHand = func(t typed.Table, _ *pot, _ game.Ending) typed.Outcome {
			return typed.Outcome{Places: []int64{1, 9, int64(t.Hand)}}
		}
	})
	r := gamecase.NewRound(g, setupOf(t, g, gamecase.Case{Seats: 3}))
	h, _ := r.Deal(g)
	_, _ = r.Apply(h, gamecase.Step{Op: gamecase.Resign, Seat: new(1)})
	if continues, err := r.Close(h); !continues {
		t.Fatal("the round ends with its first hand: ", err)
	}
	saved, err := (&gamecase.Case{Game: "pot", Seats: 3, Hand: 2, Totals: r.Setup.Totals, Out: r.Out()}).Round(g)
	if err != nil {
		t.Fatal(err)
	}
	for r, want := range map[*gamecase.Round]string{r: "[0 -6 0] [1 3 1]", saved: "[0 -6 0] [1 3 2]"} { // a round from a case lacks the previous hand's places
		h, _ = r.Deal(g)
		if o, err := r.End(h); !o.Over || fmt.Sprint(o.Totals, o.Places) != want {
			t.Errorf("the second hand ends with %+v, %v; want %s", o, err, want)
		}
	}
}

func newTrial(g game.Game) *gamecase.Trial {
	return &gamecase.Trial{Game: g, Rand: rand.New(rand.NewPCG(1, 2)), Move: func(h gamecase.Hand, seat int) (bool, error) {
		_, err := h.Move(seat, []byte("1"))
		return true, err
	}}
}

func TestTrialTriesEveryEnding(t *testing.T) {
	for want, change := range map[string]func(*potGame){
		"forfeit resignation result":            func(*potGame) {},
		"abort draw forfeit resignation result": func(d *potGame) { d.DrawOffers, d.PerfectInformation = true, true },
		"departure result": func(d *potGame) {
			d.OpenSeats, d.PerfectInformation = true, true
			d.Resign = func(_ typed.Table, s *pot, _ int) { s.Left = 0 }
			d.Timeout = func(_ typed.Table, s *pot, _ int) { s.Left = 0 }
		},
		"deal": func(d *potGame) { d.Result = func(s *pot) ([]int64, bool) { return s.Bids, true } },
	} {
		for _, seats := range []int{2, 4} {
			seen := make(map[string]bool)
			g := potting(func(d *potGame) {
				change(d)
				d.AfterHand = func(t typed.Table, _ *pot, e game.Ending) typed.Outcome {
					seen[string(e.Reason)] = true
					return typed.Outcome{Carry: "the same"}
				}
			})
			trial := newTrial(g)
			if err := trial.Endings(setupOf(t, g, gamecase.Case{Seats: seats})); err != nil {
				t.Fatal(want, err)
			}
			got := strings.Join(slices.Sorted(maps.Keys(seen)), " ")
			if summary := trial.Summary(); got != want || !strings.HasSuffix(summary, ": "+want) || trial.Warnings() != nil {
				t.Errorf("%d seats: got %q, %q and %q, want %q", seats, got, summary, trial.Warnings(), want)
			}
			if again := trial.Summary(); !strings.HasPrefix(again, "0 moves") || !strings.HasSuffix(again, ": ") {
				t.Errorf("the next table starts with %q", again)
			}
		}
	}
}

func TestTrialChangesThePlayers(t *testing.T) {
	for _, size := range [][2]int{{2, 2}, {2, 4}, {4, 4}} {
		var lineups []string
		departures := 0
		sitters := make(map[game.PlayerID][]int) // the hands of each player
		totals := make(map[game.PlayerID]int64)
		g := potting(func(d *potGame) {
			d.OpenSeats, d.MaxSeats = true, size[1]
			d.Resign = func(_ typed.Table, s *pot, _ int) { s.Left = 0 }
			d.AfterHand = func(tb typed.Table, _ *pot, e game.Ending) typed.Outcome {
				lineup := ""
				if e.Reason == game.ByDeparture {
					departures++
				}
				for seat, p := range tb.Players {
					totals[p.ID] += e.Scores[seat]
					if totals[p.ID] != tb.Totals[seat] || string(p.Data) != "7" || seat > 0 && p.Chair <= tb.Players[seat-1].Chair {
						t.Errorf("hand %d has the players %+v and the totals %v, want %v", tb.Hand, tb.Players, tb.Totals, totals)
					}
					lineup, sitters[p.ID] = fmt.Sprint(lineup, p.ID, " "), append(sitters[p.ID], tb.Hand)
				}
				lineups = append(lineups, lineup)
				return typed.Outcome{}
			}
		})
		data := slices.Repeat([]json.RawMessage{[]byte("7")}, size[0])
		hands, ended, err := newTrial(g).Round(setupOf(t, g, gamecase.Case{Seats: size[0], SeatData: data}), 12)
		returned := slices.ContainsFunc(slices.Collect(maps.Values(sitters)), func(in []int) bool { return in[len(in)-1]-in[0] >= len(in) })
		if err != nil || hands != 12 || ended || departures == 0 || len(sitters) <= size[0] || size[1] > 2 && !returned {
			t.Errorf("%v: %d hands, %v, with the players %q", size, hands, err, lineups)
		}
	}
}

func TestTrialWarns(t *testing.T) {
	carries := func(d *potGame) { d.Carry = func(t typed.Table, _ *pot) any { return t.Hand } }
	carriesUnless := func(reason game.EndReason) func(*potGame) {
		return func(d *potGame) {
			d.AfterHand = func(_ typed.Table, _ *pot, e game.Ending) (o typed.Outcome) {
				if e.Reason != reason {
					o.Carry = "the same"
				}
				return o
			}
		}
	}
	// With a list of moves, a seat forfeits only on a chess clock.
	lowestWins := func(penalty int64) func(*potGame) {
		return func(d *potGame) {
			d.Moves = func(*pot, int) []int64 { return []int64{1} }
			d.AfterHand = func(t typed.Table, s *pot, e game.Ending) typed.Outcome {
				if penalty == 0 {
					return typed.Outcome{Places: t.Totals}
				}
				sums := make([]int64, t.Seats)
				_ = json.Unmarshal(t.Carried, &sums)
				for seat, bid := range s.Bids {
					if e.Reason == game.ByForfeit && slices.Contains(e.Seats, seat) {
						bid = penalty
					}
					sums[seat] += bid
				}
				return typed.Outcome{Carry: sums, Places: sums}
			}
		}
	}
	for _, c := range []struct {
		want   string
		change func(*potGame)
	}{
		{"", func(d *potGame) { d.Moves = func(*pot, int) []int64 { return []int64{1} } }},
		{"same carried value", carries},
		{"same carried value", carriesUnless(game.ByForfeit)},
		{"", carriesUnless(game.ByResult)},
		{"win by not moving", lowestWins(0)},
		{"", lowestWins(2)},
		{"", func(d *potGame) { carries(d); d.Timeout = func(_ typed.Table, s *pot, _ int) { s.Left-- } }},
	} {
		g := potting(c.change)
		trial := newTrial(g)
		err := trial.Endings(setupOf(t, g, gamecase.Case{Seats: 2}))
		if got := strings.Join(trial.Warnings(), "\n"); err != nil || !strings.Contains(got, c.want) || (got == "") != (c.want == "") {
			t.Errorf("got %q, %v, want %q", got, err, c.want)
		}
	}
}

func TestOnlyAValueReplacesTheCarriedOne(t *testing.T) {
	carries := []any{[]int{7}, nil, []int(nil), 0, nil}
	var got []string
	g := potting(func(d *potGame) {
		d.AfterHand = func(t typed.Table, _ *pot, _ game.Ending) typed.Outcome {
			got = append(got, string(t.Carried))
			return typed.Outcome{Carry: carries[t.Hand-1]}
		}
	})
	_, _, err := newTrial(g).Round(setupOf(t, g, gamecase.Case{Seats: 2}), len(carries))
	if want := []string{"", "[7]", "[7]", "null", "0"}; err != nil || !slices.Equal(got, want) {
		t.Errorf("the hands get %q, %v, want %q", got, err, want)
	}
}

func TestTrialNamesTheEndingThatFails(t *testing.T) {
	g := potting(func(d *potGame) {
		d.DrawOffers = true
		d.AfterHand = func(_ typed.Table, _ *pot, e game.Ending) typed.Outcome {
			if e.Reason == game.ByDraw {
				panic("no winner")
			}
			return typed.Outcome{}
		}
	})
	err := newTrial(g).Endings(setupOf(t, g, gamecase.Case{Seats: 2}))
	if want := `the ending {"reason":"draw","scores":[0,0],"totals":[0,0]}: panic: no winner`; !strings.Contains(fmt.Sprint(err), want) {
		t.Errorf("got %v, want %s", err, want)
	}
	g = potting(func(d *potGame) { d.Move = func(typed.Table, *pot, int, int64) error { panic("no ending yet") } })
	if err := newTrial(g).Hand(setupOf(t, g, gamecase.Case{Seats: 2}), 0); !strings.HasPrefix(fmt.Sprint(err), "panic: no ending yet") {
		t.Errorf("got %v", err)
	}
}

func TestReseat(t *testing.T) {
	g := potting(func(d *potGame) {
		d.OpenSeats = true
		d.Result = func(s *pot) ([]int64, bool) { return []int64{1, 2, 3}, true }
		d.Finished = func(s *pot, seat int) bool { return s.Out[seat] }
	})
	first := setupOf(t, g, gamecase.Case{Seats: 3, Players: []uint64{9, 5, 7}, Chairs: []int{1, 3, 4}, Totals: []int64{10, -20, 30}})
	next := func(advance func(*gamecase.Round, gamecase.Hand) error) string {
		r := gamecase.NewRound(g, first)
		h, err := r.Deal(g)
		if err == nil {
			err = advance(r, h)
		}
		text := fmt.Sprint("dealer ", r.Setup.Dealer)
		for seat, p := range r.Setup.Players {
			text += fmt.Sprintf(", %d at %d has %d", p.ID, p.Chair, r.Setup.Totals[seat])
		}
		return fmt.Sprint(text, " ", err)
	}
	for want, change := range map[string]func(*gamecase.Round){
		"dealer 1, 9 at 1 has 11, 7 at 4 has 33 <nil>":                  func(*gamecase.Round) {},
		"dealer 2, 9 at 1 has 11, 5 at 2 has 0, 7 at 4 has 33 <nil>":    func(r *gamecase.Round) { r.Guests[1].Left, r.Guests[1].Chair = false, 0 },
		"dealer 0, 9 at 1 has 11, 10 at 2 has 0 <nil>":                  func(r *gamecase.Round) { r.Guests.Find(7).SitsOut = true; r.Guests.Add(nil) },
		"a hand needs 2 players, and 1 would play; let a player arrive": func(r *gamecase.Round) { r.Guests.Find(9).Left = true },
	} {
		got := next(func(r *gamecase.Round, h gamecase.Hand) error {
			if _, err := r.Close(h); err != nil {
				return err
			}
			change(r)
			return r.Reseat()
		})
		if !strings.Contains(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
	got := next(func(r *gamecase.Round, h gamecase.Hand) error { _, err := r.Next(h); return err })
	if want := "dealer 2, 9 at 1 has 11, 10 at 2 has 0, 7 at 4 has 33 <nil>"; got != want {
		t.Errorf("Next gives %q, want %q", got, want)
	}
}

func TestCasesEndThroughTheRules(t *testing.T) {
	g := potting(func(d *potGame) {
		d.Finished = func(s *pot, seat int) bool { return s.Out[seat] }
		d.AfterHand = func(_ typed.Table, _ *pot, e game.Ending) typed.Outcome {
			if slices.Contains(e.Seats, 0) {
				panic("seat 0")
			}
			return typed.Outcome{Carry: fmt.Sprint(e.Reason, e.Seats)}
		}
	})
	const final = `{"game": "pot", "seed": "", "seats": 3, "hand": 2, "totals": [5, 9, -1], "out": [{"seat": 2}], `
	for text, want := range map[string]string{
		final + `"steps": [{"op": "resign", "seat": 1}], "carry": "resignation[1]", "places": [1, 2, 3]}`: "",
		final + `"steps": [{"op": "resign", "seat": 1}], "places": [1, 3, 2]}`:                            "the places are [1 2 3]",
		final + `"steps": [{"op": "resign", "seat": 2}], "places": [1, 2, 3]}`:                            "not over",
		`{"game": "pot", "seed": "", "seats": 3, "out": [{"seat": 3}]}`:                                   "out: there is no seat 3",
		final + `"steps": [{"op": "resign", "seat": 0}]}`:                                                 "the end of the hand: panic: seat 0",
		`{"game": "pot", "seed": "", "seats": 3, "out": [{"seat": 2, "fined": true}]}`:                    "fined, but has not resigned",
		final + `"places": [1]}`:        "places has 1 values",
		final + `"players": [1, 1, 2]}`: "3 different ids",
		final + `"players": [0, 1, 2]}`: "3 different ids",
		final + `"chairs": [2, 1, 3]}`:  "3 rising numbers",
		final + `"chairs": [1, 2, 17]}`: "3 rising numbers",
		final + `"chairs": [1, 2, 3]}`:  "no open table",
	} {
		c, err := read(t, text)
		if err == nil {
			err = c.Replay(g)
		}
		if (err == nil) != (want == "") || !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%s: got %v, want %q", text, err, want)
		}
	}
}
