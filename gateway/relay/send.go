package relay

import (
	"cmp"
	"encoding/json"
	"fmt"
	"time"
	"unicode/utf8"

	"teahouse/gateway/conn/limit"
	"teahouse/pkg/cluster/kept"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// maxBytes is the highest value of Limits.Bytes.
const maxBytes = 16 << 10

// Limits bound the signals of one client. A zero field means its default.
type Limits struct {
	Rate  limit.Rate // default 120 per second, burst 600
	Bytes int        // of a value; default 1 KiB
}

// WithDefaults fills in zero fields and refuses values that cannot work.
func (l Limits) WithDefaults() (Limits, error) {
	l.Rate, l.Bytes = l.Rate.Or(limit.Rate{PerSecond: 120, Burst: 600}), cmp.Or(l.Bytes, 1<<10)
	if l.Bytes < 1 || l.Bytes > maxBytes {
		return l, fmt.Errorf("invalid size limit %d for signals: use 1 to %d bytes", l.Bytes, maxBytes)
	}
	return l, l.Rate.Check()
}

// floodTimes is how many times the rate limit a client may exceed it by, before even dropping its signals costs too much.
const floodTimes = 50

// Send handles a signal from the client. It returns false if the client floods the gateway.
func (s *Session) Send(m *wirepb.Signal, p Port, limits Limits, now time.Time) bool {
	s.sent++
	reason, tolerated := wirepb.SignalsDropped_RATE, true
	if s.rate.Take(limits.Rate, now) {
		reason = s.send(m, p, limits.Bytes)
	} else {
		tolerated = s.excess.Take(limit.Rate{PerSecond: floodTimes * limits.Rate.PerSecond, Burst: floodTimes * limits.Rate.Burst}, now)
	}
	if reason != 0 {
		p.Dropped(reason)
		s.count(reason, 1)
	}
	return tolerated
}

// send returns why it has dropped the signal, or 0.
func (s *Session) send(m *wirepb.Signal, p Port, longest int) Reason {
	at := s.follow(p)
	g := s.grantAt(min(cmp.Or(m.After, at.Event), at.Event))
	switch {
	case len(m.Value) > longest:
		return wirepb.SignalsDropped_SIZE
	case m.Clear && len(m.Value) > 0, !m.Clear && !(utf8.Valid(m.Value) && json.Valid(m.Value)):
		return wirepb.SignalsDropped_MALFORMED
	case g.GetHand() == 0 || g.Seat == game.Public, g.Audience == 0 && !m.Clear:
		return wirepb.SignalsDropped_NOT_ALLOWED
	case m.Keep && !m.Clear && s.own.Bytes()+kept.Cost(m.Value) > int(g.KeptBytes):
		return wirepb.SignalsDropped_KEPT_FULL
	}
	signal, previous := kept.Signal{Value: m.Value, Audience: game.Audience(g.Audience)}, s.own.Latest()
	if !m.Keep && !m.Clear {
		if !s.upload(signal, previous, at, p) {
			return wirepb.SignalsDropped_UNREACHABLE
		}
		return 0
	}
	s.number++
	signal.Mark = kept.Mark{Series: at.Epoch, Number: s.number}
	signal, _ = s.own.Add(signal)
	if !s.upload(signal, previous, at, p) {
		s.wanted = true // it is sent once the leader can be reached
	}
	return 0
}

// upload sends a signal of the current hand to the leader.
func (s *Session) upload(signal kept.Signal, previous kept.Mark, at Position, p Port) bool {
	if len(signal.Value) == 0 { // a clear voids whatever the leader lacks
		previous = kept.Mark{}
	}
	g := s.current()
	s.frame = linkpb.Signal{
		Table: uint64(at.Table), Hand: g.Hand, Seat: uint32(g.Seat), Session: at.Session, Value: signal.Value, Audience: uint32(signal.Audience),
		Series: signal.Series, Number: signal.Number, PreviousSeries: previous.Series, PreviousNumber: previous.Number,
	}
	return p.ToLeader(&s.frame)
}

// reportEvery is the least time between two reports of dropped signals.
const reportEvery = time.Second

func (s *Session) count(reason Reason, n uint32) {
	s.dropped[reason] += uint64(n)
	s.unreported[reason] += n
}

// Due returns when Report or Ask has something to do, and false if neither has.
func (s *Session) Due() (time.Time, bool) {
	if s.wanted && !s.asking {
		return time.Time{}, true
	}
	if !s.owes() {
		return time.Time{}, false
	}
	return s.reported.Add(reportEvery), true
}

func (s *Session) owes() bool {
	return s.unreported != [Reasons]uint32{} || s.missed != [game.MaxSeats]uint32{}
}

// Report returns the reports that are due: for the client about the signals that it has sent, and for the leader about those that it
// has missed.
func (s *Session) Report(now time.Time) (client []*wirepb.SignalsDropped, leader []*linkpb.SignalNotice) {
	if !s.owes() || now.Sub(s.reported) < reportEvery {
		return nil, nil
	}
	for reason, n := range s.unreported {
		if n > 0 {
			client = append(client, &wirepb.SignalsDropped{Reason: Reason(reason), Count: n})
		}
	}
	for seat, n := range s.missed {
		if n > 0 {
			dropped := &wirepb.SignalsDropped{Reason: wirepb.SignalsDropped_SLOW_READER, Count: n}
			leader = append(leader, &linkpb.SignalNotice{Table: uint64(s.table), Seat: uint32(seat), Dropped: dropped})
		}
	}
	s.unreported, s.missed, s.reported = [Reasons]uint32{}, [game.MaxSeats]uint32{}, now
	return client, leader
}
