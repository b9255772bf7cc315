package table_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/node/table/tabletest"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
	"teahouse/pkg/game/typed"
	"teahouse/pkg/wire/wirepb"
)

// history is a seeded log of a table of any kind: live, open or correspondence, with a Go game or a script. It has the commands of
// players, bots, the shard's leader and an operator, and some of them arrive twice. TestReleasedHistories depends on the meaning of
// each seed.
type history struct {
	*testing.T
	rng    *rand.Rand
	style  boutStyle
	g      game.Game
	worker script.Worker // nil for a Go game
	create *tablepb.Create

	table   *table.Table
	now     uint64
	log     []*tablepb.Command
	tickets uint64
	orders  linkpb.MatchClocks
}

const (
	historyPlayers = 5
	historySteps   = 100
)

func (h *history) oneIn(n int) bool { return h.rng.IntN(n) == 0 }

func oneOf[T any](h *history, values ...T) T { return values[h.rng.IntN(len(values))] }

// newHistory chooses a game and a policy of cluster level 12 or below. Call start to create the table.
func newHistory(t *testing.T, seed uint64) *history {
	h := &history{T: t, rng: rand.New(rand.NewPCG(seed, 12)), now: 1000}
	level := oneOf(h, 1, 10, 11, 11, 12, 12, 12, 12, 12, 12)
	timing := h.timing(level)
	h.style = boutStyle{phases: level >= 11 && h.oneIn(2), timeout: !h.oneIn(3), resign: h.oneIn(2)}
	spec := &linkpb.CreateTable{Table: uint64(tableID), Secret: make([]byte, 32), Hands: oneOf[uint32](h, 1, 2, 4), Stake: 2, Queue: "standard", GameVersion: 1}
	h.create = &tablepb.Create{Spec: spec, Timing: timing}
	seats, open := oneOf(h, 2, 3, 4), timing.GetRounds().GetOpen() != nil
	switch {
	case !open && h.oneIn(6):
		h.g, seats = tabletest.Game{}, 4
		spec.Rules = []byte(`{"turns":2,"hold_ms":700}`)
	case level >= 10 && h.oneIn(3):
		h.useScript(h.style)
	default:
		h.g = typed.New(h.style.rules())
	}
	for seat := range uint64(seats) {
		h.tickets++
		s := &linkpb.Seat{Player: seat + 1, Name: fmt.Sprint("p", seat+1), Ticket: h.tickets}
		if seat > 0 && !open && h.oneIn(6) {
			s = &linkpb.Seat{Name: "bot"}
		}
		spec.Seats = append(spec.Seats, s)
	}
	if open {
		spec.Hands, spec.Dealer = game.MaxRoundHands, 1
	}
	spec.Game, timing.Checked = h.g.Name(), level >= 11 && h.worker == nil && h.oneIn(2)
	return h
}

func (h *history) timing(level int) *tablepb.Timing {
	timing := &tablepb.Timing{AttachMs: 10_000, IntermissionMs: 3000, AutoMs: 500, RetentionMs: 60_000, RecheckMs: 500, NonceMs: oneOf[uint32](h, 0, 800)}
	if level < 10 {
		return timing
	}
	clock := &tablepb.Clock{ReserveMs: oneOf[uint32](h, 0, 3000), Untimed: h.oneIn(8), NoAuto: h.oneIn(4), Unrated: h.oneIn(6)}
	timing.Clock, timing.DesertedMs = clock, 20_000
	if level < 11 {
		return timing
	}
	timing.Budgeted, clock.Declared, clock.HiddenClocks = true, true, h.oneIn(4)
	clock.Late = oneOf(h, tablepb.Clock_LATE_UNSPECIFIED, tablepb.Clock_LATE_UNSPECIFIED, tablepb.Clock_LATE_RESIGN)
	if clock.ReserveMs != 0 && !clock.Untimed && h.oneIn(2) {
		clock.IncrementMs, clock.NoTurnLimit = 200, h.oneIn(2)
	}
	if h.oneIn(3) {
		clock.Correspondence, clock.NoAuto, clock.Untimed, clock.NoTurnLimit = true, true, false, false
		clock.TurnMs = oneOf[uint32](h, 1, 14) * 24 * 3_600_000
	}
	if level < 12 {
		return timing
	}
	timing.Rounds = &tablepb.Rounds{OpenEnded: h.oneIn(3), DrawOffers: !h.oneIn(4), Aborts: h.oneIn(3)}
	if !clock.Correspondence && h.oneIn(2) {
		timing.Rounds.OpenEnded, timing.Rounds.Aborts = true, false
		timing.Rounds.Open = &linkpb.OpenSeats{Chairs: 4, MinSeats: 2, Bots: oneOf[uint32](h, 0, 3), CloseAfterMs: 120_000}
	}
	return timing
}

