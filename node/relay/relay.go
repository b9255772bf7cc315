// Package relay passes the signals of a shard's players from their gateways to the gateways of their listeners.
//
//	r := relay.New(term, totals, limits)
//	r.Step(step, out)                   // after each command of a table that has signals, before the command's pushes
//	r.Signal(gateway, signal, now, out) // from a gateway
//	reply := r.Sync(gateway, table, session, request)
//
// A Relay is the soft state of one leadership term: who is attached, who hears whom, and the kept signals. It tells each sender's
// gateway the seat's audience (a grant), and the gateway stamps each signal with the audience of the moment when it was sent. A signal
// reaches those who are in both its stamp and the current audience.
//
// Nothing is acknowledged. Instead, each signal names the kept signal before it, so that a receiver notices a gap, and the session's
// gateway then calls Sync. That one mechanism also serves a client that attaches, and a new leader that has no kept signals yet.
//
// The package has no lock, clock or goroutine, and runs no game. node/shard calls one method at a time.
package relay

import (
	"bytes"
	"slices"
	"time"

	"teahouse/pkg/cluster/kept"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Outlet sends messages to gateways. It must neither block nor keep them.
type Outlet interface {
	// Signal reports whether the gateway's link had room for the signal.
	Signal(gateway string, m *linkpb.Signal) bool
	Notice(gateway string, m *linkpb.SignalNotice)
}

// Relay holds the tables of a shard that have a hand with signals in play.
type Relay struct {
	node    *Node
	tables  map[game.TableID]*table
	feeds   map[game.TableID]*feed
	release uint64        // number of the last release to spectators; its upper half is the term
	frame   linkpb.Signal // the one that is being sent
}

type table struct {
	id      game.TableID
	hand    uint32
	seats   []seat
	members []member // those of one gateway are adjacent
	bytes   int      // of the seats' logs
}

type seat struct {
	audience game.Audience
	log      kept.Log
	last     kept.Mark // the latest numbered signal that has arrived, even if it was refused
}

type member struct {
	Member
	stale bool // it has been told to call Sync
}

// New returns the empty relay of a leadership term.
func New(node *Node, term uint64) *Relay {
	return &Relay{node: node, tables: make(map[game.TableID]*table), feeds: make(map[game.TableID]*feed), release: term << 32}
}

// Close returns the memory of the kept signals to the node. The relay must not be used afterwards.
func (r *Relay) Close() {
	for _, t := range r.tables {
		r.resize(t, -t.bytes)
	}
	for id := range r.feeds {
		r.Unwatch(id)
	}
}

// member returns the member with this session, or nil. t may be nil.
func (t *table) member(gateway string, session uint64) *member {
	if t == nil {
		return nil
	}
	for i := range t.members {
		if m := &t.members[i]; m.Session == session && m.Gateway == gateway {
			return m
		}
	}
	return nil
}

// Signal relays a signal from a gateway, and returns the number of copies that it has sent.
func (r *Relay) Signal(gateway string, m *linkpb.Signal, now time.Duration, out Outlet) (copies int) {
	r.node.received.Add(1)
	t := r.tables[game.TableID(m.Table)]
	sender := t.member(gateway, m.Session)
	switch {
	case sender == nil && m.Number != 0:
		return 0 // the gateway has it, and sends it again once the session is attached here
	case sender == nil:
		return r.refuse(gateway, m, wirepb.SignalsDropped_UNREACHABLE, out)
	case m.Hand != t.hand || sender.Seat != int(m.Seat):
		return r.refuse(gateway, m, wirepb.SignalsDropped_NOT_ALLOWED, out)
	}
	from := &t.seats[sender.Seat]
	s := kept.Signal{Mark: kept.Mark{Series: m.Series, Number: m.Number}, Value: m.Value, Audience: game.Audience(m.Audience), At: now}
	gap := kept.Mark{Series: m.PreviousSeries, Number: m.PreviousNumber}.After(from.last)
	if gap {
		t.resync(sender, out)
	}
	switch {
	case m.Number == 0 && gap:
		return r.refuse(gateway, m, wirepb.SignalsDropped_UNREACHABLE, out)
	case m.Number == 0 && s.Audience&from.audience == 0:
		return r.refuse(gateway, m, wirepb.SignalsDropped_NOT_ALLOWED, out)
	case m.Number == 0:
		return r.fanOut(t, sender, s, out)
	case gap || !s.After(from.last):
		return 0
	}
	from.last = s.Mark
	switch {
	case len(s.Value) == 0:
		r.keep(t, from, &s) // first, because a clear needs no earlier signal and has a wider audience
		return r.fanOut(t, sender, s, out)
	case !r.fits(t, from, kept.Cost(s.Value)):
		return r.refuse(gateway, m, wirepb.SignalsDropped_KEPT_FULL, out)
	}
	copies = r.fanOut(t, sender, s, out)
	r.keep(t, from, &s)
	return copies
}

// fits reports whether a seat may keep more bytes. Each seat always has an equal share of the table's limit. The seats together may exceed
// their shares by as much as lets one of them reach the limit. So whatever fitted also fits at the next leader, in any order.
func (r *Relay) fits(t *table, from *seat, more int) bool {
	share, excess := r.node.tableBytes/len(t.seats), 0
	for i := range t.seats {
		bytes := t.seats[i].log.Bytes()
		if &t.seats[i] == from {
			bytes += more
		}
		excess += max(0, bytes-share)
	}
	return excess <= r.node.tableBytes-share && r.node.has(more)
}

func (r *Relay) keep(t *table, from *seat, s *kept.Signal) {
	before := from.log.Bytes()
	s.Value = bytes.Clone(s.Value)
	*s, _ = from.log.Add(*s)
	r.resize(t, from.log.Bytes()-before)
}

func (r *Relay) resize(t *table, more int) {
	t.bytes += more
	r.node.bytes.Add(int64(more))
}

// fanOut sends one copy of a signal to each gateway that has listeners, and returns the number of copies.
func (r *Relay) fanOut(t *table, sender *member, s kept.Signal, out Outlet) (copies int) {
	from := &t.seats[sender.Seat]
	audience := s.Audience & from.audience
	if f := r.feeds[t.id]; f != nil && audience.Has(game.Public) {
		f.add(r.node, t.hand, sender.Seat, s)
	}
	r.frame = linkpb.Signal{
		Table: uint64(t.id), Hand: t.hand, Seat: uint32(sender.Seat), Series: s.Series, Number: s.Number, Value: s.Value, Listeners: r.frame.Listeners,
	}
	hears := func(m *member) bool { return m != sender && audience.Has(m.Seat) }
	for rest := t.members; len(rest) > 0; {
		gateway, n := rest[0].Gateway, 0
		r.frame.Listeners = r.frame.Listeners[:0]
		for ; n < len(rest) && rest[n].Gateway == gateway; n++ {
			if m := &rest[n]; hears(m) {
				previous := previousOf(from, m, s)
				r.frame.Listeners = append(r.frame.Listeners, m.Session, m.Event, previous.Series, previous.Number)
			}
		}
		switch {
		case len(r.frame.Listeners) == 0:
		case out.Signal(gateway, &r.frame):
			copies++
		case s.Number == 0:
			r.drop(sender.Gateway, &linkpb.SignalNotice{Table: uint64(t.id), Session: sender.Session}, wirepb.SignalsDropped_UNREACHABLE, out)
		default:
			for i := range n {
				if hears(&rest[i]) {
					t.resync(&rest[i], out)
				}
			}
		}
		rest = rest[n:]
	}
	r.frame.Value = nil
	r.node.sent.Add(uint64(copies))
	return copies
}

// previousOf returns the kept signal that a listener must have before s.
func previousOf(from *seat, listener *member, s kept.Signal) kept.Mark {
	if len(s.Value) == 0 {
		return kept.Mark{}
	}
	return from.log.Last(game.Audience(0).With(listener.Seat))
}

// resync tells a member to call Sync, unless it has been told already.
func (t *table) resync(m *member, out Outlet) {
	if !m.stale {
		m.stale = true
		out.Notice(m.Gateway, &linkpb.SignalNotice{Table: uint64(t.id), Session: m.Session, Resync: true})
	}
}

// refuse drops a signal, and returns the number of copies: none.
func (r *Relay) refuse(gateway string, m *linkpb.Signal, reason wirepb.SignalsDropped_Reason, out Outlet) int {
	r.drop(gateway, &linkpb.SignalNotice{Table: m.Table, Session: m.Session, Series: m.Series, Number: m.Number}, reason, out)
	return 0
}

func (r *Relay) drop(gateway string, n *linkpb.SignalNotice, reason wirepb.SignalsDropped_Reason, out Outlet) {
	r.node.dropped[reason].Add(1)
	n.Dropped = &wirepb.SignalsDropped{Reason: reason, Count: 1}
	out.Notice(gateway, n)
}

// Missed passes a gateway's report of a slow listener on to the sender.
func (r *Relay) Missed(n *linkpb.SignalNotice, out Outlet) {
	t := r.tables[game.TableID(n.Table)]
	if t == nil {
		return
	}
	if i := slices.IndexFunc(t.members, func(m member) bool { return m.Seat == int(n.Seat) }); i >= 0 {
		out.Notice(t.members[i].Gateway, &linkpb.SignalNotice{Table: n.Table, Session: t.members[i].Session, Dropped: n.Dropped})
	}
}
