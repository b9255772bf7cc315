package coordinator

import (
	"testing"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/wire/wirepb"
)

func TestCrowdSharesEntriesOnABusyNode(t *testing.T) {
	const interval, logins, window = raftgroup.DefaultCommitInterval, 200, 250 * time.Millisecond
	pacer := raftgroup.NewPacer(interval)
	bubble(t, 1, func(c *Config) { c.Pacer = func() *raftgroup.Pacer { return pacer } }, func(t *testing.T, cl *cluster) {
		r := cl.nodes[0]
		cl.log.lead(r)
		time.Sleep(time.Second)
		// crowd sends a login every millisecond. It returns the entries that they took, and the time until the last answer.
		crowd := func(n int) (entries int, took time.Duration) {
			before, began := len(cl.log.batches(t)), time.Now()
			var answers []<-chan *linkpb.Response
			for range n {
				time.Sleep(time.Millisecond)
				answers = append(answers, r.ask(requestOf("auth.guest", nil, &wirepb.GuestRequest{})))
			}
			for _, a := range answers {
				if code := (<-a).Code; code != wirepb.Code_OK {
					t.Fatal(code)
				}
			}
			return len(cl.log.batches(t)) - before, time.Since(began)
		}
		busy := func() {
			time.Sleep(2 * window)
			for table := range uint64(32) {
				pacer.Note(1, table, time.Now())
			}
			time.Sleep(window)
		}

		if entries, took := crowd(logins); entries != logins || took != logins*time.Millisecond {
			t.Errorf("idle node: %d entries in %v", entries, took)
		}
		busy()
		if _, took := crowd(3); took != 3*time.Millisecond {
			t.Errorf("busy node: three logins took %v", took)
		}
		busy()
		if entries, took := crowd(logins); entries > logins/10 || took > logins*time.Millisecond+interval {
			t.Errorf("busy node: %d entries in %v", entries, took)
		}
	})
}
