package table

import (
	"cmp"
	"fmt"

	"teahouse/node/table/policy"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/base/panics"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/ending"
	"teahouse/pkg/wire/wirepb"
)

// MaxHands is the maximum number of hands in a round that is not open-ended.
const MaxHands = 16

// MaxSeats is the most seats of a table below cluster level 10. From then on it is game.MaxSeats.
const MaxSeats = 8

// secretBytes is the length of a table secret and of a hand's seed.
const secretBytes = 32

// Table is one table. It applies commands by calling its parts, each of which owns its state.
type Table struct {
	terms
	round

	// play is the current hand. It is kept after its end until the next deal, so that a player who
	// attaches late sees how it ended. The hand is open while phase is PLAYING.
	play   game.Hand
	cause  ending.Cause // why the open hand has ended; zero if by a move, a timeout or the end of a phase
	record record       // the open hand's commands, for its archive

	events      events      // the members' event streams
	clock       clocks      // deadlines, auto-play and time credits
	seeds       seeds       // commitments and nonces (fair.go)
	offers      offers      // draw offers and aborts
	inventories inventories // the table's copies of the players' inventories
	results     results     // places, quitters and ratings
	pending     pending     // hands that wait for their settlement
	meter       meter       // the hand's limits and the seats' shares (budget.go, share.go)
	match       match       // what only a correspondence match has (saving.go, pause.go)
	spectators  spectators  // the recording of the last hand (public.go)
	supervision supervision // checks and quarantine

	cmd     command
	witness witness // observes a replay
}

// command is the scratch state of the command being applied. No snapshot holds it.
type command struct {
	now      uint64 // the table's time in ms; not reset after the command
	behind   uint64 // how far now lags behind log time, in a paused match
	term     uint64
	leader   Lineage
	room     int
	others   int
	noOutput bool
	outcome  *tablepb.Outcome
	compact  []byte        // the move to record, if it is shorter than the one in the command
	prompts  []game.Prompt // each seat's prompt after the game's last step
	out      Output

	unconcluded bool // the script has failed to conclude the hand, which ends without that
}

// Entry is a command with its place in the log.
type Entry struct {
	NowMS   uint64 // log time
	Term    uint64
	Leader  Lineage // how the executable that proposed the entry relates to this one
	Room    int     // how many more unsettled hands the shard accepts; at 0 no hand is dealt
	Others  int     // how many other tables of the shard are deserted
	Command *tablepb.Command
	Raw     []byte // Command's bytes in the log, never modified; nil = encoded when needed
	Unheard bool   // omit the reply and pushes from the output, because this replica will not send them
	Pushes  []Push // an empty buffer that Output.Pushes may use
}

// Output is what a command caused.
type Output struct {
	Reply  *Reply // the answer to the command, if it has one
	Pushes []Push // for attached seats, in order; sent after the reply
	Answer Answer // set if a player has answered a required prompt at a live table
	Void   string // if not empty, the command has voided the table: the reason, for the operator
	Ended  string // set instead of Void if the table was voided for a reason other than a fault of the game
	// Forgiven says how a Go game has failed in a call that the table has done without; see failure.go.
	Forgiven string

	changed    bool // the command belongs in the record of the hand
	reattached bool // the command has attached a seat that was attached at the same epoch
	hurried    bool // deal the next hand without waiting for players or the intermission
}

// Answer is how long a player took to answer, in log time.
type Answer struct {
	MS       uint32 // 0 = no answer was timed
	Secret   bool
	Declined bool // the seat has passed on a secret prompt
}

// Reply answers the player.
type Reply struct {
	Code    game.Code
	Detail  string
	Payload []byte
	// Held means that a player has left, and that the reply is to wait while Table.Leaving is true.
	Held bool
}

// Push is an event or a snapshot to send to the session attached to a seat.
type Push struct {
	Seat    int // game.Public for a player of an open table that is not dealt in
	Gateway string
	Session uint64
	Epoch   uint64
	Kind    wirepb.Push_Kind
	Number  uint64
	Payload []byte // must not be modified
	AgeMS   uint64 // age of the event, in log time
}