func (h *history) useScript(w script.Worker) {
	g, err := script.New(w)
	if err != nil {
		h.Fatal(err)
	}
	h.g, h.worker, h.create.Script = g, w, g.Encoded()
}

func (h *history) games(string) (game.Game, bool) { return h.g, true }

func (h *history) start() {
	var err error
	if h.create.Timing.Checked {
		err = table.Pin(h.g, h.create)
	}
	if err == nil {
		h.table, err = table.New(h.g, h.create, h.now)
	}
	if err != nil {
		h.Fatalf("%v: %v", h.create.Timing, err)
	}
}

// next returns the next entry of the log, which the caller applies.
func (h *history) next() table.Entry {
	h.now += h.rng.Uint64N(400)
	var c *tablepb.Command
	for m := h.table.Message(); c == nil; {
		switch n := h.rng.IntN(100); {
		case len(h.log) < len(h.create.Spec.Seats) && n < 90:
			c = attachCommand(uint64(len(h.log)+1), 1, 0)
		case n < 35:
			c = h.answer(m)
		case n < 60:
			c = h.playerCommand(m)
		case n < 90:
			c = h.leaderCommand()
		case n < 97:
			c = h.rareCommand(m)
		case len(h.log) > 0:
			return h.entry(oneOf(h, h.log[max(len(h.log)-6, 0):]...))
		}
	}
	c.Table, c.Outcome = uint64(tableID), h.outcome(c)
	if c.Outcome != nil && h.oneIn(12) {
		c.Outcome = &tablepb.Outcome{Base: c.Outcome.Base, Failed: true}
	}
	return h.entry(c)
}

func (h *history) entry(c *tablepb.Command) table.Entry {
	h.log = append(h.log, c)
	return table.Entry{NowMS: h.now, Term: 1, Room: min(h.rng.IntN(8), 2), Command: proto.CloneOf(c)}
}

// outcome asks the worker, as the leader does before it proposes a command.
func (h *history) outcome(c *tablepb.Command) *tablepb.Outcome {
	if c.GetMove() == nil && c.GetBot() == nil && c.GetStep() == nil {
		return nil
	}
	task, base := h.table.Task(c)
	if task == nil {
		return nil
	}
	task.Rand = h.rng
	result, err := task.Run(h.Context(), h.worker)
	if err != nil {
		return &tablepb.Outcome{Base: base, Rejection: uint32(wirepb.Code_NOT_OFFERED)}
	}
	if result.Forfeits {
		return &tablepb.Outcome{Base: base, Forfeits: true}
	}
	if h.table.Budgeted() {
		return &tablepb.Outcome{Base: base, Delta: result.Delta, StateDelta: task.StateDelta(result.State)}
	}
	return &tablepb.Outcome{Base: base, Delta: result.Delta, State: result.State}
}

// from completes a move as a seat's client would.
func from(s *tablepb.Seat, m *tablepb.Move) *tablepb.Command {
	m.Player, m.Epoch, m.Number = s.GetPlayer(), s.GetEpoch(), s.GetNumber()+1
	return &tablepb.Command{Body: &tablepb.Command_Move{Move: m}}
}

