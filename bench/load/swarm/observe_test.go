package swarm

import (
	"slices"
	"testing"
	"time"

	"teahouse/bench/harness/outage"
	"teahouse/bench/harness/target"
	"teahouse/bench/report"
)

func TestWatchProcesses(t *testing.T) {
	var r report.Recorder
	look := watchProcesses(&r)
	node := func(name, key string) target.Look { return target.Look{Name: name, Key: key} }
	stopped := node("node-1", "1")
	stopped.Stopped = true
	for _, looks := range [][]target.Look{
		{node("node-1", "1"), node("node-2", "2")},
		{node("node-1", "1"), node("node-2", "2")},
		{node("node-1", "1")},
		{stopped},
		{stopped, node("node-2", "3")},
		{node("node-1", "1"), node("node-2", "4"), node("node-3", "5")},
	} {
		look(looks)
	}
	var got []string
	for _, m := range r.Timeline().Marks {
		got = append(got, m.Kind+": "+m.Text)
	}
	slices.Sort(got) // several have the same time
	want := []string{
		"back: node-1 resumed", "back: node-2 is up again", "back: node-3 joined",
		"fault: node-1 stalled", "fault: node-2 restarted", "fault: node-2 stopped answering",
	}
	if !slices.Equal(got, want) {
		t.Errorf("%q", got)
	}
}

func TestGroupNames(t *testing.T) {
	for want, groups := range map[string][]uint32{
		"the coordinator": {0}, "shard 3": {3}, "shards 2, 5": {5, 2}, "the coordinator and shard 1": {1, 0}, "the coordinator and shards 1, 4": {4, 0, 1},
	} {
		if got := groupNames(groups); got != want {
			t.Errorf("%v: %s, want %s", groups, got, want)
		}
	}
}

// The samplers skip idle players, but not one whose outage lasts without any new message.
func TestSamplersSeeOpenOutages(t *testing.T) {
	s := new(Swarm)
	s.players = []*player{newPlayer(s, 0), newPlayer(s, 1)}
	lost := time.Unix(1000, 0)
	s.players[1].watch.do(func(k *outage.Keeper) { k.Lost(lost) })
	timeline := func(now time.Time) (time.Duration, int) {
		longest, _, out := s.recent(now)
		return longest, out
	}
	for name, sample := range map[string]func(time.Time) (time.Duration, int){"timeline": timeline, "progress": s.standing} {
		for after := range time.Duration(3) {
			if longest, out := sample(lost.Add(after * time.Second)); longest != after*time.Second || out != min(1, int(after)) {
				t.Errorf("%s after %d s: longest %v, %d out", name, after, longest, out)
			}
		}
	}
}

// The chart covers steady play up to its end, and neither the logins nor the wind-down.
func TestOutageChartAgreesWithSummary(t *testing.T) {
	s := &Swarm{cfg: Config{Timeline: new(report.Recorder)}}
	s.players = []*player{newPlayer(s, 0)}
	at := func(second int64) time.Time { return time.Unix(1000+second, 0) }
	late := func(from, to int64) { s.players[0].watch.do(func(k *outage.Keeper) { k.Late(at(from), at(to)) }) }
	late(0, 9)
	s.forget(at(10))
	late(10, 11)
	longest, _, _ := s.recent(at(12))
	s.cfg.Timeline.Add(report.Step{End: at(12), Length: 2 * time.Second, Outage: longest})
	late(12, 15)
	s.endTimeline(at(16))
	late(16, 21)
	windDown := s.windDownOutages(at(22)).LongestMS
	point, _ := s.cfg.Timeline.Newest(0)
	if headline := s.keptOutages("", at(22), (*outage.Keeper).Ever).LongestMS; headline != 5000 || windDown != 5000 || point.OutageMS != 3000 {
		t.Errorf("headline %v ms, wind-down %v ms, chart %v ms; want 5000, 5000, 3000", headline, windDown, point.OutageMS)
	}
}
