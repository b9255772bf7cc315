package admission

import (
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// overloaded is an Upstream that answers no call. It hands the callback of each lookup to the test.
type overloaded chan func(*linkpb.Response)

func (lookups overloaded) Call(req *linkpb.Request, _ wirepb.Scope, done func(*linkpb.Response)) {
	if req.Method == link.MethodEngaged {
		lookups <- done
	}
}

func TestSlowCoordinatorGetsOneLookupAtATime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		lookups := make(overloaded, 10)
		g := New(lookups)
		session := uint64(0)
		resumeAndWait := func() {
			for waiting := g.Stats().Waiting; g.Stats().Waiting == waiting; {
				session++
				g.Call(&linkpb.Request{Method: wirepb.MethodAuthResume, Session: session, Player: session}, wirepb.Scope_CLUSTER, func(*linkpb.Response) {})
			}
			time.Sleep(2 * tick)
			synctest.Wait()
		}
		for range 3 {
			resumeAndWait()
		}
		if len(lookups) != 1 {
			t.Fatalf("%d lookups are open", len(lookups))
		}
		answer := <-lookups
		answer(&linkpb.Response{})
		time.Sleep(2 * tick)
		synctest.Wait()
		if len(lookups) != 1 {
			t.Errorf("%d lookups follow the answer", len(lookups))
		}
		time.Sleep(2 * loginWait) // the resumes expire, which stops the gate's timers
	})
}
