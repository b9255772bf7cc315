package script

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"encoding/binary"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	mathrand "math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/game/internal/turns"
	"teahouse/pkg/game/typed"
	"teahouse/pkg/wire/wirepb"
)

// botTries is how many moves a bot may choose for one prompt if the rules reject them.
const botTries = 4

// Task is an action together with the position that it starts from. It stays valid while its hand changes.
type Task struct {
	OldLimits bool          // apply the size limits of release 0.3.0, as below cluster level 11
	Elapsed   time.Duration // for Move and Bot: the time since the seat's prompt opened
	// Rand makes Run reproducible, for tests. A node leaves it nil, so that no player can predict the seeds.
	Rand *mathrand.Rand
	// KeepRelease stores Position.Release with the position, for its Trial. It needs cluster level 14.
	KeepRelease bool
	// KeepCutShort stores whether forfeits have ended the hand, for game.Result.Unscored. It needs cluster level 15.
	KeepCutShort bool
	// DropAudiences must be set below cluster level 18. Only a table that began before its script had audiences can run there.
	DropAudiences bool
	// AtTable is set by a table, and not by the tools that are to find a script's bugs. See failure.go.
	AtTable bool
	// MayForfeit means that a seat is to blame if the script fails. It needs AtTable.
	MayForfeit bool
	// Level17 marks a table that was created below cluster level 18. See level17.go.
	Level17 bool

	description *Description
	referee     turns.Referee
	action      pending
	request     Request
	raw         []byte // the encoded frame
	frame       turns.Frame
}

// run is one attempt at a task. Its request and frame follow the positions that the worker returns.
type run struct {
	Task
	ctx context.Context
	w   Worker
	d   *Description // the description that says which functions the worker has
}

// Result is what a Task has computed, for Hand.Install.
type Result struct {
	Delta, State []byte // a hand's last State includes the carried value; for Conclude they are a verdict and what withChanges returns
	Move         []byte // the move that was made, such as the one that a bot chose

	Load      int  // the position's budget.Load; 0 once the hand is over
	Concludes bool // the hand is over, and its conclusion needs another task
	Forfeits  bool // the script has failed with Task.MayForfeit set; the other fields are empty
}

// Task returns the work for an action. move is the player's move if a.Op is Move. If it is Bot, the task chooses a move and makes it.
func (h *Hand) Task(table string, a Action, move []byte) *Task {
	d, seats := &h.g.description, len(h.prompts)
	if h.players == nil {
		h.players, _ = json.Marshal(h.lineup.Seated(seats, d.Teams)) // cannot fail: the players' data was decoded from JSON
		h.totals = encodeTotals(h.lineup.Totals)
	}
	return &Task{
		description: d, referee: turns.Referee{Scoring: d.scoring(), Lineup: h.lineup, Limit: h.g.limit},
		action: h.find(a), raw: h.raw, frame: h.turn.Frame,
		request: Request{
			Table: table, Build: d.Build, Op: a.Op, Seats: seats, Dealer: h.dealer, Version: h.version,
			Options: h.rules, Seat: a.Seat, Move: move, State: h.state, Players: h.players, Data: h.lineup.Data, Untimed: h.lineup.Untimed,
			Hand: h.lineup.Number, Totals: h.totals, Carried: h.lineup.Carried, OpenSeats: h.lineup.OpenSeats,
			Ending: h.ending, Origin: h.lineup.Origin, endings: h.lineup.Endings,
		},
	}
}

// Seat returns the seat of the task's action.
func (t *Task) Seat() int { return t.action.Seat }

func (t *Task) start(ctx context.Context, w Worker) (*run, error) {
	if w == nil {
		return nil, fmt.Errorf("%w: this node does not have the game", ErrUnavailable)
	}
	r := &run{Task: *t, ctx: ctx, w: w, d: w.Describe()}
	// During a rolling upgrade this node's script may have other optional functions than the one that created the table.
	if r.d.Build != t.description.Build {
		r.d = t.description
	}
	r.referee.ResignFunc = r.d.Resign
	r.request.Options, r.request.ElapsedMS = r.d.withDefaults(t.request.Options), t.Elapsed.Milliseconds()
	return r, nil
}

// Run calls the worker, which may be nil. The error wraps ErrUnavailable or ErrFailed, or is a *game.Error that rejects
// a player's or a bot's move.
func (t *Task) Run(ctx context.Context, w Worker) (Result, error) {
	r, err := t.start(ctx, w)
	if err != nil {
		return Result{}, err
	}
	result, err := r.compute()
	if t.MayForfeit && r.survives(err) {
		return Result{Forfeits: true}, nil
	}
	return result, err
}

