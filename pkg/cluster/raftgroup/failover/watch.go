package failover

import (
	"errors"
	"slices"
	"sync/atomic"
	"time"

	"github.com/cespare/xxhash/v2"

	"teahouse/pkg/cluster/raftgroup/transport"
)

// surveyTries is how often the other voters are asked while no majority agrees; they may still be starting or connecting.
// The pause between tries is Timings.Stagger.
const surveyTries = 3

var (
	errHeard = errors.New("this voter is still in contact with the leader")
	errFull  = errors.New("too many leader checks in progress")
)

// Watch watches the leader of one group.
type Watch struct {
	d       *Detector
	group   uint32
	replica Replica

	ledAt     atomic.Int64 // time of the leader's last request, by the transport's clock
	searching atomic.Bool  // findSuccessor is running
}

// Heard records a request from the leader.
func (w *Watch) Heard() { w.ledAt.Store(int64(w.d.net.Now())) }

func (w *Watch) silence() time.Duration { return w.d.net.Now() - time.Duration(w.ledAt.Load()) }

// suspect looks for a successor of the leader, unless that is under way.
func (w *Watch) suspect(lost transport.ServerID) {
	if leader, term, _ := w.replica.Leader(); leader == lost && lost != w.d.net.Self() && w.searching.CompareAndSwap(false, true) {
		w.d.net.Go(func() {
			defer w.searching.Store(false)
			w.findSuccessor(transport.Survey{Lost: lost, Term: term})
		})
	}
}

// findSuccessor makes this replica campaign if a majority has lost the leader of the term, unless another one is a better
// candidate and wins.
func (w *Watch) findSuccessor(s transport.Survey) {
	others, voting := w.replica.Voters()
	if !voting {
		return
	}
	majority := (len(others)+1)/2 + 1
	others = slices.DeleteFunc(others, func(id transport.ServerID) bool { return id == s.Lost })
	yielded := false // this replica has already let a better candidate go first
	for range surveyTries {
		agreed, first := w.survey(s, others, majority)
		if done, _ := w.succeeded(s.Term); done {
			return
		}
		if agreed && (first || yielded) {
			w.d.log.Info("a quorum has lost contact with the leader; starting an election", "group", w.group, "term", s.Term+1)
			w.replica.Campaign()
			w.awaitSuccessor(s.Term) // so that no second search starts before raft has acted
			return
		}
		if yielded = agreed; w.awaitSuccessor(s.Term) {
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
func (w *Watch) positionWithout(lost transport.ServerID) (transport.Position, error) {
	if w.hears(lost) {
		return transport.Position{}, errHeard
	}
	t := w.replica.Timings()
	w.d.net.Peer(lost).Drain(t.Survey / 2)
	return w.replica.Position(t.Stagger)
}

// survey asks the other voters for their positions. It reports whether a majority, this replica included, does not hear the leader, and
// whether this replica should campaign first. A voter that does not answer is no evidence.
func (w *Watch) survey(s transport.Survey, others []transport.ServerID, majority int) (agreed, first bool) {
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
			return false, false
		}
	}
	end, err := w.positionWithout(s.Lost)
	if err != nil {
		return false, false
	}
	self := candidate{w.d.net.Self(), end}
	deaf, first := 1, true
	var enough <-chan time.Time
	for range others {
		select {
		case a := <-answers:
			if a.err != nil {
				continue
			}
			first = first && a.Term <= s.Term && !a.before(self, w.group)
			if deaf++; deaf == majority {
				enough = time.After(t.Survey)
			}
		case <-enough:
			return true, first
		}
	}
	return deaf >= majority, first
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
	ha, hb := rank(group, a.id), rank(group, b.id)
	return ha < hb || ha == hb && a.id < b.id
}

// rank breaks ties between candidates whose logs are equally up to date. It depends on the group, so that a dead server's groups are
// spread over the survivors.
func rank(group uint32, id transport.ServerID) uint64 {
	return xxhash.Sum64(append([]byte{byte(group >> 24), byte(group >> 16), byte(group >> 8), byte(group)}, id...))
}

// succeeded reports whether a leader of a later term is known; the channel is closed when that may have changed.
func (w *Watch) succeeded(term uint64) (bool, <-chan struct{}) {
	leader, now, changed := w.replica.Leader()
	return leader != "" && now > term, changed
}

// awaitSuccessor gives a better candidate time to win, and reports whether there is a new leader.
func (w *Watch) awaitSuccessor(term uint64) bool {
	expired := time.After(w.replica.Timings().Stagger)
	for {
		done, changed := w.succeeded(term)
		if done {
			return true
		}
		select {
		case <-changed:
		case <-expired:
			return false
		case <-w.replica.Done():
			return true
		}
	}
}

// Answer answers another voter's survey about a leader that seems to have failed. It does not block.
func (w *Watch) Answer(r transport.Request, s transport.Survey) {
	select {
	case w.d.surveys <- struct{}{}:
	default:
		r.Answer(nil, errFull)
		return
	}
	w.d.net.Go(func() {
		defer func() { <-w.d.surveys }()
		end, err := transport.Position{}, errHeard
		if done, _ := w.succeeded(s.Term); !done {
			end, err = w.positionWithout(s.Lost)
		}
		if err == nil {
			w.suspect(s.Lost) // this replica may be the better candidate
		}
		r.Answer(end, err)
	})
}
