package table

import (
	"cmp"
	"encoding/json"
	"errors"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/base/panics"
	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/game/script"
	"teahouse/pkg/wire/wirepb"
)

// No move of a third-party game reaches the log untried. A worker computes a script's move, and the leader makes a Go game's move on a
// copy of the table. If the game fails, the command's Outcome is a rejection, and no replica runs the move.

// Failure is how a Go game has failed in a Trial. It matches the errors of a script that fails in the same way.
type Failure struct {
	What  string // for the operator
	Like  error  // script.ErrException, or script.ErrFailed if the call is still running
	limit overLimit
}

func (f *Failure) Error() string { return f.What }
func (f *Failure) Unwrap() error { return f.Like }

// Exceeded returns which limit a failed move has exceeded, in words for players, or "".
func Exceeded(err error) string {
	if f, is := errors.AsType[*Failure](err); is {
		return string(f.limit)
	}
	if limit, is := errors.AsType[*budget.Exceeded](err); is {
		return limit.Error()
	}
	return ""
}

// ErrNotCopied is the error of a Trial whose game cannot restore its own snapshot. It says nothing about the move.
var ErrNotCopied = errors.New("the table cannot be copied")

// Refusal returns the Outcome that refuses a move on which the game has failed with err. Its text holds nothing of the game's.
func Refusal(base uint64, err error) *tablepb.Outcome {
	detail := "the game failed on this move"
	if limit := Exceeded(err); limit != "" {
		detail = "after this move " + limit
	}
	return &tablepb.Outcome{Base: base, Rejection: uint32(wirepb.Code_INTERNAL), Detail: detail + "; the table is unchanged"}
}

// Position identifies the position of the open hand within the round, as Outcome.base does. It is 0 if no hand is open.
func (t *Table) Position() uint64 {
	if h := t.scriptedHand(); h != nil {
		return t.revision(h)
	}
	if t.phase != tablepb.Phase_PLAYING || t.play == nil {
		return 0
	}
	return uint64(t.hand)<<32 | uint64(t.meter.events)
}

// Mover returns the seat of a Move or Bot. ok is false if the table would refuse the command without asking the game for the move.
func (t *Table) Mover(c *tablepb.Command) (seat int, ok bool) {
	if t.Position() == 0 {
		return 0, false
	}
	if b := c.GetBot(); b != nil {
		seat = int(b.GetSeat())
		return seat, seat < len(t.seats) && b.GetPrompt() != 0 && t.seats[seat].Prompt.Number == b.GetPrompt()
	}
	m := c.GetMove()
	seat, s, err := t.seatOf(m.GetPlayer())
	if err != nil || s.Prompt.Number == 0 || s.Gone() {
		return seat, false
	}
	reaches := !t.Scripted() || s.reaches(t.play, m) // a Go game's Lists may fail too, so it is part of the Trial
	return seat, reaches && m.GetNumber() == s.number+1 && m.GetEpoch() >= s.epoch && t.meter.affords(seat, 0)
}

// checkTrial returns the error with which the leader's Trial refuses the Go game's move that is being applied.
func (cmd *command) checkTrial(position uint64) error {
	switch o := cmd.outcome; {
	case o == nil:
	case o.GetBase() != position:
		return errStale
	case o.GetRejection() != 0:
		return game.Errorf(game.Code(o.GetRejection()), "%s", o.GetDetail())
	}
	return nil
}

// Runner runs a task on a script's workers. A Go game needs none.
type Runner func(*script.Task) (script.Result, error)

// Trial is a copy of a table with an open hand, on which the leader tries moves without holding up the shard. It is safe for concurrent use.
type Trial struct {
	// Unplayed means that no player has moved in this round.
	Unplayed bool
	// Inherited means that another release of a Go game has played the hand so far.
	Inherited bool

	game   game.Game
	table  *tablepb.Table
	fork   game.Hand // nil = the hand is in table
	record record
}

// Trial copies a table whose Position is not 0. It calls the game.
func (t *Table) Trial() *Trial {
	m, fork := t.withoutPlay(), forkOf(t.play)
	if fork == nil {
		m.Play = t.play.Snapshot()
	}
	m.Pending = nil
	dropEvents(m)
	return &Trial{
		Unplayed: t.policy.FairResults && !t.results.answered, Inherited: t.supervision.inherited,
		game: t.game, table: m, fork: fork, record: record{packed: t.record.packed, entries: slices.Clip(t.record.entries)},
	}
}

