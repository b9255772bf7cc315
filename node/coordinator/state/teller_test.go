package state

import (
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/queueconfig"
	"teahouse/pkg/wire/wirepb"
)

// At most maxProgress tickets get a push per overview, and no ticket is skipped for long.
func TestProgressIsBounded(t *testing.T) {
	w := newWorld(t, func(s *coordpb.Settings) { s.MaxTickets, s.MaxIdle = 10_000, 10_000 })
	const tickets = 2*maxProgress + 500
	for i := range tickets {
		// Spread the tickets over three round lengths.
		if r := w.one(joinFor(w.one(guest("")), 1, "bench", 0, uint32(1+i%3))); r.Code != wirepb.Code_OK {
			t.Fatal(r.Code)
		}
	}
	tell := newListeners(w)
	seen := tell.seen
	now := time.Unix(1000, 0)
	w.do(firstProgress)
	for round := 1; round <= 5; round++ {
		pushes := 0
		for range 10 {
			now = now.Add(overviewEvery / 10)
			pushes += tell.at(now)
		}
		if want := min(maxProgress, tickets-(round-1)*maxProgress); pushes != max(0, want) {
			t.Errorf("round %d: %d told, want %d", round, pushes, max(0, want))
		}
	}
	if len(seen) != tickets || len(tell.reported) != tickets {
		t.Errorf("%d of %d tickets were told, %d are remembered", len(seen), tickets, len(tell.reported))
	}
	// Repeated pushes have the same limit, and rotate through the tickets.
	for range 30 {
		now = now.Add(overviewEvery)
		if pushes := tell.at(now); pushes > maxProgress {
			t.Fatalf("%d told at once", pushes)
		}
	}
	least, most := tickets, 0
	for _, n := range seen {
		least, most = min(least, n), max(most, n)
	}
	if least < 5 || most > least+1 {
		t.Errorf("some were told %d times, others %d times", least, most)
	}
}

// If the estimated wait of every ticket keeps changing, the tickets get their pushes in rotation.
func TestProgressInTurn(t *testing.T) {
	w := newWorld(t, func(s *coordpb.Settings) { s.MaxTickets, s.MaxIdle = 10_000, 10_000 })
	w.queued(2*maxProgress+500, "bench")
	tell := newListeners(w)
	seen := tell.seen
	now := time.Unix(1000, 0)
	w.do(firstProgress)
	for round := range 25 {
		for range maxWaits {
			w.waits.note([]wait{{waitKind{queueconfig.Key{ModeKey: queueconfig.ModeKey{Queue: "bench", Mode: "xuezhan"}, Stake: 1, Hands: 1}, 1}, uint64(5000 + round)}}, w.now)
		}
		now = now.Add(overviewEvery)
		tell.at(now)
	}
	for id := range uint64(2*maxProgress + 500) {
		if n := seen[id+1]; n != 10 {
			t.Fatalf("ticket %d was told %d times in 25 turns of which each has two of five", id+1, n)
		}
	}
}

// listeners counts the pushes of a Teller.
type listeners struct {
	Teller
	w    *world
	seen map[uint64]int // number of notices, by ticket id
}

func newListeners(w *world) *listeners { return &listeners{w: w, seen: make(map[uint64]int)} }

func (l *listeners) overview(now time.Time) *Overview {
	o := l.w.Overview(nil, now, 0)
	o.Count()
	return o
}

// at runs the Teller at the given time, and returns the number of pushes.
func (l *listeners) at(now time.Time) int {
	if !l.Due(now) {
		return 0
	}
	told := l.Tell(l.overview(now), now)
	for _, p := range told {
		n := &wirepb.Notice{}
		if err := proto.Unmarshal(p.Push.Payload, n); err != nil {
			l.w.t.Fatalf("%v", err)
		}
		l.seen[n.GetProgress().GetTicket()]++
	}
	return len(told)
}

// The estimated wait follows the waits of earlier tickets, and the Teller forgets a ticket once it has ended.
func TestProgressByOthers(t *testing.T) {
	w := newWorld(t, nil)
	p, tell, now := w.queued(2, "standard"), newListeners(w), time.Unix(1000, 0)
	w.do(3500)
	w.waits.note([]wait{{waitKind{queueconfig.Key{ModeKey: queueconfig.ModeKey{Queue: "standard", Mode: "xuezhan"}, Stake: 1, Hands: 4}, 1}, 4000}}, w.now)
	if m := tell.overview(now).Progress(p[0].Ticket, now); m.GetWaitedMs() != 3500 || m.GetBotsInMs() != 6500 || m.GetWaitMs() != 500 || m.GetPeople() != 2 {
		t.Errorf("others had waited for 4 s: %v", m)
	}
	if m := tell.overview(now).Progress(p[0].Ticket, now.Add(time.Second)); m.GetWaitMs() != m.GetBotsInMs() {
		t.Errorf("who has waited longer than they is told %v", m)
	}
	tell.at(now)
	w.one(cancel(p[1], 2, p[1].Ticket))
	if tell.at(now.Add(overviewEvery)); len(tell.reported) != 1 || tell.reported[p[0].Ticket].people != 1 {
		t.Errorf("remembered: %v", tell.reported)
	}
}
