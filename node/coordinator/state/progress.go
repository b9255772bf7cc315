package state

import (
	"slices"
	"time"

	"teahouse/pkg/wire/wirepb"
)

const (
	// repeatProgress is the pause before unchanged progress is pushed again, because a push may be lost.
	repeatProgress = 5 * time.Second
	// maxProgress limits the tickets that get a push after one overview. Those that are left out come first after the next.
	maxProgress = 1000
	// firstProgress is the minimum age of a ticket for its first push. An earlier push could overtake the reply
	// to the join, and the gateway would not know the ticket.
	firstProgress = 100 // ms
)

// Teller pushes the progress of waiting tickets to their players. It lasts for one leadership term.
type Teller struct {
	next     time.Time
	reported map[uint64]reported // last pushed progress, by ticket id
	after    uint64              // the next round starts after this ticket; 0 = at the first
}

// reported is the progress last pushed for a ticket.
type reported struct {
	at        time.Time
	people    int
	place     int
	expected  uint32
	unsettled bool
}

// Due reports whether it is time for the next pushes.
func (t *Teller) Due(now time.Time) bool { return !now.Before(t.next) }

// Tell returns the pushes for the tickets whose progress has changed or is due again.
func (t *Teller) Tell(o *Overview, now time.Time) (all []Push) {
	t.next = now.Add(overviewEvery)
	known := t.reported
	t.reported = make(map[uint64]reported, len(o.waiters))
	first, _ := slices.BinarySearchFunc(o.waiters, t.after+1, waiter.compare)
	t.after = 0
	sent := 0
	for i := range o.waiters {
		s := &o.waiters[(first+i)%len(o.waiters)]
		before, ok := known[s.ticket]
		news := reported{now, s.people, s.place, o.expectedOf(s), s.unsettled}
		unchanged := before.people == news.people && before.place == news.place && before.expected == news.expected && before.unsettled == news.unsettled
		switch {
		case !ok && o.waited(s, now) < firstProgress:
		case ok && unchanged && now.Sub(before.at) < repeatProgress:
			t.reported[s.ticket] = before
		case sent < maxProgress:
			all = append(all, pushes(&wirepb.Notice{Body: &wirepb.Notice_Progress{Progress: o.progress(s, now)}}, s.places...)...)
			t.reported[s.ticket] = news
			sent++
			if sent == maxProgress {
				t.after = s.ticket
			}
		case ok:
			t.reported[s.ticket] = before
		}
	}
	return all
}

// Progress returns a ticket's progress, or nil if the overview does not show it waiting.
func (o *Overview) Progress(ticket uint64, now time.Time) *wirepb.Progress {
	if s := o.waiter(ticket); s != nil {
		return o.progress(s, now)
	}
	return nil
}

func (o *Overview) progress(s *waiter, now time.Time) *wirepb.Progress {
	k := &o.kinds[s.kind]
	waited := o.waited(s, now)
	m := &wirepb.Progress{Ticket: s.ticket, WaitedMs: uint32(waited), People: uint32(s.people), Seats: uint32(s.seats)}
	if s.unsettled {
		m.Unsettled = true
		return m
	}
	if s.place != 0 { // no timer ends this wait
		m.Full, m.Place = true, uint32(s.place)
		return m
	}
	if bots := uint64(k.settings.BotsAfterMs); bots > 0 || k.settings.Alone {
		m.BotsInMs = uint32(max(1, bots-min(bots, waited)))
	}
	m.MinSeats = uint32(s.minSeats)
	if nowMs := s.joinedMs + waited; s.startsMs > nowMs {
		m.StartsInMs = uint32(s.startsMs - nowMs)
	} else if s.minSeats > 0 && s.people >= s.minSeats {
		m.StartsInMs = 1
	}
	// A ticket that has waited longer than is typical gets the time until bots come, or no estimate.
	m.WaitMs = m.BotsInMs
	if all := uint64(o.expectedOf(s)); all > waited {
		m.WaitMs = uint32(all - waited)
	}
	return m
}

// waited returns for how long a ticket has waited, in ms.
func (o *Overview) waited(s *waiter, now time.Time) uint64 {
	ms := o.nowMs - min(o.nowMs, s.joinedMs) + uint64(max(0, now.Sub(o.at)).Milliseconds())
	return min(ms, longestWait)
}

// expectedOf returns how long a ticket will wait in all, in ms; 0 = not known.
func (o *Overview) expectedOf(s *waiter) uint32 {
	k := &o.kinds[s.kind]
	return o.expected(k.key, len(s.places), k.settings.BotsAfterMs)
}
