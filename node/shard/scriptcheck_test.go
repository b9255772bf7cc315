package shard

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
	"teahouse/pkg/wire/wirepb"
)

// racer is the race as a script that keeps its pile in a named field, and takes a missing one for 0.
type racer struct {
	field   string
	extra   bool // the view has another field
	clock   bool // the view has the time
	old     bool // its library has no check request
	delay   time.Duration
	failing atomic.Bool // checks time out
	checks  atomic.Int32
	buggy   atomic.Bool // moves throw
}

func (w *racer) Describe() *script.Description {
	return &script.Description{Protocol: 1, Name: "tiny", MinSeats: 2, Moves: true, Timeout: true, Checks: !w.old}
}

func (w *racer) Call(_ context.Context, r *script.Request) (*script.Reply, error) {
	s := map[string]int{}
	_ = json.Unmarshal(r.State, &s)
	switch r.Op {
	case script.Move, script.Timeout:
		if w.buggy.Load() {
			return nil, script.ErrException
		}
		s[w.field]++
		s["turn"] = 1 - r.Seat
	case "check":
		w.checks.Add(1)
		time.Sleep(w.delay)
		if w.failing.Load() {
			return nil, script.ErrFailed
		}
	}
	reply, view := new(script.Reply), raceView{"pile": s[w.field]}
	if w.extra {
		view["left"] = raceGoal - s[w.field]
	}
	if w.clock {
		view["now"] = int(time.Now().UnixMilli())
	}
	reply.State, _ = json.Marshal(s)
	reply.Public, _ = json.Marshal(view)
	if s[w.field] >= raceGoal {
		reply.Result = []int64{1, 0}
	} else {
		reply.Active, reply.Moves = []int{s["turn"]}, []json.RawMessage{[]byte(`[{"N":1}]`), []byte(`[{"N":1}]`)}
	}
	return reply, nil
}

// scriptDeployments starts three replicas with matches of the first script, and makes two moves in the first match.
func scriptDeployments(t *testing.T, name string, matches uint64, test func(*testing.T, *deploying)) {
	for _, snapshots := range []int{0, 0b111} {
		t.Run(fmt.Sprint(name, snapshots), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				ctx, cancel := context.WithCancel(t.Context())
				d := &deploying{rollout: &rollout{ctx: ctx, snapshots: snapshots}, seq: 1}
				g := d.script(&racer{field: "pile"})
				d.cluster, d.log = faultCluster(t, nil, g, g, g)
				defer d.close()
				defer cancel()
				for seq := uint64(1); seq <= matches; seq++ {
					d.create(matchSpec(seq, raceTurn, 1, 2), false)
				}
				time.Sleep(time.Second)
				d.race(1, 0, 2)
				d.lead(0)
				time.Sleep(20 * time.Second)
				test(t, d)
			})
		})
	}
}

func (*deploying) script(w *racer) game.Game {
	g, err := script.New(w)
	if err != nil {
		panic(err)
	}
	return g
}

func TestWrongScriptStandsAside(t *testing.T) {
	scriptDeployments(t, "renamed", 1, func(t *testing.T, d *deploying) {
		wrong := d.script(&racer{field: "heap"})
		d.onto("", wrong, 0, 2)
		d.wantStop(2, true)
		d.race(1, 2, 3)
		d.everywhere("", wrong)
		d.want(&linkpb.Response{Code: d.answer(1, 2, `{"N":1}`)}, wirepb.Code_TABLE_UNAVAILABLE)
		time.Sleep(10 * time.Second)
		d.wantPaused(1)
		d.wantStop(0, false)
		d.want(&linkpb.Response{Code: d.answer(1, 2, `{"N":1}`)}, wirepb.Code_INTERNAL)
		time.Sleep(time.Second)
		from := d.entryCount()
		d.everywhere("", d.script(&racer{field: "heap", delay: 3 * time.Second})) // it must not resume the match before its check
		time.Sleep(time.Minute)
		if n := d.commandsSince(from); n != 1 {
			t.Errorf("%d commands, want only the takeover", n)
		}
		d.everywhere("", d.script(&racer{field: "pile", extra: true}))
		time.Sleep(2 * tendEvery)
		d.wantLeft(1, 2, false, raceTurn, 15*time.Second)
		d.race(1, 3, 4)
		d.everywhere("", d.script(&racer{field: "pile"})) // roll back to the script without the extra view field
		d.race(1, 4, raceGoal)
		d.wantFinished(raceGoal)
	})
}

// A follower's new script accepts a match's first position. It must also check the next one, which the leader's old script computes.
func TestScriptChecksLaterPositions(t *testing.T) {
	scriptDeployments(t, "renamed", 1, func(t *testing.T, d *deploying) {
		d.race(1, 2, raceGoal)
		d.create(matchSpec(2, raceTurn, 1, 2), false)
		d.onto("", d.script(&racer{field: "heap"}), 0, 2)
		d.wantStop(2, false)
		d.race(2, 0, 1)
		d.wantStop(2, true)
	})
}

