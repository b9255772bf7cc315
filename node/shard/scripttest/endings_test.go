package scripttest

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"os"
	"slices"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/node/shard/scriptpool"
	nodetable "teahouse/node/table"
	"teahouse/node/table/policy"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
	"teahouse/pkg/wire/wirepb"
)

// shape is a kind of round.
type shape struct {
	mode               string
	teams, open, match bool
}

var shapes = []shape{
	{mode: "pot"}, {mode: "pot", teams: true}, {mode: "pot", open: true}, {mode: "pot", match: true},
	{mode: "knockout"}, {mode: "knockout", teams: true}, {mode: "knockout", match: true}, {mode: "race"}, {mode: "golf"}, {mode: "golf", open: true},
}

// cardsGames starts the game in each language.
var cardsGames = map[string]func(*testing.T, string, func(game.Ending)) game.Game{
	"Go":         func(_ *testing.T, style string, see func(game.Ending)) game.Game { return cardsGame(style, see) },
	"JavaScript": scriptedCards("node", "./testdata/cards.js"),
	"Python":     scriptedCards("python3", "testdata/cards.py"),
}

// Random rounds at real tables combine every way to end a hand with every kind of round (shapes). They run in each language, once with
// an afterHand function and once with a carry function.
func TestEveryEnding(t *testing.T) {
	for language, start := range cardsGames {
		for _, style := range []string{"afterHand", "carry"} {
			t.Run(language+"/"+style, func(t *testing.T) {
				var r *round
				reasons := make(map[game.EndReason]bool)
				g := start(t, style, func(e game.Ending) { r.asked, reasons[e.Reason] = e, true })
				for seed := range roundsPerShape() * len(shapes) {
					r = &round{T: t, g: g, shape: shapes[seed%len(shapes)], seed: seed, concludes: style == "afterHand", level: versions.BaseLevel}
					r.play()
					r.check()
				}
				if style == "afterHand" && len(reasons) != 7 {
					t.Errorf("the rules have seen only %v", slices.Collect(maps.Keys(reasons)))
				}
			})
		}
	}
}

func roundsPerShape() int {
	if os.Getenv("TEAHOUSE_SLOW") != "" {
		return 25
	}
	return 5
}

// listening is a worker that reports the endings in its requests.
type listening struct {
	script.Worker
	see func(game.Ending)
}

func (w listening) Call(ctx context.Context, r *script.Request) (*script.Reply, error) {
	var e game.Ending
	if json.Unmarshal(r.Ending, &e) == nil {
		w.see(e)
	}
	return w.Worker.Call(ctx, r)
}

func scriptedCards(interpreter, file string) func(*testing.T, string, func(game.Ending)) game.Game {
	return func(t *testing.T, style string, see func(game.Ending)) game.Game {
		pool, err := scriptpool.Start(t.Context(), worker(t, interpreter, file, style))
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { pool.Close() })
		g, err := script.New(listening{pool, see})
		if err != nil {
			t.Fatal(err)
		}
		return g
	}
}

// round plays a table as its leader and its players would, beside a replica that is restored before each command.
type round struct {
	*testing.T
	shape
	g         game.Game
	seed      int
	concludes bool
	level     uint32

	rng     *rand.Rand
	table   *nodetable.Table
	now     uint64
	players uint64            // number of players so far; their ids start at 1
	numbers map[uint64]uint64 // each player's last move number
	asked   game.Ending       // the last ending that was passed to the rules

	// What the players have seen.
	events             int
	resigned, finished map[uint32]int // by seat: the event count at which it resigned or finished
	lastFinish         int            // the hand in which a seat has last finished
	dealtIn            map[int]int    // by card: the hand in which it was dealt
	hands              []*wirepb.HandEnded
	end                *wirepb.RoundEnded
}

func (r *round) failf(format string, args ...any) {
	r.Helper()
	r.Fatalf("seed %d, %+v: %s\nresigned %v, finished %v, hands %v, places %v", r.seed, r.shape, fmt.Sprintf(format, args...), r.resigned, r.finished, r.hands, r.end.GetPlaces())
}

func (r *round) must(err error) {
	r.Helper()
	if err != nil {
		r.failf("%v", err)
	}
}

func (r *round) games(string) (game.Game, bool) { return r.g, true }

