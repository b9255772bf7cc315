package placement

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"
)

func stopped(s *Sight) { dead(s); s.Stopped = true }
func waits(s *Sight)   { s.Report.Waits = true }

// scaled is a cluster whose nodes get SIGTERM.
type scaled struct {
	*watched
	waiting []string
}

func (w *scaled) sight(name string) Sight {
	s := Sight{Report: &Report{Replicas: map[uint32]Condition{}}}
	for _, g := range w.groups() {
		if slices.Contains(g.Voters, name) {
			s.Report.Replicas[g.ID] = InSync
		}
	}
	if fault := w.faults[name]; fault != nil {
		fault(&s)
	}
	return s
}

func (w *scaled) groups() []Group {
	all := []Group{{Wanted: w.Voters, Voters: w.Voters}}
	for _, s := range w.Shards {
		voters := slices.DeleteFunc(slices.Clone(s.Replicas), func(name string) bool { return slices.Contains(s.Filling, name) })
		all = append(all, Group{s.ID, s.Replicas, voters})
	}
	return all
}

func (w *scaled) signal(name string) {
	w.waiting, w.faults[name] = append(w.waiting, name), waits
}

// second lets each waiting node decide, and then the planner take a step.
func (w *scaled) second() {
	for _, name := range slices.Clone(w.waiting) {
		s := Stop{Name: name, Members: len(w.Members), Reports: map[string]*Report{}}
		s.Groups = slices.DeleteFunc(w.groups(), func(g Group) bool { return !slices.Contains(g.Wanted, name) })
		for _, m := range w.Members {
			if r := w.sight(m.Name).Report; r != nil {
				s.Reports[m.Name] = r
			}
		}
		if s.Needed() == "" {
			w.waiting, w.faults[name] = without(w.waiting, name), stopped
		}
	}
	w.pass(time.Second)
}

// Whichever nodes are stopped, and whenever, every group keeps its quorum. The nodes exit, and are forgotten.
func TestStopsKeepEveryQuorum(t *testing.T) {
	rapid.Check(t, func(r *rapid.T) {
		nodes := rapid.IntRange(4, 7).Draw(r, "nodes")
		w := &scaled{watched: watch(t, nodes)}
		order := rapid.Permutation(slices.Clone(w.Members)).Draw(r, "order")
		going := order[:rapid.IntRange(1, nodes-3).Draw(r, "going")]
		crash := rapid.Bool().Draw(r, "crash")
		second := func() {
			w.second()
			for _, g := range w.groups() {
				running := slices.DeleteFunc(slices.Clone(g.Wanted), func(name string) bool { return w.sight(name).Report == nil })
				if len(running) <= len(g.Wanted)/2 {
					r.Fatalf("of %+v, only %v run", g, running)
				}
			}
		}
		for i, m := range going {
			if crash && i == 0 {
				w.faults[m.Name] = dead
				continue
			}
			w.signal(m.Name)
			for range rapid.SampledFrom([]int{0, 0, 1, 4, 25}).Draw(r, "pause") {
				second()
			}
		}
		for waited := 0; len(w.waiting) > 0 || !crash && len(w.Members) > nodes-len(going); waited++ {
			if second(); waited > 150 {
				r.Fatalf("%v wait, and %v are forgotten: %q", w.waiting, w.dismissed, w.said)
			}
		}
	})
}

