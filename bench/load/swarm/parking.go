package swarm

import "sync/atomic"

// parking lets a player wait for an event without a goroutine, whose stack would be a third of the player's memory. At most one
// goroutine runs the player at a time.
type parking struct {
	state  atomic.Int32
	resume func() // set before the first park
}

const (
	running = iota
	signalled
	parked
)

// park tries to suspend the player. After true, the calling goroutine must return without touching the player. It returns false if
// wake has been called since the last park, and the caller must then look for work again.
func (p *parking) park() bool {
	if p.state.CompareAndSwap(running, parked) {
		return true
	}
	p.state.Store(running)
	return false
}

// wake resumes a parked player on a new goroutine.
func (p *parking) wake() {
	if p.state.Swap(signalled) == parked {
		go p.resume()
	}
}
