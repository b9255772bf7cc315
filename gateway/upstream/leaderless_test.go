package upstream

import (
	"reflect"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"teahouse/gateway/upstream/route"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

// landscape holds a routing snapshot whose leaders the test changes.
type landscape struct {
	t    failer
	s    *route.Snapshot
	a    *leaderlessGroups
	now  time.Time
	term uint64
}

// failer is a testing.T or a rapid.T.
type failer interface {
	Helper()
	Fatal(args ...any)
	Errorf(format string, args ...any)
}

func newLandscape(t failer, shards uint32) *landscape {
	s, _, err := (&route.Snapshot{}).WithMembers(&linkpb.Members{
		Number: 1, Shards: shards, Members: []*linkpb.Member{{Name: "a", Weight: 1}},
	})
	if err != nil {
		t.Fatal(err)
	}
	return &landscape{t: t, s: s, a: newLeaderlessGroups(), now: time.Unix(1000, 0)}
}

// leads gives a group a leader, or takes it away.
func (l *landscape) leads(group game.GroupID, led bool) {
	if led {
		l.term++
		l.s, _ = l.s.Announced("a", &linkpb.Announce{Group: uint32(group), Term: l.term})
		l.a.led(group)
		return
	}
	l.s, _ = l.s.Refused(group, l.s.Leader(group))
}

func (l *landscape) sweep(after time.Duration) []game.GroupID {
	l.now = l.now.Add(after)
	news, _ := l.a.sweep(l.now, l.s)
	return news
}

func (l *landscape) want(after time.Duration, want ...game.GroupID) {
	l.t.Helper()
	if got := l.sweep(after); !slices.Equal(got, want) {
		l.t.Errorf("after %v it is news of %v, want %v", after, got, want)
	}
}

func TestAbsences(t *testing.T) {
	const ms = time.Millisecond
	l := newLandscape(t, 3)
	l.leads(1, true)
	l.leads(2, true)
	l.want(100 * ms)
	l.leads(1, false)
	l.want(100 * ms)
	l.leads(1, true) // a quick failover, which is not reported
	l.want(time.Hour)
	l.leads(1, false)
	l.want(50 * ms) // the first sweep that finds the group leaderless
	l.want(100 * ms)
	l.want(100 * ms)
	l.leads(2, false)
	l.want(99 * ms)
	l.want(ms, 1)
	l.want(100 * ms)
	l.want(100 * ms)
	l.want(100*ms, 2)
	l.want(time.Hour) // each outage is reported only once
	// The group has a leader so briefly that no sweep sees it. What follows still counts as a new outage.
	l.leads(1, true)
	l.leads(1, false)
	l.want(250 * ms)
	l.want(250 * ms)
	l.want(250*ms, 1)
	// A long gap between sweeps means that this process was paused, so it does not count in full as leaderless time.
	l.leads(2, true)
	l.leads(2, false)
	l.want(100 * ms)
	l.want(time.Hour)
	l.want(100*ms, 2)
	l.want(time.Hour)
	// No players are notified about shard 3, which never had a leader, or about the coordinator.
	l.leads(game.Coordinator, true)
	l.leads(game.Coordinator, false)
	for range 10 {
		l.want(200 * ms)
	}
}

func TestMovingIsNewsOncePerLeader(t *testing.T) {
	a := newLeaderlessGroups()
	for i, step := range []struct {
		group game.GroupID
		term  uint64
		news  bool
	}{{1, 4, true}, {1, 4, false}, {2, 4, true}, {1, 5, true}, {1, 4, false}, {1, 5, false}, {1, 9, true}} {
		if got := a.moving(step.group, step.term); got != step.news {
			t.Errorf("%d: %+v is news %v", i, step, got)
		}
	}
}

// A group is reported only after it has been leaderless for waitAfter, not counting pauses of this process, and only once per outage.
func TestAbsencesAreToldInTurns(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		const shards = 3
		l := newLandscape(t, shards)
		var led, told [shards + 1]bool
		var lasts [shards + 1]time.Duration // leaderless time by group, not counting pauses of this process
		for range rapid.IntRange(1, 80).Draw(t, "steps") {
			group := game.GroupID(rapid.Uint32Range(1, shards).Draw(t, "group"))
			switch rapid.SampledFrom([]string{"led", "lost", "sweep", "sweep", "sweep"}).Draw(t, "what") {
			case "led":
				l.leads(group, true)
				led[group], told[group], lasts[group] = true, false, 0
			case "lost":
				l.leads(group, false)
				led[group] = false
			case "sweep":
				after := time.Duration(rapid.Int64Range(1, int64(400*time.Millisecond)).Draw(t, "after"))
				for g := range lasts {
					if !led[g] {
						lasts[g] += min(after, longestSweep)
					}
				}
				for _, g := range l.sweep(after) {
					if led[g] || told[g] || lasts[g] < waitAfter {
						t.Fatalf("group %d is news: led %v, told %v, for %v", g, led[g], told[g], lasts[g])
					}
					told[g] = true
				}
				for g := range told {
					if lasts[g] >= waitAfter+longestSweep && !told[g] && l.term > 0 && l.s.Leader(game.GroupID(g)).Term > 0 && g > 0 {
						t.Fatalf("group %d is no news, for %v", g, lasts[g])
					}
				}
			}
		}
	})
}

// A group that needs a leader and lacks one is reported to the nodes after waitAfter, and then every second.
func TestNodesAreAsked(t *testing.T) {
	l := newLandscape(t, 3)
	l.s, _, _ = l.s.WithMembers(&linkpb.Members{Number: 2, Shards: 3, Members: []*linkpb.Member{{Name: "a", Weight: 1}}, Opening: []uint32{3}})
	l.leads(1, true)
	asked := make(map[game.GroupID][]time.Duration)
	for at := time.Duration(0); at < 2500*time.Millisecond; at += 100 * time.Millisecond {
		_, ask := l.a.sweep(l.now.Add(at), l.s)
		for _, group := range ask {
			asked[group] = append(asked[group], at)
		}
	}
	times := []time.Duration{300 * time.Millisecond, 1300 * time.Millisecond, 2300 * time.Millisecond}
	if want := map[game.GroupID][]time.Duration{0: times, 2: times}; !reflect.DeepEqual(asked, want) {
		t.Errorf("asked %v, want %v", asked, want)
	}
}
