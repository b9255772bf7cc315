package state

import (
	"testing"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

func TestBirthHappensOnce(t *testing.T) {
	w := newWorld(t, nil)
	before := w.bytes()
	e := w.do(0, birthOf("other-1"))
	if e.Viewed || string(before) != string(w.bytes()) {
		t.Error("a second birth changed the cluster")
	}
	v := w.View()
	if v.Cluster != "c1" || v.Members.Number != 1 || len(v.Members.Members) != 3 || len(v.Shards) != 6 {
		t.Errorf("view: %+v", v)
	}
}

func TestBirthRefusesNonsense(t *testing.T) {
	twice := members("a", "b")
	twice[1].Server = twice[0].Server
	for name, b := range map[string]*coordpb.Birth{
		"no members":      {Cluster: "c", LedShards: 2, Replicas: 3},
		"no cluster":      {Members: members("a"), LedShards: 2, Replicas: 3},
		"name twice":      {Cluster: "c", Members: members("a", "a"), LedShards: 2, Replicas: 3},
		"server twice":    {Cluster: "c", Members: twice, LedShards: 2, Replicas: 3},
		"no shards":       {Cluster: "c", Members: members("a"), Replicas: 3},
		"too many shards": {Cluster: "c", Members: members("a"), LedShards: 9, Replicas: 3},
		"no replicas":     {Cluster: "c", Members: members("a"), LedShards: 2},
		"nil member":      {Cluster: "c", Members: []*linkpb.Member{nil}, LedShards: 2, Replicas: 3},
		"nothing":         nil,
	} {
		s := New()
		e := s.Apply(&coordpb.Batch{Commands: []*coordpb.Command{{Body: &coordpb.Command_Birth{Birth: b}}}})
		if e.Results[0].Code != wirepb.Code_BAD_REQUEST || s.topology.Cluster() != "" || e.Viewed {
			t.Errorf("%s: %+v", name, e.Results[0])
		}
	}
}

func TestCommandsBeforeTheBirth(t *testing.T) {
	s := New()
	e := s.Apply(&coordpb.Batch{Commands: []*coordpb.Command{guest("a"), tookOver(nil), guest("b"), {}}})
	for i, want := range []wirepb.Code{wirepb.Code_UNAVAILABLE, wirepb.Code_OK, wirepb.Code_UNAVAILABLE, wirepb.Code_UNAVAILABLE} {
		if e.Results[i].Code != want {
			t.Errorf("command %d: %v, want %v", i, e.Results[i].Code, want)
		}
	}
}

func TestPlacementDoesNotDependOnOrder(t *testing.T) {
	a, b := members("a", "b", "c", "d"), members("d", "b", "a", "c")
	for i := range a {
		a[i].Zone = string(a[i].Name[0] % 2)
	}
	for i := range b {
		b[i].Zone = string(b[i].Name[0] % 2)
	}
	var states [2]*State
	for i, m := range [][]*linkpb.Member{a, b} {
		states[i] = New()
		states[i].Apply(&coordpb.Batch{Commands: []*coordpb.Command{{Body: &coordpb.Command_Birth{Birth: &coordpb.Birth{
			Cluster: "c", Members: m, LedShards: 2, Replicas: 3,
		}}}}})
	}
	if string(states[0].bytes()) != string(states[1].bytes()) {
		t.Error("the order of the proposal shows in the state")
	}
}

func TestUnsoundSettingsChangeNothing(t *testing.T) {
	w := newWorld(t, nil)
	before := w.bytes()
	for name, edit := range map[string]func(*coordpb.Settings){
		"no seats":       func(s *coordpb.Settings) { s.Seats = 0 },
		"too many seats": func(s *coordpb.Settings) { s.Seats = 1 << 30 },
		"queue twice":    func(s *coordpb.Settings) { s.Queues = append(s.Queues, s.Queues[0]) },
		"no mode":        func(s *coordpb.Settings) { s.Queues[0].Modes = nil },
	} {
		if r := w.one(tookOver(edit)); r.Code != wirepb.Code_BAD_REQUEST || string(before) != string(w.bytes()) {
			t.Errorf("%s: %v", name, r.Code)
		}
	}
}
