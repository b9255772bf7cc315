package systest

import (
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"teahouse/bench/chaos/failover"
	"teahouse/deploy/cluster"
)

// TestNodeLeaves shuts the nodes down gracefully in turn during play. Each transfers all its leaderships to the remaining nodes, so no
// failover has to wait for a heartbeat timeout or a broken link.
func TestNodeLeaves(t *testing.T) {
	slow(t)
	t.Parallel()
	l := lossy{T: t, data: t.TempDir()}
	state := filepath.Join(t.TempDir(), "state.json")
	l.Client = start(t, cluster.Config{Nodes: 3, Data: l.data, State: state})
	l.whole()
	crowd := startCrowd(t, state)
	leave := func(name string) (said string) {
		t.Helper()
		before := len(l.log(name))
		if err := l.Kill(t.Context(), name, syscall.SIGTERM); err != nil {
			t.Fatal(err)
		}
		eventually(t, "the end of "+name, func() bool { return l.pid(name) == 0 })
		return l.log(name)[before:]
	}
	for _, name := range []string{"node-1", "node-2", "node-3"} {
		led := 0
		// The node keeps the groups for which it is the preferred leader; other leaderships may be about to move away.
		eventually(t, "all that "+name+" leads by preference", func() bool {
			led = 0
			for _, g := range l.status(name).Replicas {
				if g.Preferred && !g.Serving {
					return false
				}
				if g.Preferred {
					led++
				}
			}
			return led > 0
		})
		said := leave(name)
		if strings.Count(said, `msg=leaving`) != 1 || strings.Contains(said, "no node accepted this leadership") {
			t.Errorf("%s led %d groups, and says: %s", name, led, said)
		}
		// The log records each leadership transfer. There may be fewer than counted above, if a leadership moved meanwhile.
		if !strings.Contains(said, "leadership given") {
			t.Errorf("%s gave nothing away: %s", name, said)
		}
		crowd.plays(t)
		l.start(name)
		l.whole()
	}
	// Players at the affected tables received a Moving notice.
	if sum := crowd.audited(t); sum.Disconnects != 0 || sum.Notices.Moving == 0 {
		t.Errorf("%d disconnects, told %+v", sum.Disconnects, sum.Notices)
	}
}

// TestNodesLeaveTogether: a stopping node neither transfers leadership to another stopping node nor waits for one. The last nodes find no
// successor, and still exit.
func TestNodesLeaveTogether(t *testing.T) {
	slow(t)
	t.Parallel()
	l := lossy{T: t, data: t.TempDir()}
	state := filepath.Join(t.TempDir(), "state.json")
	l.Client = start(t, cluster.Config{Nodes: 3, Data: l.data, State: state})
	l.whole()
	crowd := startCrowd(t, state)
	for range 3 {
		for _, name := range []string{"node-1", "node-2", "node-3"} {
			if err := l.Kill(t.Context(), name, syscall.SIGTERM); err != nil {
				t.Fatal(err)
			}
		}
		for _, name := range []string{"node-1", "node-2", "node-3"} {
			eventually(t, "the end of "+name, func() bool { return l.pid(name) == 0 })
		}
		if err := l.Start(t.Context(), cluster.Everything); err != nil {
			t.Fatal(err)
		}
		l.whole()
		crowd.plays(t)
	}
	crowd.audited(t)
}

// TestControl: the fault "none", the baseline of failover measurements, leaves every process running and is measured like the others.
func TestControl(t *testing.T) {
	slow(t)
	t.Parallel()
	state := filepath.Join(t.TempDir(), "state.json")
	l := lossy{T: t, Client: start(t, cluster.Config{Nodes: 3, State: state})}
	pids := func() [3]int { return [3]int{l.pid("node-1"), l.pid("node-2"), l.pid("node-3")} }
	before := pids()
	var same []bool // per try: whether the processes are unchanged
	f, err := failover.New(failover.Config{
		State: state, Role: failover.Leader, Turns: []failover.Fault{{None: true}, {Term: true}},
		Tries: 1, Players: 40, Pace: 50 * time.Millisecond, Logger: warnings(t),
		Report: func(failover.Try, bool) { same = append(same, pids() == before) },
	})
	if err != nil {
		t.Fatal(err)
	}
	r, err := f.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if !r.Held() || !same[0] || same[len(same)-1] {
		t.Errorf("the same processes run after each try: %v; %+v", same, r)
	}
	if none, term := r.Turns[0], r.Turns[1]; none.FaultOut.Median == 0 || term.Added == nil {
		t.Errorf("%v\n%v", none, term)
	}
}