// New makes a table as c describes and starts the seats' streams. A refusal's error carries a Code.
// For a pinned table, g may be nil.
func New(g game.Game, c *tablepb.Create, nowMS uint64) (*Table, error) {
	spec := c.GetSpec()
	b, stored, hang, err := bindNew(g, c)
	g = b.game
	traits, seats := game.TraitsOf(g), sizeOf(c.GetTiming(), len(spec.GetSeats()))
	rounds, hands := c.GetTiming().GetRounds(), uint32(MaxHands)
	if rounds.GetOpenEnded() {
		hands = game.MaxRoundHands
	}
	switch {
	case err != nil:
		return nil, game.Errorf(wirepb.Code_RULES_INVALID, "%v", err)
	case spec.GetGameVersion() > g.Version():
		return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "version %d of %s, this binary knows up to %d", spec.GetGameVersion(), g.Name(), g.Version())
	case traits.MinSeats == g.Seats() && seats != g.Seats():
		return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "%d seats, want %d", seats, g.Seats())
	case seats < traits.MinSeats || seats > g.Seats():
		return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "%d seats, want %d to %d", seats, traits.MinSeats, g.Seats())
	case seats > game.MaxSeats:
		return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "%d seats are more than %d", seats, game.MaxSeats)
	case int(rounds.GetOpen().GetMinSeats()) > seats:
		return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "%d chairs are fewer than the %d players of a hand", seats, rounds.GetOpen().GetMinSeats())
	case rounds.GetOpen() != nil && c.GetTiming().GetClock().GetCorrespondence():
		return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "a correspondence match cannot be an open table")
	case spec.GetHands() < 1 || spec.GetHands() > hands:
		return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "%d hands, want 1 to %d", spec.GetHands(), hands)
	case len(spec.GetSecret()) != secretBytes:
		return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "a secret of %d bytes, want %d", len(spec.GetSecret()), secretBytes)
	case int(spec.GetDealer()) >= seats:
		return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "dealer %d of %d seats", spec.GetDealer(), seats)
	}
	t := &Table{
		terms: terms{
			game: g, version: spec.GetGameVersion(), id: game.TableID(spec.GetTable()), secret: spec.GetSecret(), rules: b.rules, stored: stored,
			stake: max(spec.GetStake(), 1), queue: spec.GetQueue(), timing: c.GetTiming(),
			scoring: traits.Scoring.Wire(), data: spec.GetData(), key: spec.GetKey(),
		},
		round: round{hands: spec.GetHands(), next: int(spec.GetDealer()), phase: tablepb.Phase_WAITING},
		cmd:   command{now: nowMS},
	}
	if rounds.GetOpen() == nil {
		if t.seats, err = newSeats(spec); err != nil {
			return nil, err
		}
	}
	if err := policy.CheckStored(t.timing); err != nil {
		return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "%v", err)
	}
	t.connect()
	if t.policy.Sleeps {
		t.isMatch, t.match.state = true, &tablepb.Correspondence{Match: uint64(t.id), Owner: spec.GetOwner()}
	}
	if t.policy.Open != nil {
		if err := t.openRoster(spec); err != nil {
			return nil, err
		}
	}
	t.opened = t.makeOpened()
	t.events.broadcast(&wirepb.TableEvent{Body: &wirepb.TableEvent_Opened{Opened: t.opened}})
	if t.roster != nil {
		t.events.tellSeating(false)
	}
	t.seeds.commit(&t.events)
	if t.clock.Complete() {
		t.clock.arm(1)
	} else {
		t.clock.arm(max(t.timing.GetAttachMs(), 1))
	}
	t.clock.Visit(t.cmd.now)
	if t.Correspondence() {
		t.countChange(milestone{})
	}
	t.cmd.out = Output{} // no session is attached yet
	if hang != nil {
		t.quarantineAfterFault(hang.What)
	} else if b.lacks != nil {
		t.startFollowing(b.lacks)
	}
	return t, nil
}

// newSeats returns the seats of a table whose seats never change.
func newSeats(spec *linkpb.CreateTable) (all seatList, err error) {
	for _, s := range spec.GetSeats() {
		player := game.PlayerID(s.GetPlayer())
		if all.index(player) >= 0 {
			return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "player %d sits twice", player)
		}
		all = append(all, &seat{player: player, name: s.GetName(), rating: s.GetRating(), team: s.GetTeam(), data: s.GetData()})
	}
	return all, nil
}

// connect derives the table's behaviour and identity from its stored fields, and gives the clock its seats.
func (t *Table) connect() {
	if t.timing == nil {
		t.timing = &tablepb.Timing{}
	}
	t.policy = policy.Of(t.timing, game.TraitsOf(t.game))
	t.isMatch, t.matchID = t.match.state != nil, cmp.Or(game.TableID(t.match.state.GetMatch()), t.id)
	t.clock.Policy, t.clock.Cover = t.policy, t.timing.GetCover()
	for _, s := range t.seats {
		s.Bot = s.player == 0
		t.clock.Seats = append(t.clock.Seats, &s.Seat)
	}
	t.wire()
}

