package workwatch

import (
	"context"
	"errors"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

func TestWatch(t *testing.T) {
	// A step breaks, overloads or repairs the node, or runs a task of that table. Tables named bad fail on any node, and "-" is none.
	for steps, failing := range map[string]bool{
		"t1 bad1 bad1 bad2":        false,
		"bad1 bad1":                false,
		"bad1 bad2 t1":             false,
		"t1 break t1":              true,
		"break t1":                 false,
		"break t1 t2":              true,
		"break -":                  true,
		"t1 break t1 repair":       false,
		"break t1 t2 repair":       false,
		"overload t1 t2":           false,
		"t1 overload bad1":         false,
		"t1 break t1 overload t1":  true,
		"t1 break t1 repair break": false,
	} {
		synctest.Test(t, func(t *testing.T) {
			var w Watch
			go w.Run(t.Context())
			var node atomic.Value
			node.Store("repair")
			results := map[string]error{"repair": nil, "break": errors.New("broken"), "overload": ErrInconclusive}
			for step := range strings.FieldsSeq(steps) {
				work := func(context.Context) error {
					if strings.HasPrefix(step, "bad") {
						return errors.New("bad table")
					}
					return results[node.Load().(string)]
				}
				if _, is := results[step]; is {
					node.Store(step)
				} else {
					w.Record(Task{Kind: "move", Table: strings.Trim(step, "-"), Repeat: work}, work(t.Context()))
					w.Record(Task{Kind: "setup"}, nil)
				}
				time.Sleep(2 * repeatEvery)
				synctest.Wait()
			}
			since, err := w.Failure("move")
			state := w.State()
			if (err != nil) != failing || state[0].FailingMs != Age(since) || state[1].FailingMs != 0 || state[1].SucceededMs == 0 {
				t.Errorf("%s: %v, %v", steps, err, state)
			}
			if failing && time.Since(since) <= repeatEvery {
				t.Errorf("%s: failing only for %v", steps, time.Since(since))
			}
		})
	}
}

// The first table of a node fails there. An idle peer tells whether the node or the table is to blame, with one try.
func TestPeerTriesAFailedTask(t *testing.T) {
	broken := errors.New("broken")
	for onPeer, want := range map[error]struct {
		failing bool
		tries   int64
	}{nil: {true, 1}, broken: {false, 1}, ErrInconclusive: {false, 3}} {
		synctest.Test(t, func(t *testing.T) {
			var own, peer Watch
			var tries atomic.Int64
			go peer.Run(t.Context())
			own.Record(Task{Kind: "move", Table: "t1", Sample: func() []byte { return []byte("t1") }}, broken)
			for range 12 {
				peer.Try(Task{Kind: "move", Repeat: func(context.Context) error { tries.Add(1); return onPeer }}, own.State()[0].SampleId)
				time.Sleep(time.Second)
				for _, work := range peer.State() {
					own.Solved(work.Kind, work.SolvedId)
				}
			}
			own.Solved("move", 1) // another node's sample
			if _, err := own.Failure("move"); (err != nil) != want.failing || tries.Load() != want.tries {
				t.Errorf("%v on the peer: failure %v after %d tries", onPeer, err, tries.Load())
			}
			if want.failing && peer.State()[0].SucceededMs >= own.State()[0].FailingMs {
				t.Errorf("the peer's success %v predates the failure %v", peer.State(), own.State())
			}
			if _, err := peer.Failure("move"); err != nil {
				t.Errorf("the peer fails with %v", err)
			}
			time.Sleep(doubtLasts)
			if sample := own.State()[0].Sample; (sample != nil) != want.failing {
				t.Errorf("%v on the peer: the sample is still %q", onPeer, sample)
			}
		})
	}
}

func TestRepetitionsArePaced(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var w Watch
		var repeated atomic.Int64
		go w.Run(t.Context())
		w.Record(Task{Repeat: func(context.Context) error { repeated.Add(1); return errors.ErrUnsupported }}, errors.ErrUnsupported)
		time.Sleep(3 * repeatEvery)
		if repeated.Load() != 3 {
			t.Errorf("%d repetitions", repeated.Load())
		}
	})
}
