package raftgroup

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"
	"unicode"

	"github.com/hashicorp/raft"
	"pgregory.net/rapid"
)

const leader ServerID = "leader"

// toyGroup is a group as far as NextChange looks at it.
type toyGroup struct {
	leader  ServerID
	members []Member
	away    map[ServerID]bool // members that do not answer
	behind  map[ServerID]bool
}

func newToyGroup(members []Member) *toyGroup {
	return &toyGroup{leader: members[0].ID, members: members, away: map[ServerID]bool{}, behind: map[ServerID]bool{}}
}

func (g *toyGroup) status() Status {
	st := Status{State: State{Leading: true, Leader: g.leader}, LastIndex: 1000, Members: slices.Clone(g.members), Matched: map[ServerID]uint64{}}
	for _, m := range g.members {
		switch {
		case m.ID == g.leader || g.away[m.ID]:
		case g.behind[m.ID]:
			st.Matched[m.ID] = 10
		default:
			st.Matched[m.ID] = 990
		}
	}
	return st
}

func (g *toyGroup) voters() (voters, answering int) {
	for _, m := range g.members {
		if !m.Voter {
			continue
		}
		voters++
		if !g.away[m.ID] {
			answering++
		}
	}
	return voters, answering
}

// quorate reports whether a majority of the voters answers.
func (g *toyGroup) quorate() bool {
	voters, answering := g.voters()
	return answering > voters/2
}

func (g *toyGroup) apply(c Change) {
	i := slices.IndexFunc(g.members, func(m Member) bool { return m.ID == c.Server })
	switch c.Kind {
	case AddMember:
		g.members = append(g.members, Member{ID: c.Server})
		g.behind[c.Server] = true
	case PromoteMember:
		g.members[i].Voter = true
	case DemoteMember:
		g.members[i].Voter = false
	case DropMember:
		g.members = slices.Delete(g.members, i, i+1)
	case MoveLeader:
		g.leader = c.Server
	}
}

// TestSteps pins the sequence of changes from one set of members to another. Each letter is a member: the first is the initial
// leader, and lower case means a non-voter.
func TestSteps(t *testing.T) {
	for _, test := range []struct{ name, members, want, away, steps string }{
		{"nothing", "ABC", "CAB", "", "none"},
		{"a living voter is replaced", "ABC", "ABD", "", "add D, promote D, drop C, none"},
		{"a dead voter is replaced", "ABC", "ABD", "C", "add D, drop C, promote D, none"},
		{"the leader is replaced", "ABC", "BCD", "", "move the leadership to B, add D, promote D, drop A, none"},
		{"the first wanted one cannot lead", "ABC", "BCD", "B", "move the leadership to C, add D, promote D, drop A, none"},
		{"all are replaced", "ABC", "DEF", "", "add D, add E, add F, promote D, move the leadership to D, promote E, promote F, drop A, drop B, drop C, none"},
		{"the successor of a living one is dead", "ABC", "ABD", "D", "add D, wait: D has not caught up"},
		{"the successor of a dead one is dead", "ABC", "ABD", "CD", "add D, wait: D has not caught up"},
		{"one of two successors is dead", "ABC", "ADE", "E", "add D, add E, promote D, drop B, wait: E has not caught up"},
		{"a successor dies with its vote", "ABCD", "ABD", "D", "drop C, none"},
		{"a dead and a living one leave", "ABCDE", "ABE", "CE", "drop C, drop D, none"},
		{"grow", "A", "ABC", "", "add B, add C, promote B, promote C, none"},
		{"shrink", "ABC", "C", "", "move the leadership to C, drop A, drop B, none"},
		{"shrink without a majority to spare", "ABC", "AC", "C", "wait: this change would lose the quorum: drop B"},
		{"one of a bare majority leaves", "ABCDE", "ACDE", "DE", "wait: this change would lose the quorum: drop B"},
		{"no wanted voter can lead", "AB", "B", "B", "wait: no wanted voter can lead instead of the leader"},
		{"a majority only with the leader", "ABC", "BC", "C", "move the leadership to B, wait: this change would lose the quorum: drop A"},
		{"roles are swapped", "ABc", "AbC", "", "promote C, demote B, none"},
		{"the leader loses its vote", "ABc", "aBC", "", "move the leadership to B, promote C, demote A, none"},
		{"a learner of no move", "ABCd", "ABC", "d", "drop D, none"},
		{"listed twice", "ABC", "ABDbD", "", "add D, promote D, drop C, none"},
		{"none wanted", "ABC", "", "", "wait: a group needs a voter, and none is wanted"},
		{"no majority", "ABC", "ABCD", "BC", "wait: this change would lose the quorum: add D"},
		{"a majority only afterwards", "ABCD", "ABC", "CD", "wait: this change would lose the quorum: drop D"},
	} {
		list := func(s string) (ms []Member) {
			for _, r := range s {
				ms = append(ms, Member{ID: ServerID(unicode.ToUpper(r)), Voter: unicode.IsUpper(r)})
			}
			return ms
		}
		g := newToyGroup(list(test.members))
		for _, m := range list(test.away) {
			g.away[m.ID] = true
		}
		var steps []string
		for range 20 {
			c := NextChange(g.leader, g.status(), list(test.want))
			steps = append(steps, c.String())
			if c.Kind == NoChange || c.Kind == WaitToChange {
				break
			}
			g.apply(c)
			clear(g.behind)
		}
		if got := strings.Join(steps, ", "); got != test.steps {
			t.Errorf("%s: %s to %s without %q:\n  %s, want\n  %s", test.name, test.members, test.want, test.away, got, test.steps)
		}
	}
}

