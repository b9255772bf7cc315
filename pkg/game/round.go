package game

import "time"

// MaxRoundHands limits the hands in a round of a game with Policy.EndsRound, and of an open table. Other rounds have up to 16 hands.
const MaxRoundHands = 10_000

// Finisher is a Hand in which a seat can be out before the round ends, as after a knockout.
type Finisher interface {
	// Finished reports whether a seat has no part in the rest of the round. All seats learn it. Its player may then leave, and keeps
	// the place that the results give. At an open table the player loses the chair after this hand.
	Finished(seat int) bool
}

// Lister is a Hand that accepts a move to an earlier prompt of the seat's turn (Prompt.Turn), if the open prompt allows it too.
type Lister interface {
	// Lists reports whether the prompt with this payload allowed the move.
	Lists(prompt, move []byte) bool
}

// Limits of correspondence matches.
const (
	MaxMatches                = 32 // open matches, tickets and accepted challenges of one player
	MaxCorrespondenceTurn     = 14 * 24 * time.Hour
	DefaultCorrespondenceTurn = 3 * 24 * time.Hour
)

// The reasons for which a player leaves an open table.
const (
	LeftByChoice = "left"
	LeftFinished = "finished" // the rules have put the seat out of the round, as after a knockout; see Finisher
	LeftAbsent   = "absent"   // the player was disconnected or sat out for too long
	LeftTimeout  = "timeout"  // the table's rule for a missed deadline is to resign
	LeftRemoved  = "removed"  // removed by a host, a backend or a ban
	LeftMoved    = "moved"    // moved to another table of the queue, because this one had too few players
	LeftResigned = "resigned" // resigned from a correspondence match that continues
	LeftClosed   = "closed"   // the round has ended
)