func (r *run) compute() (Result, error) {
	if r.request.Op == Conclude {
		return r.answerEnding()
	}
	f, move, err := r.perform()
	if err != nil {
		return Result{}, err
	}
	f.NoIncrement = f.NoIncrement && move != nil
	if !r.KeepRelease {
		f.Release = 0
	}
	if r.DropAudiences {
		f.Audiences = game.Audiences{}
	}
	if err := r.conclude(&f); err != nil {
		return Result{}, err
	}
	f.CutShort = f.CutShort && r.KeepCutShort
	if r.OldLimits {
		err = fits(r.request.State, &f, typed.MaxView)
	}
	if err == nil && (r.OldLimits || r.referee.Lineup.Players == nil) {
		err = downgrade(&f)
	}
	if err != nil {
		return Result{}, fmt.Errorf("%w: %w below cluster level 11", ErrFailed, err)
	}
	result := Result{Delta: diff(r.raw, encodeFrame(&f, len(r.raw))), State: withCarry(r.request.State, f.Carry), Move: move}
	result.Concludes = f.Scores != nil && r.description.AfterHand
	if f.Scores == nil {
		result.Load = f.Load(len(r.request.State))
	}
	return result, nil
}

// downgrade removes from a frame what a table of release 0.3.0 does not know. It fails if the frame has a phase or a secret prompt.
func downgrade(f *turns.Frame) error {
	if f.Phase != (turns.Phase{}) || slices.ContainsFunc(f.Seats, func(s turns.Seat) bool { return s.Secret }) {
		return errors.New("phases and secret prompts are not available")
	}
	f.Seats, f.Unrated, f.Forfeits = slices.Clone(f.Seats), false, turns.Forfeits{}
	for seat := range f.Seats {
		f.Seats[seat].Terms = turns.Terms{}
	}
	return nil
}

// perform returns the settled frame after the task's action, and the move that was made.
func (r *run) perform() (f turns.Frame, move []byte, err error) {
	op, seat, forfeits := r.request.Op, r.request.Seat, r.frame.Forfeits
	switch {
	case op == Move:
		if move, err = r.legal(r.request.Move); err == nil {
			f, err = r.position(Move, move)
		}
	case op == Timeout:
		f, err = r.timeouts(r.action.late, r.action.early)
		return f, nil, err
	case op == Bot:
		optional := r.frame.Seats[seat].Optional
		f, move, err = r.bot()
		failed := r.survives(err)
		if failed && optional {
			return f, nil, game.Errorf(wirepb.Code_NOT_OFFERED, "the bot has failed")
		}
		// If the bot has no move that the rules accept, the seat times out now. It would anyway at the deadline.
		if refused := rejected(err) && r.d.Timeout && !optional; refused || failed {
			f, err = r.timeouts(turns.SeatsOf(seat), false)
			return f, nil, err
		}
	case op == Resign && (!r.d.Resign || forfeits.Out.Has(seat)):
		f = r.frame
	case op == Resign:
		f, err = r.resign(&r.frame)
		forfeits = forfeits.AfterResigning(seat)
	default:
		f, err = r.position(op, nil)
		forfeits = forfeits.Later()
	}
	if err != nil {
		return f, nil, err
	}
	if move != nil {
		forfeits = forfeits.AfterMove(seat)
	}
	return r.referee.Settle(f, forfeits), move, nil
}

// timeouts acts for seats that have run out of time together.
func (r *run) timeouts(late turns.Seats, early bool) (turns.Frame, error) {
	order := late.List()
	listed, _ := json.Marshal(order) // cannot fail for numbers
	r.random().Shuffle(len(order), func(i, j int) { order[i], order[j] = order[j], order[i] })
	answer := func(at *turns.Frame, seat int) (turns.Frame, error) {
		r.frame, r.request.Seat, r.request.Late = *at, seat, listed
		r.request.ElapsedMS = cmp.Or(at.Seats[seat].Limit, r.referee.Limit).Milliseconds()
		if r.d.Timeout {
			return r.position(Timeout, nil)
		} else if !r.d.Bot && len(r.moves()) == 0 || at.Seats[seat].Blocked() {
			return turns.Frame{}, turns.ErrForfeit
		}
		f, _, err := r.bot()
		if rejected(err) { // fail, because nothing else would answer the prompt
			err = fmt.Errorf("%w: the rules rejected %d moves of the bot for a seat that timed out", ErrFailed, botTries)
		}
		return f, err
	}
	timeout := func(at *turns.Frame, seat int) (turns.Frame, error) {
		f, err := answer(at, seat)
		if r.request.Op == Bot && r.survives(err) || r.forfeitsAtOldTable(err) {
			err = turns.ErrForfeit
		}
		return f, err
	}
	var resign turns.Call
	if r.d.Resign {
		resign = func(at *turns.Frame, seat int) (turns.Frame, error) {
			r.request.Seat, r.request.Late, r.request.ElapsedMS = seat, nil, 0
			return r.resign(at)
		}
	}
	before, state := r.frame, r.request.State
	r.referee.TimeoutFunc = r.d.Timeout
	f, err := r.referee.Timeouts(before, order, early, timeout, resign)
	if errors.Is(err, turns.ErrBlocked) {
		return f, fmt.Errorf("%w: %w", ErrFailed, err)
	}
	if f.Spares(&before) {
		r.request.State = state
	}
	return f, err
}

