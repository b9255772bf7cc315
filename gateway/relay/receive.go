package relay

import (
	"iter"
	"slices"

	"teahouse/pkg/cluster/kept"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// Listener is an entry of linkpb.Signal.Listeners.
type Listener struct {
	Session  uint64
	Event    uint64    // the client must have it
	Previous kept.Mark // the client must have it too
}

// Listeners yields the listeners of a leader's signal.
func Listeners(m *linkpb.Signal) iter.Seq[Listener] {
	return func(yield func(Listener) bool) {
		for l := m.Listeners; len(l) >= 4; l = l[4:] {
			if !yield(Listener{Session: l[0], Event: l[1], Previous: kept.Mark{Series: l[2], Number: l[3]}}) {
				return
			}
		}
	}
}

func markOf(m *linkpb.Signal) kept.Mark { return kept.Mark{Series: m.Series, Number: m.Number} }

// Receive handles a signal from the leader, and reports whether it has left nothing to do later (see Due).
func (s *Session) Receive(m *linkpb.Signal, l Listener, p Port) bool {
	at := s.follow(p)
	if game.TableID(m.Table) != at.Table || m.Hand != s.current().GetHand() || m.Seat >= game.MaxSeats {
		return true
	}
	gap := l.Previous.After(s.marks[m.Seat])
	switch {
	case gap:
	case at.Event >= l.Event && s.forward(m, p):
		return true
	default:
		s.slow = true
	}
	s.wanted = s.wanted || gap || m.Number != 0
	if m.Number == 0 && s.slow {
		p.Dropped(wirepb.SignalsDropped_SLOW_READER)
		s.missed[m.Seat]++
	}
	return false
}

// forward sends the client a signal, unless it has that one. It returns false if there is no room.
func (s *Session) forward(m *linkpb.Signal, p Port) bool {
	has := &s.marks[m.Seat]
	if m.Number != 0 && !markOf(m).After(*has) {
		return true
	}
	signal := wire.Signal{Value: m.Value, Seat: m.Seat, Number: m.Number}
	if m.Series != has.Series {
		signal.Series = m.Series
	}
	if !p.ToClient(signal) {
		return false
	}
	s.received++
	if m.Number != 0 {
		*has = markOf(m)
	}
	return true
}

// Ask returns the request for cluster.signals if a call is needed and none is in flight. The caller must then call Synced.
func (s *Session) Ask(p Port) *linkpb.SyncSignals {
	if s.follow(p); !s.wanted || s.asking {
		return nil
	}
	s.wanted, s.asking, s.outdated = false, true, false
	return &linkpb.SyncSignals{Hand: s.current().GetHand(), Marks: s.marks.messages()}
}

func (marks *Marks) messages() (all []*linkpb.SignalMark) {
	for _, m := range marks {
		all = append(all, &linkpb.SignalMark{Series: m.Series, Number: m.Number})
	}
	return all
}

// Synced handles the leader's reply; nil = the call has failed. It reports whether another call may follow at once. Otherwise the next one
// should wait a moment, for a leader or for room.
func (s *Session) Synced(reply *linkpb.SyncSignalsReply, p Port) (goOn bool) {
	at := s.follow(p)
	s.asking = false
	if s.outdated || reply == nil {
		s.Led()
		return s.outdated
	}
	if reply.Grant == nil { // the session's attach will bring a grant
		return true
	}
	s.grant(reply.Grant, at)
	uploaded := s.uploadAfter(kept.Mark{Series: reply.Own.GetSeries(), Number: reply.Own.GetNumber()}, at, p)
	forwarded := at.Event >= reply.Event && s.replay(reply.Signals, at, p)
	s.slow = !forwarded || s.slow && reply.More
	s.wanted = s.wanted || reply.More || !uploaded || !forwarded
	return uploaded && forwarded
}

// uploadAfter sends the leader the kept signals after the last one that it has. It returns false if the link has no room for all.
func (s *Session) uploadAfter(previous kept.Mark, at Position, p Port) bool {
	for _, signal := range s.own.After(previous) {
		if !s.upload(signal, previous, at, p) {
			return false
		}
		previous = signal.Mark
	}
	return true
}

// replay forwards kept signals, and holds on to those of the client's seat. It returns false if the client has no room for all.
func (s *Session) replay(signals []*linkpb.Signal, at Position, p Port) bool {
	for _, m := range signals {
		if m.Seat >= game.MaxSeats {
			continue
		}
		if int32(m.Seat) == s.current().Seat {
			s.own.Add(kept.Signal{Mark: markOf(m), Value: m.Value, Audience: game.Audience(m.Audience)})
			if known := m.Series == at.Epoch || !s.own.Has(markOf(m)); known { // the client has sent it, or has cleared it since
				s.marks[m.Seat] = markOf(m)
			}
		}
		if !s.forward(m, p) {
			return false
		}
	}
	return true
}

// Keep returns the news among a watched table's signals, and adds the kept ones to those of the hand so far.
func (marks *Marks) Keep(hand, signals []*wirepb.Signal) (all, news []*wirepb.Signal) {
	for _, m := range signals {
		if m.Number != 0 && !marks.advance(m) {
			continue
		}
		if m.Clear {
			hand = slices.DeleteFunc(slices.Clone(hand), func(old *wirepb.Signal) bool { return old.Seat == m.Seat })
		}
		if m.Number != 0 {
			hand = append(hand, m)
		}
		news = append(news, m)
	}
	return hand, news
}

// advance records a numbered signal, and reports whether it is new.
func (marks *Marks) advance(m *wirepb.Signal) bool {
	mark := kept.Mark{Series: m.Series, Number: m.Number}
	if m.Seat >= game.MaxSeats || !mark.After(marks[m.Seat]) {
		return false
	}
	marks[m.Seat] = mark
	return true
}