// wire sets the parts' pointers into the table. A copy of a table must call it again.
func (t *Table) wire() {
	f := facts{&t.terms, &t.round}
	t.seeds.facts, t.inventories.facts, t.results.facts, t.pending.facts, t.match.facts, t.supervision.facts = f, f, f, f, f, f
	t.events.facts, t.events.cmd = f, &t.cmd
	t.clock.facts, t.clock.cmd, t.clock.events = f, &t.cmd, &t.events
	t.offers.facts, t.offers.events = f, &t.events
	t.meter.facts, t.meter.record, t.meter.clock = f, &t.record, &t.clock.Clock
	if r := t.roster; r != nil {
		r.facts, r.cmd, r.events = f, &t.cmd, &t.events
	}
}

func (t *Table) makeOpened() *wirepb.Opened {
	traits := game.TraitsOf(t.game)
	o := &wirepb.Opened{Game: t.game.Name(), Rules: t.stored, Hands: t.hands, Stake: t.stake, Json: traits.JSON, Scoring: t.scoring, Match: t.match.state.GetMatch()}
	for _, s := range t.seats {
		info := s.info()
		if s.Bot {
			info.Strength = t.timing.GetClock().GetStrength()
		}
		o.Seats = append(o.Seats, info)
	}
	if !t.policy.Announces {
		return o
	}
	o.ReserveMs = t.clock.FullReserve()
	o.Unwatched = t.timing.GetUnwatched() && t.timing.GetRounds().GetTellsUnwatched()
	o.OpenEnded, o.Chairs, o.MinSeats = t.policy.OpenEnded, t.policy.Open.GetChairs(), t.policy.Open.GetMinSeats()
	botsStay := t.HasBots() && t.policy.Open == nil
	o.DrawOffers, o.Aborts = t.policy.DrawOffers && !botsStay, t.policy.Aborts
	if t.policy.FullContract {
		o.IncrementMs, o.Waits = t.policy.Increment, t.policy.AutoPlay != policy.WhenAbsent
		if p := traits.Policy; p != nil {
			o.Title = p.Title
		}
	}
	for _, l := range t.game.Limits() {
		limit := &wirepb.Limit{Question: l.Question, LimitMs: t.clock.Limit(game.Prompt{Limit: l.Limit, Secret: l.Secret}), Secret: l.Secret}
		if t.policy.Untimed {
			limit.LimitMs = 0
		}
		o.Limits = append(o.Limits, limit)
	}
	return o
}

// Apply applies one command. It never panics: if the game does, the table is
// voided, in the same way on every replica. It is quarantined instead if the game hangs, and after most panics at a Recoverable table.
func (t *Table) Apply(e Entry) Output {
	if t.Correspondence() {
		return t.applyToMatch(e)
	}
	return t.apply(e)
}

func (t *Table) apply(e Entry) Output {
	t.cmd.now, t.cmd.term, t.cmd.room, t.cmd.others, t.cmd.noOutput, t.cmd.out = t.match.ownTime(e.NowMS), e.Term, e.Room, e.Others, e.Unheard, Output{Pushes: e.Pushes}
	t.cmd.behind, t.cmd.leader = e.NowMS-t.cmd.now, e.Leader
	if t.supervise(e.Command) {
		return t.cmd.output()
	}
	t.cmd.outcome = e.Command.GetOutcome()
	ok := t.guard(func() {
		t.perform(e, func() { t.dispatch(e.Command) })
		if t.cmd.out.changed {
			t.expelSpendthrift(e)
		}
	})
	if ok {
		t.guard(func() {
			t.nextHand()
			t.noteVoices()
		})
	} else if t.Quarantined() {
		t.cmd.refuseQuarantined(e.Command)
	} else if answers(e.Command) && !e.Unheard {
		t.cmd.out.Reply = &Reply{Code: wirepb.Code_INTERNAL, Detail: "the table is void"}
		if t.reason != "" {
			t.cmd.out.Reply.Detail += ": " + t.reason
		}
	}
	t.nextDeserted()
	if t.enforced() {
		t.events.shrink()
	}
	t.compact()
	return t.cmd.output()
}

// perform calls do for an entry's command, records the entry if it has changed the table, and ends the hand if that is over.
func (t *Table) perform(e Entry, do func()) {
	before := t.meter.usage()
	do()
	if t.cmd.out.changed {
		if t.scriptedHand() != nil { // a resignation may have had to wait for a worker
			t.forfeitIfDecided()
		}
		t.passAbsent()
		t.record.add(t, e)
		t.meter.charge(e.Command, before)
		t.meter.measure(t.play)
	}
	t.endHand()
}

// output returns the current command's output and resets the scratch state.
func (cmd *command) output() Output {
	out := cmd.out
	cmd.out, cmd.noOutput, cmd.outcome, cmd.compact, cmd.unconcluded = Output{}, false, nil, nil, false
	return out
}

