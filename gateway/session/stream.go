package session

import (
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// stream decides which of a table's pushes a client gets: the events in order, each once. It does no I/O. The zero value is
// attached to no table.
type stream struct {
	table   game.TableID // 0 = none
	last    uint64       // number of the last event or snapshot forwarded
	rewind  bool         // accept the next snapshot whatever its number
	open    int          // attaches in flight, from the client and from the gateway
	opening game.TableID // table of the client's last attach, answered or not, unless it has detached since
	wanted  bool         // attach again once no other attach is in flight
	waiting bool         // the client has been notified that the table has no leader
	// released means that the table has released the player, who may still be looking at the result.
	released bool
	// correspondence means that the table is a correspondence match, at which the player does not count as playing.
	correspondence bool
}

// verdict is what to do with a push.
type verdict int

const (
	drop    verdict = iota // the push does not belong to this stream
	repeat                 // the push has been forwarded before
	gap                    // an earlier event is missing, so attach again
	forward                // the push is the next in order
)

// push returns the verdict on an event or a snapshot, and updates the stream's position.
func (s *stream) push(kind wirepb.Push_Kind, table game.TableID, number uint64) verdict {
	switch {
	case table != s.table || table == 0:
		return drop
	case kind == wirepb.Push_SNAPSHOT && number < s.last && !s.rewind:
		return repeat
	case kind == wirepb.Push_SNAPSHOT:
		s.last, s.rewind = number, false
		return forward
	case kind != wirepb.Push_EVENT:
		return drop
	case number <= s.last:
		return repeat
	case number > s.last+1:
		s.wanted = true
		return gap
	}
	s.last = number
	return forward
}

// led records that the group has a new leader, or the same leader on a new link. An attach in flight is not enough, because
// the previous leader may be the one that answers it.
func (s *stream) led(group game.GroupID) {
	if s.of(group) || s.open > 0 && s.opening.Shard() == group {
		s.wanted = true
	}
}

// live reports whether the player counts as playing at the stream's table.
func (s *stream) live() bool { return s.table != 0 && !s.released && !s.correspondence }

// steady reports whether the stream follows its table and has no attach in flight or due.
func (s *stream) steady() bool { return s.table != 0 && s.open == 0 && !s.wanted && !s.rewind }

// wait reports whether to send Waiting: the table belongs to the group, and the client has not been notified yet.
func (s *stream) wait(group game.GroupID) bool {
	if !s.of(group) || s.waiting {
		return false
	}
	s.waiting = true
	return true
}

// hear records that the table responds, and reports whether the client must be notified that its wait is over.
func (s *stream) hear() bool {
	was := s.waiting
	s.waiting = false
	return was
}

// of reports whether the stream's table belongs to the group.
func (s *stream) of(group game.GroupID) bool { return s.table != 0 && s.table.Shard() == group }

// begin records that the client's attach is in flight.
func (s *stream) begin(table game.TableID) {
	s.open++
	s.opening = table
}

// due reports whether the stream has to attach again, and can.
func (s *stream) due() bool { return s.wanted && s.open == 0 && s.table != 0 }

// take reports whether to reattach now and after which event, and if so counts the attach as in flight.
func (s *stream) take() (table game.TableID, last uint64, ok bool) {
	if !s.due() {
		return 0, 0, false
	}
	s.wanted = false
	s.open++
	return s.table, s.last, true
}

// attached applies the answer to an attach after event last. own means that the gateway sent the attach, not the client.
// The results say which notice the client needs: ended, that the stream is over; heard, that its wait for a leader is over.
func (s *stream) attached(table game.TableID, last uint64, own bool, code wirepb.Code) (ended, heard bool) {
	s.open--
	if own && table != s.table {
		return false, false // the client has gone to another table since
	}
	switch {
	case table != s.table && s.opening == s.table:
		// A later attach or a detach of the client has overtaken this one.
	case attaches(code):
		heard = s.hear() && table == s.table
		if !own {
			s.table, s.last = table, last
		}
		s.rewind = code == wirepb.Code_RESUME_INVALID
	case !own:
		// The client gets the error, and its previous stream, if any, continues.
	case unsettled(code):
		s.wanted = true // the next periodic sweep attaches again
	default:
		s.end(table)
		return true, false
	}
	return false, heard
}

// abandoned returns the table to detach from after a client's successful attach to the table asked, or 0. Normally that is the
// stream's previous table (before). If a later call has overtaken the attach, it is asked itself.
func (s *stream) abandoned(before, asked game.TableID) game.TableID {
	switch {
	case asked != s.table:
		return asked
	case before != s.table:
		return before
	}
	return 0
}

// detach applies the client's table.detach, which also cancels its attach in flight. It reports whether the stream followed the table.
func (s *stream) detach(table game.TableID) (followed bool) {
	followed = table == s.table
	if s.end(table); s.opening == table {
		s.opening = s.table
	}
	return followed
}

// attaches reports whether an attach that was answered with code has taken effect.
func attaches(code wirepb.Code) bool {
	return code == wirepb.Code_OK || code == wirepb.Code_RESUME_INVALID
}

// end forgets the table, if it is the current one.
func (s *stream) end(table game.TableID) {
	if table == s.table {
		*s = stream{open: s.open, opening: s.opening, wanted: s.wanted && s.open > 0} // keep the state of attaches in flight, which may need repeating
	}
}