func (r *round) create() {
	r.rng, r.now = rand.New(rand.NewPCG(uint64(r.seed), 1)), 1000
	r.numbers, r.resigned, r.finished, r.dealtIn = map[uint64]uint64{}, map[uint32]int{}, map[uint32]int{}, map[int]int{}
	spec := &linkpb.CreateTable{
		Table: 1<<40 | 1, Secret: make([]byte, 32), Game: "cards", Hands: game.MaxRoundHands, Stake: 3,
		Data: encoded(cardsData{r.mode, 1 + r.rng.IntN(20)}), Timers: &linkpb.Timers{Correspondence: r.match},
	}
	seats := 4
	if r.mode == "pot" && !r.teams {
		seats = 2 + r.rng.IntN(3)
	}
	for seat := range seats {
		spec.Seats = append(spec.Seats, r.newcomer())
		if r.teams {
			spec.Seats[seat].Team = uint32(1 + seat%2)
		}
	}
	if r.open {
		spec.Open = &linkpb.OpenSeats{Chairs: 4}
	}
	c := &tablepb.Create{Spec: spec, Timing: &tablepb.Timing{AttachMs: 10_000, IntermissionMs: 3000, AutoMs: 500, Clock: &tablepb.Clock{}}}
	policy.Resolve(c.Timing, policy.Game{Traits: game.TraitsOf(r.g), Seats: r.g.Seats()}, spec, r.level)
	c.Timing.Rounds.Aborts = !r.open
	c.Timing.Rounds.JudgesQuitters, c.Timing.Rounds.Leavers = false, false // checkPlaces omits those rules, which package table tests
	if g, is := r.g.(*script.Game); is {
		c.Script = g.Encoded()
	}
	var err error
	r.table, err = nodetable.New(r.g, c, r.now)
	r.must(err)
	for _, s := range spec.Seats {
		r.attach(s.Player)
	}
}

func (r *round) newcomer() *linkpb.Seat {
	r.players++
	return &linkpb.Seat{Player: r.players, Ticket: r.players}
}

func (r *round) attach(player uint64) {
	reply := r.apply(&tablepb.Command{Body: &tablepb.Command_Attach{Attach: &tablepb.Attach{Player: player, Epoch: 1, Gateway: "g", Session: player}}})
	var m wirepb.AttachReply
	r.must(proto.Unmarshal(reply.Payload, &m))
	r.numbers[player] = m.NextNumber - 1
}

func (r *round) state(t *nodetable.Table) []byte {
	b, err := proto.MarshalOptions{Deterministic: true}.Marshal(t.Message())
	r.must(err)
	return b
}

func (r *round) apply(c *tablepb.Command) *nodetable.Reply {
	c.Table = uint64(r.table.ID())
	if c.GetMove().GetPrompt() != 0 {
		r.compute(c)
	}
	replica, err := nodetable.Restore(r.state(r.table), r.games)
	r.must(err)
	replica.Apply(nodetable.Entry{NowMS: r.now, Room: 100, Command: c, Unheard: true})
	out := r.table.Apply(nodetable.Entry{NowMS: r.now, Room: 100, Command: c})
	if out.Void != "" || !bytes.Equal(r.state(r.table), r.state(replica)) {
		r.failf("%v: the replica differs, or the table is void: %s", c, out.Void)
	}
	for _, p := range out.Pushes {
		e := new(wirepb.TableEvent)
		if p.Kind == wirepb.Push_EVENT && proto.Unmarshal(p.Payload, e) == nil {
			r.see(e)
		}
	}
	return out.Reply
}

// compute attaches a worker's outcome to a command that needs one.
func (r *round) compute(c *tablepb.Command) {
	if task, base := r.table.Task(c); task != nil {
		result, err := task.Run(r.Context(), r.g.(*script.Game).Worker())
		r.must(err)
		c.Outcome = &tablepb.Outcome{Base: base, Delta: result.Delta, StateDelta: task.StateDelta(result.State)}
	}
}

func (r *round) send(player uint64, m *tablepb.Move) {
	m.Player, m.Epoch, m.Number = player, 1, r.numbers[player]+1
	if r.apply(&tablepb.Command{Body: &tablepb.Command_Move{Move: m}}).Code == wirepb.Code_OK {
		r.numbers[player]++
	}
}

