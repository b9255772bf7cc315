package state

import (
	"bytes"
	"fmt"
	"slices"
	"testing"

	"google.golang.org/protobuf/proto"
	"pgregory.net/rapid"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/placement"
	"teahouse/node/coordinator/state/internal/topology"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

func joining(name string) *coordpb.Command {
	return &coordpb.Command{Body: &coordpb.Command_Replace{Replace: &coordpb.Replace{
		Name: name, Server: name + ".disk", Fresh: true, Zone: "z", Versions: &linkpb.Versions{
			MinLevel: 1, MaxLevel: newest, Games: []*linkpb.GameVersion{{Name: "mahjong", Newest: 9}, {Name: "gomoku", Newest: 9}},
		},
	}}}
}

func tend(t *coordpb.Tend) *coordpb.Command {
	return &coordpb.Command{Body: &coordpb.Command_Tend{Tend: t}}
}

func draining(name string, shrink bool) *coordpb.Command {
	return tend(&coordpb.Tend{Node: name, Drain: proto.Bool(true), Shrink: shrink})
}

// arrive returns the commands that confirm the pending membership change of every group.
func (s *State) arrive() (commands []*coordpb.Command) {
	add := func(id game.GroupID, number uint64) {
		if number != 0 {
			commands = append(commands, &coordpb.Command{Body: &coordpb.Command_Arranged{Arranged: &coordpb.Arranged{Group: uint32(id), Members: number}}})
		}
	}
	add(0, s.View().Arranging)
	for _, sh := range s.View().Shards {
		add(game.GroupID(sh.Id), sh.Arranging)
	}
	return commands
}

// nextStep returns the planner's next step for a cluster in which all nodes respond.
func (s *State) nextStep() placement.Step {
	p := s.Planned()
	for i := range p.Members {
		p.Members[i].Fit = true
	}
	return placement.Next(p)
}

func TestWhoMayJoin(t *testing.T) {
	w := newWorld(t, nil)
	number := w.topology.Members().GetNumber()
	edited := func(edit func(*coordpb.Replace)) *coordpb.Command {
		c := joining("node-4")
		edit(c.GetReplace())
		return c
	}
	for name, test := range map[string]struct {
		command *coordpb.Command
		want    game.Code
	}{
		"a used disk":         {edited(func(r *coordpb.Replace) { r.Fresh = false }), wirepb.Code_SUPERSEDED},
		"another's disk":      {edited(func(r *coordpb.Replace) { r.Server = "node-1.disk" }), wirepb.Code_BAD_REQUEST},
		"an older binary":     {edited(func(r *coordpb.Replace) { r.Versions.MaxLevel = newest - 1 }), wirepb.Code_BAD_REQUEST},
		"a game less":         {edited(func(r *coordpb.Replace) { r.Versions.Games = r.Versions.Games[1:] }), wirepb.Code_BAD_REQUEST},
		"an unknown binary":   {edited(func(r *coordpb.Replace) { r.Versions = nil }), wirepb.Code_BAD_REQUEST},
		"a node without disk": {edited(func(r *coordpb.Replace) { r.Server = "" }), wirepb.Code_BAD_REQUEST},
	} {
		if got := w.one(test.command).Code; got != test.want || w.topology.Members().GetNumber() != number {
			t.Errorf("%s: %v, want %v", name, got, test.want)
		}
	}
	for range 2 { // a repetition changes nothing
		if got := w.one(joining("node-0")).Code; got != wirepb.Code_OK || w.topology.Members().GetNumber() != number+1 {
			t.Fatalf("node-0: %v, list %d", got, w.topology.Members().GetNumber())
		}
	}
	if v := w.View(); v.Members.Members[0].Name != "node-0" || !slices.Equal(v.Voters, []string{"node-1", "node-2", "node-3"}) {
		t.Errorf("members %v, voters %v: who is first by name must not begin to vote", v.Members.Members, v.Voters)
	}
	old := newWorldAt(t, LevelNodes-1, nil)
	if got := old.one(joining("node-4")).Code; got != wirepb.Code_NOT_FOUND {
		t.Errorf("below level %d: %v", LevelNodes, got)
	}
}

// A node joins, gets shards, and goes again; play goes on meanwhile.
func TestNodesComeAndGo(t *testing.T) {
	w := newWorld(t, nil)
	rest := func() {
		t.Helper()
		for range 200 {
			step := w.nextStep()
			if step.Empty() {
				if arriving := w.arrive(); len(arriving) > 0 {
					w.do(0, arriving...)
					continue
				}
				if step.Why != "" {
					t.Fatal(step.Why)
				}
				return
			}
			if got := w.one(Arrangement(step, w.topology.Members().GetNumber())).Code; got != wirepb.Code_OK {
				t.Fatalf("%+v: %v", step, got)
			}
		}
		t.Fatal("no rest")
	}
	rest()
	if len(w.View().Shards) != 6 || w.topology.Members().GetNumber() != 1 {
		t.Fatalf("the planner changes a cluster that has just begun: %+v", w.View())
	}
	w.one(joining("node-4"))
	rest()
	v := w.View()
	if len(v.Shards) != 8 || v.Members.Shards != 8 || v.Shards[7].Replicas[0] != "node-4" || !slices.Contains(v.Shards[7].First, "node-4.disk") {
		t.Fatalf("shards %+v", v.Shards)
	}
	for i := range 40 { // tables land on the new shards too
		w.queued(4, "bench")
		for _, id := range w.do(0, matchWith(byte(i))).Outbox {
			for _, item := range w.pending(id) {
				w.one(created(item.ID(), false))
			}
		}
	}
	if w.tables.OnShard(7) == 0 || w.tables.OnShard(8) == 0 {
		t.Errorf("new shards have %d and %d tables", w.tables.OnShard(7), w.tables.OnShard(8))
	}

	if got := w.one(draining("node-9", false)).Code; got != wirepb.Code_NOT_FOUND {
		t.Errorf("an unknown node: %v", got)
	}
	if got := w.one(draining("node-2", false)).Code; got != wirepb.Code_OK {
		t.Fatalf("drain: %v", got)
	}
	if got := w.one(draining("node-3", false)).Code; got != wirepb.Code_UNAVAILABLE {
		t.Errorf("a second one, with three left: %v", got)
	}
	tables := w.tables.Len()
	for range 100 { // two shards wait for their tables to end
		step := w.nextStep()
		if step.Empty() {
			if arriving := w.arrive(); len(arriving) > 0 {
				w.do(0, arriving...)
				continue
			}
			break
		}
		w.one(Arrangement(step, w.topology.Members().GetNumber()))
	}
	if v := w.View(); len(v.Members.Members) != 3 || !slices.Contains(v.Members.Retired, "node-2.disk") || slices.Contains(v.Voters, "node-2") {
		t.Errorf("node-2 is still there: %+v", v)
	}
	if w.tables.Len() != tables {
		t.Error("tables have ended")
	}
	if got := w.one(replace("node-2", "node-2.disk")).Code; got != wirepb.Code_SUPERSEDED {
		t.Errorf("node-2 comes back: %v", got)
	}
	for id, table := range w.allTables {
		w.one(ended(id, table.Players()...))
	}
	rest()
	if v := w.View(); len(v.Shards) != 6 || len(v.Members.Closed) != 2 || v.Members.Shards != 8 {
		t.Errorf("%d shards, closed %v", len(v.Shards), v.Members.Closed)
	}

	// Shard ids are not reused, even if the newest shards have closed.
	w.one(draining("node-4", true))
	rest()
	for _, name := range []string{"node-5", "node-6"} {
		w.one(joining(name))
		rest()
	}
	if v := w.View(); len(v.Shards) != 8 || v.Members.Shards != 12 {
		t.Errorf("%d shards of %d", len(v.Shards), v.Members.Shards)
	}
}

// Under random events, a planner step for the current member list is accepted and one for an older list is refused. A shard always
// has replicas, and snapshots preserve the state.
func TestArrangementsFit(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := New()
		do := func(c *coordpb.Command) game.Code {
			return s.Apply(&coordpb.Batch{Commands: []*coordpb.Command{c}}).Results[0].Code
		}
		do(birthOf("node-1", "node-2", "node-3"))
		do(tookOver(nil))
		var late *coordpb.Command
		first := make(map[game.GroupID][]string) // each shard's bootstrap servers must never change, or they would start a second Raft group
		for n := range rapid.IntRange(5, 60).Draw(t, "events") {
			name := fmt.Sprintf("node-%d", rapid.IntRange(0, 9).Draw(t, "node"))
			switch rapid.SampledFrom([]string{"join", "drain", "undrain", "replace", "plan", "plan", "plan", "late", "arrive", "retire", "wish"}).Draw(t, "event") {
			case "join":
				do(joining(name))
			case "drain":
				do(draining(name, rapid.Bool().Draw(t, "shrink")))
			case "undrain":
				do(tend(&coordpb.Tend{Node: name, Drain: proto.Bool(false)}))
			case "replace":
				do(replace(name, fmt.Sprintf("%s.disk%d", name, n)))
			case "retire":
				do(tend(&coordpb.Tend{Retire: rapid.Uint32Range(1, uint32(len(s.topology.Shards()))).Draw(t, "shard")}))
			case "wish":
				do(tend(&coordpb.Tend{
					Node: name, Zone: new(rapid.SampledFrom([]string{"", "a", "b"}).Draw(t, "zone")),
					Votes: new(rapid.SampledFrom([]uint32{0, 3, 5}).Draw(t, "votes")), Manual: new(rapid.Bool().Draw(t, "manual")),
				}))
			case "plan":
				if step := s.nextStep(); !step.Empty() {
					late = Arrangement(step, s.topology.Members().GetNumber())
					if got := do(late); got != wirepb.Code_OK {
						t.Fatalf("%+v: %v", step, got)
					}
				}
			case "late":
				if late != nil && do(late) == wirepb.Code_OK {
					t.Fatalf("%v was taken twice", late)
				}
			case "arrive":
				for _, c := range s.arrive() {
					do(c)
				}
			}
			for _, sh := range s.View().Shards {
				if began, known := first[game.GroupID(sh.Id)]; known && !slices.Equal(began, sh.First) {
					t.Fatalf("shard %d was begun by %v, then by %v", game.GroupID(sh.Id), began, sh.First)
				}
				first[game.GroupID(sh.Id)] = sh.First
				if len(sh.Replicas) == 0 || slices.ContainsFunc(sh.Replicas, func(n string) bool { return s.server(n) == "" }) {
					t.Fatalf("shard %d on %v", game.GroupID(sh.Id), sh.Replicas)
				}
			}
			var image, again bytes.Buffer
			if _, err := s.Snapshot().WriteTo(&image); err != nil {
				t.Fatal(err)
			}
			next, err := Restore(image.Bytes())
			if err != nil {
				t.Fatal(err)
			}
			if _, err := next.Snapshot().WriteTo(&again); err != nil || !bytes.Equal(image.Bytes(), again.Bytes()) {
				t.Fatalf("a snapshot is not what it was made of: %v", err)
			}
			s = next
		}
	})
}

