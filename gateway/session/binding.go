package session

import (
	"time"

	"teahouse/pkg/game"
)

// readBindingEvery is how often the coordinator is asked for news of a client's ticket: pushes are hints and
// may get lost; the binding is authoritative. It also tells that the client is here.
const readBindingEvery = 2 * time.Second

// binding is what the client knows about its ticket and table. It makes sure that the client hears
// of a match exactly once, whichever way the news arrives. It is pure; the zero value knows of
// neither.
type binding struct {
	ticket uint64       // held by the client, or 0
	newest uint64       // the highest ticket seen; tickets count up
	told   game.TableID // the last table the client was told of
	asking bool         // a read is in flight
	news   bool         // the client has logged in with the ticket and does not know how far it has come
	next   time.Time    // when to read again
}

// holds records that the client holds the ticket (0 = none) and knows of the table (0 = none).
func (b *binding) holds(ticket uint64, table game.TableID, now time.Time) {
	b.ticket = ticket
	b.sees(ticket)
	b.next = now.Add(readBindingEvery)
	if table != 0 {
		b.told = table
	}
}

// sees records a ticket. A new one means that the player has left the last table, and may return to it if it is open.
func (b *binding) sees(ticket uint64) {
	if ticket > b.newest {
		b.newest, b.told = ticket, 0
	}
}

// moved records the ticket with which an open table has released the player, unless its Matched was faster; 0 = there is none.
func (b *binding) moved(ticket uint64, now time.Time) {
	if ticket > b.newest {
		b.holds(ticket, 0, now)
	}
}

// due reports whether to tell now that the client is here, or to read the binding, and records that it is being done. other says that it
// is to be told without a ticket, too.
func (b *binding) due(now time.Time, other bool) bool {
	if b.ticket == 0 && !other || b.asking || now.Before(b.next) {
		return false
	}
	b.asking = true
	b.next = now.Add(readBindingEvery)
	return true
}

// soon makes the next read due at once.
func (b *binding) soon() { b.next = time.Time{} }

// waits reports whether the client holds this ticket.
func (b *binding) waits(ticket uint64) bool { return ticket != 0 && ticket == b.ticket }

// read takes in the binding that a read returned; asked is the ticket that the client held when it
// was sent. News means that the client must be told that its ticket has become the table or, if
// table is 0, that the ticket is gone: its round is already over and the hint was lost.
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

// matched takes in a match. It reports false if the client already knows, or if the hint is about
// an older ticket than the client's: it was held up in a node that was paused.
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