// bot chooses a move and makes it.
func (r *run) bot() (f turns.Frame, move []byte, err error) {
	for range botTries {
		if move, err = r.choose(); err == nil {
			f, err = r.position(Move, move)
		}
		if !rejected(err) {
			break
		}
	}
	return f, move, err
}

func rejected(err error) bool {
	_, is := errors.AsType[*game.Error](err)
	return is
}

func (r *run) moves() []byte { return r.frame.Seats[r.request.Seat].Moves }

// random returns the source of the choices that the task makes itself.
func (r *run) random() *mathrand.Rand {
	if r.Rand != nil {
		return r.Rand
	}
	return mathrand.New(mathrand.NewPCG(mathrand.Uint64(), mathrand.Uint64()))
}

func (r *run) call(request Request) (*Reply, error) {
	ctx := r.ctx
	if request.Trial {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, trialWait)
		defer cancel()
	}
	reply, err := r.w.Call(ctx, r.seeded(request))
	if err == nil && r.opensChat(reply) {
		return nil, errChatOpened
	}
	return reply, err
}

// seeded returns a request with a new seed.
func (r *run) seeded(request Request) *Request {
	var seed [16]byte
	if r.Rand == nil {
		_, _ = rand.Read(seed[:]) // never fails
	} else {
		binary.BigEndian.PutUint64(seed[:8], r.Rand.Uint64())
		binary.BigEndian.PutUint64(seed[8:], r.Rand.Uint64())
	}
	request.Seed = hex.EncodeToString(seed[:])
	return &request
}

// position calls a function that changes the state, keeps the new state, and returns its frame.
func (r *run) position(op Op, move []byte) (turns.Frame, error) {
	request := r.request
	request.Op, request.Move = op, move
	reply, err := r.call(request)
	switch {
	case err != nil:
		return turns.Frame{}, err
	case reply.Reject != nil:
		return turns.Frame{}, game.Errorf(wirepb.Code_NOT_OFFERED, "%s", reply.rejection())
	case op == Timeout && reply.Forfeit:
		return turns.Frame{}, turns.ErrForfeit
	}
	r.request.State = reply.State
	return r.frameOf(reply), nil
}

// frameOf returns the frame of a position as this table reads it.
func (r *run) frameOf(reply *Reply) turns.Frame {
	f := reply.frame(r.request.Seats)
	r.referee.Lineup.ReadEmptyLists(&f, r.d.PartialMoves)
	return f
}

// rejection returns the text of a rejection as a player may be shown it.
func (r *Reply) rejection() string { return fmt.Sprintf("%.200s", strings.ToValidUTF8(*r.Reject, "?")) }

// choose returns the bot's move. The worker gets only what the seat may know.
func (r *run) choose() ([]byte, error) {
	if r.frame.Seats[r.request.Seat].Blocked() {
		return nil, game.Errorf(wirepb.Code_NOT_OFFERED, "the seat has no legal move")
	}
	if !r.d.Bot {
		var listed []json.RawMessage
		if json.Unmarshal(r.moves(), &listed) != nil || len(listed) == 0 {
			return nil, game.Errorf(wirepb.Code_NOT_OFFERED, "there is neither a bot function nor a list of moves")
		}
		return listed[r.random().IntN(len(listed))], nil
	}
	request := r.request
	request.Op, request.View, request.Moves = Bot, r.frame.Seats[request.Seat].View, r.moves()
	request.State, request.Players, request.Data, request.Late, request.Carried = nil, nil, nil, nil, nil
	if len(request.Moves) == 0 {
		request.Moves = []byte("[]")
	}
	reply, err := r.call(request)
	if err != nil {
		return nil, err
	}
	return r.legal(reply.Move)
}

// legal checks a move against the seat's list or the game's shape, and returns it on one line. Spacing and the order of keys do not matter.
func (r *run) legal(move []byte) ([]byte, error) {
	move, err := game.CompactMove(move)
	if err != nil {
		return nil, err
	}
	if r.d.PartialMoves || len(r.moves()) == 0 {
		if err := checkMoveShape(r.w.Describe().MoveShape, move); err != nil && listedIn(r.moves(), move) == nil {
			return nil, game.Errorf(wirepb.Code_MOVE_MALFORMED, "%v", err)
		}
		return move, nil
	}
	if move = listedIn(r.moves(), move); move == nil {
		return nil, game.Errorf(wirepb.Code_NOT_OFFERED, "this is not one of the legal moves")
	}
	return move, nil
}

// listedIn returns the entry of a list of moves that equals a move, or nil.
func listedIn(moves, move []byte) []byte {
	var listed []json.RawMessage
	_ = json.Unmarshal(moves, &listed) // moves is a JSON array or empty, and empty lists nothing
	if slices.ContainsFunc(listed, func(m json.RawMessage) bool { return bytes.Equal(m, move) }) {
		return move
	}
	var want any
	if json.Unmarshal(move, &want) == nil {
		for _, m := range listed {
			var value any
			if json.Unmarshal(m, &value) == nil && reflect.DeepEqual(value, want) {
				return m
			}
		}
	}
	return nil
}
