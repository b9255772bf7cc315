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
// The game also sets Policy.Audiences.
type Addresser interface {
	// SignalTo returns who gets the seat's signals now.
	SignalTo(seat int) Audience
	// ChatTo returns who gets the seat's table chat now.
	ChatTo(seat int) Audience
}

// Audiences has, by seat, who gets its signals and its table chat. The slices must not be modified.
type Audiences struct {
	Signals []Audience `json:",omitempty"` // nil = the game has no signals
	Chat    []Audience `json:",omitempty"` // nil = everybody hears every seat
}

// Addressed is a Hand that knows all its audiences at once: a typed or scripted hand, or a wrapper around another.
type Addressed interface {
	// Audiences returns those of a hand with this number of seats.
	Audiences(seats int) Audiences
}

// AudiencesOf returns the audiences of a hand that is Addressed or an Addresser, and none for any other.
func AudiencesOf(h Hand, seats int) (all Audiences) {
	switch h := h.(type) {
	case Addressed:
		return h.Audiences(seats)
	case Addresser:
		for seat := range seats {
			all.Signals, all.Chat = append(all.Signals, h.SignalTo(seat)), append(all.Chat, h.ChatTo(seat))
		}
	}
	return all
}
