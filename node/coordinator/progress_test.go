package coordinator

import (
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"
	"pgregory.net/rapid"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// told returns the progress that was pushed since the last call, keyed by the ticket's position in s.tickets, from 1.
func (s *stepped) told() map[uint64]*wirepb.Progress {
	s.t.Helper()
	all := make(map[uint64]*wirepb.Progress)
	for _, p := range s.pushed {
		n := &wirepb.Notice{}
		if p.Kind != wirepb.Push_NOTICE || p.Session != 7 || proto.Unmarshal(p.Payload, n) != nil {
			s.t.Fatalf("pushed %v", p)
		}
		if m := n.GetProgress(); m != nil {
			nth := uint64(slices.Index(s.tickets, m.Ticket) + 1) // position in order of joining, from 1
			if all[nth] != nil {
				s.t.Errorf("ticket %d told twice", m.Ticket)
			}
			all[nth] = m
		}
	}
	s.pushed = nil
	return all
}

// pass lets time pass in the steps of the loop.
func (s *stepped) pass(d time.Duration) {
	s.t.Helper()
	const step = 100 * time.Millisecond
	for end := s.now.Add(d); s.now.Before(end); {
		s.now = s.now.Add(min(step, end.Sub(s.now)))
		attend(s.c)
		s.step()
		for len(s.proposed) > 0 {
			s.land(nil)
		}
	}
}

func TestProgressIsTold(t *testing.T) {
	s := newStepped(t, nil)
	s.lead(true)
	s.settle()
	s.queue(1)
	if told := s.told(); len(told) != 0 {
		t.Errorf("together with the answer to the join: %v", told)
	}
	s.pass(overviewEvery)
	if m := s.told()[1]; m.GetPeople() != 1 || m.GetSeats() != 4 || m.GetBotsInMs() != 0 || m.GetWaitMs() != 0 {
		t.Fatalf("alone: %v", m)
	}
	s.queue(1)
	s.told()
	s.pass(overviewEvery)
	told := s.told()
	if len(told) != 2 || told[1].GetPeople() != 2 || told[2].GetPeople() != 2 || told[1].GetWaitedMs() < 1000 || told[1].GetWaitedMs() <= told[2].GetWaitedMs() {
		t.Fatalf("two: %v", told)
	}
	s.pass(overviewEvery)
	if told := s.told(); len(told) != 0 {
		t.Errorf("nothing is new: %v", told)
	}
	s.pass(repeatProgress)
	if told := s.told(); len(told) != 2 || told[1].GetWaitedMs() < uint32(repeatProgress.Milliseconds()) {
		t.Errorf("a push may have been lost: %v", told)
	}
	got := s.ask(requestOf("queue.cancel", s.logins[0], &wirepb.CancelRequest{Number: 2, Ticket: s.tickets[0]}))
	s.pass(overviewEvery)
	if told := s.told(); (*got)[0].Code != wirepb.Code_OK || len(told) != 1 || told[2].GetPeople() != 1 {
		t.Errorf("one has left: %v", told)
	}
	s.lead(false)
	s.pass(2 * repeatProgress)
	if told := s.told(); len(told) != 0 {
		t.Errorf("not the leader: %v", told)
	}
	s.lead(true)
	s.pass(overviewEvery)
	s.told()
	s.lead(false)
	s.lead(true)
	s.pass(overviewEvery)
	if told := s.told(); len(told) != 1 {
		t.Errorf("a new leadership knows of nobody what it was told: %v", told)
	}
}

// In a queue with bots, the progress says when they will fill the table, and no estimated wait is longer than that.
func TestProgressWithBots(t *testing.T) {
	s := newStepped(t, nil)
	s.lead(true)
	s.settle()
	var p wirepb.LoginReply
	got := s.ask(&linkpb.Request{Method: "auth.guest", Session: 7})
	s.settle()
	if err := proto.Unmarshal((*got)[0].Payload, &p); err != nil {
		t.Fatal(err)
	}
	s.ask(requestOf("queue.join", &p, &wirepb.JoinRequest{Number: 1, Queue: "standard"}))
	bound := func() *wirepb.Progress {
		t.Helper()
		got := s.ask(requestOf("queue.binding", &p, &wirepb.BindingRequest{}))
		for len(s.proposed) > 0 {
			s.land(nil)
		}
		m := &wirepb.BindingReply{}
		if len(*got) != 1 || proto.Unmarshal((*got)[0].Payload, m) != nil || m.Ticket == 0 {
			t.Fatalf("binding: %v", *got)
		}
		return m.Progress
	}
	s.pass(4 * time.Second)
	m := bound()
	if m.GetWaitedMs() < 3500 || m.GetBotsInMs() > 6500 || m.GetBotsInMs() < 5500 {
		t.Errorf("after 4 s: %v", m)
	}
	s.pass(2 * time.Second)
	if m = bound(); m.GetWaitMs() != m.GetBotsInMs() || m.GetBotsInMs() > 4500 {
		t.Errorf("after 6 s: %v", m)
	}
	s.pass(6 * time.Second)
	if len(s.created) != 1 {
		t.Fatal("no table")
	}
	if m = bound(); m != nil { // matched, not confirmed
		t.Errorf("it waits no more: %v", m)
	}
}

// Under random joins and cancellations, a ticket gets at most about one progress push per second, and its last push is accurate.
func TestProgressProperties(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		s := newStepped(t, nil)
		s.lead(true)
		s.settle()
		type seat struct {
			p      *wirepb.LoginReply
			number uint64
			ticket uint64
		}
		var seats []*seat
		last, people := make(map[uint64]time.Time), make(map[uint64]uint32)
		check := func() {
			for _, p := range s.pushed {
				n := &wirepb.Notice{}
				if err := proto.Unmarshal(p.Payload, n); err != nil {
					rt.Fatal(err)
				}
				m := n.GetProgress()
				if m == nil {
					continue
				}
				if at, before := last[m.Ticket]; before && s.now.Sub(at) < overviewEvery-100*time.Millisecond {
					rt.Fatalf("ticket %d told after %v", m.Ticket, s.now.Sub(at))
				}
				last[m.Ticket], people[m.Ticket] = s.now, m.People
				if m.People < 1 || m.People > m.Seats || m.BotsInMs > 0 && m.WaitMs > m.BotsInMs {
					rt.Fatalf("told %v", m)
				}
			}
			s.pushed = nil
		}
		for range rapid.IntRange(5, 30).Draw(rt, "steps") {
			switch rapid.IntRange(0, 3).Draw(rt, "what") {
			case 0:
				if len(seats) < 12 {
					got := s.ask(&linkpb.Request{Method: "auth.guest", Session: 7})
					s.settle()
					p := &wirepb.LoginReply{}
					if err := proto.Unmarshal((*got)[0].Payload, p); err != nil {
						rt.Fatal(err)
					}
					seats = append(seats, &seat{p: p})
				}
			case 1:
				if len(seats) == 0 {
					continue
				}
				one := rapid.SampledFrom(seats).Draw(rt, "player")
				one.number++
				req := requestOf("queue.join", one.p, &wirepb.JoinRequest{Number: one.number, Queue: rapid.SampledFrom([]string{"bench", "standard", "practice"}).Draw(rt, "queue")})
				if one.ticket != 0 && rapid.Bool().Draw(rt, "cancel") {
					req = requestOf("queue.cancel", one.p, &wirepb.CancelRequest{Number: one.number, Ticket: one.ticket})
				}
				got := s.ask(req)
				s.settle()
				m := &wirepb.JoinReply{}
				if proto.Unmarshal((*got)[0].Payload, m) == nil && req.Method == "queue.join" && m.Ticket != 0 {
					one.ticket = m.Ticket
				}
			case 2, 3:
				for range rapid.IntRange(1, 30).Draw(rt, "time") {
					s.pass(100 * time.Millisecond)
					check()
				}
			}
			check()
		}
		for range 25 { // long enough for every waiting ticket to get its current progress
			s.pass(100 * time.Millisecond)
			check()
		}
		for _, t := range kept(s.c).GetWaiting() {
			if now := s.c.progress(t.Id, s.now); now.GetPeople() != people[t.Id] {
				rt.Fatalf("ticket %d knows of %d people, there are %d", t.Id, people[t.Id], now.GetPeople())
			}
		}
	})
}

// Tickets that paired within a second say nothing about a queue in which no table has formed since.
func TestEstimateEndsWhenTheQueueStalls(t *testing.T) {
	s := newStepped(t, nil)
	s.lead(true)
	s.settle()
	s.queue(4)
	s.created[0].done(&linkpb.CreateTableReply{}, nil)
	s.settle()
	if got := figures(s.listed()); !strings.Contains(got, "known") {
		t.Fatalf("after a table has formed: %s", got)
	}
	s.pass(10 * time.Second)
	if got := figures(s.listed()); strings.Contains(got, "known") {
		t.Errorf("10 s later: %s", got)
	}
}
