package raftgroup

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/hashicorp/raft"

	"teahouse/pkg/cluster/raftgroup/transport"
)

// caughtUp is how many entries a server may be behind and still get a vote: as many as one append request
// carries.
const caughtUp = transport.MaxAppend

// ChangeKind says what a Change does.
type ChangeKind int

// The kinds of a Change.
const (
	NoChange     ChangeKind = iota // the group has the wanted members
	WaitToChange                   // the next change would be unsafe now
	AddMember                      // add the server as a non-voter
	PromoteMember
	DropMember
	DemoteMember // make a voter a non-voter
	MoveLeader   // transfer leadership to Server with Group.Transfer; the next leader then demotes or drops this one
)

// Change is the next step from a group's current members to the wanted ones.
type Change struct {
	Kind   ChangeKind
	Server ServerID
	Why    string // the reason for WaitToChange, for the operator; the text does not change while the reason lasts
}

// Changes reports whether the step changes the members.
func (c Change) Changes() bool {
	switch c.Kind {
	case AddMember, PromoteMember, DropMember, DemoteMember:
		return true
	}
	return false
}

// String is for logs.
func (c Change) String() string {
	switch c.Kind {
	case NoChange:
		return "none"
	case AddMember:
		return "add " + string(c.Server)
	case PromoteMember:
		return "promote " + string(c.Server)
	case DropMember:
		return "drop " + string(c.Server)
	case DemoteMember:
		return "demote " + string(c.Server)
	case MoveLeader:
		return "move the leadership to " + string(c.Server)
	default:
		return "wait: " + c.Why
	}
}

// NextChange returns the step that a leader may take now to give its group the wanted members. If want lists a server twice,
// the first entry counts. st is the leader's status.
//
// New servers begin as non-voters and get a vote once they have caught up. An unwanted voter that responds stays until there is
// one more voter than wanted, so it is removed after its successor is promoted: 3, 4, then 3 voters. One that does not respond
// is removed just before the promotion: 3, 2, then 3 voters, all of which respond. With 4 voters of which one is dead, one more
// failure would leave no majority. A successor that never catches up therefore blocks only the removal of the voter that it
// replaces.
//
// A leader that must leave first transfers leadership to a voter that stays, if there is one. With three voters its successor
// needs one vote besides its own. With four it needs two, perhaps including that of a server that has only just caught up, and
// play stops until it has them.
//
// Each change requires that a majority of the voters responds now, both of those before the change and of those after it.
func NextChange(self ServerID, st Status, want []Member) Change {
	place := func(list []Member, id ServerID) int {
		return slices.IndexFunc(list, func(m Member) bool { return m.ID == id })
	}
	listed := want
	want = nil
	var steps []Change // the most urgent first
	voters := 0        // number of wanted voters
	for _, m := range listed {
		if place(want, m.ID) >= 0 {
			continue
		}
		want = append(want, m)
		if place(st.Members, m.ID) < 0 {
			steps = append(steps, Change{Kind: AddMember, Server: m.ID})
		}
		if m.Voter {
			voters++
		}
	}
	if voters == 0 {
		return Change{Kind: WaitToChange, Why: "a group needs a voter, and none is wanted"}
	}

	var dead, ready, alive []Change
	var late ServerID // a member that will get a vote once it has caught up
	leaves := false   // the leader is to lose its vote
	for _, m := range st.Members {
		var role Member
		loses := Change{Kind: DropMember, Server: m.ID}
		if i := place(want, m.ID); i >= 0 {
			role, loses.Kind = want[i], DemoteMember
		}
		_, answers := st.Matched[m.ID]
		switch {
		case m.Voter && role.Voter:
		case m.Voter && m.ID == self:
			leaves = true
		case m.Voter && answers:
			alive = append(alive, loses)
		case m.Voter:
			dead = append(dead, loses)
		case role.Voter && st.level(m.ID):
			ready = append(ready, Change{Kind: PromoteMember, Server: m.ID})
		case role.Voter:
			late = m.ID
		case role.ID == "":
			steps = append(steps, loses)
		}
	}
	if leaves && st.Quorate() {
		for _, m := range want {
			if m.Voter && st.votes(m.ID) && st.level(m.ID) {
				return Change{Kind: MoveLeader, Server: m.ID}
			}
		}
	}
	spare := len(st.voters()) > voters
	if spare || len(ready) > 0 {
		steps = append(steps, dead...)
	}
	steps = append(steps, ready...)
	if spare {
		steps = append(steps, alive...)
	}
	for _, c := range steps {
		if st.safe(self, c) {
			return c
		}
	}

	switch {
	case len(steps) > 0:
		c := steps[0]
		return Change{Kind: WaitToChange, Server: c.Server, Why: fmt.Sprintf("this change would lose the quorum: %v", c)}
	case late != "":
		return Change{Kind: WaitToChange, Server: late, Why: fmt.Sprintf("%s has not caught up", late)}
	case leaves:
		return Change{Kind: WaitToChange, Server: self, Why: "no wanted voter can lead instead of the leader"}
	}
	return Change{Kind: NoChange}
}