// A retiring shard gets no new tables, and closes only after the tables that were already being sent to it have ended.
func TestCreationOnItsWay(t *testing.T) {
	w := newWorld(t, nil)
	tell := func(step placement.Step) game.Code {
		return w.one(Arrangement(step, w.topology.Members().GetNumber())).Code
	}
	for id := range uint32(len(w.topology.Shards())) {
		w.queued(4, "bench")
		w.do(0, matchWith(byte(id)))
	}
	i := slices.IndexFunc(w.topology.Shards(), func(sh *topology.Shard) bool { return len(w.pending(sh.ID())) > 0 })
	sh := w.topology.Shards()[i]
	if got := tell(placement.Step{Retire: uint32(sh.ID())}); got != wirepb.Code_OK {
		t.Fatalf("retire: %v", got)
	}
	pending := len(w.pending(sh.ID()))
	for n := range 4 * len(w.topology.Shards()) {
		w.queued(4, "bench")
		w.do(0, matchWith(byte(n)))
	}
	if len(w.pending(sh.ID())) != pending {
		t.Errorf("it gets %d more tables", len(w.pending(sh.ID()))-pending)
	}
	refused := func(when string) {
		t.Helper()
		if got := tell(placement.Step{Close: uint32(sh.ID())}); got != wirepb.Code_BAD_REQUEST {
			t.Errorf("it ends %s: %v", when, got)
		}
	}
	refused("while creations are on their way")
	var tables []game.TableID
	for len(w.pending(sh.ID())) > 0 {
		tables = append(tables, w.pending(sh.ID())[0].ID())
		w.one(created(w.pending(sh.ID())[0].ID(), false))
	}
	for _, id := range tables {
		refused("with open tables")
		w.one(ended(id, w.tables.Get(id).Players()...))
	}
	if got := tell(placement.Step{Close: uint32(sh.ID())}); got != wirepb.Code_OK {
		t.Errorf("it does not end: %v", got)
	}
}