func (r *round) play() {
	r.create()
	for steps := 0; r.end == nil; steps++ {
		if steps == 1000 {
			r.failf("the round does not end")
		}
		switch pending := r.table.PendingHands(); {
		case r.table.Waiting():
			step := &tablepb.Command{Body: &tablepb.Command_Step{Step: &tablepb.Step{}}}
			r.compute(step)
			if r.rng.IntN(4) == 0 { // a player is faster than the worker
				r.act()
			}
			r.apply(step)
		case len(pending) > 0:
			r.settle(pending[0])
		default:
			r.act()
		}
	}
}

// act lets one random thing happen. The table refuses what is not possible now.
func (r *round) act() {
	player, seats := 1+r.rng.Uint64N(r.players), r.table.Message().GetSeats()
	asked := slices.IndexFunc(seats, func(s *tablepb.Seat) bool { return s.GetPrompt().GetNumber() != 0 })
	switch n := r.rng.IntN(200); {
	case n < 14:
		r.send(player, &tablepb.Move{Resign: true})
	case n < 26:
		for _, s := range seats {
			r.send(s.Player, &tablepb.Move{Action: wirepb.TableAction_OFFER_DRAW})
		}
	case n < 31:
		r.send(player, &tablepb.Move{Action: wirepb.TableAction_ABORT})
	case n < 32:
		r.apply(&tablepb.Command{Body: &tablepb.Command_End{End: &tablepb.End{Reason: "cancelled"}}})
	case n < 50 && r.open:
		s := r.newcomer()
		arrive := &tablepb.Arrive{Arrival: &linkpb.Arrival{Seats: []*linkpb.Seat{s}}}
		if r.apply(&tablepb.Command{Body: &tablepb.Command_Arrive{Arrive: arrive}}).Code == wirepb.Code_OK {
			r.attach(s.Player)
		}
	case n < 175 && asked >= 0:
		r.send(seats[asked].Player, &tablepb.Move{Prompt: seats[asked].Prompt.Number, Move: []byte(`"play"`)})
	default:
		if due, timed := r.table.NextDeadline(); timed {
			r.now = max(r.now, due)
			r.apply(&tablepb.Command{Body: &tablepb.Command_Deadline{Deadline: r.table.Due(r.now)[0]}})
		}
	}
}

// settle checks that a hand is settled and replayed as its players have seen it.
func (r *round) settle(hand uint32) {
	result, _ := r.table.Result(hand)
	told, err := nodetable.Retell(result.Archive, r.games)
	r.must(err)
	if seen := r.hands[hand-1].Scores; !slices.Equal(result.Scores, seen) || !slices.Equal(told.Info.Scores, seen) {
		r.failf("hand %d is settled with %v, and replays with %v", hand, result.Scores, told.Info.Scores)
	}
	r.apply(&tablepb.Command{Body: &tablepb.Command_Settled{Settled: &tablepb.Settled{Hand: hand}}})
	if result.Last && fmt.Sprint(result.Places) != fmt.Sprint(r.end.GetPlaces()) {
		r.failf("the ratings follow the places %v", result.Places)
	}
}

func (r *round) view(text []byte) (v cardsView) {
	r.must(json.Unmarshal(text, &v))
	return v
}

// see notes an event that a player has received.
func (r *round) see(e *wirepb.TableEvent) {
	r.events++
	status := e.GetSeatStatus()
	switch {
	case e.GetGame() != nil:
		r.checkView(r.view(e.GetGame()))
	case e.GetResigned() != nil:
		seat := e.GetResigned().Seat
		r.resigned[seat] = cmp.Or(r.resigned[seat], r.events)
	case status.GetFinished() && r.finished[status.Seat] == 0:
		r.finished[status.Seat], r.lastFinish = r.events, len(r.hands)+1
	case int(e.GetHandEnded().GetHand()) > len(r.hands):
		r.checkHand(e.GetHandEnded())
		r.hands = append(r.hands, e.GetHandEnded())
	case e.GetRoundEnded() != nil:
		r.end = e.GetRoundEnded()
	}
}

// checkView checks that no card is dealt again in a later hand. A game with a carry function is excused if the table has cut the earlier
// hand short, because carry is not called then. At an open table, only a draw cuts a hand short.
func (r *round) checkView(v cardsView) {
	if v.Card == 0 {
		return
	}
	if first := r.dealtIn[v.Card]; first != 0 && first != v.Hand {
		before := r.hands[first-1]
		forfeited := !r.open && r.view(before.Game).Scores == nil
		if excused := before.Drawn || forfeited; r.concludes || !excused {
			r.failf("card %d of hand %d returns in hand %d", v.Card, first, v.Hand)
		}
	}
	r.dealtIn[v.Card] = v.Hand
}