func TestMovesAreTriedOnlyAfterAStart(t *testing.T) {
	scriptDeployments(t, "bug", 1, func(t *testing.T, d *deploying) {
		early, late := &racer{field: "pile"}, &racer{field: "pile"}
		early.buggy.Store(true)
		d.onto("", d.script(early), 0, 1)
		d.onto("", d.script(late), 0, 2)
		time.Sleep(tryMovesFor)
		late.buggy.Store(true)
		d.race(1, 2, 3)
		time.Sleep(2 * recheckEvery)
		d.wantStop(1, true)
		d.wantStop(2, false)
	})
}

func TestNoTimeoutBeforeTheCheck(t *testing.T) {
	scriptDeployments(t, "renamed", 1, func(t *testing.T, d *deploying) {
		left := time.Duration(d.visit(1, 1).Prompt.Prompt.LimitMs) * time.Millisecond
		time.Sleep(left - time.Second)
		d.everywhere("", d.script(&racer{field: "heap", delay: 2 * time.Second}))
		time.Sleep(time.Minute)
		d.wantPaused(1)
		d.everywhere("", d.script(&racer{field: "pile"}))
		time.Sleep(tendEvery)
		d.race(1, 2, 3)
	})
}

func TestReadinessWaitsForASampleOfChecks(t *testing.T) {
	const matches = checkSample + 100
	scriptDeployments(t, "slow", matches, func(t *testing.T, d *deploying) {
		w := &racer{field: "pile", delay: time.Second}
		d.onto("", d.script(w), 2, 2)
		s := d.shards[2]
		if !s.Checking() || s.Status().Unchecked < matches-1 {
			t.Errorf("at first: %+v", s.Status())
		}
		d.race(1, 2, 3) // the move does not wait for the background check to reach its match
		if n := w.checks.Load(); n > 5 {
			t.Errorf("the move has waited for %d checks", n)
		}
		time.Sleep(checkSample * time.Second)
		if s.Checking() || s.Status().Unchecked == 0 {
			t.Errorf("after the sample: %+v", s.Status())
		}
		time.Sleep(matches * time.Second)
		if s.Status().Unchecked != 0 || w.checks.Load() > matches+1 {
			t.Errorf("in the end: %+v, after %d checks", s.Status(), w.checks.Load())
		}
	})
}

func TestReleasedWorkerIsUnchecked(t *testing.T) {
	scriptDeployments(t, "old", 2, func(t *testing.T, d *deploying) {
		w := &racer{field: "pile", old: true}
		d.everywhere("", d.script(w))
		d.race(1, 2, raceGoal)
		d.wantFinished(raceGoal)
		if s := d.shards[0]; s.Status().Unchecked != 1 || s.Checking() || w.checks.Load() != 0 {
			t.Errorf("%+v, after %d checks", s.Status(), w.checks.Load())
		}
	})
}

func TestViewWithAClockIsUnchecked(t *testing.T) {
	scriptDeployments(t, "clock", 1, func(t *testing.T, d *deploying) {
		w := &racer{field: "pile", clock: true}
		d.everywhere("", d.script(w))
		d.race(1, 2, 3)
		d.onto("", d.script(w), 0, 2)
		time.Sleep(time.Second)
		d.wantStop(2, false)
		if s := d.shards[2].Status(); s.Unchecked != 1 {
			t.Errorf("%+v", s)
		}
		w.failing.Store(true) // later positions are still checked
		d.race(1, 3, 4)
		time.Sleep(time.Second)
		d.wantStop(2, true)
	})
}

func TestFailedChecksAreRepeated(t *testing.T) {
	scriptDeployments(t, "timeout", 3, func(t *testing.T, d *deploying) {
		w := &racer{field: "pile"}
		w.failing.Store(true)
		d.everywhere("", d.script(w))
		time.Sleep(time.Minute)
		d.wantPaused(3)
		w.failing.Store(false)
		time.Sleep(recheckEvery + 2*tendEvery)
		d.wantPaused(0)
		d.race(1, 2, 3)
	})
}

// A call that fails because its caller has stopped says nothing about the script.
func TestInterruptedCheckIsNoVerdict(t *testing.T) {
	scriptDeployments(t, "interrupted", 1, func(t *testing.T, d *deploying) {
		w := &racer{field: "pile", delay: 4 * time.Second}
		w.failing.Store(true)
		d.onto("", d.script(w), 0, 2)
		ctx, cancel := context.WithCancel(t.Context())
		cancel()
		if err := d.shards[2].ensureChecked(ctx, tableID(1)); !errors.Is(err, script.ErrUnavailable) || errors.Is(err, errMisfit) {
			t.Errorf("the check ends with %v", err)
		}
	})
}