func TestStopNeeded(t *testing.T) {
	in := func(c Condition) *Report { return &Report{Replicas: map[uint32]Condition{1: c}} }
	with := func(r *Report, change func(*Report)) *Report { change(r); return r }
	going, waiting := with(in(InSync), func(r *Report) { r.Going = true }), with(in(InSync), func(r *Report) { r.Waits = true })
	halted, up := &Report{Halted: true}, in(InSync)
	for _, c := range []struct {
		what, wanted, voters string
		reports              []*Report // of a, b, c and d; a stops
		want                 string
	}{
		{"all in sync", "abc", "abc", []*Report{up, up, up, up}, ""},
		{"one is down", "abc", "abc", []*Report{up, nil, up, up}, "b, which is unreachable"},
		{"one is behind", "abc", "abc", []*Report{up, in(CatchingUp), up, up}, "catching up on b"},
		{"one is going", "abc", "abc", []*Report{up, going, up, up}, "b, which is stopping too"},
		{"one waits", "abc", "abc", []*Report{up, waiting, up, up}, ""},
		{"all stop", "abc", "abc", []*Report{up, nil, waiting, going}, ""},
		{"no quorum", "abc", "abc", []*Report{in(Detached), nil, nil, up}, ""},
		{"the last node", "abc", "abc", []*Report{in(Detached), nil, nil, nil}, ""},
		{"no link, but a leader", "abc", "abc", []*Report{up, nil, nil, nil}, "unreachable"},
		{"an election", "abc", "abc", []*Report{in(Detached), nil, in(Detached), up}, "no contact"},
		{"the others have halted", "abc", "abc", []*Report{in(Detached), halted, halted, up}, ""},
		{"it has halted", "abc", "abc", []*Report{halted, nil, up, up}, ""},
		{"it is being filled", "abc", "", []*Report{in(Detached), up, up, up}, ""},
		{"four voters, of which two go", "bcd", "abc", []*Report{up, up, up, going}, "d, which is stopping too"},
		{"its successor is down", "bcd", "abc", []*Report{up, up, up, nil}, ""},
		{"a short group", "ab", "ab", []*Report{up, up, up, up}, "only 2 replicas"},
		{"two nodes", "ab", "ab", []*Report{up, up}, ""},
	} {
		s := Stop{Name: "a", Members: len(c.reports), Reports: map[string]*Report{}}
		s.Groups = []Group{{1, strings.Split(c.wanted, ""), strings.Split(c.voters, "")}}
		for i, r := range c.reports {
			if r != nil {
				s.Reports[fmt.Sprintf("%c", 'a'+i)] = r
			}
		}
		if got := s.Needed(); !strings.Contains(got, c.want) || c.want == "" && got != "" {
			t.Errorf("%s: %q, want %q", c.what, got, c.want)
		}
	}
}

func TestSlowMembersAreNoShutdown(t *testing.T) {
	waiting := &Report{Replicas: map[uint32]Condition{1: InSync}, Waits: true}
	s := Stop{Name: "a", Members: 5, Reports: map[string]*Report{"a": waiting, "b": waiting}, Late: true}
	s.Groups = []Group{{1, []string{"a", "b", "c"}, []string{"a", "b", "c"}}}
	if s.Needed() == "" {
		t.Error("a stops because the nodes that stay have missed one survey")
	}
}

func TestIrreplaceable(t *testing.T) {
	waiting, up := &Report{Waits: true}, new(Report)
	s := Stop{Name: "a", Reports: map[string]*Report{"a": waiting, "b": waiting, "c": up}}
	if !s.Irreplaceable() {
		t.Error("one node is enough for a quorum")
	}
	s.Late = true
	if s.Irreplaceable() {
		t.Error("a member that answers late may stay")
	}
	s.Late, s.Reports["d"] = false, up
	if s.Irreplaceable() {
		t.Error("two nodes are not enough for a quorum")
	}
}

func TestStoppedNode(t *testing.T) {
	w := watch(t, 5)
	for range 10 { // restarts, each on an empty disk
		w.faults["node-2"] = stopped
		w.pass(15 * time.Second)
		run := uint64(w.now.Unix())
		w.faults["node-2"] = func(s *Sight) { s.Report.Run = run }
		w.pass(5 * time.Second)
	}
	if w.moves > 0 || len(w.health.Records()) > 0 {
		t.Errorf("restarts cause %d moves and the records %+v", w.moves, w.health.Records())
	}
	w.faults["node-2"], w.faults["node-3"] = stopped, dead
	if w.pass(2 * time.Minute); w.hosts("node-2") || w.dismissed != nil {
		t.Errorf("beside a crashed node, %v are forgotten: %q", w.dismissed, w.said)
	}
	w.faults["node-3"] = nil
	for _, name := range []string{"node-4", "node-5"} {
		w.pass(time.Minute)
		w.faults[name] = stopped
	}
	if w.pass(11 * time.Minute); !slices.Equal(w.dismissed, []string{"node-2", "node-4"}) { // three members remain
		t.Errorf("%v are forgotten", w.dismissed)
	}
}
