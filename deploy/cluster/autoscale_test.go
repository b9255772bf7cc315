package cluster

import (
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"teahouse/node/host"
	"teahouse/pkg/admin/operator"
)

func TestRangeFlag(t *testing.T) {
	for text, want := range map[string]string{
		"3:8": "3:8", " 4 ： 4 ": "4:4", "3:32": "3:32", "": "MIN:MAX", "8": "MIN:MAX", "3-8": "MIN:MAX", "3:": "MIN:MAX", "3:5:8": "MIN:MAX",
		"2:8": "at least 3", "-1:8": "at least 3", "8:3": "at least MIN", "3:33": "at most 32",
	} {
		var r Range
		err := r.Set(text)
		if err == nil && r.String() != want || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v, %v; want %s", text, r, err, want)
		}
	}
	if _, err := (Config{Executable: "x", Nodes: 9, Autoscale: Range{3, 8}}).withDefaults(); err == nil {
		t.Error("--nodes may be outside the range")
	}
}

func TestAutoscaler(t *testing.T) {
	t.Parallel()
	f := newFake(t, Config{Autoscale: Range{3, 5}})
	go f.control.serve()
	f.startAll()
	a, now := newAutoscaler(f.Supervisor), time.Now()
	step := func(wanted, missing int, members ...string) {
		t.Helper()
		nodes := operator.Nodes{Wanted: &operator.Wanted{Count: wanted}}
		for _, name := range members {
			nodes.Nodes = append(nodes.Nodes, operator.Node{Name: name})
		}
		if got := a.adjust(nodes, now); got != missing {
			t.Fatalf("%d nodes are missing, want %d", got, missing)
		}
	}
	step(9, 2)
	if _, err := f.Add(t.Context(), 2, ""); err != nil {
		t.Fatal(err)
	}
	step(9, 0)

	// A restart changes nothing, and a node that stays down is replaced.
	if err := f.Kill("node-2", syscall.SIGKILL); err != nil {
		t.Fatal(err)
	}
	f.is("node-2", down)
	step(5, 0, "node-2")
	step(3, 0, "node-2")
	f.is("node-5", serving)
	now = now.Add(restartWithin)
	step(5, 1, "node-2")
	if err := f.Start(t.Context(), "node-2"); err != nil {
		t.Fatal(err)
	}

	// The newest node gets SIGTERM, and keeps its data while it is a member.
	step(4, 0, "node-5")
	f.until("node-5", func(c *child) bool { return c.condition() == down && c.run.endSignal == syscall.SIGTERM })
	step(4, 0, "node-5")
	step(5, 1, "node-5")
	f.is("node-4", serving)
	f.is("node-5", down)
	step(4, 0)
	f.forgotten("node-5")

	c, err := Open(f.cfg.State)
	if err != nil {
		t.Fatal(err)
	}
	_, added := c.Add(t.Context(), 1, "")
	_, _, scaled := c.Scale(t.Context(), 3, "", nil)
	for _, err := range []error{added, scaled} {
		if err == nil || !strings.Contains(err.Error(), "--autoscale 3:5") {
			t.Errorf("a change by hand: %v", err)
		}
	}
}

func TestSparedNeedsEveryNodesWord(t *testing.T) {
	says := func(spared bool) host.Status {
		return host.Status{Members: []host.MemberStatus{{Node: "node-1"}, {Node: "node-4", Spared: spared}}}
	}
	forgotten := host.Status{Members: []host.MemberStatus{{Node: "node-1"}}}
	for name, c := range map[string]struct {
		other host.Status
		want  bool
	}{"agrees": {says(true), true}, "has forgotten it": {forgotten, true}, "expects it": {says(false), false}, "knows no members": {}} {
		if got := spared("node-4", map[string]host.Status{"node-1": says(true), "node-2": c.other}); got != c.want {
			t.Errorf("the other node %s: %v", name, got)
		}
	}
}

func TestAutoscalerExplains(t *testing.T) {
	t.Parallel()
	f := newFake(t, Config{Autoscale: Range{3, 3}})
	f.startAll()
	var out strings.Builder
	a := newAutoscaler(&Supervisor{cfg: Config{Autoscale: Range{3, 3}, Output: &out}, children: f.ofRole(roleNode)})
	for _, count := range []int{3, 5, 5, 3, 5} {
		a.adjust(operator.Nodes{Wanted: &operator.Wanted{Count: count, Reason: "demand", Why: "a crowd"}}, time.Now())
	}
	const denied = "staying at 3 nodes: the cluster wants 5, but --autoscale is 3:3; a crowd\n"
	if strings.Count(out.String(), denied) != 2 || strings.Count(out.String(), "\n") != 2 {
		t.Errorf("it says %q", &out)
	}
	for reason, want := range map[string]string{"recent": "the cluster wants 5; the players need 1.1 nodes", "measuring": "the cluster wants 5"} {
		if got := (Range{3, 6}).explain(&operator.Wanted{Count: 5, Reason: reason, Why: "it falls once", Seated: 1.1}); got != want {
			t.Errorf("%s: %q", reason, got)
		}
	}
}

// autoscaled returns a fake cluster with an autoscaler's settings, and a client for it.
func autoscaled(t *testing.T, limits Range) (fake, *Client) {
	f := newFake(t, Config{Autoscale: limits})
	go f.control.serve()
	f.startAll()
	c, err := Open(f.cfg.State)
	if err != nil {
		t.Fatal(err)
	}
	return f, c
}

