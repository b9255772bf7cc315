package budget

// No player may fill the state or a view, because then another seat's move, a timeout or the end of the hand would no longer fit.
// A seat's share is therefore a multiple of the room that it leaves, so some room remains however many seats try.
const (
	// freeShare is that multiple for free input: one seat can fill 7/8 of an empty state.
	freeShare = 7
	// listedShare is larger, so that a seat which has used up freeShare can still make the moves that the game offers.
	listedShare = 15
	// smallLead is what a seat may always add.
	smallLead = 1 << 10
)

// Load says how full a position is, given the bytes of its state and its largest view. It is State at the limit of either.
func Load(state, view int) int { return max(state, view*(State/View)) }

// WithinShare reports whether a seat may raise a position's Load to load. lead is how much more its moves, including this one, have
// then added than those of the seat that has added least.
func WithinShare(lead, load int, listed bool) bool {
	share := freeShare
	if listed {
		share = listedShare
	}
	return lead <= max(share*(State-load), smallLead)
}