func sum(values []int64) (total int64) {
	for _, v := range values {
		total += v
	}
	return total
}

func (r *round) checkHand(h *wirepb.HandEnded) {
	conserved := r.open || sum(h.Totals) == 0
	if sum(h.Scores) != 0 || !conserved {
		r.failf("%v does not conserve the totals", h)
	}
	oneSeatLeft := len(r.finished) >= 3 && r.lastFinish < int(h.Hand)
	if h.Hand > cardsHands || oneSeatLeft {
		r.failf("%v follows the end of the round", h)
	}
	staked := r.view(h.Game).Scores
	for seat := range staked {
		staked[seat] *= 3
	}
	if r.open && !h.Drawn && !slices.Equal(h.Scores, staked) {
		r.failf("an open table has invented the scores of %v", h)
	}
	if r.concludes && h.Drawn != (r.asked.Reason == game.ByDraw) {
		r.failf("the rules have seen %v as %+v", h, r.asked)
	}
}

func (r *round) check() {
	if r.concludes && r.end.Aborted && r.asked.Reason != game.ByAbort && len(r.dealtIn) > 0 {
		r.failf("the rules have seen an abort as %+v", r.asked)
	}
	if r.end.Voided {
		return
	}
	endedByRules := len(r.hands) == cardsHands || len(r.finished) >= 3
	if !endedByRules && len(r.resigned) == 0 && !r.open {
		r.failf("the round has ended early")
	}
	closed := r.open && !endedByRules
	switch {
	case r.mode == "golf" && r.concludes && !closed:
		r.checkGolf()
	case !r.open:
		r.checkPlaces()
	}
}

func (r *round) checkGolf() {
	for seat, own := range r.end.Totals {
		lower := slices.DeleteFunc(slices.Clone(r.end.Totals), func(other int64) bool { return other >= own })
		if len(r.end.Places) == 0 || int(r.end.Places[seat]) != len(lower)+1 {
			r.failf("seat %d does not have the place that the rules have given", seat)
		}
	}
}

// checkPlaces compares each pair of seats.
func (r *round) checkPlaces() {
	places, last := r.end.Places, r.hands[len(r.hands)-1]
	if places == nil { // clients then rank the totals
		if len(r.resigned) > 0 || r.teams {
			r.failf("the round has no places")
		}
		return
	}
	results := slices.Clone(r.end.Totals)
	if invented := r.view(last.Game).Scores == nil && r.end.Ending == wirepb.Ending_ENDING_RESIGNATION; invented {
		for seat, score := range last.Scores {
			results[seat] -= score
		}
	}
	if r.teams {
		results = []int64{results[0] + results[2], results[1] + results[3], results[0] + results[2], results[1] + results[3]}
	}
	for a := range uint32(len(places)) {
		for b := range uint32(len(places)) {
			behind, got := cmp.Compare(results[b], results[a]), cmp.Compare(places[a], places[b])
			switch {
			case r.outlasts(b, a):
				behind = 1
			case r.resigned[b] != 0, r.heldBack(a, b):
				continue
			}
			if got != behind {
				r.failf("seats %d and %d have the wrong order by the results %v", a, b, results)
			}
		}
	}
}

// outlasts reports whether a seat or its partner was still playing when another resigned. If both partners resign, the later time counts.
func (r *round) outlasts(seat, other uint32) bool {
	const never = math.MaxInt
	partner := func(seat uint32) uint32 {
		if r.teams {
			return seat ^ 2
		}
		return seat
	}
	resigned := func(seat uint32) int {
		if r.resigned[seat] == 0 {
			return never
		}
		return max(r.resigned[seat], r.resigned[partner(seat)])
	}
	left := func(seat uint32) int { return cmp.Or(r.resigned[seat], r.finished[seat], never) }
	return resigned(seat) > resigned(other) && max(left(seat), left(partner(seat))) > resigned(other)
}

// heldBack reports whether a resigned seat cannot be placed ahead of other, because it must be behind a seat that has outlasted it and
// that is not ahead of other.
func (r *round) heldBack(seat, other uint32) bool {
	for third, place := range r.end.Places {
		if r.outlasts(uint32(third), seat) && place >= r.end.Places[other] {
			return true
		}
	}
	return false
}
