package state

import (
	"bytes"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

func replace(name, server string) *coordpb.Command {
	return &coordpb.Command{Body: &coordpb.Command_Replace{Replace: &coordpb.Replace{Name: name, Server: server}}}
}

func replaced(server string, group game.GroupID) *coordpb.Command {
	return &coordpb.Command{Body: &coordpb.Command_Replaced{Replaced: &coordpb.Replaced{Server: server, Group: uint32(group)}}}
}

// TestReplace goes through one replacement and everything that may happen meanwhile.
func TestReplace(t *testing.T) {
	w := newWorld(t, nil)
	number := w.topology.Members().GetNumber()
	for _, step := range []struct {
		name, server string
		want         game.Code
	}{
		{"node-9", "node-9.disk", wirepb.Code_SUPERSEDED}, // an unknown node with a used disk counts as removed
		{"node-2", "node-2.disk", wirepb.Code_OK},         // already the current disk
		{"node-2", "node-3.disk", wirepb.Code_BAD_REQUEST},
		{"node-2", "", wirepb.Code_BAD_REQUEST},
		{"node-2", "node-2.new", wirepb.Code_OK},
		{"node-2", "node-2.new", wirepb.Code_OK},
		{"node-2", "node-2.disk", wirepb.Code_SUPERSEDED},
		{"node-3", "node-3.new", wirepb.Code_UNAVAILABLE}, // only one node is replaced at a time
		{"node-2", "node-2.newer", wirepb.Code_OK},        // the new disk was lost too
		{"node-2", "node-2.new", wirepb.Code_SUPERSEDED},
	} {
		if got := w.one(replace(step.name, step.server)).Code; got != step.want {
			t.Fatalf("%s on %q: %v, want %v", step.name, step.server, got, step.want)
		}
	}
	v := w.View()
	if got := v.Members.Number; got != number+2 {
		t.Errorf("member list %d, want %d", got, number+2)
	}
	if got := v.Members.Members[1]; got.Name != "node-2" || got.Server != "node-2.newer" {
		t.Errorf("member %v", got)
	}
	if want := []string{"node-2.disk", "node-2.new"}; !slices.Equal(v.Members.Retired, want) {
		t.Errorf("retired %v, want %v", v.Members.Retired, want)
	}
	if r := v.Replacement; r == nil || r.Name != "node-2" || r.Server != "node-2.newer" || len(r.Groups) != 7 || r.Groups[0] != 0 {
		t.Fatalf("replacing %+v", r)
	}
	w.do(0, replaced("node-2.new", 0), replaced("node-2.newer", 99))
	if got := len(w.View().Replacement.Groups); got != 7 {
		t.Errorf("%d groups left after answers that say nothing", got)
	}
	for _, group := range v.Replacement.Groups {
		if !w.do(0, replaced("node-2.newer", game.GroupID(group))).Viewed {
			t.Errorf("group %d is done and nobody is told", group)
		}
		if w.do(0, replaced("node-2.newer", game.GroupID(group))).Viewed {
			t.Errorf("group %d is done twice", group)
		}
	}
	if r := w.View().Replacement; r != nil {
		t.Errorf("still replacing %+v", r)
	}
	if got := w.one(replace("node-3", "node-3.new")).Code; got != wirepb.Code_OK {
		t.Errorf("the next one: %v", got)
	}
	if len(v.Replacement.Groups) != 7 || v.Members.Members[1].Server != "node-2.newer" {
		t.Error("a view was edited")
	}
}

// TestReplaceProperties checks the rules under requests in any order, on a replica that is also restored
// from its snapshots.
func TestReplaceProperties(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s, twin := New(), New()
		names := []string{"a", "b", "c", "d", "e"}
		do := func(c *coordpb.Command) Result {
			b := &coordpb.Batch{Commands: []*coordpb.Command{c}}
			twin.Apply(b)
			return s.Apply(b).Results[0]
		}
		do(birthOf(names...))
		do(tookOver(nil))
		disks := []string{"a.disk", "b.disk", "c.disk", "d.disk", "e.disk", "1", "2", "3", "4", "5", "6"}
		gone := make(map[string]bool)
		for range rapid.IntRange(1, 60).Draw(t, "commands") {
			before, under := s.topology.Members(), s.View().Replacement
			switch rapid.IntRange(0, 3).Draw(t, "kind") {
			case 0:
				do(replace(rapid.SampledFrom(append(names, "x")).Draw(t, "name"), rapid.SampledFrom(disks).Draw(t, "disk")))
			case 1, 2:
				do(replaced(rapid.SampledFrom(disks).Draw(t, "disk"), game.GroupID(rapid.IntRange(0, 11).Draw(t, "group"))))
			case 3:
				var err error
				if twin, err = Restore(twin.bytes()); err != nil {
					t.Fatal(err)
				}
			}
			changed := 0
			for i, m := range s.topology.Members().Members {
				old := before.Members[i]
				if old.Name != m.Name {
					t.Fatalf("%s became %s", old.Name, m.Name)
				}
				if old.Server == m.Server {
					continue
				}
				changed++
				gone[old.Server] = true
				if under != nil && under.Name != m.Name {
					t.Fatalf("%s was replaced while %s was", m.Name, under.Name)
				}
			}
			if changed > 1 || s.topology.Members().Number < before.Number+uint64(changed) || s.topology.Members().Number > before.Number+1 {
				t.Fatalf("%d servers changed from list %d to %d", changed, before.Number, s.topology.Members().Number)
			}
			servers := make(map[string]bool)
			for _, m := range s.topology.Members().Members {
				if gone[m.Server] || servers[m.Server] {
					t.Fatalf("%s is back, or twice: %v", m.Server, s.topology.Members())
				}
				servers[m.Server] = true
			}
			if r := s.View().Replacement; r != nil && (!servers[r.Server] || len(r.Groups) == 0 || !slices.IsSorted(r.Groups)) {
				t.Fatalf("replacing %+v", r)
			}
			if !bytes.Equal(s.bytes(), twin.bytes()) {
				t.Fatal("the twin differs")
			}
		}
		if r := s.View().Replacement; r != nil {
			for _, id := range r.Groups {
				do(replaced(r.Server, game.GroupID(id)))
			}
			if s.View().Replacement != nil {
				t.Fatalf("never done: %+v", s.View().Replacement)
			}
		}
	})
}

// TestRetiredIsBounded: beyond the bound, the oldest id is forgotten.
func TestRetiredIsBounded(t *testing.T) {
	w := newWorld(t, nil)
	for i := range maxRetired + 10 {
		w.one(replace("node-1", "disk-"+string(rune('A'+i%26))+string(rune(0x4e00+i))))
	}
	if len(w.topology.Members().Retired) != maxRetired || slices.Contains(w.topology.Members().Retired, "node-1.disk") {
		t.Errorf("%d are remembered", len(w.topology.Members().Retired))
	}
}
