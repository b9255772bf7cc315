package table

import (
	"cmp"

	"teahouse/node/table/policy"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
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
	stake  uint32
	queue  string
	data   []byte // setup data for the game, hidden from players
	key    string // the idempotency key of the backend request that created the table

	timing *tablepb.Timing   // the policy as it is stored
	policy *policy.Behaviour // derived from timing
	opened *wirepb.Opened    // the first event of every stream

	// Derived from the stored match:
	isMatch bool
	matchID game.TableID
}

// round is the seats, and how far their hands have been played. It is equal on all replicas that run the table.
type round struct {
	seats     seatList // the seats of the current or last hand; empty at an open table before its first deal
	roster    *roster  // nil = the seats never change
	carryover carryover

	phase    tablepb.Phase // increases, except from BETWEEN back to PLAYING at each deal
	hand     uint32        // number of the current or last hand, 0 before the first
	hands    uint32        // number of hands that the round is to have
	lastHand uint32        // the hand after which the round is over early; 0 = none
	dealer   int           // dealer of the current or last hand
	next     int           // dealer of the next hand

	delayed    bool // the seats were told that the next hand is late
	endDelayed bool // the seats were told that the round's end is late; only while phase is SETTLING
	voided     bool
	reason     string // why the round was voided, for the players
}

// facts is what the parts of a table read of it. A part changes only its own fields, and those of a seat that belong to its subject.
type facts struct {
	*terms
	*round
}

// Over reports whether the round will deal no further hand: it has played its last one, was voided, or has closed.
func (r *round) Over() bool { return r.phase >= tablepb.Phase_SETTLING }

// finalHand returns the number of the round's last hand.
func (r *round) finalHand() uint32 { return cmp.Or(r.lastHand, r.hands) }
