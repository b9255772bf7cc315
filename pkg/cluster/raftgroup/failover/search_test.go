package failover

import (
	"testing"
	"time"

	"teahouse/pkg/cluster/raftgroup/transport"
)

func TestOrderOfCandidates(t *testing.T) {
	bestFirst := []transport.Position{
		{LastTerm: 3, LastIndex: 1, Term: 3},
		{LastTerm: 2, LastIndex: 9, Term: 3},
		{LastTerm: 2, LastIndex: 8, Term: 5},
		{LastTerm: 2, LastIndex: 8, Term: 4},
	}
	for _, ids := range [][2]transport.ServerID{{"a", "b"}, {"b", "a"}} {
		for i, better := range bestFirst {
			for _, worse := range bestFirst[i+1:] {
				a, b := candidate{ids[0], better}, candidate{ids[1], worse}
				if !a.before(b, 1) || b.before(a, 1) {
					t.Errorf("%+v must campaign before %+v", a, b)
				}
			}
		}
	}
}

// Of two equal candidates exactly one goes first, and each does in some groups.
func TestEqualCandidatesShareTheGroups(t *testing.T) {
	a, b, first := candidate{id: "a"}, candidate{id: "b"}, 0
	for group := range uint32(100) {
		if a.before(b, group) == b.before(a, group) {
			t.Fatalf("group %d has no order", group)
		}
		if a.before(b, group) {
			first++
		}
	}
	if first < 30 || first > 70 {
		t.Errorf("one candidate goes first in %d of 100 groups", first)
	}
}

// A leader that has only stepped down may be needed for a majority, but one that has just died must not delay the survey.
func TestOnlyASilentLeaderIsSurveyed(t *testing.T) {
	for silence, surveys := range map[time.Duration]int32{timings.doubt(): 0, 2 * timings.Heartbeat: 1} {
		withVoters(t, 3, func(f *fixture) {
			f.wait(silence)
			f.run(2 * step)
			f.want("surveys of the leader", &f.leader.surveys, surveys)
			f.want("campaigns", &f.campaigns, 1)
		})
	}
}

func TestMajorityWaitsOnlyBrieflyForTheRest(t *testing.T) {
	withVoters(t, 5, func(f *fixture) {
		f.voter.mute.Store(true)
		f.self.watch.suspect()
		f.wait(timings.Survey - step)
		f.want("campaigns", &f.campaigns, 0)
		f.wait(2 * step)
		f.want("campaigns", &f.campaigns, 1)
	})
}

func TestSearchEndsWithNewsOfALeaderOrATerm(t *testing.T) {
	for leader, term := range map[transport.ServerID]uint64{"b-0f": 2, "c-0f": 1} {
		withVoters(t, 3, func(f *fixture) {
			f.onPosition = func() { f.follow(leader, term) }
			f.self.watch.suspect()
			f.wait(timings.Election)
			f.want("campaigns after news during a survey", &f.campaigns, 0)
		})
		withVoters(t, 3, func(f *fixture) {
			f.voter.hearsLeader.Store(true)
			f.self.watch.suspect()
			f.wait(timings.Stagger + step)
			f.follow(leader, term)
			f.wait(timings.Election)
			f.want("surveys with news after the second", &f.voter.surveys, 2)
		})
	}
}

func TestVoterThatHearsALeaderGivesNoPosition(t *testing.T) {
	for name, c := range map[string]struct {
		prepare func(*fixture)
		hears   bool
	}{
		"the leader confirms":       {func(f *fixture) { f.leader.leads.Store(true) }, true},
		"the leader denies":         {func(*fixture) {}, false},
		"the voter leads":           {func(f *fixture) { f.follow(f.self.Self(), 2) }, true},
		"the voter knows no leader": {func(f *fixture) { f.follow("", 2) }, false},
		"the leader is silent":      {func(f *fixture) { f.leader.mute.Store(true) }, false},
		"only its beats arrive": {func(f *fixture) {
			f.leader.mute.Store(true)
			time.AfterFunc(timings.doubt()-step, f.self.watch.Heard)
		}, true},
	} {
		withVoters(t, 3, func(f *fixture) {
			c.prepare(f)
			answer := make(chan error, 1)
			go func() { answer <- f.survey() }()
			f.wait(timings.Heartbeat)
			if err := <-answer; (err != nil) != c.hears {
				f.t.Errorf("%s: %v", name, err)
			}
		})
	}
}

// The position must include all that the leader has sent, so the voter waits for the end of its connection, or closes it.
func TestPositionFollowsTheLeadersLastRequest(t *testing.T) {
	withVoters(t, 3, func(f *fixture) {
		f.leader.unlisted.Store(true)
		f.self.Cut(f.leader.Self())
		f.wait(step)
		f.leader.Peer(f.self.Self()).Kick()
		f.wait(step)
		p := f.self.Peer(f.leader.Self())
		if !p.Reachable() || f.survey() != nil {
			f.t.Fatal("the leader has not dialed, or the voter still hears it")
		}
		if f.wait(step); p.Reachable() {
			f.t.Error("the leader can still send")
		}
	})
}

// A voter that is asked may be the better candidate, but it has no reason to doubt a leader that it has just learned of.
func TestSurveyedVoterSearchesToo(t *testing.T) {
	for successor, campaigns := range map[transport.ServerID]int32{"b-0f": 1, "d-0f": 0} {
		withVoters(t, 5, func(f *fixture) {
			f.onPosition = func() { f.follow(successor, 1) }
			if err := f.survey(); err != nil {
				f.t.Fatal(err)
			}
			f.wait(timings.Stagger)
			f.want("campaigns", &f.campaigns, campaigns)
		})
	}
}

func TestOnlySimultaneousSurveysAreLimited(t *testing.T) {
	withVoters(t, 3, func(f *fixture) {
		for i := range 2 * maxSurveys {
			if err := f.survey(); err != nil {
				f.t.Fatalf("survey %d: %v", i, err)
			}
		}
	})
}
