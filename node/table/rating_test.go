package table_test

import (
	"encoding/json"
	"fmt"
	"math"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"testing"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/game/rating"
	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
	"teahouse/pkg/wire/wirepb"
)

var (
	chessClock  = &linkpb.Timers{NoTurnLimit: true, ReserveMs: new(uint32(5000))}
	matchTimers = &linkpb.Timers{Correspondence: true}
)

// ratedRound is a generated round that has ended.
type ratedRound struct {
	fixture
	hands    []store.HandResult
	last     store.HandResult
	ended    *wirepb.RoundEnded
	moved    bool
	resigned []uint32 // by seat, as in tablepb.Seat
	outlived uint32   // the highest value of resigned that a player's move has followed
	lateIn   []uint32 // by seat: the last hand that its player has forfeited on time
}

func randomFixture(rng *rand.Rand) fixture {
	seats := 2 + rng.IntN(5)
	numbers := func(below int64) (all []int64) {
		for range seats {
			all = append(all, rng.Int64N(below))
		}
		return all
	}
	f := fixture{scores: numbers(1 + rng.Int64N(20)), timeout: rng.IntN(4) == 0, scripted: rng.IntN(2) == 0}
	if rng.IntN(3) == 0 {
		f.noBot = true
	} else {
		f.strength = game.Strength(rng.IntN(4))
	}
	switch rng.IntN(3) {
	case 0:
		f.fine = 6
	case 1:
		f.noResign = true
	}
	if rng.IntN(3) > 0 {
		f.active = rng.Perm(seats)[:1+rng.IntN(2)]
	}
	switch places := numbers(3); rng.IntN(6) {
	case 0:
		f.afterHand = func(int) []int64 { return places }
	case 1:
		f.afterHand = func(int) []int64 { return nil }
	}
	if rng.IntN(2) == 0 {
		f.teams = make([][]int, min(seats, 2+rng.IntN(2)))
		for i, seat := range rng.Perm(seats) {
			f.teams[i%len(f.teams)] = append(f.teams[i%len(f.teams)], seat)
		}
	}
	f.pause, f.roundOver = rng.IntN(2) == 0, rng.IntN(3) == 0
	return f
}

// playRatedRound plays a round whose players play no other.
func playRatedRound(t *testing.T, seed uint64, level uint32) ratedRound {
	rng := rand.New(rand.NewPCG(seed, 14))
	r := ratedRound{fixture: randomFixture(rng)}
	r.lateIn = make([]uint32, len(r.scores))
	clocks := []*linkpb.Timers{nil, matchTimers, chessClock}
	spec := &linkpb.CreateTable{Hands: 1 + rng.Uint32N(3), Timers: clocks[rng.IntN(len(clocks))]}
	for seat := range uint64(len(r.scores)) {
		spec.Seats = append(spec.Seats, &linkpb.Seat{Player: 10*seed + seat + 1})
		if seat > 0 && !r.noBot && rng.IntN(12) == 0 {
			spec.Seats[seat].Player = 0
		}
	}
	unanswered := spec.Timers == chessClock || r.noBot && spec.Timers == nil
	round := r.open(t, level, spec)
	wait := func() {
		before := round.table.Message()
		round.wait()
		if unanswered && !r.timeout {
			r.noteForfeits(before, round.now)
		}
	}
	for steps := rng.IntN(8); steps > 0 && !round.table.Over(); steps-- {
		switch what := []string{"resign", "end", "end", "finish", "wait", "draw"}[rng.IntN(6)]; what {
		case "wait":
			wait()
		case "draw":
			for seat := range r.scores {
				round.act(seat, what)
			}
		default:
			earlier := slices.Max(resignations(round.table))
			if round.act(rng.IntN(len(r.scores)), what) && what != "resign" {
				r.moved, r.outlived = true, earlier
			}
		}
	}
	for !round.table.Over() {
		wait()
	}
	r.hands, r.ended = round.finish()
	r.last, r.resigned = r.hands[len(r.hands)-1], resignations(round.table)
	return r
}

func resignations(t *table.Table) (bySeat []uint32) {
	for _, s := range t.Message().Seats {
		bySeat = append(bySeat, s.Resigned)
	}
	return bySeat
}

// noteForfeits records the players whose prompts at a table have run out by now.
func (r ratedRound) noteForfeits(m *tablepb.Table, now uint64) {
	for seat, s := range m.Seats {
		if s.Player != 0 && s.Prompt.GetNumber() != 0 && s.Prompt.GetDueMs() <= now {
			r.lateIn[seat] = m.Hand
		}
	}
}

