package scripttest

import (
	"context"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"math/rand/v2"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
)

// workerWait is the longest that a call waits for a worker to restart.
const workerWait = 20 * time.Second

// direct wraps a scripted game so that its hands call the worker synchronously; see type hand.
type direct struct {
	*script.Game
	ctx context.Context
}

func (g direct) Deal(s game.Setup) (game.Hand, error) { return deal(g.ctx, g.Game, s) }

// hand is a scripted hand that calls its worker at once, as a Go game runs its rules. Its random numbers follow from the
// setup's seed and the number of the step.
type hand struct {
	*script.Hand
	ctx     context.Context
	worker  script.Worker
	seed    [32]byte
	opening []game.Event
	elapsed time.Duration // the player's thinking time, passed to the next action
}

func deal(ctx context.Context, g *script.Game, s game.Setup) (*hand, error) {
	dealt, err := g.Deal(s)
	if err != nil {
		return nil, err
	}
	h := &hand{Hand: dealt.(*script.Hand), ctx: ctx, worker: g.Worker(), seed: s.Seed}
	first, err := h.finish(game.Step{}, nil)
	h.opening = first.Events
	return h, err
}

func (h *hand) Opening() []game.Event { return h.opening }

func (h *hand) Elapsed(d time.Duration) { h.elapsed = d }

func (h *hand) Move(seat int, move []byte) (game.Step, error) {
	return h.perform(script.Action{Op: script.Move, Seat: seat}, move)
}

func (h *hand) Timeouts(seats []int) (game.Step, error) { return h.finish(h.Hand.Timeouts(seats)) }
func (h *hand) Auto(seat int) (game.Step, error)        { return h.finish(h.Hand.Auto(seat)) }
func (h *hand) Resign(seat int) (game.Step, error)      { return h.finish(h.Hand.Resign(seat)) }
func (h *hand) Expire() (game.Step, error)              { return h.finish(h.Hand.Expire()) }

func (h *hand) Conclude(e game.Ending) (game.Conclusion, error) {
	if c, err := h.Hand.Conclude(e); !errors.Is(err, script.ErrPending) {
		return c, err
	}
	if _, err := h.finish(game.Step{}, nil); err != nil {
		return game.Conclusion{}, err
	}
	return h.Hand.Conclude(e)
}

// finish performs the action that a method has left pending, if there is one.
func (h *hand) finish(step game.Step, err error) (game.Step, error) {
	if a, waits := h.Pending(); waits && err == nil {
		return h.perform(a, nil)
	}
	return step, err
}

func (h *hand) perform(a script.Action, move []byte) (game.Step, error) {
	task := h.Task("test", a, move)
	task.Elapsed, h.elapsed = h.elapsed, 0
	task.Rand = rand.New(rand.NewChaCha8(sha256.Sum256(binary.BigEndian.AppendUint32(h.seed[:], h.Revision()))))
	r, err := h.run(task, h.worker)
	if err != nil {
		return game.Step{}, err
	}
	return h.Install(a, r.Delta, r.State)
}

func (h *hand) run(task *script.Task, w script.Worker) (script.Result, error) {
	ctx, cancel := context.WithTimeout(h.ctx, workerWait)
	defer cancel()
	return task.Run(ctx, w)
}

// check has a worker recompute the position from the state, as a node does for a stored match.
func (h *hand) check(w script.Worker) error { return h.Check("test")(h.ctx, w, false) }

// BotMove returns the move that the game's bot chooses for a seat, without making it.
func (h *hand) BotMove(seat int) ([]byte, error) {
	w := &chooser{Worker: h.worker}
	_, err := h.run(h.Task("test", script.Action{Op: script.Bot, Seat: seat}, nil), w)
	if w.move != nil {
		return w.move, nil
	}
	return nil, err
}

// chooser stops a bot's task before it changes the state, and keeps the move.
type chooser struct {
	script.Worker
	move []byte
}

func (w *chooser) Call(ctx context.Context, r *script.Request) (*script.Reply, error) {
	if r.Op == script.Bot {
		return w.Worker.Call(ctx, r)
	}
	w.move = r.Move
	return nil, errors.New("the bot finds no legal move")
}
