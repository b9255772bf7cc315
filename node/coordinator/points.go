package coordinator

import (
	"sync"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// The state stores the answer to a numbered command, and clients retry BUSY and UNAVAILABLE under the same number. So a command that would
// fail only because points are missing must never reach the log: the leader refuses it here, which needs no change to what replicas compute.

// purses looks up what players have, and then calls next with those that are known. busy = some are missing because of overload.
func (c *Coordinator) purses(all []game.PlayerID, least uint64, next func(known []*coordpb.Purse, busy bool)) {
	if least == 0 || len(all) == 0 || c.cfg.Lookup == nil || !c.leads() {
		next(nil, false)
		return
	}
	var mu sync.Mutex
	var known []*coordpb.Purse
	open, busy := len(all), false
	for _, id := range all {
		c.cfg.Lookup(id, int64(least), func(points, rating int64, err error) {
			mu.Lock()
			if err == nil {
				known = append(known, &coordpb.Purse{Player: uint64(id), Points: points, Rating: rating})
			} else if game.CodeOf(err, wirepb.Code_UNAVAILABLE) == wirepb.Code_BUSY {
				busy = true
			}
			open--
			last := open == 0
			mu.Unlock()
			if last {
				next(known, busy)
			}
		})
	}
}

// putWithPoints puts a request into the log once its command has the points and ratings that it needs. The leader's loop does not wait for that.
func (c *Coordinator) putWithPoints(r request) {
	join, start := r.command.GetJoin(), r.command.GetRoom()
	if join == nil && !start.GetStart() {
		c.put(r)
		return
	}
	if !c.leads() {
		r.refuse(wirepb.Code_NOT_LEADER)
		return
	}
	var all []game.PlayerID
	var least uint64
	c.mu.Lock()
	if join != nil {
		all, least = []game.PlayerID{game.PlayerID(join.GetPlayer())}, c.state.Least(join)
	} else {
		all, least = c.state.Party(game.PlayerID(start.GetPlayer()))
	}
	c.mu.Unlock()
	c.purses(all, least, func(known []*coordpb.Purse, busy bool) {
		if join == nil {
			start.Purses = known
		} else if len(known) > 0 {
			join.Points = &known[0].Points
			if state.Level(c.View().Members) >= state.LevelRooms {
				join.Rating = &known[0].Rating
			}
		}
		c.mu.Lock()
		lacks := c.state.LacksPoints(r.command)
		c.mu.Unlock()
		switch {
		case busy: // also at the lowest stake, which skips the check only while the database is down
			r.refuse(wirepb.Code_BUSY)
		case lacks:
			r.refuse(wirepb.Code_UNAVAILABLE)
		default:
			c.put(r)
		}
	})
}
