package game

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
