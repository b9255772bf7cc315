package state

import (
	"bytes"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
)

// FuzzApply applies hostile entries to a cluster that plays. Whatever they do,
// two replicas must agree, and the state must survive its own snapshot.
func FuzzApply(f *testing.F) {
	for _, commands := range [][]*coordpb.Command{
		{birthOf("a"), tookOver(nil)},
		{guest("x"), resume(1), join(Result{Player: 1, Epoch: 1}, 1, "bench"), cancel(Result{Player: 1, Epoch: 1}, 1, 1)},
		{tookOver(func(s *coordpb.Settings) { s.ProtoReflect().SetUnknown([]byte{0xf8, 0x07, 1}) })},
		{matchWith(3), created(1<<40|1, true), created(1<<40|1, false), ended(1<<40|1, 1, 2, 3, 4), binding(Result{})},
		{{Body: &coordpb.Command_Guest{}}, {Body: &coordpb.Command_Join{}}, {Body: &coordpb.Command_Match{}}},
		{tookOver(func(s *coordpb.Settings) { s.MaxIdle, s.Seats = 0, 8 }), matchWith(1)},
		{birthAt(1, "a"), tookOverAt(1, nil), reports("a", "a.disk", able()), raise(newest), tookOver(nil)},
		{joinFor(Result{Player: 1, Epoch: 1}, 1, "bench", 16, 16), joinFor(Result{Player: 1, Epoch: 1}, 2, "bench", 17, 0), matchWith(2)},
	} {
		data, err := proto.Marshal(&coordpb.Batch{AdvanceMs: 1 << 31, Commands: commands})
		if err != nil {
			f.Fatal(err)
		}
		f.Add(data)
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		b, unknown := Read(data)
		if unknown != "" {
			return // a replica would halt at this entry
		}
		var twins [2]*world
		for i := range twins {
			w := newWorld(t, nil)
			w.queued(5, "bench")
			w.queued(1, "standard")
			w.do(0, matchWith(1))
			w.do(0, created(w.unconfirmed()[0].ID(), false))
			w.queued(4, "bench")
			w.do(0, matchWith(2))
			w.Apply(b)
			twins[i] = w
		}
		image := twins[0].bytes()
		if !bytes.Equal(image, twins[1].bytes()) {
			t.Fatal("replicas differ")
		}
		s, err := Restore(image)
		if err != nil {
			t.Fatalf("own snapshot: %v", err)
		}
		if !bytes.Equal(image, s.bytes()) {
			t.Fatal("the snapshot changed the state")
		}
	})
}

// FuzzRestore restores hostile snapshots, and plays on with those that are accepted.
func FuzzRestore(f *testing.F) {
	w := newWorld(f, nil)
	w.queued(6, "bench")
	w.do(0, matchWith(1))
	f.Add(w.bytes())
	f.Add([]byte{})
	more, err := proto.Marshal(&coordpb.Batch{AdvanceMs: 20_000, Commands: []*coordpb.Command{
		guest(""), resume(1), join(Result{Player: 1, Epoch: 8}, 1, "bench"), cancel(Result{Player: 2, Epoch: 2}, 2, 2),
		matchWith(1), created(1<<40|1, true), created(2<<40|1, false), ended(1<<40|1, 1, 2), matchWith(2),
	}})
	if err != nil {
		f.Fatal(err)
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		s, err := Restore(data)
		if err != nil {
			return
		}
		b := &coordpb.Batch{}
		if err := proto.Unmarshal(more, b); err != nil {
			t.Fatal(err)
		}
		s.MatchDue(s.now)
		look(t, s)
		if e := s.Apply(b); len(e.Results) != len(b.Commands) {
			t.Errorf("%d results", len(e.Results))
		}
		look(t, s)
	})
}

// look builds a state's overview and checks that its figures are consistent.
func look(t *testing.T, s *State) {
	cfg := Settings{}.WithDefaults()
	o := s.Overview(cfg.Queues, time.Time{}, 0)
	o.Count()
	there := 0
	for _, t := range s.liveTickets() {
		if t.Item() == 0 && !t.Away {
			there++
		}
	}
	waiting := 0
	for _, k := range o.kinds {
		waiting += k.waiting
		if k.people > k.waiting || k.people > k.settings.Seats {
			t.Errorf("%d of %d people at a table of %d", k.people, k.waiting, k.settings.Seats)
		}
	}
	if waiting != there || len(o.waiters) != waiting {
		t.Errorf("%d wait in kinds, %d tickets of %d", waiting, len(o.waiters), there)
	}
	if _, err := proto.Marshal(o.Reply()); err != nil {
		t.Error(err)
	}
}
