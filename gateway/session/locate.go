package session

import (
	"maps"
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// A correspondence match keeps the id of its first table when it continues at another one. A client may use that id for as long as the
// match lasts: when a shard does not have the table, the gateway asks the coordinator where the match is.

// whereabouts is the outcome of a call to a table: either the answer, or the table to which the match has moved.
type whereabouts struct {
	answer    *linkpb.Response // nil = the match has moved
	table     game.TableID
	resumable bool // the client may continue from its last event; see linkpb.LocateReply
}

// positionLost returns the error for continuing a stream at a table that was restored from a backup. The client's move numbers
// may be ahead of that table's.
func positionLost() *linkpb.Response {
	return refuse(wirepb.Code_TABLE_GONE, "the match continues at another table: open it again, without last_event")
}

// notLocated returns an error that makes the client repeat its call. TABLE_UNAVAILABLE would not do: the client would then give up
// the table if match.list no longer names it.
func notLocated() *linkpb.Response {
	return refuse(wirepb.Code_OUTCOME_UNKNOWN, "the table cannot be found at the moment: try again")
}

// locate interprets the answer r of the table tried, which the client knows as clientTable. If that table is missing, it asks the
// coordinator where the match is. It calls done once, perhaps before it returns.
func (h *Hub) locate(clientTable, tried game.TableID, r *linkpb.Response, done func(whereabouts)) {
	if r.Code != wirepb.Code_TABLE_GONE && r.Code != wirepb.Code_TABLE_UNAVAILABLE {
		done(whereabouts{answer: r})
		return
	}
	h.up.Locate(clientTable, func(located *linkpb.Response) {
		at := new(linkpb.LocateReply)
		switch {
		case located.Code == wirepb.Code_TABLE_GONE:
			done(whereabouts{answer: located})
		case r.Code == wirepb.Code_TABLE_GONE && unsettled(located.Code): // the match may have been transferred
			done(whereabouts{answer: notLocated()})
		case located.Code != wirepb.Code_OK || proto.Unmarshal(located.Payload, at) != nil:
			done(whereabouts{answer: r})
		case r.Code == wirepb.Code_TABLE_GONE && at.Resumable && game.TableID(at.Table) == tried: // the match is still at that table, so the answer came from an outdated leader
			done(whereabouts{answer: notLocated()})
		case at.Table == 0 || game.TableID(at.Table) == tried:
			done(whereabouts{answer: refuse(wirepb.Code_TABLE_UNAVAILABLE, "the match has no table at the moment: try again")})
		default:
			done(whereabouts{table: game.TableID(at.Table), resumable: at.Resumable})
		}
	})
}

// maxHops limits how often one call is redirected to the new table of a correspondence match.
const maxHops = 3

// retryIfMoved handles an answer whose code may mean that a correspondence match has moved (Handling.locate_after), and repeats
// the call at the new table. hops counts the redirects so far. The other parameters are those of callNode.
func (s *session) retryIfMoved(c *wirepb.Call, req *linkpb.Request, clientTable game.TableID, lastEvent uint64, r *linkpb.Response, hops int) {
	s.hub.locate(clientTable, game.TableID(c.Table), r, func(at whereabouts) {
		continues := lastEvent > 0 || c.Method == wirepb.MethodTableMove
		switch {
		case at.answer != nil:
		case continues && !at.resumable:
			at.answer = positionLost()
		case hops == maxHops:
			at.answer = notLocated()
		default:
			s.redirect(c, at.table)
			again := proto.CloneOf(req)
			again.Table = c.Table
			s.hub.up.Call(again, wirepb.Scope_TABLE, func(r *linkpb.Response) {
				if at.resumable && wire.NoEffect(r.Code) { // the attempt at the old table may still have had an effect
					r = notLocated()
				}
				s.retryIfMoved(c, again, clientTable, lastEvent, r, hops+1)
			})
			return
		}
		s.finishNodeCall(c, clientTable, lastEvent, at.answer)
	})
}

// finishNodeCall is finishCall for a node's final answer. After an attach, it also records the id by which the client knows the table.
func (s *session) finishNodeCall(c *wirepb.Call, clientTable game.TableID, lastEvent uint64, r *linkpb.Response) {
	if c.Method == wirepb.MethodTableAttach && attaches(r.Code) {
		s.setAlias(clientTable, game.TableID(c.Table))
	}
	s.finishCall(c, lastEvent, r)
}

// redirect points a call in flight at the table to which its match has moved.
func (s *session) redirect(c *wirepb.Call, table game.TableID) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if c.Method == wirepb.MethodTableAttach && s.stream.opening == game.TableID(c.Table) {
		s.stream.opening = table
	}
	c.Table = uint64(table)
}

