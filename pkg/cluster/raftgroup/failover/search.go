package failover

import (
	"errors"
	"slices"
	"time"

	"github.com/cespare/xxhash/v2"

	"teahouse/pkg/cluster/raftgroup/transport"
)

// electionTurns is how often a replica yields to a voter in a later term. That voter may be in the middle of an election.
const electionTurns = 3

var (
	errHeard = errors.New("this voter is still in contact with the leader")
	errFull  = errors.New("too many leader checks in progress")
)

// findSuccessor makes this replica campaign if a majority has no leader, unless a better candidate does. While no majority agrees, it
// asks a few more times, because the other voters may still be starting or connecting.
func (w *Watch) findSuccessor(s transport.Survey, patience time.Duration) {
	others, voting := w.replica.Voters()
	if !voting {
		return
	}
	majority := (len(others)+1)/2 + 1
	if !w.Silent() { // a dead leader must not delay the survey, but one that has only stepped down may be needed for a majority
		others = slices.DeleteFunc(others, func(id transport.ServerID) bool { return id == s.Lost })
	}
	t := w.replica.Timings()
	yielded := 0 // how often this replica has let better candidates go first
	for range electionTurns*len(others) + 2 {
		agreed, better := w.survey(s, others, majority)
		if outdated, _ := w.outdated(s); outdated {
			return
		}
		wait := t.Stagger
		switch {
		case !agreed:
			yielded = 0
		case yielded < better:
			yielded++
			wait *= patience
		default:
			w.d.log.Info("a quorum has lost contact with the leader; starting an election", "group", w.group, "term", s.Term+1)
			w.replica.Campaign()
			w.await(s, maxPatience*t.Election) // so that no second search starts before raft has acted
			return
		}
		if w.await(s, wait) {
			return
		}
	}
}

// hears reports whether the leader confirms now that it leads. Earlier messages do not count, because a leader that has just
// died was also heard recently. A broken link counts as no at once, and silence does once it has lasted for Timings.doubt.
func (w *Watch) hears(leader transport.ServerID) bool {
	t := w.replica.Timings()
	err := w.d.net.Peer(leader).Leading(w.group, max(t.Survey, t.doubt()-w.silence()), w.replica.Done())
	return err == nil || err == transport.ErrTimeout && w.silence() < t.doubt()/2 // a timeout with little silence means that heartbeats still arrive, or that this process was paused
}

// positionWithout returns the end of the log once everything that the lost leader sent is processed, or errHeard if it is alive.
// lost is "" if this replica knows no leader.
func (w *Watch) positionWithout(lost transport.ServerID) (transport.Position, error) {
	t := w.replica.Timings()
	if lost != "" {
		if lost == w.d.net.Self() || w.hears(lost) {
			return transport.Position{}, errHeard
		}
		w.d.net.Peer(lost).Drain(t.Survey / 2)
	}
	return w.replica.Position(t.Stagger)
}

// survey asks the other voters for their positions. It reports whether a majority, this replica included, does not hear the leader, and
// how often this replica should yield to better candidates. A voter that does not answer is no evidence.
func (w *Watch) survey(s transport.Survey, others []transport.ServerID, majority int) (agreed bool, better int) {
	t := w.replica.Timings()
	type answer struct {
		candidate
		err error
	}
	answers := make(chan answer, len(others))
	for _, id := range others {
		if !w.d.net.Go(func() {
			end, err := w.d.net.Peer(id).Survey(w.group, s, t.Heartbeat, w.replica.Done())
			answers <- answer{candidate{id, end}, err}
		}) {
			return false, 0
		}
	}
	end, err := w.positionWithout(s.Lost)
	if err != nil {
		return false, 0
	}
	self := candidate{w.d.net.Self(), end}
	deaf := 1
	var enough <-chan time.Time
	for range others {
		select {
		case a := <-answers:
			if a.err != nil {
				continue
			}
			switch {
			case a.Term > s.Term:
				better += electionTurns
			case a.before(self, w.group):
				better++
			}
			if deaf++; deaf == majority {
				enough = time.After(t.Survey)
			}
		case <-enough:
			return true, better
		}
	}
	return deaf >= majority, better
}

// candidate is a replica with the end of its log.
type candidate struct {
	id transport.ServerID
	transport.Position
}

// before reports whether a should campaign before b.
func (a candidate) before(b candidate, group uint32) bool {
	if a.LastTerm != b.LastTerm {
		return a.LastTerm > b.LastTerm
	}
	if a.LastIndex != b.LastIndex {
		return a.LastIndex > b.LastIndex
	}
	if a.Term != b.Term { // the one in the earlier term yields to the other
		return a.Term > b.Term
	}
	return rank(group, a.id) < rank(group, b.id)
}

// rank breaks ties between candidates whose logs are equally up to date. It depends on the group, so that a dead server's groups are
// spread over the survivors.
func rank(group uint32, id transport.ServerID) uint64 {
	return xxhash.Sum64(append([]byte{byte(group >> 24), byte(group >> 16), byte(group >> 8), byte(group)}, id...))
}

// outdated reports whether the replica has learned of another leader or term than those of a survey; the channel is closed when that
// may have changed.
func (w *Watch) outdated(s transport.Survey) (bool, <-chan struct{}) {
	leader, term, changed := w.replica.Leader()
	return leader != s.Lost || term != s.Term, changed
}

// await reports whether a survey becomes outdated within a time, or the replica stops.
func (w *Watch) await(s transport.Survey, within time.Duration) bool {
	expired := time.After(within)
	for {
		outdated, changed := w.outdated(s)
		if outdated {
			return true
		}
		select {
		case <-changed:
		case <-expired:
			return false
		case <-w.replica.Done():
			return true
		case <-w.d.net.Done():
			return true
		}
	}
}

// Answer answers another voter's survey with the end of this replica's log, unless this replica hears a leader. It does not block.
func (w *Watch) Answer(r transport.Request) {
	select {
	case w.d.surveys <- struct{}{}:
	default:
		r.Answer(nil, errFull)
		return
	}
	w.d.net.Go(func() {
		defer func() { <-w.d.surveys }()
		leader, _, _ := w.replica.Leader()
		end, err := w.positionWithout(leader)
		if now, _, _ := w.replica.Leader(); err == nil && now == leader {
			w.suspect() // this replica may be the better candidate
		}
		r.Answer(end, err)
	})
}