// rulesScored reports whether the rules have a result for the last hand.
func (r ratedRound) rulesScored() bool {
	var final fixtureState
	_ = json.Unmarshal(r.ended.View, &final) // the fixture's own view
	return final.Scores != nil
}

func (r ratedRound) rulesPlaced() bool { return r.afterHand != nil && r.afterHand(1) != nil }

// quit reports whether a seat's player is a quitter, as release 0.9.0 defines it.
func (r ratedRound) quit(seat int) bool {
	forfeited := r.lateIn[seat] == r.last.Key.Hand && !r.rulesScored() && !r.rulesPlaced()
	return forfeited || r.resigned[seat] != 0
}

func (r ratedRound) sideOf(seat int) int {
	if r.teams == nil {
		return seat
	}
	return r.last.Teams[seat]
}

// sides returns the teams, or else the seats, that have a seat for which has is true.
func (r ratedRound) sides(has func(seat int) bool) (sides []int) {
	for seat := range r.scores {
		if has(seat) && !slices.Contains(sides, r.sideOf(seat)) {
			sides = append(sides, r.sideOf(seat))
		}
	}
	return sides
}

func (r ratedRound) unrated() bool {
	if r.strength == 0 && slices.Contains(r.last.Players, 0) {
		return true
	}
	alike := slices.Min(r.resigned) == slices.Max(r.resigned)
	for seat := range r.scores {
		alike = alike && r.quit(seat) == r.quit(0)
	}
	return !r.moved && alike && slices.Max(r.ended.Places) == 1
}

// endedByQuitting reports whether no player has moved after a resignation, or a quitter's absence or fine has ended the last hand.
func (r ratedRound) endedByQuitting() bool {
	unanswered := slices.Max(r.resigned) > r.outlived
	fined := r.fine != 0 && slices.Max(r.resigned) != 0
	absent := false
	for seat := range r.scores {
		blocks := r.quit(seat) && r.isActive(&fixtureState{}, seat)
		absent = absent || blocks
	}
	cutShort := !r.rulesScored() && (absent || r.ended.Ending == wirepb.Ending_ENDING_RESIGNATION)
	return !r.ended.Drawn && (unanswered || fined || cutShort)
}

// perSide gives each seat the combined values of its team.
func (r ratedRound) perSide(values []int64, combine func([]int64) int64) []int64 {
	combined := slices.Clone(values)
	for _, team := range r.teams {
		var own []int64
		for _, seat := range team {
			own = append(own, values[seat])
		}
		for _, seat := range team {
			combined[seat] = combine(own)
		}
	}
	return combined
}

// scaledMean is exact, because a team has at most three seats.
func scaledMean(totals []int64) (mean int64) {
	for _, total := range totals {
		mean += 6 * total / int64(len(totals))
	}
	return mean
}

// worstLastPlace tries every order of the other sides, and returns the lowest rating of a seat whose side is last.
func worstLastPlace(before []rating.Rating, seat int, teams []int) int64 {
	if teams == nil {
		for own := range before {
			teams = append(teams, own)
		}
	}
	worst, merits := int64(math.MaxInt64), make([]int64, len(before))
	var place func(merit int64)
	place = func(merit int64) {
		complete := true
		for next, team := range teams {
			if team == teams[seat] || merits[next] != 0 || slices.Index(teams, team) != next {
				continue
			}
			complete = false
			for _, value := range []int64{merit, 0} {
				for member := range teams {
					if teams[member] == team {
						merits[member] = value
					}
				}
				if value != 0 {
					place(merit + 1)
				}
			}
		}
		if complete {
			worst = min(worst, rating.TeamRound(before, merits, teams)[seat].Shown())
		}
	}
	place(1)
	return worst
}