// alias is the match id by which the client knows the table of its last attach. The zero value means that it uses the table's own id.
type alias struct{ clientTable, table game.TableID }

// setAlias records a successful attach, unless a later one has overtaken it.
func (s *session) setAlias(clientTable, table game.TableID) {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch {
	case s.stream.opening != table:
	case clientTable == table:
		s.alias = alias{}
	default:
		s.alias = alias{clientTable, table}
	}
}

// tableOf returns the current table for the id that the client uses. They differ if a correspondence match has moved.
func (s *session) tableOf(clientTable game.TableID) game.TableID {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.caller != nil && s.alias.clientTable == clientTable {
		return s.alias.table
	}
	return clientTable
}

// clientID returns the id by which the client knows a table.
func (a alias) clientID(table uint64) uint64 {
	if table == uint64(a.table) {
		return uint64(a.clientTable)
	}
	return table
}

// rename makes a push name the table as the client does.
func (a alias) rename(p wire.Push) wire.Push {
	p.Table = a.clientID(p.Table)
	n := new(wirepb.Notice)
	if p.Kind != wirepb.Push_NOTICE || proto.Unmarshal(p.Payload, n) != nil {
		return p
	}
	switch said, atTable := n.GetSaid().GetPlace().(*wirepb.Said_Table); {
	case atTable:
		said.Table = a.clientID(said.Table)
	case n.GetDetached() != nil:
		n.GetDetached().Table = a.clientID(n.GetDetached().Table)
	case n.GetWaiting() != nil:
		n.GetWaiting().Table = a.clientID(n.GetWaiting().Table)
	case n.GetMoving() != nil:
		n.GetMoving().Table = a.clientID(n.GetMoving().Table)
	default:
		return p
	}
	p.Payload, _ = proto.Marshal(n) // cannot fail: the notice has just been decoded
	return p
}

// reattachAnswered handles the answer to the gateway's own attach. If the match was transferred, the stream continues at its new
// table. If a restore has removed the table, the stream ends, because the shard would answer TABLE_UNAVAILABLE forever.
func (s *session) reattachAnswered(table game.TableID, last uint64, r *linkpb.Response) {
	s.mu.Lock()
	clientTable := game.TableID(s.alias.clientID(uint64(table)))
	matchLeft := r.Code == wirepb.Code_TABLE_GONE && s.stream.correspondence
	s.mu.Unlock()
	if r.Code != wirepb.Code_TABLE_UNAVAILABLE && !matchLeft {
		s.reattached(table, last, r)
		return
	}
	s.hub.locate(clientTable, table, r, func(at whereabouts) {
		if at.resumable {
			s.moveStream(clientTable, table, at.table)
		}
		if at.answer == nil {
			at.answer = positionLost() // reattached ignores this error if moveStream has moved the stream
		}
		s.reattached(table, last, at.answer)
	})
}

// moveStream makes the stream attach to the new table of its match, unless the client has turned to another table.
func (s *session) moveStream(clientTable, previous, next game.TableID) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.stream.table != previous {
		return
	}
	if s.stream.opening == previous {
		s.stream.opening = next
	}
	s.stream.table, s.stream.wanted, s.alias = next, true, alias{clientTable, next}
}

// follow moves spectators to the new table of their match. A restored table may be behind what they have seen, so they are then
// told to discard the hand.
func (h *Hub) follow(st *watchedTable, at whereabouts) {
	w := &h.spectators
	w.mu.Lock()
	if at.table != st.table {
		st.said = 0 // another shard numbers the chat by its own log time
	}
	st.table, st.asking = at.table, false
	if st.seen != nil && !at.resumable {
		st.seen.Watched = &wirepb.Watched{Table: uint64(st.id)}
		h.tellWatchers(st, slices.Collect(maps.Keys(st.clients)), st.seen.Watched)
	}
	w.mu.Unlock()
	h.askTable(st)
}