// TestPromoteOnlyMembersThatKnowIt: a replica that lacks the configuration in which it is a member votes for
// nobody, so it must not be counted on.
func TestPromoteOnlyMembersThatKnowIt(t *testing.T) {
	st := Status{LastIndex: 9, Config: 7, Members: []Member{{"a", true}, {"b", true}, {"c", false}}, Matched: map[ServerID]uint64{"b": 9, "c": 6}}
	want := []Member{{"a", true}, {"b", true}, {"c", true}}
	if c := NextChange("a", st, want); c.Kind != WaitToChange {
		t.Errorf("without the configuration: %v", c)
	}
	st.Matched["c"] = 7
	if c := NextChange("a", st, want); c.Kind != PromoteMember {
		t.Errorf("with the configuration: %v", c)
	}
}

// A new leader does not drop a silent voter until that voter has had time to answer.
func TestHesitate(t *testing.T) {
	timings := Timings{Heartbeat: time.Second, Election: time.Second, Lease: time.Second}
	g := &Group{host: &Host{cfg: Config{Timings: timings}}}
	drop := Change{Kind: DropMember, Server: "b"}
	for _, test := range []struct {
		config uint64
		silent time.Duration
		want   ChangeKind
	}{
		{0, time.Hour, WaitToChange},
		{1, 0, WaitToChange},
		{1, timings.answer() - 1, WaitToChange},
		{1, timings.answer(), DropMember},
	} {
		st := Status{Config: test.config, Members: []Member{{"a", true}, {"b", true}}, Silent: map[ServerID]time.Duration{"b": test.silent}}
		if c := g.hesitate(st, drop); c.Kind != test.want {
			t.Errorf("configuration %d, silent for %v: %v", test.config, test.silent, c)
		}
	}
}

