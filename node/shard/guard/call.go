// Package guard puts a time limit on a node's calls into the code of a third-party game.
//
//	g, err := guard.Wrap(quiz)
//	hand, err := g.Deal(setup) // panics with a *panics.Hang if Deal does not return
//
// Each call runs on its own goroutine. A panic there is raised again in the caller, which decides how to handle it. Go
// cannot stop a goroutine, so a call that hangs is abandoned and runs until the process exits.
package guard

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"runtime/pprof"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"teahouse/pkg/base/panics"
)

const (
	// Limit is the default time limit of a call. A shard's other tables may be waiting for it.
	Limit = 2 * time.Second
	// WorkerLimit is the time limit of calls that run in a worker pool: bots, hints, reviews and uploads.
	WorkerLimit = 10 * time.Second

	// tick is the unit in which a limit is counted, so that a pause of the whole process uses up only one tick.
	tick = 100 * time.Millisecond
	// maxAbandoned is how many calls of one kind may be left running before further ones are refused.
	maxAbandoned = 4
)

// lastCall numbers the calls. It is global because the numbers are looked up in the process-wide goroutine profile.
var lastCall atomic.Uint64

// errExited is the panic value for a call that ended its goroutine with runtime.Goexit.
var errExited = errors.New("the game ended its goroutine")

// run calls f and waits at most limit. It returns nil if f returned, and otherwise the value to panic with. After a
// timeout, abandoned (if not nil) counts f until it returns.
func run(method string, limit time.Duration, abandoned *atomic.Int32, f func()) (failure any) {
	id := strconv.FormatUint(lastCall.Add(1), 10)
	done := make(chan error, 1)
	var decided atomic.Bool // set when the call ends or times out, whichever comes first
	go func() {
		err := errExited
		defer func() {
			if decided.Swap(true) && abandoned != nil {
				abandoned.Add(-1)
			}
			done <- err
		}()
		pprof.SetGoroutineLabels(pprof.WithLabels(context.Background(), pprof.Labels("game_call", id)))
		err = panics.Try(func() error { f(); return nil })
	}()
	timer := time.NewTimer(tick)
	defer timer.Stop()
	for left := limit; left > 0; left -= tick {
		select {
		case err := <-done:
			return err
		case <-timer.C:
			timer.Reset(tick)
		}
	}
	if decided.Swap(true) {
		return <-done
	}
	if abandoned != nil {
		abandoned.Add(1)
	}
	return &panics.Hang{What: fmt.Sprintf("%s did not return within %v%s", method, limit, stackOf(id))}
}

// must is like run, but panics with the failure.
func must(method string, limit time.Duration, abandoned *atomic.Int32, f func()) {
	if failure := run(method, limit, abandoned, f); failure != nil {
		panic(failure)
	}
}

// stackOf returns the stack of a running call, one function per line. The profile, unlike runtime.Stack, shows no
// arguments, which could reveal hidden state.
func stackOf(id string) string {
	var profile bytes.Buffer
	if err := pprof.Lookup("goroutine").WriteTo(&profile, 1); err != nil {
		return ""
	}
	var stack strings.Builder
	for record := range strings.SplitSeq(profile.String(), "\n\n") {
		// Goroutines that the game started inherit the label.
		if !strings.Contains(record, `"game_call":"`+id+`"`) || !strings.Contains(record, "guard.run.") {
			continue
		}
		for line := range strings.Lines(record) {
			if f := strings.Fields(line); len(f) >= 4 && strings.HasPrefix(line, "#\t") { // #, address, function, file
				function, _, _ := strings.Cut(f[2], "+0x")
				fmt.Fprintf(&stack, "\n%s %s", function, strings.Join(f[3:], " "))
			}
		}
	}
	return stack.String()
}
