package coordinator

import (
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/pkg/cluster/link/linkpb"
)

// A cluster starts at the level in its bootstrap record. If the record names none, the leader writes no field that a level 1 binary
// does not know.
func TestLevelAtBirth(t *testing.T) {
	for _, level := range []uint32{0, 1, 2} {
		s := newStepped(t, func(c *Config) {
			c.Birth = func() Birth {
				return Birth{Cluster: "c1", Members: members("node-1", "node-2", "node-3"), Level: level}
			}
		})
		s.lead(true)
		b := &coordpb.Batch{}
		if err := proto.Unmarshal(s.proposed[0].data, b); err != nil {
			t.Fatal(err)
		}
		if got := b.GetCommands()[0].GetBirth().GetLevel(); got != level && level != 1 || got != 0 && level == 1 {
			t.Errorf("born at level %d, the entry says %d", level, got)
		}
		s.settle()
		if got := state.Level(s.c.View().Members); got != max(1, level) {
			t.Errorf("born at level %d, runs at %d", level, got)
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