// TestNextChange: whatever the state of a group and whichever members come and go, no step costs it the
// majority, and no server that is behind gets a vote or leads. Once all answer, the group becomes as
// wanted without having fewer voters than before on the way, and stays so.
func TestNextChange(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		ids := []ServerID{"a", "b", "c", "d", "e", "f", "g"}
		roles := func(label string) (ms []Member) {
			for _, id := range rapid.Permutation(ids).Draw(t, label) {
				switch rapid.IntRange(0, 2).Draw(t, label+" "+string(id)) {
				case 1:
					ms = append(ms, Member{id, false})
				case 2:
					ms = append(ms, Member{id, true})
				}
			}
			return ms
		}
		members := append([]Member{{"leader", true}}, roles("members")...)
		want := roles("want")
		if rapid.Bool().Draw(t, "the leader stays") {
			want = append(want, Member{"leader", rapid.Bool().Draw(t, "with a vote")})
		}
		voter := func(m Member) bool { return m.Voter }
		if !slices.ContainsFunc(want, voter) {
			want = append(want, Member{"new", true})
		}
		g := newToyGroup(members)
		for _, m := range members[1:] {
			g.behind[m.ID] = rapid.Bool().Draw(t, "behind")
			g.away[m.ID] = rapid.Bool().Draw(t, "away")
			if !g.quorate() {
				g.away[m.ID] = false
			}
		}

		step := func() Change {
			before, _ := g.voters()
			st := g.status()
			c := NextChange(g.leader, st, want)
			var role Member
			if i := slices.IndexFunc(want, func(m Member) bool { return m.ID == c.Server }); i >= 0 {
				role = want[i]
			}
			fit := role.Voter && !g.away[c.Server] && !g.behind[c.Server]
			switch {
			case c.Kind == AddMember && role.ID == "",
				c.Kind == PromoteMember && !fit,
				c.Kind == DropMember && (role.ID != "" || c.Server == g.leader),
				c.Kind == DemoteMember && (role.ID == "" || role.Voter || c.Server == g.leader),
				c.Kind == MoveLeader && (!fit || !st.votes(c.Server) || slices.Contains(want, Member{g.leader, true})),
				(c.Kind == WaitToChange) != (c.Why != ""):
				t.Fatalf("%v from %+v to %+v", c, g.members, want)
			}
			g.apply(c)
			if voters, _ := g.voters(); voters < before-1 || voters > before+1 {
				t.Fatalf("%v changes %d voters to %d at once", c, before, voters)
			}
			if !g.quorate() {
				t.Fatalf("%v leaves no majority of %+v without %v", c, g.members, g.away)
			}
			return c
		}
		for range rapid.IntRange(0, 20).Draw(t, "steps in the dark") {
			step()
			id := rapid.SampledFrom(ids).Draw(t, "who")
			was := g.away[id]
			g.away[id] = id != g.leader && rapid.Bool().Draw(t, "goes away")
			if !g.quorate() {
				g.away[id] = was
			}
			g.behind[id] = g.behind[id] && rapid.Bool().Draw(t, "stays behind")
		}

		clear(g.away)
		wanted := len(slices.DeleteFunc(slices.Clone(want), func(m Member) bool { return !m.Voter }))
		least, _ := g.voters()
		least = min(least, wanted)
		for range 4 * len(ids) {
			clear(g.behind)
			if step().Kind == NoChange {
				break
			}
			if voters, _ := g.voters(); voters < least {
				t.Fatalf("%d voters, at least %d were possible", voters, least)
			}
		}
		if c := step(); c.Kind != NoChange {
			t.Fatalf("%v is left to do from %+v to %+v", c, g.members, want)
		}
		for _, m := range want {
			if !slices.Contains(g.members, m) {
				t.Fatalf("%+v is missing in %+v", m, g.members)
			}
		}
		if len(g.members) != len(want) || !slices.Contains(want, Member{g.leader, true}) {
			t.Fatalf("%+v under %s, wanted %+v", g.members, g.leader, want)
		}
	})
}