// expect names the property that applies to a seat, and returns the range of its new rating.
func (r ratedRound) expect(seat int, before []rating.Rating) (property string, least, most int64) {
	exactly := func(property string, merits []int64) (string, int64, int64) {
		want := rating.TeamRound(before, merits, r.last.Teams)[seat].Shown()
		return property, want, want
	}
	const slack = 15 // a rating may be this far below its limit, because it is safe for all orders at once
	var byPlace, byQuitting []int64
	quitting := r.sides(r.quit)
	for other, place := range r.ended.Places {
		byPlace = append(byPlace, -int64(place))
		byQuitting = append(byQuitting, -int64(slices.Index(quitting, r.sideOf(other))))
	}
	everySeat := func(int) bool { return true }
	switch {
	case r.unrated():
		return "an unrated round changes nothing", before[seat].Shown(), before[seat].Shown()
	case len(quitting) == 0:
		return exactly("without a quitter, the places decide", byPlace)
	case r.quit(seat):
		most = min(worstLastPlace(before, seat, nil), worstLastPlace(before, seat, r.last.Teams))
		if r.resigned[seat] == 0 {
			return "a forfeit of the last hand is no better than any last place", most - slack, most
		}
		return "a resignation is no better than any last place", most - slack, most
	case !r.endedByQuitting() && r.rulesPlaced():
		return exactly("the rules' places decide a round that is played out", r.perSide(byPlace, slices.Max))
	case !r.endedByQuitting() && !r.ended.Drawn && r.rulesScored():
		return exactly("the totals decide a round that is played out", r.perSide(r.ended.Totals, scaledMean))
	case !r.endedByQuitting(), len(quitting) > 1:
		return "", 0, math.MaxInt64 // TestQuittersAtOlderTables has these
	case r.sideOf(seat) == quitting[0]:
		most = worstLastPlace(before, seat, r.last.Teams)
		return "the quitter's team has lost", most - slack, most
	case len(r.sides(everySeat)) == 2:
		return exactly("the only opposing side has won", byQuitting)
	}
	for other := range byPlace {
		if r.teams != nil && r.sideOf(other) == quitting[0] {
			byPlace[other] = -100
		}
	}
	return exactly("the places decide among several opposing sides", r.perSide(byPlace, slices.Max))
}

// ledger settles hands in a real database.
type ledger struct {
	*testing.T
	store *gormstore.Store
}

func (l ledger) settle(id uint64, hands ...store.HandResult) {
	for _, h := range hands {
		h.Key.Table, h.Hash = game.TableID(id), table.Hash(h)
		if err := l.store.Results.Settle(l.Context(), h); err != nil {
			l.Fatal(err)
		}
	}
}

// warmUp gives the players of a round different ratings, and returns those of all seats.
func (l ledger) warmUp(id uint64, r ratedRound) []rating.Rating {
	h := store.HandResult{Players: r.last.Players, Names: r.last.Names, Scores: make([]int64, len(r.scores)), Bots: r.strength, Last: true}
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

func newLedger(t *testing.T) ledger {
	store, err := gormstore.Open(t.Context(), gormstore.Config{DSN: "sqlite:" + filepath.Join(t.TempDir(), "db")})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { store.Close() })
	if err := store.Schema.Migrate(t.Context()); err != nil {
		t.Fatal(err)
	}
	return ledger{t, store}
}

// Tables of release 0.9.0 keep its rules.
func TestRatingsOfOlderGeneratedRounds(t *testing.T) {
	t.Parallel()
	l, checked := newLedger(t), make(map[string]int)
	for seed := range uint64(120) {
		r := playRatedRound(t, seed, versions.Leavers.Level())
		before := l.warmUp(2*seed+1, r)
		l.settle(2*seed+2, r.hands...)
		for seat, player := range r.last.Players {
			if player == 0 {
				continue
			}
			property, least, most := r.expect(seat, before)
			checked[property]++
			got, err := l.store.Results.Profile(t.Context(), player)
			where := fmt.Sprintf("%s: seed %d, seat %d, teams %v, resigned %v, late in %v, places %v", property, seed, seat, r.teams, r.resigned, r.lateIn, r.ended.Places)
			if err != nil || got.Rating < least || got.Rating > most {
				t.Errorf("%s: the rating went from %d to %d, want %d to %d (%v)", where, before[seat].Shown(), got.Rating, least, most, err)
			}
			if got.Score != r.ended.Totals[seat] || r.ended.Unrated != r.unrated() {
				t.Errorf("%s: %d of %d points count, and the player is sent unrated = %t", where, got.Score, r.ended.Totals[seat], r.ended.Unrated)
			}
		}
		older := playRatedRound(t, seed, versions.FairResults.Level()).ended
		samePlaces := slices.Equal(r.ended.Places, older.Places) || len(r.sides(r.quit)) > 0
		if !samePlaces || !slices.Equal(r.ended.Totals, older.Totals) {
			t.Errorf("seed %d: the round ends with %v, and at an older table with %v", seed, r.ended, older)
		}
	}
	delete(checked, "")
	if len(checked) != 9 {
		t.Errorf("the rounds miss a property: %v", checked)
	}
}