// answer returns the answer of a player or a bot to an open prompt, or to the one before it.
func (h *history) answer(m *tablepb.Table) *tablepb.Command {
	if h.table.Waiting() {
		return &tablepb.Command{Body: &tablepb.Command_Step{Step: &tablepb.Step{}}}
	}
	move := []byte(oneOf(h, `"play"`, `"play"`, `"play"`, `"play"`, `"play"`, `"play"`, `"ask"`, `"ask"`, `"finish"`))
	if m.Game != "bout" {
		move = []byte{byte(h.rng.IntN(4))}
	}
	for _, seat := range h.rng.Perm(len(m.Seats)) {
		switch s := m.Seats[seat]; {
		case s.Prompt.GetNumber() == 0:
		case s.Player == 0:
			return &tablepb.Command{Body: &tablepb.Command_Bot{Bot: &tablepb.Bot{Seat: uint32(seat), Prompt: s.Prompt.Number, Move: move}}}
		case len(s.Earlier) > 0 && h.oneIn(2):
			return from(s, &tablepb.Move{Prompt: s.Earlier[0].Number, Move: move})
		default:
			return from(s, &tablepb.Move{Prompt: s.Prompt.Number, Move: move, LagMs: oneOf[uint32](h, 0, 90)})
		}
	}
	return nil
}

func (h *history) member(m *tablepb.Table) *tablepb.Seat {
	return oneOf(h, slices.Concat(m.Seats, m.Roster.GetBystanders(), m.Roster.GetDeparted(), []*tablepb.Seat{{Player: historyPlayers}})...)
}

func (h *history) playerCommand(m *tablepb.Table) *tablepb.Command {
	s := h.member(m)
	switch n := h.rng.IntN(20); {
	case s.Player == 0:
		return nil
	case n < 6:
		last := s.Dropped + uint64(len(s.Events))
		return withLag(attachCommand(s.Player, s.Epoch+h.rng.Uint64N(2), oneOf(h, 0, last, last+1)), 60)
	case n < 8:
		for _, a := range h.table.Attachments() {
			if uint64(a.Player) == s.Player {
				return detachCommand(uint32(a.Seat), a.Number)
			}
		}
		return nil
	case n < 10:
		return from(s, &tablepb.Move{AutoPlay: oneOf(h, wirepb.AutoPlay_AUTO_ON, wirepb.AutoPlay_AUTO_OFF)})
	case n < 12:
		return from(s, &tablepb.Move{Ready: m.Hand + 1})
	case n < 13:
		return from(s, &tablepb.Move{Hand: m.Committed, Nonce: []byte{byte(s.Player)}})
	case n < 14:
		return &tablepb.Command{Body: &tablepb.Command_Leave{Leave: &tablepb.Leave{Player: s.Player, Epoch: s.Epoch}}}
	case n < 16 && m.Roster != nil:
		return from(s, &tablepb.Move{Action: oneOf(h, wirepb.TableAction_SIT_OUT, wirepb.TableAction_SIT_IN)})
	}
	return from(s, &tablepb.Move{Action: oneOf(h, wirepb.TableAction_OFFER_DRAW, wirepb.TableAction_OFFER_DRAW, wirepb.TableAction_ACCEPT_DRAW, wirepb.TableAction_DECLINE_DRAW)})
}

func (h *history) leaderCommand() *tablepb.Command {
	var jobs []*tablepb.Command
	for _, hand := range h.table.PendingHands() {
		jobs = append(jobs, settledCommand(hand))
	}
	for _, e := range h.table.Resigners() {
		f := &tablepb.Freed{Player: e.Players[0]}
		if e.Continues {
			f.Ticket = e.Tickets[0]
		}
		jobs = append(jobs, &tablepb.Command{Body: &tablepb.Command_Freed{Freed: f}})
	}
	if h.table.Ended() != nil {
		jobs = append(jobs, &tablepb.Command{Body: &tablepb.Command_Freed{Freed: &tablepb.Freed{}}})
	}
	if stays, news := h.table.Stays(); len(stays) > 0 {
		jobs = append(jobs, &tablepb.Command{Body: &tablepb.Command_Reported{Reported: &tablepb.Reported{News: news}}})
	}
	if latest, saved := h.table.Changes(); latest != saved && h.oneIn(2) {
		jobs = append(jobs, &tablepb.Command{Body: &tablepb.Command_Saved{Saved: &tablepb.Saved{Changes: latest}}})
	}
	if h.table.Changed() && h.oneIn(4) {
		jobs = append(jobs, withoutState(h.table.Checking()))
	}
	if len(jobs) > 0 && !h.oneIn(3) {
		return oneOf(h, jobs...)
	}
	due, ok := h.table.NextDeadline()
	if !ok || h.oneIn(2) {
		return nil
	}
	h.now = max(h.now, due)
	return &tablepb.Command{Body: &tablepb.Command_Deadline{Deadline: oneOf(h, h.table.Due(h.now)...)}}
}

