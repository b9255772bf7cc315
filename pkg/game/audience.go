package game

// Audience is a set of seats, which may include Public for spectators. The zero value is nobody.
type Audience uint32

// Everybody is every seat, and Public.
const Everybody Audience = 1<<(MaxSeats+1) - 1

// With returns the audience with one more seat, which must be Public or below MaxSeats.
func (a Audience) With(seat int) Audience { return a | 1<<(seat-Public) }

// Has reports whether a seat, or Public, is in the audience.
func (a Audience) Has(seat int) bool { return a&(1<<(seat-Public)) != 0 }

// Addresser is implemented by hands whose rules say who hears a seat. Without it a game has no signals, and everybody gets its table chat.
type Addresser interface {
	// SignalTo returns who gets the seat's signals now.
	SignalTo(seat int) Audience
	// ChatTo returns who gets the seat's table chat now.
	ChatTo(seat int) Audience
}
