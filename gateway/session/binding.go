package session

import (
	"time"

	"teahouse/pkg/game"
)

// readBindingEvery is how often the coordinator is polled about a client's ticket. Pushes are only hints and may be lost; the
// coordinator's record of the player's ticket and table (its binding) is authoritative. The poll also reports that the client is
// still connected.
const readBindingEvery = 2 * time.Second

// binding tracks what the client knows about its ticket and table, so that it is notified of a match exactly once, whether
// the match arrives by push or by poll. It does no I/O. The zero value has no ticket and no table.
type binding struct {
	ticket uint64       // the client's queue ticket, or 0
	newest uint64       // the highest ticket seen; ticket numbers only rise
	told   game.TableID // the last table announced to the client
	asking bool         // a presence report or a read of the binding is in flight
	news   bool         // the client logged in with the ticket and has not received its Progress yet
	next   time.Time    // when the next presence report or read of the binding is due
}

// holds records the client's ticket (0 = none), and the table that it has been told of (0 = keep the previous one).
func (b *binding) holds(ticket uint64, table game.TableID, now time.Time) {
	b.ticket = ticket
	b.sees(ticket)
	b.next = now.Add(readBindingEvery)
	if table != 0 {
		b.told = table
	}
}

// sees records a ticket. A new ticket means that the player has left the last table. That table is forgotten, because the
// player can be matched to the same open table again.
func (b *binding) sees(ticket uint64) {
	if ticket > b.newest {
		b.newest, b.told = ticket, 0
	}
}

// moved records the new ticket (0 = none) that the player got when an open table released it for a move to another table. It
// does nothing if that ticket's Matched notice arrived first.
func (b *binding) moved(ticket uint64, now time.Time) {
	if ticket > b.newest {
		b.holds(ticket, 0, now)
	}
}

// due reports whether it is time to report the client's presence or read its binding, and if so marks that as in flight.
// If other is set, a report is due even if the client has no ticket, as for a client in a room.
func (b *binding) due(now time.Time, other bool) bool {
	if b.ticket == 0 && !other || b.asking || now.Before(b.next) {
		return false
	}
	b.asking = true
	b.next = now.Add(readBindingEvery)
	return true
}

// soon makes the next presence report or read of the binding due at once.
func (b *binding) soon() { b.next = time.Time{} }

// waits reports whether the client holds this ticket.
func (b *binding) waits(ticket uint64) bool { return ticket != 0 && ticket == b.ticket }

// read applies the result of a binding read; asked is the ticket that the client held when the read was sent. It returns
// true if the client must be notified: of its table or, if table is 0, that the ticket is gone (its round is already over
// and the Matched notice was lost).
func (b *binding) read(asked, ticket uint64, table game.TableID) (news bool) {
	if asked == 0 || asked != b.ticket {
		return false // the client has joined or cancelled since
	}
	b.ticket = ticket
	if table == 0 {
		return ticket != asked
	}
	return b.matched(asked, table)
}

// matched records that a ticket got a table. It returns false if the client already knows the table, or if the ticket is not the
// newest, which happens when a paused node delivers the Matched notice late.
func (b *binding) matched(ticket uint64, table game.TableID) (news bool) {
	if ticket < b.newest {
		return false
	}
	b.newest = ticket
	if ticket == b.ticket {
		b.ticket = 0
	}
	news = table != b.told
	b.told = table
	return news
}