// TestIdleMemberAnswers: raft rarely sends requests to a member of an idle group; one that answers them
// all does not count as silent.
func TestIdleMemberAnswers(t *testing.T) {
	for _, timings := range []Timings{DefaultTimings(), SlowTimings(), {Lease: 250 * time.Millisecond, Commit: 250 * time.Millisecond}} {
		g := &Group{host: &Host{self: leader, cfg: Config{Timings: timings}}}
		members := []Member{{leader, true}, {"a", true}, {"b", true}, {"c", true}}
		if matched, silent := g.answers(3, members); len(matched)+len(silent) > 0 {
			t.Errorf("before any answer: %v, %v", matched, silent)
		}
		accept := func(id ServerID, sent time.Time) {
			g.noteAnswer(id, &raft.AppendEntriesRequest{Term: 3, PrevLogEntry: 7}, raft.AppendEntriesResponse{Success: true}, sent)
		}
		now := time.Now()
		accept("a", now.Add(-2*timings.Commit)) // raft's longest interval between append requests in an idle group
		accept("b", now.Add(-time.Hour))
		matched, silent := g.answers(3, members)
		if len(matched) != 1 || matched["a"] != 7 {
			t.Errorf("%+v: %v answer", timings, matched)
		}
		if len(silent) != 3 || silent["b"] < time.Hour || silent["c"] > time.Minute {
			t.Errorf("silent for %v", silent)
		}
		if matched, silent := g.answers(4, members); len(matched)+len(silent) > 0 {
			t.Errorf("in a newer term: %v, %v", matched, silent)
		}
	}
}

// TestWhyIsSaidOnce: the text of a reason stays the same while the reason lasts, because callers poll and
// log every new text.
func TestWhyIsSaidOnce(t *testing.T) {
	st := Status{Members: []Member{{leader, true}, {"a", false}}, Matched: map[ServerID]uint64{"a": 1}, LastIndex: 1000}
	want := []Member{{leader, true}, {"a", true}}
	before := NextChange(leader, st, want)
	st.LastIndex, st.Matched["a"] = 2000, 100
	if after := NextChange(leader, st, want); before != after || before.Kind != WaitToChange {
		t.Errorf("first %v, then %v", before, after)
	}
}

// Concurrent calls of Align make a change only once. A duplicate promotion that ran later could make a server a voter again
// that was removed meanwhile, when no caller checks the group any more.
func TestOneStepAtATime(t *testing.T) { synctest.Test(t, testOneStepAtATime) }

func testOneStepAtATime(t *testing.T) {
	c := newSimulated(t, 3, false, nil)
	c.startAll(1)
	ctx, cancel := context.WithTimeout(t.Context(), testTimeout)
	defer cancel()
	c.propose(1, "the leader has applied its log")
	g := c.leader(1).group(1)
	want := append(g.members(), Member{ID: "new", Voter: true})
	var together sync.WaitGroup
	for range 16 {
		together.Go(func() {
			if change, err := g.Align(ctx, want); err != nil && !errors.Is(err, ErrBusy) {
				t.Errorf("%v: %v", change, err)
			}
		})
	}
	together.Wait()
	changes := 0
	for index := uint64(2); index <= g.Status().LastIndex; index++ { // 1 is the bootstrap
		var entry raft.Log
		if err := g.log.GetLog(index, &entry); err != nil {
			t.Fatal(err)
		}
		if entry.Type == raft.LogConfiguration {
			changes++
		}
	}
	if changes != 1 {
		t.Errorf("%d changes for one new member", changes)
	}
	if change, err := g.Align(ctx, want); err != nil || change.Kind != WaitToChange {
		t.Errorf("then %v, %v", change, err)
	}
}

// TestLateStep: a step that was decided for an earlier configuration does nothing, also if the group has been
// restarted since and the configuration is only in its snapshots.
func TestLateStep(t *testing.T) { synctest.Test(t, testLateStep) }