// forkOf returns an independent copy of a hand, or nil if only a snapshot can copy it. h may be nil.
func forkOf(h game.Hand) game.Hand {
	if f, is := h.(interface{ Fork() game.Hand }); is {
		return f.Fork()
	}
	return nil
}

// copy returns a new table at the trial's position.
func (tr *Trial) copy() (t *Table, err error) {
	err = panics.Try(func() (err error) {
		stored := Stored{Head: proto.CloneOf(tr.table), fork: forkOf(tr.fork)}
		t, err = stored.Table(func(string) (game.Game, bool) { return tr.game, true })
		return err
	})
	if err != nil || t.Quarantined() {
		return nil, ErrNotCopied
	}
	return t, nil
}

// Move makes the move of a Move or Bot at a log time, concludes the hand if the move ends it, and discards the result. The error is a
// *game.Error for a move that is rejected, and matches script.ErrFailed if the game has failed.
func (tr *Trial) Move(run Runner, c *tablepb.Command, nowMS uint64) (Growth, error) {
	t, err := tr.copy()
	if err != nil {
		return Growth{}, err
	}
	g, err := t.rehearse(run, c, nowMS)
	if err == nil && t.Waiting() {
		task, _ := t.Task(&tablepb.Command{Body: &tablepb.Command_Step{Step: &tablepb.Step{}}})
		_, err = run(task)
	}
	return g, err
}

// rehearse applies a command to a copy of a table, as apply would up to the end of the hand. A script first computes a missing Outcome.
func (t *Table) rehearse(run Runner, c *tablepb.Command, nowMS uint64) (g Growth, err error) {
	if task, base := t.Task(c); task != nil && c.GetOutcome() == nil {
		task.Elapsed = t.Elapsed(task.Seat(), nowMS)
		r, err := run(task)
		if err != nil {
			return g, err
		}
		c = &tablepb.Command{Body: c.GetBody(), Outcome: &tablepb.Outcome{Base: base, Delta: r.Delta, State: r.State}}
	}
	defer func() {
		switch p := recover().(type) {
		case nil, tooLong: // a hand that has become too long is no fault of this move
		case *panics.Hang:
			err = &Failure{What: describe(p), Like: script.ErrFailed}
		default:
			limit, _ := p.(overLimit)
			err = &Failure{What: describe(p), Like: script.ErrException, limit: limit}
		}
	}()
	nowMS = t.match.matchTime(nowMS)
	t.cmd = command{now: t.match.ownTime(nowMS), outcome: c.GetOutcome()}
	t.cmd.behind = nowMS - t.cmd.now
	g.From = t.meter.load(t.ownHand())
	t.perform(Entry{NowMS: nowMS, Command: c}, func() { t.dispatch(c) })
	switch r := cmp.Or(t.cmd.out.Reply, &Reply{}); r.Code { // a deadline has no reply
	case wirepb.Code_OK:
	case wirepb.Code_INTERNAL: // the error has no code, so it is no refusal
		return g, &Failure{What: r.Detail, Like: script.ErrException}
	default:
		return g, game.Errorf(r.Code, "%s", strings.TrimPrefix(r.Detail, r.Code.String()+": "))
	}
	if t.play == nil {
		return g, nil
	}
	load := t.meter.load(t.ownHand())
	if t.phase == tablepb.Phase_PLAYING {
		g.To = load
	}
	return g, nil
}

// Awaited is a seat whose player must move, with the moves that can show whether the game lets it.
type Awaited struct {
	Move    *tablepb.Move     // the player's next move, without its content
	Full    bool              // the state or a view is nearly at its limit
	Offered []json.RawMessage // the moves that the game lists, or else that of a Go game's bot
	Latest  [][]byte          // the hand's last accepted move, and the seat's own
	Bot     *script.Task      // nil for a Go game
}

// nextMove returns the command with which the seat, whose index is i, answers its open prompt.
func (s *seat) nextMove(i int, move []byte) *tablepb.Command {
	if s.Bot {
		return &tablepb.Command{Body: &tablepb.Command_Bot{Bot: &tablepb.Bot{Seat: uint32(i), Prompt: s.Prompt.Number, Move: move}}}
	}
	m := &tablepb.Move{Player: uint64(s.player), Epoch: s.epoch, Number: s.number + 1, Prompt: s.Prompt.Number, Move: move}
	return &tablepb.Command{Body: &tablepb.Command_Move{Move: m}}
}

