package duty

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"
	"testing/synctest"
	"time"
)

// loop is a leader's loop whose clock counts in units of the test's choice.
type loop struct {
	Sender[string]
	timers  Timers
	now     uint64
	retried []string
}

func newLoop() *loop {
	l := &loop{}
	l.Post = func(f func()) { f() }
	l.After = func(d time.Duration, f func()) { l.timers.Add(l.now+uint64(d), f) }
	l.Pause = func(_ string, failures int) time.Duration { return time.Duration(10 * failures) }
	l.Retry = func(key string) { l.retried = append(l.retried, fmt.Sprint(key, l.now)) }
	return l
}

func (l *loop) start(key string) (done func(error)) {
	l.Send(context.Background(), key, func(_ context.Context, d func(error)) { done = d }, func(err error) bool { return err != nil })
	return done
}

func (l *loop) pass(d int) {
	for range d {
		l.now++
		l.timers.Fire(l.now)
	}
}

var errDown = errors.New("down")

func TestSenderLimitsEachKey(t *testing.T) {
	l := newLoop()
	first, second := l.start("a"), l.start("a")
	if l.Ready("a", 2) || !l.Ready("a", 3) || !l.Ready("b", 1) || l.Open() != 2 {
		t.Errorf("with two open calls: %v", l.keys)
	}
	first(errDown)
	second(nil)
	if l.Ready("a", 1) || !l.Ready("b", 1) || l.Open() != 0 {
		t.Errorf("a success has ended the pause, or another key shares it: %v", l.keys)
	}
	l.pass(10)
	if !l.Ready("a", 1) {
		t.Error("not ready after the pause")
	}
	l.start("a")(nil)
	if len(l.keys) != 0 {
		t.Errorf("it remembers %v", l.keys)
	}
}

func TestSenderPauses(t *testing.T) {
	l := newLoop()
	first, second := l.start("a"), l.start("a")
	first(errDown)
	l.pass(5)
	second(errDown) // replaces the pause with a longer one
	l.pass(20)
	l.start("a")(nil)
	l.start("a")(errDown) // starts a new series of failures
	l.pass(10)
	for _, key := range []string{"d", "c", "x", "b"} {
		l.start(key)(errDown)
	}
	l.Resume(func(key string) bool { return key != "x" })
	l.pass(100)
	if want := []string{"a25", "a35", "d35", "c35", "b35", "x45"}; !slices.Equal(l.retried, want) {
		t.Errorf("retried %v, want %v", l.retried, want)
	}
}

func TestSenderTimeout(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for timeout, want := range map[time.Duration]error{0: nil, time.Second: context.DeadlineExceeded} {
			l := newLoop()
			l.Timeout = timeout
			got := errDown
			call := func(ctx context.Context, done func(error)) {
				time.Sleep(time.Minute)
				done(ctx.Err())
			}
			l.Send(t.Context(), "a", call, func(err error) bool { got = err; return false })
			if got != want {
				t.Errorf("timeout %v: %v", timeout, got)
			}
		}
	})
}
