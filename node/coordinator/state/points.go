package state

import (
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/wire/wirepb"
)

// tooPoor refuses a stake that the player's points do not cover. If these are not known, because the database was away, he
// may play for the lowest stake.
func (s *State) tooPoor(key queueKey, points *int64) (Result, bool) {
	lowest := s.floor(key)
	if lowest == 0 {
		return Result{}, false
	}
	q := s.queueSettings(key.name)
	floor := uint64(mode(q, key.mode).GetFloor()) * uint64(key.stake)
	switch {
	case points == nil:
		return Result{Code: wirepb.Code_UNAVAILABLE}, floor > lowest
	case *points < int64(floor):
		return Result{Code: wirepb.Code_POINTS_LOW, Floor: floor, Points: *points}, true
	}
	return Result{}, false
}

// floor is what the lowest stake of such tables takes; 0 = nothing.
func (s *State) floor(key queueKey) uint64 {
	q := s.queueSettings(key.name)
	if len(q.GetStakes()) == 0 {
		return 0
	}
	return uint64(mode(q, key.mode).GetFloor()) * uint64(slices.Min(q.GetStakes()))
}

// LacksPoints reports whether a join or a room's start is new and lacks points that it needs. Applying it would store UNAVAILABLE as its answer.
func (s *State) LacksPoints(c *coordpb.Command) bool {
	undecided := func(id, epoch, number uint64) *player {
		if p, code := s.session(id, epoch); code == wirepb.Code_OK && (p.last == nil || number > p.last.number) {
			return p
		}
		return nil
	}
	if j := c.GetJoin(); j != nil {
		key, code := s.queueKey(j)
		if code != wirepb.Code_OK || j.Points != nil || undecided(j.GetPlayer(), j.GetEpoch(), j.GetNumber()) == nil {
			return false
		}
		_, needed := s.tooPoor(key, nil)
		return needed
	}
	a := c.GetRoom()
	p := undecided(a.GetPlayer(), a.GetEpoch(), a.GetNumber())
	if !a.GetStart() || p == nil || p.room == nil || p.room.play.GetQueue() == "" {
		return false
	}
	play, code := s.offer(p.room.play)
	if code != wirepb.Code_OK {
		return false
	}
	key := queueKey{modeKey{play.GetQueue(), play.GetMode()}, play.GetStake(), play.GetHands()}
	if _, needed := s.tooPoor(key, nil); !needed && (len(a.GetPurses()) == 0 || s.floor(key) == 0) {
		return false
	}
	for _, m := range p.room.members {
		if purse(a.GetPurses(), m.player) == nil {
			return true
		}
	}
	return false
}
