package table_test

import (
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"testing"

	"teahouse/node/table"
	"teahouse/pkg/game"
	"teahouse/pkg/gormstore"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/rating"
	"teahouse/pkg/versions"
	"teahouse/pkg/wire/wirepb"
)

// ratedRound is a generated round that has ended.
type ratedRound struct {
	fixture
	hands    []game.HandResult
	last     game.HandResult
	ended    *wirepb.RoundEnded
	moved    bool
	resigned []uint32 // by seat, as in tablepb.Seat
}

func randomFixture(rng *rand.Rand) fixture {
	seats := 2 + rng.IntN(5)
	numbers := func(below int64) (all []int64) {
		for range seats {
			all = append(all, rng.Int64N(below))
		}
		return all
	}
	f := fixture{scores: numbers(1 + rng.Int64N(4)), timeout: rng.IntN(2) == 0, strength: game.Strength(rng.IntN(4)), scripted: rng.IntN(2) == 0}
	if rng.IntN(3) == 0 {
		f.fine = 6
	}
	if places := numbers(3); rng.IntN(3) == 0 {
		f.afterHand = func(int) []int64 { return places }
	}
	if rng.IntN(2) == 0 {
		f.teams = make([][]int, min(seats, 2+rng.IntN(2)))
		for i, seat := range rng.Perm(seats) {
			f.teams[i%len(f.teams)] = append(f.teams[i%len(f.teams)], seat)
		}
	}
	return f
}

// playRatedRound plays a round whose players play no other.
func playRatedRound(t *testing.T, seed uint64) ratedRound {
	rng := rand.New(rand.NewPCG(seed, 14))
	r := ratedRound{fixture: randomFixture(rng)}
	clocks := []*linkpb.Timers{nil, nil, {Correspondence: true}, {NoTurnLimit: true, ReserveMs: new(uint32(5000))}}
	spec := &linkpb.CreateTable{Hands: 1 + rng.Uint32N(2), Timers: clocks[rng.IntN(len(clocks))]}
	for seat := range uint64(len(r.scores)) {
		spec.Seats = append(spec.Seats, &linkpb.Seat{Player: 10*seed + seat + 1})
		if seat > 0 && rng.IntN(8) == 0 {
			spec.Seats[seat].Player = 0
		}
	}
	round := r.open(t, versions.Levels().Max, spec)
	for steps := rng.IntN(8); steps > 0 && !round.table.Over(); steps-- {
		switch what := []string{"resign", "resign", "end", "finish", "wait", "draw"}[rng.IntN(6)]; what {
		case "wait":
			round.wait()
		case "draw":
			for seat := range r.scores {
				round.act(seat, what)
			}
		default:
			if round.act(rng.IntN(len(r.scores)), what) && what != "resign" {
				r.moved = true
			}
		}
	}
	r.hands, r.ended = round.finish()
	r.last = r.hands[len(r.hands)-1]
	for _, s := range round.table.Message().Seats {
		r.resigned = append(r.resigned, s.Resigned)
	}
	return r
}

// order names the rating rule for the seats that have not resigned, and returns their merits (higher is better); nil = unrated.
func (r ratedRound) order() (property string, merits []int64) {
	for _, place := range r.ended.Places {
		merits = append(merits, -int64(place))
	}
	perTeam := func(of []int64, combine func([]int64) int64) []int64 {
		combined := slices.Clone(of)
		for _, team := range r.teams {
			var own []int64
			for _, seat := range team {
				own = append(own, of[seat])
			}
			for _, seat := range team {
				combined[seat] = combine(own)
			}
		}
		return combined
	}
	scaledMean := func(totals []int64) (mean int64) {
		for _, total := range totals {
			mean += 6 * total / int64(len(totals)) // scaling by 6 makes the division exact, because a team has at most three seats
		}
		return mean
	}
	switch {
	case r.strength == 0 && slices.Contains(r.last.Players, 0):
		return "bots without a strength change no rating", nil
	case !r.moved && slices.Min(merits) == -1 && slices.Min(r.resigned) == slices.Max(r.resigned):
		return "an idle round is unrated", nil
	case slices.Max(r.resigned) == 0:
		return "without a resignation, the places decide", merits
	case r.afterHand != nil:
		return "the rules' places decide, and a team has its best", perTeam(merits, slices.Max)
	case r.conceded():
		return "the places decide a conceded round, and a team has its best", perTeam(merits, slices.Max)
	}
	return "the totals decide a round that is played out", perTeam(r.ended.Totals, scaledMean)
}

func (r ratedRound) conceded() bool { return r.ended.Ending == wirepb.Ending_ENDING_RESIGNATION }

// ledger settles hands in a real database.
type ledger struct {
	*testing.T
	store *gormstore.Store
}

func (l ledger) settle(id uint64, hands ...game.HandResult) {
	for _, h := range hands {
		h.Key.Table, h.Hash = game.TableID(id), table.Hash(h)
		if err := l.store.Settle(l.Context(), h); err != nil {
			l.Fatal(err)
		}
	}
}

// warmUp gives the players of a round different ratings, and returns those of all seats.
func (l ledger) warmUp(id uint64, r ratedRound) []rating.Rating {
	h := game.HandResult{Players: r.last.Players, Names: r.last.Names, Scores: make([]int64, len(r.scores)), Bots: r.strength, Last: true}
	var before []rating.Rating
	for seat, player := range h.Players {
		h.Totals, before = append(h.Totals, int64(seat)), append(before, rating.Newcomer())
		if player == 0 {
			before[seat] = rating.Bot(r.strength)
		}
	}
	l.settle(id, h)
	return rating.Round(before, h.Totals)
}

func TestRatingsOfGeneratedRounds(t *testing.T) {
	store, err := gormstore.Open(t.Context(), gormstore.Config{DSN: "sqlite:" + filepath.Join(t.TempDir(), "db")})
	if err != nil {
		t.Fatal(err)
	}
	defer store.Close()
	if err := store.Migrate(t.Context()); err != nil {
		t.Fatal(err)
	}
	l, checked := ledger{t, store}, make(map[string]int)
	for seed := range uint64(150) {
		r := playRatedRound(t, seed)
		before := l.warmUp(2*seed+1, r)
		l.settle(2*seed+2, r.hands...)
		for seat, player := range r.last.Players {
			if player == 0 {
				continue
			}
			property, merits := r.order()
			if merits != nil && r.resigned[seat] != 0 {
				property, merits[seat] = "a seat that has resigned is last and alone", -1000
			}
			want := before[seat]
			if merits != nil {
				want = rating.TeamRound(before, merits, r.last.Teams)[seat]
			}
			checked[property]++
			got, err := store.Profile(t.Context(), player)
			where := fmt.Sprintf("%s: seed %d, seat %d, teams %v, resigned %v, places %v", property, seed, seat, r.teams, r.resigned, r.ended.Places)
			if err != nil || got.Rating != want.Shown() {
				t.Errorf("%s: the rating went from %d to %d, want %d (%v)", where, before[seat].Shown(), got.Rating, want.Shown(), err)
			}
			if got.Score != r.ended.Totals[seat] || r.ended.Unrated != (merits == nil) {
				t.Errorf("%s: %d of %d points count, and the player is sent unrated = %t", where, got.Score, r.ended.Totals[seat], r.ended.Unrated)
			}
		}
	}
	if len(checked) != 7 {
		t.Errorf("the rounds miss a property: %v", checked)
	}
}
