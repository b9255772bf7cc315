// Package history records players' queue commands and their answers, and checks that the history is
// linearizable: some order of the commands, each taking effect between its call and its
// answer, must explain every answer.
//
//	ops = append(ops, history.Op{Player: 7, Kind: history.Join, Call: t0, Return: t1, Got: 33})
//	result := history.Check(ops, history.Config{Seats: 4})
//
// Porcupine searches for the order, for each player alone and then for all players of a table
// together, against a sequential model (see step). A match and its confirmation are not client
// calls; Check inserts them wherever a player learned of its table.
//
// The package has no clock and does no I/O. Only bench imports it.
package history

import (
	"fmt"
	"math"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Kind is the type of a call or notification.
type Kind uint8

// The kinds. Join, Cancel and Read are a player's calls; Told and Ended are notifications.
const (
	Join   Kind = iota + 1 // requests a ticket
	Cancel                 // cancels Op.Ticket
	Read                   // reads the player's current ticket or table (the binding); a resume also returns it
	Told                   // the ticket Op.Got became Op.Table
	Away                   // no call: the player had no connection from Op.Call to Op.Return
	Ended                  // the cluster expired Op.Ticket because the player was offline

	// Internal steps, which Check adds.
	earlier // the first attempt of a join that was resent after a resume; it may have had no effect
	match   // tickets become a table that its shard has not confirmed
	refuse  // the shard takes no tables: the tickets are queued again
	seat    // the shard confirms the table, so its players are seated
	release // the table is over
	lapse   // a ticket expires because its player is offline
)

// Open is the Return of an unanswered Op: it may take effect at any later time.
const Open = math.MaxInt64

// Op is one call of a player and its answer.
type Op struct {
	Player game.PlayerID
	Kind   Kind
	Queue  string // for Join: only players of the same queue are matched
	Ticket uint64 // for Cancel, the ticket to cancel; for Ended, the expired ticket

	Call, Return int64 // any monotonic clock; Return is Open if there was no answer

	Code  wirepb.Code
	Got   uint64       // ticket in the answer, or 0
	Table game.TableID // table in the answer, or 0
	// Doubt means that the call was sent again after a resume: its success may also be the effect
	// of the earlier attempt.
	Doubt bool
}

func (o Op) open() bool { return o.Return == Open }

// String formats the op for violation notes.
func (o Op) String() string {
	text := fmt.Sprintf("player %d ", o.Player)
	switch o.Kind {
	case Join:
		text += "join"
	case Cancel:
		text += fmt.Sprintf("cancel %d", o.Ticket)
	case Read:
		text += "read"
	case Told:
		text += "told"
	case Away:
		text += "away"
	case Ended:
		text += fmt.Sprintf("notified of the end of %d", o.Ticket)
	case lapse:
		text += fmt.Sprintf("loses %d", o.Ticket)
	case earlier:
		text += "possible join"
	default:
		return fmt.Sprintf("%s of table %v", map[Kind]string{match: "match", refuse: "refusal", seat: "seating", release: "release"}[o.Kind], o.Table)
	}
	if o.open() {
		return fmt.Sprintf("%s [%d, ?]", text, o.Call)
	}
	if o.Code != wirepb.Code_OK {
		text += " " + o.Code.String()
	}
	if o.Got != 0 {
		text += fmt.Sprintf(" ticket %d", o.Got)
	}
	if o.Table != 0 {
		text += fmt.Sprintf(" table %v", o.Table)
	}
	if o.Doubt {
		text += " (in doubt)"
	}
	return fmt.Sprintf("%s [%d, %d]", text, o.Call, o.Return)
}
