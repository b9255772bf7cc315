package script

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"

	"teahouse/pkg/game/budget"
)

// throwing is a canned worker that fails in some functions.
type throwing struct {
	*canned
	err error
	ops []Op
}

func (w throwing) Call(ctx context.Context, r *Request) (*Reply, error) {
	if slices.Contains(w.ops, r.Op) {
		return nil, w.err
	}
	return w.canned.Call(ctx, r)
}

func TestWhichFailuresAreCostly(t *testing.T) {
	tooLarge := fmt.Errorf("%w: %w", ErrFailed, new(budget.Exceeded))
	for i, err := range []error{ErrFailed, ErrException, tooLarge, ErrUnavailable, nil} {
		if Costly(err) != (i == 0) {
			t.Errorf("error %d: costly = %t", i, Costly(err))
		}
	}
}

// A seat forfeits only at a table, and only if the script can still compute the position.
func TestForfeitNeedsAWorkingScript(t *testing.T) {
	for _, c := range []struct {
		atTable, checks bool
		err             error
		ops             []Op
		forfeits        bool
	}{
		{true, true, ErrException, []Op{Move, Setup}, true},
		{true, true, ErrException, []Op{Move, check}, false},
		{true, false, ErrException, []Op{Move, check}, true},
		{true, false, ErrException, []Op{Move, Setup}, false},
		{true, true, ErrUnavailable, []Op{Move}, false},
		{false, true, ErrException, []Op{Move}, false},
	} {
		w, h := dealt(t, `{"state":0,"public":{},"active":[0],"moves":[[1],[],[]]}`)
		w.d.Checks = c.checks
		task := h.Task("", Action{Op: Move}, []byte("1"))
		task.AtTable, task.MayForfeit = c.atTable, true
		r, err := task.Run(t.Context(), throwing{w, c.err, c.ops})
		if r.Forfeits != c.forfeits || errors.Is(err, c.err) == c.forfeits {
			t.Errorf("%+v: forfeits = %t, %v", c, r.Forfeits, err)
		}
	}
}
