// Package relay is the gateway's part in the signals of one session, as a sender and as a listener. node/relay is the leader's part.
//
//	var s relay.Session
//	s.Send(signal, port, limits, now) // from the client
//	s.Receive(signal, listener, port) // from the leader
//	s.Notice(notice, port)            // from the leader
//	if ask := s.Ask(port); ask != nil { /* call cluster.signals, then s.Synced */ }
//
// The leader's grants say who could hear the client at each of its recent events, so a signal is stamped with the audience that the
// client knew. The session also holds its seat's kept signals, and sends them to a leader that lacks them.
//
// As a listener, the session remembers the last kept signal of each seat that the client has. It forwards a signal only if the client
// has the kept one before it, and the event that allowed it. Otherwise it asks the leader for the missing kept signals.
//
// The package is pure: gateway/session supplies the time, the lock and the I/O.
package relay

import (
	"slices"
	"time"

	"teahouse/gateway/conn/access"
	"teahouse/gateway/conn/limit"
	"teahouse/pkg/cluster/kept"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// Position says who a client is, and how far it has got at its table.
type Position struct {
	Session, Epoch uint64
	Table          game.TableID // 0 = none
	Event          uint64       // the last event or snapshot that it has been sent
}

// Port connects a Session to its client and to the leader. Its methods must neither block nor keep their arguments.
type Port interface {
	Position() Position
	// ToLeader reports whether the table has a leader whose link had room for the signal.
	ToLeader(*linkpb.Signal) bool
	// ToClient reports whether the client's output had room for the signal.
	ToClient(wire.Signal) bool
	// Dropped is called for each signal that the gateway drops, for its metrics.
	Dropped(Reason)
}

// Reason is why a signal was dropped.
type Reason = wirepb.SignalsDropped_Reason

// Reasons is one more than the highest Reason.
const Reasons = int(wirepb.SignalsDropped_SLOW_READER) + 1

// maxGrants is how many changes of its audience a client may be behind.
const maxGrants = 16

// Session holds the signals of one client. The zero value is ready to use.
type Session struct {
	hand
	number       uint64 // of the last kept signal or clear, at any table
	rate, excess limit.Bucket
	frame        linkpb.Signal // the one that is being sent

	wanted, asking bool // a call of cluster.signals is needed, or in flight
	outdated       bool // the call in flight names signals that the client may no longer have

	sent, received uint64
	dropped        [Reasons]uint64 // of those sent
	unreported     [Reasons]uint32
	reported       time.Time
}

// hand is the part of a Session that ends with the hand.
type hand struct {
	table  game.TableID
	grants []*linkpb.SignalGrant // oldest first
	marks  Marks
	own    kept.Log
	slow   bool                  // the client lacks kept signals because it reads too slowly
	missed [game.MaxSeats]uint32 // by sender: the signals that it has missed for that reason, and that are not reported yet
}

// Marks has the last kept signal that a listener has of each seat.
type Marks [game.MaxSeats]kept.Mark

// Counts returns the totals of the session, for the operator.
func (s *Session) Counts() *access.Signals {
	counts := &access.Signals{Sent: s.sent, Received: s.received, Dropped: make(map[string]uint64)}
	for reason, n := range s.dropped {
		if n > 0 {
			counts.Dropped[Reason(reason).String()] = n
		}
	}
	return counts
}

// follow returns the client's position, and forgets the hand of a table that it has left.
func (s *Session) follow(p Port) Position {
	at := p.Position()
	if at.Table != s.table {
		s.hand, s.wanted, s.outdated = hand{table: at.Table}, false, true
	}
	return at
}

// grantAt returns the grant for a client that has got as far as an event, or nil.
func (h *hand) grantAt(event uint64) *linkpb.SignalGrant {
	for _, g := range slices.Backward(h.grants) {
		if g.From <= event {
			return g
		}
	}
	return nil
}

// current returns the latest grant, or nil.
func (h *hand) current() *linkpb.SignalGrant { return h.grantAt(^uint64(0)) }

// grant adds a grant. It normally precedes its first event, so the audience during any events before that one is unknown.
func (s *Session) grant(g *linkpb.SignalGrant, at Position) {
	if g.Hand != s.current().GetHand() {
		s.hand = hand{table: s.table}
	}
	from := min(g.From, at.Event+1)
	s.grants = slices.DeleteFunc(s.grants, func(old *linkpb.SignalGrant) bool { return old.From >= from })
	if from < g.From {
		s.grants = append(s.grants, &linkpb.SignalGrant{From: from})
	}
	s.grants = append(s.grants, g)
	s.grants = slices.Delete(s.grants, 0, max(0, len(s.grants)-maxGrants))
}

// Notice handles a notice from the leader.
func (s *Session) Notice(n *linkpb.SignalNotice, p Port) {
	at := s.follow(p)
	if game.TableID(n.Table) != at.Table {
		return
	}
	if n.Grant != nil {
		s.grant(n.Grant, at)
	}
	s.wanted = s.wanted || n.Resync
	if n.Dropped == nil {
		return
	}
	s.own.Remove(kept.Mark{Series: n.Series, Number: n.Number})
	reason := n.Dropped.Reason
	if reason == wirepb.SignalsDropped_UNREACHABLE && s.current().GetHand() == 0 { // the leader has forgotten the table with the hand
		reason = wirepb.SignalsDropped_NOT_ALLOWED
	}
	if reason > 0 && int(reason) < Reasons {
		s.count(reason, n.Dropped.Count)
	}
}

// Attached handles the client's own attach, after which it gets all kept signals again.
func (s *Session) Attached() { s.marks, s.outdated = Marks{}, true }

// Led handles a new leader of the table, or a new link to it.
func (s *Session) Led() { s.wanted = s.wanted || s.current().GetHand() != 0 }