func TestAutoscalerKeepsAZonesLastNode(t *testing.T) {
	t.Parallel()
	f, _ := autoscaled(t, Range{3, 5})
	if _, err := f.Add(t.Context(), 1, "c"); err != nil {
		t.Fatal(err)
	}
	now := operator.Nodes{Wanted: &operator.Wanted{Count: 3}, Nodes: []operator.Node{{Name: "node-4", ZoneRisk: "it is the last of zone c"}}}
	newAutoscaler(f.Supervisor).adjust(now, time.Now())
	f.is("node-3", down)
	f.is("node-4", serving)
}

func TestRolloutPausesTheAutoscaler(t *testing.T) {
	t.Parallel()
	f, c := autoscaled(t, Range{3, 5})
	if err := f.Kill("gateway-1", syscall.SIGKILL); err != nil {
		t.Fatal(err)
	}
	patient, giveUp := context.WithTimeout(t.Context(), 20*time.Second)
	defer giveUp()
	rollout, end := context.WithCancel(patient)
	defer end()
	var said []string
	state, err := c.fixSize(rollout, func(what string) { said = append(said, what) })
	if err != nil || len(state.Processes) != len(f.State().Processes) || len(said) != 1 {
		t.Fatalf("%v, with %+v, after %q", err, state.Processes, said)
	}

	// Neither a step nor a second rollout begins.
	brief, cancel := context.WithTimeout(t.Context(), 200*time.Millisecond)
	defer cancel()
	stepped := errors.New("the autoscaler has taken a step")
	step := func() error { return stepped }
	if err := f.lockSize(brief, step); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("during a rollout: %v", err)
	}
	if _, err := c.fixSize(brief, func(string) {}); err == nil {
		t.Error("a second rollout has begun")
	}

	end()
	for range 2 {
		if err := f.lockSize(patient, step); err != stepped {
			t.Errorf("after the rollout: %v", err)
		}
	}
}

func TestRolloutWaitsForAStoppingNode(t *testing.T) {
	t.Parallel()
	f, c := autoscaled(t, Range{3, 5})
	exit := f.pipe("node-4.hold")
	if _, err := f.Add(t.Context(), 1, ""); err != nil {
		t.Fatal(err)
	}
	if err := f.Kill("node-4", syscall.SIGTERM); err != nil {
		t.Fatal(err)
	}
	state, err := c.fixSize(t.Context(), func(what string) {
		if what == "node-4 is shutting down" {
			exit()
		}
	})
	isDown := func(p Process) bool { return p.Name == "node-4" && p.PID == 0 }
	if err != nil || !slices.ContainsFunc(state.Processes, isDown) {
		t.Errorf("%v: %+v", err, state.Processes)
	}
}

func TestRolloutWithoutAnAutoscalerPausesNothing(t *testing.T) {
	t.Parallel()
	f, c := autoscaled(t, Range{})
	state, err := c.fixSize(t.Context(), func(what string) { t.Error(what) })
	if err != nil || len(state.Processes) != len(f.State().Processes) {
		t.Errorf("%v: %+v", err, state.Processes)
	}
}

func TestRolloutNeedsThePauseUnlessTheSupervisorLacksIt(t *testing.T) {
	for status, proceeds := range map[int]bool{http.StatusNotFound: true, http.StatusUnauthorized: false} {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(status) }))
		c := Client{address: server.Listener.Addr().String(), http: server.Client()}
		if err := c.pauseAutoscaler(t.Context()); (err == nil) != proceeds {
			t.Errorf("status %d: %v", status, err)
		}
		server.Close()
		if err := c.pauseAutoscaler(t.Context()); err == nil {
			t.Error("a supervisor that has ended counts as paused")
		}
	}
}

func TestRolloutOmitsFormerMembers(t *testing.T) {
	state := State{Processes: []Process{
		{Name: "running", Role: roleNode, PID: 1}, {Name: "crashed", Role: roleNode}, {Name: "stopped", Role: roleNode},
		{Name: "evicted", Role: roleNode}, {Name: "joining", Role: roleNode, PID: 2}, {Name: "gateway", Role: roleGateway},
	}}
	members := []host.MemberStatus{{Node: "running"}, {Node: "crashed"}, {Node: "stopped", Spared: true}}
	var names []string
	statuses := map[string]host.Status{"running": {Members: members}}
	for _, p := range state.withoutDown(func(name string) bool { return spared(name, statuses) }).Processes {
		names = append(names, p.Name)
	}
	if got := strings.Join(names, " "); got != "running crashed joining gateway" {
		t.Errorf("a rollout restarts %s", got)
	}
}

func TestOnlyABrokenNodeOfTheRolloutStopsIt(t *testing.T) {
	t.Parallel()
	f, c := autoscaled(t, Range{3, 5})
	if err := f.Kill("node-3", syscall.SIGKILL); err != nil {
		t.Fatal(err)
	}
	f.is("node-3", down)
	for name, blames := range map[string]bool{"node-3": true, "node-1": false} {
		ctx, cancel := context.WithCancel(t.Context())
		err := c.awaitRecovery(ctx, []string{name}, func(string) { cancel() }) // fake nodes never become healthy
		cancel()
		if err == nil || strings.Contains(err.Error(), needsOtherBuild) != blames {
			t.Errorf("a rollout of %s: %v", name, err)
		}
	}
}

func TestDashboardKnowsOfTheAutoscaler(t *testing.T) {
	for limits, want := range map[Range]bool{{}: false, {3, 5}: true} {
		if got := newFake(t, Config{Autoscale: limits}).ofRole(roleGateway)[0].spec.Autoscales; got != want {
			t.Errorf("--autoscale %q: %v", limits, got)
		}
	}
}