// withoutState returns a Check as a leader logs it at cluster level 12.
func withoutState(c *tablepb.Command) *tablepb.Command {
	all := c.GetCheck()
	return &tablepb.Command{Body: &tablepb.Command_Check{Check: &tablepb.Check{
		Commands: all.Commands, Sum: all.Sum, Outcome: all.Outcome, Build: all.Build, Inherited: all.Inherited, Checkpoint: all.Checkpoint,
	}}}
}

func (h *history) rareCommand(m *tablepb.Table) *tablepb.Command {
	s, match := h.member(m), m.Correspondence != nil
	switch n := h.rng.IntN(30); {
	case n < 3:
		return from(s, &tablepb.Move{Resign: true})
	case n < 5:
		return from(s, &tablepb.Move{Action: wirepb.TableAction_ABORT})
	case n < 7:
		return &tablepb.Command{Body: &tablepb.Command_Forfeit{Forfeit: &linkpb.Forfeit{Player: s.Player, Closes: h.oneIn(5)}}}
	case n < 8 && m.Timing.Budgeted && h.oneIn(3):
		return &tablepb.Command{Body: &tablepb.Command_End{End: &tablepb.End{Reason: "maintenance"}}}
	case n < 12:
		h.now += 3000
		return &tablepb.Command{Body: &tablepb.Command_TookOver{TookOver: &tablepb.TookOver{}}}
	case m.Roster != nil:
		h.tickets++
		seat := &linkpb.Seat{Player: 1 + h.rng.Uint64N(historyPlayers), Name: "guest", Ticket: h.tickets}
		if h.table.Holds(game.PlayerID(seat.Player)) {
			return nil
		}
		return &tablepb.Command{Body: &tablepb.Command_Arrive{Arrive: &tablepb.Arrive{Arrival: &linkpb.Arrival{Seats: []*linkpb.Seat{seat}, Fresh: h.oneIn(4)}}}}
	case !match || m.Timing.Rounds == nil:
		return nil
	case n < 19:
		return &tablepb.Command{Body: &tablepb.Command_Pause{Pause: &tablepb.Pause{Over: h.table.Paused()}}}
	case n < 22:
		return &tablepb.Command{Body: &tablepb.Command_Thaw{Thaw: &tablepb.Thaw{FrozenMs: 1}}}
	}
	h.orders.Revision += oneOf[uint64](h, 1, 1, 3)
	h.orders.Paused, h.orders.AddedMs = h.oneIn(3), h.orders.AddedMs+oneOf[uint64](h, 0, 60_000)
	return &tablepb.Command{Body: &tablepb.Command_Clocks{Clocks: &tablepb.Clocks{Orders: proto.CloneOf(&h.orders), Fresh: h.oneIn(6)}}}
}

// interrupt sometimes restores a match from its checkpoint, or lets it sleep and wake.
func (h *history) interrupt() {
	if sleeper, ok := h.table.Sleep(true); ok {
		h.table = sleeper.Wake(h.games)
	}
	if !h.table.Correspondence() || h.table.Over() || !h.oneIn(40) {
		return
	}
	encode, _ := h.table.Checkpoint()
	c := &tablepb.Create{Spec: &linkpb.CreateTable{Table: uint64(tableID), Restores: uint64(tableID)}, Checkpoint: encode().State, CheckpointUnixMs: 77}
	h.now += 1000
	var err error
	if h.table, err = table.Reopen(h.g, c, h.now); err != nil {
		h.Fatal(err)
	}
}

// done reports whether the history has ended.
func (h *history) done() bool {
	return len(h.log) == historySteps || h.table.Phase() >= tablepb.Phase_RELEASED
}
