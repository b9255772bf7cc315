package engine

import (
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

const (
	// maxUnread limits the signals that wait for ReceiveSignal, in bytes. Those that are not kept may use half of it.
	maxUnread = 1 << 20
	// unreadOverhead is what a waiting signal costs besides its value.
	unreadOverhead = 64

	eventHandStarted protowire.Number = 2 // the field of TableEvent
)

// heard is what a table knows of the signals of its hand.
type heard struct {
	hand   uint32
	marks  [game.MaxSeats]mark // by sender: the last kept signal or clear
	unread []unreadSignal
	bytes  int // the cost of unread
}

type mark struct{ series, number uint64 }

func (m mark) after(o mark) bool {
	return m.series > o.series || m.series == o.series && m.number > o.number
}

type unreadSignal struct {
	*wirepb.Signal
	position uint64 // Table.buffered at its arrival
}

// Signal handles a signal from the gateway. It needs Config.Signals.
func (e *Engine) Signal(s *wirepb.Signal) {
	if e.series == nil || s.Seat >= game.MaxSeats {
		return
	}
	if s.Series != 0 {
		e.series[s.Seat] = s.Series
	}
	if t := e.listener; t != nil && t.err == nil && !t.deaf {
		t.hear(s, mark{e.series[s.Seat], s.Number})
	}
}

// hear buffers a signal, unless the client has it already.
func (t *Table) hear(s *wirepb.Signal, m mark) {
	h, room, kept := t.heard, maxUnread/2, s.Number != 0
	if kept {
		room = maxUnread
		own := int(s.Seat) == t.newestSeat && m.series >= t.e.firstEpoch
		if own || !m.after(h.marks[s.Seat]) {
			return
		}
	}
	cost := len(s.Value) + unreadOverhead
	switch {
	case h.bytes+cost <= room:
		if kept {
			h.marks[s.Seat] = m
		}
		h.unread, h.bytes = append(h.unread, unreadSignal{s, t.buffered}), h.bytes+cost
	case kept:
		t.deaf, t.lacks = true, true
	default:
		t.e.stats.MissedSignals++
		return
	}
	t.wakeUp()
}

// ReceiveSignal removes the oldest signal if it arrived before the event that Receive would return. Otherwise it returns nil.
func (t *Table) ReceiveSignal() *wirepb.Signal {
	h := t.heard
	if h == nil || len(h.unread) == 0 {
		if t.lacks {
			t.attach()
		}
		return nil
	}
	next := h.unread[0]
	if next.position+uint64(len(t.events)) > t.buffered {
		return nil
	}
	h.unread[0] = unreadSignal{}
	h.unread, h.bytes = h.unread[1:], h.bytes-len(next.Value)-unreadOverhead
	return next.Signal
}

// SignalAfter returns the value for Signal.after, and whether the current connection can carry a signal for this table.
func (t *Table) SignalAfter() (after uint64, ok bool) {
	e := t.e
	return t.read, e.up && !e.held && e.listener == t && t.err == nil && e.current() == t
}

// followHand forgets the marks when an event or a snapshot begins another hand.
func (h *heard) followHand(p *wirepb.Push) {
	var hand uint32
	if p.Kind == wirepb.Push_SNAPSHOT {
		view := &wirepb.TableView{}
		if proto.Unmarshal(p.Payload, view) != nil || view.Hand == h.hand {
			return
		}
		hand = view.Hand
	} else {
		started := &wirepb.HandStarted{}
		body, found := fieldOf(p, eventHandStarted, 0)
		if !found || proto.Unmarshal(body, started) != nil {
			return
		}
		hand = started.Hand
	}
	h.hand, h.marks = hand, [game.MaxSeats]mark{}
}
