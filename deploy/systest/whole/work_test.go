package whole

import (
	"context"
	"encoding/json"
	"fmt"
	"sync/atomic"
	"time"

	"teahouse/pkg/game/script"
)

// These faults show only in a node's real work.

func flawed(node, how string, flaw func(*flaws) *atomic.Bool) fault {
	return fault{text: node + ": " + how, costsTurns: true, spoils: []string{node}, suspects: []string{node}, begin: func(w *world) func() {
		flaw(w.flawsOf(node)).Store(true)
		return func() { flaw(w.flawsOf(node)).Store(false) }
	}}
}

// rejectedWrites and hungWorkers are hidden, because a node without a table does not notice them.
func rejectedWrites(node string) fault {
	f := flawed(node, "the database rejects its settlements", func(f *flaws) *atomic.Bool { return &f.rejected })
	f.hidden = true
	return f
}

func hungWorkers(node string) fault {
	f := flawed(node, "its workers hang on every move", func(f *flaws) *atomic.Bool { return &f.workersHang })
	f.hidden, f.scripted = true, true
	hang := f.begin
	f.begin = func(w *world) func() {
		w.failsMoves = true
		repair := hang(w)
		for began := time.Now(); !w.flawsOf(node).hasHung.Load() && time.Since(began) < time.Minute; { // the fault counts from its first effect
			time.Sleep(time.Second)
		}
		return repair
	}
	return f
}

func deadWorkers(node string) fault {
	f := flawed(node, "its workers do not start", func(f *flaws) *atomic.Bool { return &f.workersDown })
	f.scripted = true
	return f
}

func olderGame(node string) fault {
	f := misconfigured(node, "has an older version of the game", func(w *world, wrong bool) { w.flawsOf(node).olderGame = wrong })
	f.scripted, f.costsTurns = true, true
	return f
}

// countdown stands for the workers of a scripted game, in which two players take turns for a fixed number of moves.
type countdown struct {
	description script.Description
	flaws       *flaws
}

func newCountdown(f *flaws) *countdown {
	c := &countdown{script.Description{Protocol: 1, Name: "countdown", MinSeats: 2, Moves: true, Version: 2}, f}
	if f.olderGame {
		c.description.Version = 1
	}
	return c
}

func (c *countdown) Describe() *script.Description { return &c.description }

func (c *countdown) Running() bool { return !c.flaws.workersDown.Load() }

func (c *countdown) Call(ctx context.Context, r *script.Request) (*script.Reply, error) {
	switch {
	case r.Version > c.description.Version:
		return nil, script.ErrUnavailable
	case !c.Running():
		<-ctx.Done()
		return nil, script.ErrUnavailable
	case r.Op == script.Move && c.flaws.workersHang.Load():
		c.flaws.hasHung.Store(true)
		time.Sleep(2 * time.Second)
		return nil, script.ErrFailed
	}
	left := 40
	if r.Op != script.Setup {
		if err := json.Unmarshal(r.State, &left); err != nil {
			return nil, script.ErrException
		}
	}
	p := script.Position{
		State: fmt.Append(nil, left-1), Public: fmt.Appendf(nil, `{"left":%d}`, left), Active: []int{left % 2},
		Moves: []json.RawMessage{[]byte("[1]"), []byte("[1]")},
	}
	if left == 0 {
		p.Result = []int64{1, 0}
	}
	return &script.Reply{Position: p}, nil
}