// guard runs f. If f panics, the events that f has added are removed, and the table is voided or quarantined.
func (t *Table) guard(f func()) (ok bool) {
	t.events.mark()
	defer func() {
		p := recover()
		if p == nil {
			return
		}
		t.events.rollBack()
		t.clock.Continues = false
		_, hung := p.(*panics.Hang) // other replicas may not hang, so quarantine; a replay (no secret) is voided
		if hung && t.secret != nil || t.supervision.stallsOn(p, t.cmd.leader) {
			t.quarantineAfterFault(describe(p))
			return
		}
		if limit, is := p.(tooLong); is {
			p = overLimit(limit)
		}
		if limit, is := p.(overLimit); is {
			t.reason = "the game exceeded a limit: " + string(limit)
			t.void(t.reason)
			return
		}
		if t.policy.StrictMoves { // an older table's log must give the same result on every release
			t.reason = "The game has failed."
		}
		t.void(describe(p))
	}()
	f()
	return true
}

// brokenGame is the panic value used when the game breaks its contract; guard recovers it.
type brokenGame string

func broken(format string, args ...any) {
	panic(brokenGame(fmt.Sprintf(format, args...)))
}

// answers reports whether the sender of c waits for a reply.
func answers(c *tablepb.Command) bool {
	switch c.GetBody().(type) {
	case *tablepb.Command_Attach, *tablepb.Command_Move, *tablepb.Command_Leave, *tablepb.Command_End, *tablepb.Command_Forfeit:
		return true
	}
	return false
}

func (t *Table) dispatch(c *tablepb.Command) {
	switch b := c.GetBody().(type) {
	case *tablepb.Command_Move:
		t.cmd.reply(t.move(b.Move))
	case *tablepb.Command_Bot:
		t.cmd.reply(nil, t.bot(b.Bot))
	case *tablepb.Command_Step:
		t.cmd.reply(nil, t.step())
	case *tablepb.Command_Deadline:
		t.deadline(b.Deadline)
	case *tablepb.Command_Attach:
		t.attach(b.Attach)
	case *tablepb.Command_Detach:
		t.detach(b.Detach)
	case *tablepb.Command_Displace:
		t.displace(b.Displace)
	case *tablepb.Command_Leave:
		t.cmd.reply(nil, t.leave(b.Leave))
		if r := t.cmd.out.Reply; r != nil && r.Code == wirepb.Code_OK {
			r.Held = t.Leaving(game.PlayerID(b.Leave.GetPlayer()))
		}
	case *tablepb.Command_Arrive:
		t.cmd.reply(nil, t.arrive(b.Arrive))
	case *tablepb.Command_Inventories:
		t.inventories.adopt(b.Inventories)
	case *tablepb.Command_Bystanders:
		t.roster.adoptBystanders(b.Bystanders)
	case *tablepb.Command_Reported:
		t.roster.reported(b.Reported)
	case *tablepb.Command_End:
		t.cmd.reply(nil, t.applyEnd(b.End))
	case *tablepb.Command_Forfeit:
		t.expel(b.Forfeit)
		t.cmd.reply(nil, nil)
	case *tablepb.Command_Pause:
		t.pause(b.Pause)
		t.cmd.reply(nil, nil)
	case *tablepb.Command_Stuck:
		t.noteStuck(b.Stuck)
		t.cmd.reply(nil, nil)
	case *tablepb.Command_Resign:
		t.resignStalled(b.Resign)
	case *tablepb.Command_Clocks:
		t.followOrders(b.Clocks)
	case *tablepb.Command_Budget:
		t.adoptBudget()
	case *tablepb.Command_TookOver:
		t.clock.tookOver()
	case *tablepb.Command_Restored:
		t.restart()
	case *tablepb.Command_Settled:
		t.settled(b.Settled)
	case *tablepb.Command_DelayEnd:
		t.delayEnd()
	case *tablepb.Command_Freed:
		if b.Freed.GetPlayer() != 0 {
			t.releasePlayer(b.Freed)
		} else {
			t.releaseAll()
		}
	}
}

func (cmd *command) reply(payload []byte, err error) {
	switch {
	case cmd.noOutput:
		return
	case err != nil:
		cmd.out.Reply = &Reply{Code: game.CodeOf(err, wirepb.Code_INTERNAL), Detail: err.Error()}
		return
	}
	cmd.out.Reply = &Reply{Payload: payload}
}

// void stops the round at once. The open hand is discarded; hands that have ended keep their results.
func (t *Table) void(why string) {
	t.cmd.out.Void = why
	t.voided, t.offers.draw, t.offers.drawn = true, nil, false
	t.play, t.record, t.spectators, t.cause = nil, record{}, spectators{}, ending.Cause{}
	t.clock.Stop()
	t.resume()
	if t.phase < tablepb.Phase_SETTLING {
		t.phase = tablepb.Phase_SETTLING
		t.clock.timerDue = 0
		t.endRound()
	}
}
