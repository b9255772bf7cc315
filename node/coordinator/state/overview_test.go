package state

import (
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/queueconfig"
	"teahouse/pkg/game"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// The expected wait never exceeds the time after which bots fill the table, however long others have waited.
func TestExpectedWait(t *testing.T) {
	key := queueconfig.Key{ModeKey: queueconfig.ModeKey{Queue: "q", Mode: "m"}, Stake: 1, Hands: 1}
	for _, test := range []struct{ typical, bots, want uint32 }{
		{0, 0, 0}, {0, 10_000, 10_000}, {3000, 0, 3000}, {3000, 10_000, 3000}, {60_000, 10_000, 10_000}, {60_000, 0, 60_000},
	} {
		o := &Overview{typical: map[waitKind]uint32{{key, 1}: test.typical}}
		if got := o.expected(key, 1, test.bots); got != test.want {
			t.Errorf("%+v: %d", test, got)
		}
	}
}

// The longest possible queue list fits into a frame.
func TestTheLongestListFits(t *testing.T) {
	cfg := Settings{}.WithDefaults()
	for _, q := range cfg.Queues {
		for i := range q.Modes {
			q.Modes[i].Rules = strings.Repeat("r", 2000) // longer than those of mahjong
		}
	}
	w := newWorld(t, func(s *coordpb.Settings) { s.MaxQueues, s.MaxTickets = uint32(cfg.Limits.Queues), 10_000 })
	var c waits
	kinds := 0
	for _, q := range cfg.Queues {
		for _, m := range q.Modes {
			for _, stake := range q.Stakes {
				for _, hands := range q.Hands {
					j := joinFor(w.one(guest("")), 1, q.Name, stake, hands)
					j.GetJoin().Mode = m.Name
					if r := w.one(j); r.Code != wirepb.Code_OK {
						t.Fatal(r.Code)
					}
					c.note([]wait{{waitKind{queueconfig.Key{ModeKey: queueconfig.ModeKey{Queue: q.Name, Mode: m.Name}, Stake: stake, Hands: hands}, 1}, longestWait}}, w.now)
					kinds++
				}
			}
		}
	}
	o := w.Overview(cfg.Queues, time.Time{}, 0)
	o.typical = c.typical(w.now)
	o.Count()
	reply := o.Reply()
	forming := 0
	for _, q := range reply.Queues {
		for _, m := range q.Modes {
			forming += len(m.Forming)
		}
	}
	limits, err := wire.Limits{}.WithDefaults()
	if err != nil {
		t.Fatal(err)
	}
	if size := proto.Size(reply); forming != kinds || size > limits.MaxFrame-1024 {
		t.Errorf("%d bytes, %d of %d kinds", size, forming, kinds)
	}
}

// At level 1 players can ask for stakes that the queue does not offer. The list omits them, so clients cannot inflate it.
func TestListLeavesOutWhatIsNotOffered(t *testing.T) {
	w := newWorldAt(t, 1, nil)
	for stake := range uint32(5) {
		w.one(joinFor(w.one(guest("")), 1, "standard", 1000+stake, 4))
		w.one(joinFor(w.one(guest("")), 1, "standard", 1, 9+stake))
	}
	cfg := Settings{}.WithDefaults()
	o := w.Overview(cfg.Queues, time.Time{}, 0)
	o.Count()
	if got := o.Reply().Queues[0].Modes[0]; got.Waiting != 10 || len(got.Forming) > 0 {
		t.Error(got)
	}
}

// A table created at level 1 records no queue on any replica, even on one that applied its creation.
func TestTablesKnowTheirQueueFromLevelTwo(t *testing.T) {
	w := newWorldAt(t, 1, nil)
	confirm := func() game.TableID {
		w.queued(4, "bench")
		w.do(0, matchWith(1))
		id := w.unconfirmed()[0].ID()
		w.do(0, created(id, false))
		return id
	}
	old := confirm()
	for _, n := range []string{"node-1", "node-2", "node-3"} {
		w.one(reports(n, n+".disk", able()))
	}
	if r := w.one(raise(newest)); r.Code != wirepb.Code_OK {
		t.Fatal(r.Code)
	}
	young := confirm()
	back, err := Restore(w.bytes())
	if err != nil {
		t.Fatal(err)
	}
	for _, s := range []*State{w.State, back} {
		if s.tables.Get(old).Mode != (queueconfig.ModeKey{}) || s.tables.Get(young).Mode != (queueconfig.ModeKey{Queue: "bench", Mode: "xuezhan"}) {
			t.Errorf("%q, %q", s.tables.Get(old).Mode, s.tables.Get(young).Mode)
		}
	}
}
