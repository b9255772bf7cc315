package coordinator

import (
	"slices"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/cluster/versions"
)

// Below versions.BaseLevel, the leader raises the level before it serves. No member has to report that it supports the level.
func TestLeaderRaisesALowLevelBeforeItServes(t *testing.T) {
	for born, want := range map[uint32]uint32{0: versions.BaseLevel, 8: versions.BaseLevel, 15: versions.BaseLevel, 16: 16, newest: newest} {
		var s *stepped
		var served []uint32
		s = newStepped(t, func(c *Config) {
			c.Birth = func() Birth { return Birth{Cluster: "c1", Members: members("node-1", "node-2", "node-3"), Level: born} }
			c.Announce = func(_ uint64, leading bool) {
				if leading {
					served = append(served, state.Level(s.c.View().Members))
				}
			}
		})
		s.lead(true)
		s.land(nil)
		s.lead(false) // the first leader fails before its second entry is committed
		for len(s.proposed) > 0 {
			s.land(raftgroup.ErrNotLeader)
		}
		s.lead(true)
		s.settle()
		if len(served) == 0 || slices.Min(served) != want || slices.Max(served) != want {
			t.Errorf("born at level %d, it serves at %v, want %d", born, served, want)
		}
		if got := kept(s.c).GetSettings(); !proto.Equal(got.Queues[0], s.c.cfg.settings().Message(want).Queues[0]) && born != 8 {
			t.Errorf("born at level %d, it has the settings %v", born, got)
		}
	}
}

func TestUnsoundVersions(t *testing.T) {
	req := func(v *linkpb.Versions) *linkpb.Request {
		payload, err := proto.Marshal(&linkpb.Join{Name: "n", Server: "s", Versions: v})
		if err != nil {
			t.Fatal(err)
		}
		return &linkpb.Request{Method: "cluster.join", Payload: payload}
	}
	newer := levels(1, 1)
	newer.ProtoReflect().SetUnknown([]byte{0xf8, 0x07, 1})
	for name, v := range map[string]*linkpb.Versions{
		"nothing at all": {}, "an empty range": levels(3, 2), "of a newer build": newer,
		"too many games": {MinLevel: 1, MaxLevel: 1, Games: make([]*linkpb.GameVersion, maxGames+1)},
	} {
		if name == "too many games" {
			for i := range v.Games {
				v.Games[i] = &linkpb.GameVersion{Name: "g"}
			}
		}
		if _, err := read("n", req(v), newest); err == nil {
			t.Errorf("%s comes into the log", name)
		}
	}
	if _, err := read("n", req(levels(1, 1)), newest); err != nil {
		t.Error(err)
	}
	if _, err := read("n", req(nil), newest); err != nil {
		t.Error("a node that says nothing:", err)
	}
}

func TestTheFirstViewHasTheCommandsOfTheBootstrap(t *testing.T) {
	var views []View
	s := newStepped(t, func(c *Config) {
		birth := c.Birth()
		birth.Commands = []*coordpb.Command{
			{Body: &coordpb.Command_Tend{Tend: &coordpb.Tend{Manual: new(true)}}},
			{Body: &coordpb.Command_Distrust{Distrust: &linkpb.Certificate{Serial: "a1", UntilS: 2, NowS: 1}}},
		}
		c.Birth, c.OnView = func() Birth { return birth }, func(v View) { views = append(views, v) }
	})
	s.lead(true)
	s.settle()
	if len(views) == 0 || !views[0].Manual || len(views[0].Members.GetRevoked()) != 1 {
		t.Errorf("the views are %+v", views)
	}
}