// voters returns the members that vote.
func (s Status) voters() []ServerID {
	var ids []ServerID
	for _, m := range s.Members {
		if m.Voter {
			ids = append(ids, m.ID)
		}
	}
	return ids
}

func (s Status) votes(id ServerID) bool {
	return slices.Contains(s.Members, Member{ID: id, Voter: true})
}

// level reports whether a member responds and is at most one append request behind the leader. It must also have the
// configuration that added it, because it does not vote before that (see Group.mayElect). Otherwise, if the leader died right
// after the promotion, the others could lack a majority permanently.
func (s Status) level(id ServerID) bool {
	matched, answers := s.Matched[id]
	return answers && matched+caughtUp >= s.LastIndex && matched >= s.Config
}

// safe reports whether a majority of the voters answers now, and would if the change were made.
func (s Status) safe(self ServerID, c Change) bool {
	before := s.voters()
	after := slices.DeleteFunc(slices.Clone(before), func(id ServerID) bool { return id == c.Server })
	if c.Kind == PromoteMember {
		after = append(after, c.Server)
	}
	return s.majority(self, before) && s.majority(self, after)
}

// answers returns the fields Matched and Silent of a leader's Status.
func (g *Group) answers(term uint64, members []Member) (matched map[ServerID]uint64, silent map[ServerID]time.Duration) {
	matched, silent = make(map[ServerID]uint64), make(map[ServerID]time.Duration)
	g.mu.Lock()
	defer g.mu.Unlock()
	if term != g.matchedTerm {
		return matched, silent
	}
	now := time.Now()
	for id, m := range g.matched {
		if now.Sub(m.sent) < g.timings().answer() {
			matched[id] = m.index
		}
	}
	for _, m := range members {
		if m.ID == g.host.self {
			continue
		}
		since := g.matchedSince
		if at, new := g.added[m.ID]; new {
			since = at
		}
		if last, heard := g.matched[m.ID]; heard {
			since = last.sent
		}
		silent[m.ID] = now.Sub(since)
	}
	return matched, silent
}

// Quorate reports whether a majority of the voters currently answers the leader.
func (s Status) Quorate() bool { return s.majority(s.Leader, s.voters()) }

// majority reports whether a majority of the given voters currently answers the leader.
func (s Status) majority(self ServerID, voters []ServerID) bool {
	answer := 0
	for _, id := range voters {
		if _, heard := s.Matched[id]; heard || id == self {
			answer++
		}
	}
	return answer > len(voters)/2
}

// Align takes the step that NextChange returns, and returns it once it is committed. It does not transfer leadership: after
// MoveLeader the caller does that with Transfer, and continues on the next leader. It works only on the leader, and one call
// at a time (ErrBusy). A step that waited for another would be based on stale members, and could make a removed server a voter
// again. Errors: ErrNotLeader, ErrBusy, ErrStopped, ErrUnknown.
func (g *Group) Align(ctx context.Context, want []Member) (Change, error) {
	if !g.stepping.CompareAndSwap(false, true) {
		return Change{}, ErrBusy
	}
	if g.transferring.Load() {
		g.stepping.Store(false)
		return Change{}, ErrBusy
	}
	st := g.Status()
	c := NextChange(g.host.self, st, want)
	if c.Changes() && st.Leading {
		c = g.hesitate(st, c)
	}
	if !st.Leading || !c.Changes() {
		g.stepping.Store(false)
		if !st.Leading {
			return Change{}, ErrNotLeader
		}
		return c, nil
	}
	return c, g.change(ctx, func() error {
		defer g.stepping.Store(false) // only when raft has finished the step, even if ctx ends earlier
		return g.applyChange(c, st.Config)
	})
}

// hesitate returns c, or WaitToChange if a newly elected leader cannot know yet whether c is right.
func (g *Group) hesitate(st Status, c Change) Change {
	_, answers := st.Matched[c.Server]
	switch {
	case st.Config == 0:
		return Change{Kind: WaitToChange, Why: "the leader has just been elected"}
	case !answers && st.votes(c.Server) && st.Silent[c.Server] < g.timings().answer():
		return Change{Kind: WaitToChange, Server: c.Server, Why: fmt.Sprintf("%s has not had time to respond to the new leader", c.Server)}
	}
	return c
}

// applyChange changes the members if they are still those of the configuration at index config. A
// removed replica is not notified: its host must stop it.
func (g *Group) applyChange(c Change, config uint64) error {
	id, addr, patience := raft.ServerID(c.Server), raft.ServerAddress(c.Server), g.timings().Election
	var done raft.IndexFuture
	switch c.Kind {
	case AddMember:
		g.snapshotForNewMember()
		g.expect(c.Server)
		done = g.raft.AddNonvoter(id, addr, config, patience)
	case PromoteMember:
		done = g.raft.AddVoter(id, addr, config, patience)
	case DropMember:
		done = g.raft.RemoveServer(id, config, patience)
	case DemoteMember:
		done = g.raft.DemoteVoter(id, config, patience)
	default:
		return nil
	}
	err := done.Error()
	if err != nil && strings.HasPrefix(err.Error(), "configuration changed since") { // raft has no value for this error
		return ErrBusy
	}
	return err
}
