package failover

import (
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"teahouse/pkg/cluster/raftgroup/transport"
)

// maxPatience is the largest factor by which failed elections lengthen the waits of the next one.
const maxPatience = 20

// Watch watches the leader of one group.
type Watch struct {
	d       *Detector
	group   uint32
	replica Replica

	ledAt     atomic.Int64 // time of the leader's last request or beat
	silent    atomic.Bool
	searching atomic.Bool // findSuccessor is running

	mu       sync.Mutex
	reign    reign
	failed   int                                  // terms that have passed without a leader
	answered map[transport.ServerID]time.Duration // when each follower last answered this replica as its leader
}

// reign is a term, and its leader if one is known.
type reign struct {
	term    uint64
	leader  transport.ServerID
	since   time.Duration // when the Watch first saw the two
	resigns bool          // this replica is the leader, and has been asked to step down
}

// Heard records a request or a beat from the leader.
func (w *Watch) Heard() {
	w.ledAt.Store(int64(w.d.net.Now()))
	w.setSilent(false)
}

// Answered records that a follower has answered this replica in the term in which it leads.
func (w *Watch) Answered(id transport.ServerID) {
	now := w.d.net.Now()
	w.mu.Lock()
	defer w.mu.Unlock()
	w.answered[id] = now
}

// Silent reports whether the leader has been silent for so long that the replica should no longer name it.
func (w *Watch) Silent() bool { return w.silent.Load() }

func (w *Watch) setSilent(silent bool) {
	if w.silent.CompareAndSwap(!silent, silent) {
		w.replica.Changed()
	}
}

func (w *Watch) silence() time.Duration { return w.d.net.Now() - time.Duration(w.ledAt.Load()) }

// observe returns the current reign, and the factor by which the waits of an election are lengthened.
func (w *Watch) observe() (r reign, patience time.Duration) {
	w.mu.Lock()
	defer w.mu.Unlock()
	leader, term, _ := w.replica.Leader()
	switch {
	case leader != "":
		w.failed = 0
	case w.reign.leader == "" && term != w.reign.term && w.reign.term != 0:
		w.failed++
	}
	if term != w.reign.term || leader != w.reign.leader {
		w.reign = reign{term: term, leader: leader, since: w.d.net.Now()}
	}
	return w.reign, time.Duration(min(1+w.failed, maxPatience))
}

// tick is this group's part of Detector.Tick.
func (w *Watch) tick() (soon bool) {
	r, _ := w.observe()
	if r.leader == w.d.net.Self() {
		w.Heard()
		return w.checkLease(r)
	}
	t, silence := w.replica.Timings(), w.silence()
	w.setSilent(silence >= 2*t.Heartbeat)
	if silence >= t.doubt() {
		w.suspect()
	}
	return silence >= t.doubt()/2 && !w.Silent()
}

// checkLease makes this replica step down if a majority has not answered it for Timings.Lease. It reports whether half of that has passed.
func (w *Watch) checkLease(r reign) (soon bool) {
	others, _ := w.replica.Voters()
	if len(others) == 0 || r.resigns {
		return false
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	answered := make([]time.Duration, len(others))
	for i, id := range others {
		answered[i] = max(w.answered[id], r.since)
	}
	slices.Sort(answered)
	silence := w.d.net.Now() - answered[len(others)/2] // the voters from there on, and this one, are a majority
	lease := w.replica.Timings().Lease
	if silence >= lease && w.reign == r && w.replica.StepDown(r.term) {
		w.reign.resigns = true
		w.d.log.Warn("a quorum does not answer; stepping down", "group", w.group, "term", r.term)
	}
	return silence >= lease/2
}

// suspect looks for a new leader, unless that is under way, or an election may still be in progress.
func (w *Watch) suspect() {
	r, patience := w.observe()
	electing := r.leader == "" && w.d.net.Now()-r.since < patience*w.replica.Timings().Election
	if electing || r.leader == w.d.net.Self() || !w.searching.CompareAndSwap(false, true) {
		return
	}
	w.d.net.Go(func() {
		defer w.searching.Store(false)
		w.findSuccessor(transport.Survey{Lost: r.leader, Term: r.term}, patience)
	})
}
