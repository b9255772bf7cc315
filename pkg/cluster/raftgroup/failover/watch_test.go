package failover

import (
	"testing"
	"time"

	"teahouse/pkg/cluster/raftgroup/transport"
)

// Silence counts from the start of a replica, or from the last word of its leader.
func TestSilenceStartsOneElection(t *testing.T) {
	withVoters(t, 3, func(f *fixture) {
		f.run(timings.doubt() - step)
		f.self.watch.Heard()
		f.run(timings.doubt() - step)
		f.want("surveys", &f.voter.surveys, 0)
		f.run(2 * step)
		f.want("campaigns", &f.campaigns, 1)
		f.run(5 * timings.Election)
		f.want("campaigns while raft has yet to act", &f.campaigns, 1)
		f.follow("", 2)
		f.run(timings.Election + 3*step)
		f.want("campaigns after a failed election", &f.campaigns, 2)
	})
}

// The detector asks for faster ticks while the timeout of any group is near, and reports a silent leader once.
func TestSilentLeader(t *testing.T) {
	withVoters(t, 3, func(f *fixture) {
		f.nonVoter.Store(true)
		w, healthy := f.self.watch, f.detector.Watch(2, f.replica)
		f.watches = append(f.watches, healthy)
		for _, stage := range []struct {
			after        time.Duration
			soon, silent bool
			changes      int32
		}{{timings.doubt() / 5, false, false, 0}, {timings.doubt() / 2, true, false, 0}, {2 * timings.Heartbeat, false, true, 1}} {
			f.run(stage.after, healthy.Heard)
			if soon := f.detector.Tick(); soon != stage.soon || w.Silent() != stage.silent {
				f.t.Errorf("soon = %t and silent = %t, want %+v", soon, w.Silent(), stage)
			}
			f.want("changes", &f.changes, stage.changes)
		}
		if w.Heard(); w.Silent() {
			f.t.Error("a leader that has been heard is silent")
		}
		f.want("changes", &f.changes, 2)
		f.want("surveys of a replica that may not vote", &f.voter.surveys, 0)
	})
}

func TestPatienceGrowsWithEachTermWithoutALeader(t *testing.T) {
	withVoters(t, 3, func(f *fixture) {
		for i, stage := range []struct {
			leader   transport.ServerID
			term     uint64
			patience time.Duration
		}{{"", 1, 1}, {"", 1, 1}, {"", 2, 2}, {"", 3, 3}, {"b-0f", 3, 1}, {"", 4, 1}, {"", 5, 2}} {
			f.follow(stage.leader, stage.term)
			if r, patience := f.self.watch.observe(); patience != stage.patience || r.leader != stage.leader || r.term != stage.term {
				f.t.Errorf("stage %d: %+v with the patience %d, want %+v", i, r, patience, stage)
			}
		}
	})
}

func TestElectionInProgressIsLeftAlone(t *testing.T) {
	withVoters(t, 3, func(f *fixture) {
		f.wait(2 * timings.Election)
		f.follow("", 2)
		f.run(timings.Election - step)
		f.want("surveys", &f.voter.surveys, 0)
		f.run(3 * step)
		f.want("campaigns", &f.campaigns, 1)
	})
}

func TestLeaderNeedsAMajority(t *testing.T) {
	for _, answering := range [][2]int{{0, 1}, {0, 3}, {2, 3}} {
		withVoters(t, 5, func(f *fixture) {
			w := f.self.watch
			first, second := func() { w.Answered(f.others[answering[0]]) }, func() { w.Answered(f.others[answering[1]]) }
			f.follow(f.self.Self(), 2)
			f.run(timings.Lease - step) // a new leader has a whole lease
			f.run(2*timings.Lease, first, second)
			f.run(timings.Lease-step, first)
			f.want("requests to step down", &f.stepDowns, 0)
			f.busy.Store(true)
			f.run(2*step, first)
			f.busy.Store(false)
			f.run(timings.Lease, first)
			f.want("requests to step down, of which two were refused,", &f.stepDowns, 3)
		})
	}
}

// The replica may win a later term between two steps of a tick.
func TestLeaseOfAnEarlierTermEndsNoLeadership(t *testing.T) {
	withVoters(t, 3, func(f *fixture) {
		w := f.self.watch
		f.follow(f.self.Self(), 2)
		earlier, _ := w.observe()
		f.wait(2 * timings.Lease)
		f.follow(f.self.Self(), 4)
		w.observe()
		w.checkLease(earlier)
		f.want("requests to step down", &f.stepDowns, 0)
	})
}

// A leader suspects nobody, and gives its successor the usual time.
func TestFormerLeaderWaitsForItsSuccessor(t *testing.T) {
	withVoters(t, 3, func(f *fixture) {
		f.follow(f.self.Self(), 2)
		f.run(2 * timings.Heartbeat)
		f.self.watch.suspect()
		f.wait(step)
		f.follow(f.leader.Self(), 3)
		f.run(timings.doubt() - step)
		f.want("surveys", &f.voter.surveys, 0)
	})
}

func TestLostServer(t *testing.T) {
	withVoters(t, 3, func(f *fixture) {
		f.voter.process.Kill()
		f.detector.Lost(f.voter.Self())
		f.wait(5 * step)
		f.want("probes of a server that leads nothing", &f.self.probes, 0)
	})
	withVoters(t, 3, func(f *fixture) {
		f.detector.Lost(f.leader.Self())
		f.wait(5 * step)
		f.want("surveys while the leader listens", &f.voter.surveys, 0)
		f.leader.process.Kill()
		f.detector.Lost(f.leader.Self())
		f.detector.Lost(f.leader.Self())
		f.wait(5 * step)
		f.want("probes", &f.self.probes, 1)
		f.want("campaigns", &f.campaigns, 1)
	})
}