func testLateStep(t *testing.T) {
	c := newSimulated(t, 3, false, func(cfg *Config) { cfg.TrailingEntries = 1 })
	c.startAll(1)
	c.propose(1, "first")
	g := c.leader(1).group(1)
	born := g.Status().Config
	if err := g.applyChange(Change{Kind: AddMember, Server: "new"}, born); err != nil {
		t.Fatal(err)
	}
	c.fill(1, "more", 10)
	config := g.Status().Config
	for _, nd := range c.nodes {
		nd.machines[1].await(t, 11)
	}
	for _, nd := range c.nodes {
		if err := nd.group(1).Snapshot(t.Context()); err != nil {
			t.Fatal(err)
		}
		nd.close()
	}
	for _, nd := range c.nodes {
		nd.open()
		nd.start(1, nil)
	}
	c.propose(1, "after the restart")
	st := c.leader(1).group(1).Status()
	if config <= born || st.Config != config {
		t.Errorf("configuration %d, then %d, after the restart %d", born, config, st.Config)
	}
	for _, kind := range []ChangeKind{AddMember, PromoteMember, DemoteMember, DropMember} {
		if err := c.leader(1).group(1).applyChange(Change{Kind: kind, Server: c.nodes[0].id}, born); !errors.Is(err, ErrBusy) {
			t.Errorf("late %v: %v", Change{Kind: kind}, err)
		}
	}
	if after := c.leader(1).group(1).Status(); !slices.Equal(after.Members, st.Members) {
		t.Errorf("%+v, before the late steps %+v", after.Members, st.Members)
	}
}

// TestAlign: a lost disk is replaced by a new one step by step, the new one's vote counts, and a server
// that comes back with the old disk can neither lead nor disturb the group.
func TestAlign(t *testing.T) { synctest.Test(t, testAlign) }

func testAlign(t *testing.T) {
	c := newSimulated(t, 3, false, nil)
	c.startAll(1)
	c.fill(1, "before", 100)
	ctx, cancel := context.WithTimeout(t.Context(), testTimeout)
	defer cancel()
	leader := c.leader(1)
	i := slices.IndexFunc(c.nodes, func(nd *node) bool { return nd != leader })
	old := c.nodes[i]
	old.close()
	tick := time.NewTicker(10 * time.Millisecond)
	defer tick.Stop()
	for answers := true; answers; { // wait until the leader no longer counts the closed node as responding
		_, answers = c.leader(1).group(1).Status().Matched[old.id]
		<-tick.C
	}
	fresh := c.add()
	fresh.start(1, nil)

	var want []Member
	for _, nd := range c.nodes {
		if nd != old {
			want = append(want, Member{ID: nd.id, Voter: true})
		}
	}
	var steps []ChangeKind
	for {
		if i := slices.IndexFunc(c.nodes, func(nd *node) bool { return nd.host != nil && nd.group(1).State().Leading }); i >= 0 {
			leader = c.nodes[i]
		}
		change, err := leader.group(1).Align(ctx, want)
		if err != nil && !errors.Is(err, ErrNotLeader) && !errors.Is(err, ErrUnknown) {
			t.Fatal(err)
		}
		if change.Changes() && !slices.Contains(steps, change.Kind) || err == nil && change.Kind == NoChange {
			steps = append(steps, change.Kind)
			if change.Kind == NoChange {
				break
			}
		}
		select {
		case <-tick.C:
		case <-ctx.Done():
			t.Fatalf("after %v: %+v", steps, change)
		}
	}
	if wanted := []ChangeKind{AddMember, DropMember, PromoteMember, NoChange}; !slices.Equal(steps, wanted) {
		t.Errorf("steps %v, want %v", steps, wanted)
	}

	// The old server no longer belongs to the cluster, so do not wait until it knows the leader.
	c.nodes = slices.Delete(c.nodes, i, i+1)
	old.open()
	defer old.close()
	old.start(1, append(c.members(), Member{ID: old.id, Voter: true}))
	before := leader.group(1).State().Term
	c.propose(1, "without the old one")
	if old.machines[1].has("without the old one") || old.group(1).State().Leading || old.group(1).State().Term > before {
		t.Errorf("the old disk takes part: %+v", old.group(1).Status())
	}
	other := c.nodes[slices.IndexFunc(c.nodes, func(nd *node) bool { return nd != leader && nd != fresh })]
	other.close()
	c.propose(1, "two of three")
	fresh.machines[1].awaitEntry(t, "two of three")
}