// Awaited returns a player's seat, or nil if the player need not move. It calls a Go game's bot.
func (tr *Trial) Awaited(player uint64) (a *Awaited) {
	t, err := tr.copy()
	if err != nil {
		return nil
	}
	i, s, err := t.seatOf(player)
	if err != nil || !t.awaits(player, s.Prompt.Number) || s.Prompt.Optional {
		return nil
	}
	t.Inspect(func() {
		prompt := t.play.Prompt(i).Payload
		a = &Awaited{Move: s.nextMove(i, nil).GetMove(), Full: t.nearlyFull(), Latest: tr.latestMoves(i)}
		a.Offered, _ = listedMoves(t.opened, prompt)
		if h := t.scriptedHand(); h != nil {
			a.Bot = h.Task(t.MatchID().String(), script.Action{Op: script.Bot, Seat: i}, nil)
			a.Bot.AsTrial()
		} else if len(a.Offered) == 0 && !game.TraitsOf(t.game).NoBots {
			if move, _ := t.game.Think(t.rules, t.play.View(i), prompt, game.Middle); move != nil {
				a.Offered = append(a.Offered, move)
			}
		}
	})
	return a
}

// listedMoves returns the moves in a prompt's payload. ok is false if it has no list.
func listedMoves(o *wirepb.Opened, payload []byte) (moves []json.RawMessage, ok bool) {
	var prompt struct{ Moves []json.RawMessage }
	if !o.GetJson() || json.Unmarshal(payload, &prompt) != nil {
		return nil, false
	}
	return prompt.Moves, prompt.Moves != nil
}

func (tr *Trial) latestMoves(seat int) (moves [][]byte) {
	for _, e := range slices.Backward(tr.record.all()) {
		var c tablepb.Command
		own := int(e.GetSeat()) == seat
		wanted := own || len(moves) == 0
		if wanted && e.GetKind() == wirepb.ArchiveEntry_MOVE && e.GetPrompt() != 0 && proto.Unmarshal(e.GetCommand(), &c) == nil {
			if moves = append(moves, c.GetMove().GetMove()); own {
				break
			}
		}
	}
	return moves
}

// repeatSteps is the most steps that Repeat plays.
const repeatSteps = 64

// Repeat deals the hand again on a copy, and lets the seats take turns. The first move is first, and every later one is then, until
// the game rejects one or the hand ends. Repeat reports whether the game has accepted the first move, and how it has failed.
func (tr *Trial) Repeat(run Runner, first, then []byte, nowMS uint64) (accepted bool, err error) {
	t, err := tr.copy()
	if err != nil {
		return false, err
	}
	t.clock.Stop()
	t.hand, t.next = t.hand-1, t.dealer
	if !t.guard(func() { t.deal([32]byte{}) }) {
		return false, ErrNotCopied
	}
	move := first
	for step := 0; step < repeatSteps && err == nil; step++ {
		c := t.nextRepetition(step, move)
		if c == nil {
			break
		}
		if c.GetDeadline() != nil {
			nowMS, _ = t.NextDeadline()
		}
		_, err = t.rehearse(run, c, nowMS)
		if err == nil && (c.GetMove() != nil || c.GetBot() != nil) {
			accepted, move = true, then
		}
	}
	return accepted, err
}

// nextRepetition returns the next command of Repeat, or nil.
func (t *Table) nextRepetition(step int, move []byte) *tablepb.Command {
	if t.Waiting() {
		return &tablepb.Command{Body: &tablepb.Command_Step{Step: &tablepb.Step{}}}
	}
	for n := range t.seats {
		i := (step + n) % len(t.seats)
		if s := t.seats[i]; s.Prompt.Number != 0 && !s.Gone() {
			return s.nextMove(i, move)
		}
	}
	at, _ := t.NextDeadline()
	if due := t.Due(at); len(due) > 0 && t.Position() != 0 { // the end of a phase
		return &tablepb.Command{Body: &tablepb.Command_Deadline{Deadline: due[0]}}
	}
	return nil
}
