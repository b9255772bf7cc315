package script

import (
	"context"
	"errors"
	"testing"

	"teahouse/pkg/game"
)

type failingWorker struct {
	Worker
	err error
}

func (w failingWorker) Call(context.Context, *Request) (*Reply, error) { return nil, w.err }

func TestFailureAfterADraw(t *testing.T) {
	for _, c := range []struct {
		afterHand     bool
		failure, want error
	}{
		{false, ErrException, nil},
		{false, ErrFailed, nil},
		{false, ErrUnavailable, ErrUnavailable},
		{true, ErrException, ErrException},
	} {
		w, _ := remembering(t)
		w.d.AfterHand = c.afterHand
		g, err := New(w)
		if err != nil {
			t.Fatal(err)
		}
		h := dealOf(t, g, game.Setup{Hand: 1, Endings: true})
		w.play(t, h, Action{Op: Setup}, firstPosition)
		draw := game.Ending{Reason: game.ByDraw}
		h.Conclude(draw)
		r, err := h.Task("", Action{Op: Conclude}, nil).Run(t.Context(), failingWorker{w, c.failure})
		if !errors.Is(err, c.want) {
			t.Errorf("%+v: %v", c, err)
		}
		if err != nil {
			continue
		}
		h.Install(Action{Op: Conclude}, r.Delta, r.State)
		if got, err := h.Conclude(draw); err != nil || got.EndsRound || got.Carry != nil {
			t.Errorf("%+v: the conclusion is %+v, %v", c, got, err)
		}
	}
}
