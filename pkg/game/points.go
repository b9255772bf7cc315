package game

import "time"

// Points are the currency of stakes. A player's balance is StartPoints, plus the results of the player's hands, plus the refills
// that were granted when the balance was too low.
const (
	StartPoints = 1000
	// RefillEvery is the minimum time between two refills.
	RefillEvery = time.Hour
)

// Risky is a Game that declares how much a hand may cost. Any other game has a risk of 1.
type Risky interface {
	// Risk returns what a seat loses in a bad hand under these rules, per point of stake.
	Risk(rules []byte) uint32
}