// An operator's placement overrides take effect, and are refused at a cluster level that does not support them.
func TestWishes(t *testing.T) {
	w := newWorld(t, nil)
	for name, test := range map[string]struct {
		wish *coordpb.Tend
		want game.Code
	}{
		"too many votes":   {&coordpb.Tend{Votes: new(uint32(topology.MaxReplicas + 1))}, wirepb.Code_BAD_REQUEST},
		"no such shard":    {&coordpb.Tend{Retire: 99}, wirepb.Code_NOT_FOUND},
		"a zone of nobody": {&coordpb.Tend{Node: "node-9", Zone: new("a")}, wirepb.Code_NOT_FOUND},
		"a zone":           {&coordpb.Tend{Node: "node-1", Zone: new("a")}, wirepb.Code_OK},
		"by hand":          {&coordpb.Tend{Manual: new(true)}, wirepb.Code_OK},
		"a shard's end":    {&coordpb.Tend{Retire: 2}, wirepb.Code_OK},
	} {
		if got := w.one(tend(test.wish)).Code; got != test.want {
			t.Errorf("%s: %v, want %v", name, got, test.want)
		}
		if got := newWorldAt(t, LevelWishes-1, nil).one(tend(test.wish)).Code; got != wirepb.Code_UNAVAILABLE {
			t.Errorf("%s below level %d: %v", name, LevelWishes, got)
		}
	}
	if v := w.View(); !v.Manual || v.Members.Members[0].Zone != "a" {
		t.Errorf("%+v", v)
	}
	if step := w.nextStep(); step.Close != 2 {
		t.Errorf("shard 2 does not end: %+v", step)
	}
	restore := Arrangement(placement.Step{Restore: 2}, w.topology.Members().GetNumber())
	if got := w.one(restore).Code; got != wirepb.Code_BAD_REQUEST {
		t.Errorf("it gets tables again: %v", got)
	}
}
