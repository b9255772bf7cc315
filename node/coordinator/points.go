package coordinator

import (
	"cmp"
	"slices"
	"sync"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// The state stores the answer to a numbered command, and clients retry BUSY and UNAVAILABLE under the same number. So a command that would
// fail only because points are missing must never reach the log: the leader refuses it here, which needs no change to what replicas compute.

// purses looks up the players' points and their ratings in the pool of the table that they start, and then calls next with those that are known.
// busy means that overload has left some unknown, and that the stake or the choice of opponents depends on them.
func (c *Coordinator) purses(st state.Start, next func(known []*coordpb.Purse, busy bool)) {
	if len(st.Players) == 0 || c.cfg.LookupIn == nil || !c.leads() {
		next(nil, false)
		return
	}
	var mu sync.Mutex
	var known []*coordpb.Purse
	open, busy, pool := len(st.Players), false, cmp.Or(st.RatingPool, c.cfg.Mode(st.Game, st.Rules))
	for _, id := range st.Players {
		c.cfg.LookupIn(id, pool, int64(st.Least), func(points, rating int64, err error) {
			mu.Lock()
			if err == nil {
				known = append(known, &coordpb.Purse{Player: uint64(id), Points: points, Rating: rating})
			} else if game.CodeOf(err, wirepb.Code_UNAVAILABLE) == wirepb.Code_BUSY {
				busy = st.Least > 0 || st.Matched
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
	join, matchJoin, start := r.command.GetJoin(), r.command.GetMatchJoin(), r.command.GetRoom()
	if join == nil && matchJoin == nil && !start.GetStart() {
		c.put(r)
		return
	}
	if !c.leads() {
		r.refuse(wirepb.Code_NOT_LEADER)
		return
	}
	st := c.start(r.command)
	r.checked = st.Least > 0
	c.purses(st, func(known []*coordpb.Purse, busy bool) {
		switch {
		case start != nil:
			start.Purses = known
		case len(known) == 0:
		case matchJoin != nil:
			matchJoin.Rating = known[0].Rating
		default:
			join.Points, join.Rating = &known[0].Points, &known[0].Rating
		}
		if busy { // refuse even at the lowest stake, which is exempt from the points check only while the database is down
			r.refuse(wirepb.Code_BUSY)
			return
		}
		c.put(r)
	})
}

// start returns the game, the players and the required points of a join, a placement or a room's start.
func (c *Coordinator) start(command *coordpb.Command) state.Start {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.state.Start(command)
}

// lacksPointsLocked reports whether the client must resend a join or a start, so that its players' points are looked up. A request that
// arrived before its room or queue existed has had no lookup, and at the lowest stake the state would mistake that for a database
// outage. The caller holds c.mu.
func (c *Coordinator) lacksPointsLocked(r request) bool {
	return !r.checked && c.state.Start(r.command).Least > 0 || c.state.LacksPoints(r.command)
}

// fullBatchBytes is the size at which an entry takes no further request, which keeps it well below raftgroup.MaxEntry.
const fullBatchBytes = 1 << 20

// selectLocked splits the waiting requests into those for the next entry, those that lack their players' points, and those that keep
// waiting. Earlier entries are applied by now, but a change of queues or rooms in this entry could alter the points that a later
// command needs, so such a command waits for the following entry. The caller holds c.mu.
func (c *Coordinator) selectLocked(own []*coordpb.Command, waiting []request) (selected, lacking, left []request) {
	var queuesChange, roomsChange bool
	note := func(command *coordpb.Command) {
		a := command.GetRoom()
		queuesChange = queuesChange || command.GetQueues() != nil || command.GetTookOver() != nil
		roomsChange = roomsChange || a.GetCreate() != nil || a.GetChange() != nil || a.GetEnter() != 0
	}
	for _, command := range own {
		note(command)
	}
	selected = waiting[:0]
	size := 0
	for i, r := range waiting {
		join, start := r.command.GetJoin(), r.command.GetRoom().GetStart()
		mayLack := start || join != nil && join.Points == nil
		switch {
		case len(selected) == c.cfg.MaxBatch, size >= fullBatchBytes, mayLack && queuesChange, start && roomsChange:
			return selected, lacking, slices.Clone(waiting[i:])
		case mayLack && c.lacksPointsLocked(r):
			lacking = append(lacking, r)
		default:
			note(r.command)
			size += proto.Size(r.command)
			selected = append(selected, r)
		}
	}
	return selected, lacking, nil
}
