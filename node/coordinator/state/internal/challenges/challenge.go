package challenges

import (
	"cmp"
	"math"
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/records"
	"teahouse/pkg/game"
)

// Waiting reports whether the challenge still waits for a player to accept.
func Waiting(c *coordpb.Challenge) bool { return c.GetStage() == coordpb.Challenge_WAITING }

// Open reports whether a challenge has no outcome yet.
func Open(c *coordpb.Challenge) bool { return c.GetStage() <= coordpb.Challenge_STARTING }

// Accepted reports whether all seats of a challenge have accepted, and its match has not failed to start.
func Accepted(c *coordpb.Challenge) bool {
	return c.GetStage() == coordpb.Challenge_STARTING || c.GetStage() == coordpb.Challenge_STARTED
}

// Seat returns a player's seat, or nil. For player 0 it returns a free one.
func Seat(c *coordpb.Challenge, id game.PlayerID) *coordpb.ChallengeSeat {
	return records.Find(c.GetSeats(), func(seat *coordpb.ChallengeSeat) bool { return seat.Player == uint64(id) })
}

// Players lists the players of the seats that are not free.
func Players(c *coordpb.Challenge) (players []uint64) {
	for _, seat := range c.GetSeats() {
		if seat.Player != 0 {
			players = append(players, seat.Player)
		}
	}
	return players
}

// Pinned lists the players that have accepted a challenge, while it waits. They must not be forgotten.
func Pinned(c *coordpb.Challenge) (players []game.PlayerID) {
	for _, seat := range c.GetSeats() {
		if seat.Accepted && Waiting(c) {
			players = append(players, game.PlayerID(seat.Player))
		}
	}
	return players
}

// weight is what a challenge counts toward the limits of an address and of the cluster, so that those limit memory too.
func weight(c *coordpb.Challenge) int {
	return 1 + (len(c.GetPlay().GetRules())+len(c.GetPlay().GetData()))/1024
}

// dueAt returns the Unix time at which a challenge expires, or its outcome is forgotten.
func dueAt(c *coordpb.Challenge) uint64 {
	switch c.GetStage() {
	case coordpb.Challenge_WAITING:
		return c.ExpiresUnixMs
	case coordpb.Challenge_STARTING: // never expires by itself: the challenge ends with its ticket
		return math.MaxUint64
	}
	if anyUnseen(c) {
		return c.ExpiresUnixMs + LastsMs // counted from the expiry, because some outcomes carry no timestamp
	}
	return c.ChangedUnixMs + closedLastsMs
}

func anyUnseen(c *coordpb.Challenge) bool {
	return slices.ContainsFunc(c.Seats, (*coordpb.ChallengeSeat).GetUnseen)
}

func dueOrder(a, b *coordpb.Challenge) int {
	return cmp.Or(cmp.Compare(dueAt(a), dueAt(b)), cmp.Compare(a.Id, b.Id))
}
