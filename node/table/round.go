package table

import (
	"slices"

	"teahouse/node/table/internal/clock"
	"teahouse/node/table/policy"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/ending"
	"teahouse/pkg/wire/wirepb"
)

// terms are the settings that a table is created with. They are fixed, except that a Budget command changes timing, reseating an open
// table rebuilds opened, and a failed restore check replaces game with a standIn.
type terms struct {
	game    game.Game
	version uint32 // game version that is played; 0 means version 1
	scoring string // as in wirepb.Opened

	id     game.TableID
	secret []byte // nil in a replay, which deals only the recorded hand
	rules  []byte // the rules, adapted to this build of the game
	stored []byte // the rules in the log, in archives and for clients
	hands  uint32
	stake  uint32
	queue  string
	data   []byte // setup data for the game, hidden from players
	key    string // the idempotency key of the backend request that created the table

	timing *tablepb.Timing   // the policy as it is stored
	policy *policy.Behaviour // derived from timing
	opened *wirepb.Opened    // the first event of every stream
}

// round is the seats and their hands. It is equal on all replicas that run the table.
type round struct {
	seats  []*seat // the seats of the current or last hand; empty at an open table before its first deal
	roster *roster // nil = the seats never change
	clock  clock.Clock
	memory memory
	offers offers
	sequel sequel

	phase    tablepb.Phase // increases, except from BETWEEN back to PLAYING at each deal
	hand     uint32        // number of the current or last hand, 0 before the first
	lastHand uint32        // the hand after which the round is over early; 0 = none
	dealer   int           // dealer of the current or last hand
	next     int           // dealer of the next hand

	timer    uint64 // number of the newest timer
	timerDue uint64 // 0 = not running

	committed uint32             // number of the last hand whose seed was committed to
	mixes     []*wirepb.Revealed // nonces and dealers of the last MaxHands hands, without seeds
	delayed   bool               // the seats were told that the next hand is late

	endDelayed    bool   // the seats were told that the round's end is late; only while phase is SETTLING
	inventoryWait uint64 // the time since which the next deal lacks an inventory; 0 = it does not

	// play is the current hand. It is kept after its end until the next deal, so that a player who
	// attaches late sees how it ended. The hand is open while phase is PLAYING.
	play    game.Hand
	cause   ending.Cause       // why the open hand has ended; zero if by a move, a timeout or the end of a phase
	record  record             // the open hand's commands, for its archive
	pending []*tablepb.Pending // finished hands that are not settled, oldest first; existing elements are never modified

	voided    bool
	reason    string        // why the round was voided, for the players
	ending    wirepb.Ending // how the last finished hand ended
	finalView []byte
	unrated   bool // the game has marked a hand as unrated
	answered  bool // a player has answered a prompt; false below cluster level 14

	fixedPlaces []uint32 // the seats' places after the latest hand; nil = derived from totals and resignations
}

func (r *round) resignations() (n int) {
	for _, s := range r.seats {
		if s.Resigned != 0 {
			n++
		}
	}
	return n
}

// resignedSeats says by seat which have resigned; nil = none has.
func (r *round) resignedSeats() (all []bool) {
	if r.resignations() > 0 {
		for _, s := range r.seats {
			all = append(all, s.Resigned != 0)
		}
	}
	return all
}

func (r *round) totals() (all []int64) {
	for _, s := range r.seats {
		all = append(all, s.total)
	}
	return all
}

// allReady reports whether all attached players of the next hand, and at least one player, are ready.
func (r *round) allReady() bool {
	ready := false
	for _, s := range r.members {
		if s.plays() && !s.ready && s.Resigned == 0 && s.Finished == 0 {
			return false
		}
		ready = ready || s.ready
	}
	return ready
}

// allContributed reports whether all attached players of the next hand have sent a nonce.
func (r *round) allContributed() bool {
	for _, s := range r.members {
		if s.plays() && s.nonce == nil {
			return false
		}
	}
	return true
}

// lastPending returns the newest unsettled hand; 0 = there is none.
func (r *round) lastPending() uint32 {
	if len(r.pending) == 0 {
		return 0
	}
	return r.pending[len(r.pending)-1].GetHand()
}

// discardAfter drops the unsettled results of the hands after the given one.
func (r *round) discardAfter(hand uint32) {
	r.pending = slices.DeleteFunc(slices.Clone(r.pending), func(p *tablepb.Pending) bool {
		if p.GetHand() <= hand {
			return false
		}
		r.fixedPlaces = nil
		for i, score := range p.GetScores() {
			if r.roster != nil {
				r.undo(p.GetSeats()[i].GetStay().GetNumber(), score)
			} else {
				r.seats[i].total -= score
			}
		}
		return true
	})
}
