package shard

import (
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/node/table/tabletest"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// site is a cluster of two replicas with a match of one-hour turns. The test controls what Config.Site returns.
type site struct {
	*cluster
	down   atomic.Bool
	orders atomic.Pointer[linkpb.MatchClocks]
}

// dozed is the tolerance for the leader's sleeps at the start and the end of a period with stopped clocks.
const dozed = 2*maxDoze + time.Second

func newSite(t *testing.T) *site {
	s := new(site)
	s.cluster = newCluster(t, 2, func(cfg *Config) {
		cfg.Site = func() (bool, *linkpb.MatchClocks) { return !s.down.Load(), s.orders.Load() }
	})
	s.lead(0)
	s.create(matchSpec(1, time.Hour, 1, 2, 3, 4), false)
	time.Sleep(10 * time.Minute)
	return s
}

// lastEvents returns the newest events that were pushed to a player.
func (s *site) lastEvents(player uint64, n int) (events []*wirepb.TableEvent) {
	pushes := s.pushed(player*100 + 1)
	for _, p := range pushes[len(pushes)-n:] {
		e := new(wirepb.TableEvent)
		if err := proto.Unmarshal(p.Payload, e); err != nil || p.Kind != wirepb.Push_EVENT {
			s.t.Fatalf("a push of kind %v: %v", p.Kind, err)
		}
		events = append(events, e)
	}
	return events
}

func (s *site) listed(seq, player uint64) *wirepb.Match {
	var read linkpb.ReadMatchesReply
	r := s.call(link.MethodReadMatches, 0, 0, 0, &linkpb.ReadMatches{Player: player, Tables: []uint64{uint64(tableID(seq))}})
	if err := proto.Unmarshal(r.Payload, &read); err != nil || len(read.Matches) != 1 {
		s.t.Fatalf("the list is %v: %v", &read, err)
	}
	return read.Matches[0]
}

func (s *site) wantDeadline(seq, player uint64, left time.Duration) {
	s.t.Helper()
	if m := s.listed(seq, player); m.State != wirepb.Match_OPEN || (time.Until(time.UnixMilli(m.DeadlineUnixMs))-left).Abs() > dozed {
		s.t.Errorf("match %d is %v with %v left, want %v", seq, m.State, time.Until(time.UnixMilli(m.DeadlineUnixMs)), left)
	}
}

func TestOutageStopsTheClocksOfMatches(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newSite(t)
		defer s.close()
		s.down.Store(true)
		s.create(createTable(2, "bench", ``, 1, 5, 6, 7, 8), false)
		time.Sleep(time.Hour)
		if s.endings(2) != 1 {
			t.Error("the outage has stopped a live table")
		}
		s.lead(1)
		time.Sleep(time.Hour)
		s.wantLeft(1, 1, false, 50*time.Minute, dozed)
		if code := s.answer(1, 2, "\x02"); code != wirepb.Code_OK {
			t.Errorf("a connected player's move: %v", code)
		}
		s.create(matchSpec(3, time.Hour, 1, 2, 3, 4), false)
		time.Sleep(time.Minute)
		s.down.Store(false)
		time.Sleep(maxDoze)
		if left := time.Duration(s.lastEvents(1, 1)[0].GetProlonged().GetLimitMs()) * time.Millisecond; (left - 50*time.Minute).Abs() > dozed {
			t.Errorf("after the outage, an attached player is told of %v", left)
		}
		s.wantDeadline(1, 1, 50*time.Minute)
		s.wantDeadline(3, 1, time.Hour)
		first := s.visit(1, 1).Prompt.Number
		time.Sleep(49 * time.Minute)
		s.wantLeft(1, 1, false, time.Minute, dozed)
		time.Sleep(2 * time.Minute)
		if s.visit(1, 1).GetPrompt().GetNumber() == first {
			t.Error("the deadline does not pass after the outage")
		}
		s.equal()
	})
}

func TestOperatorPausesMatchesAndAddsTime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newSite(t)
		defer s.close()
		s.visit(1, 1)
		pause := &linkpb.MatchClocks{Revision: 1, Paused: true}
		s.want(s.call(link.MethodAdoptClocks, 0, 0, 0, pause), wirepb.Code_OK)
		if e := s.lastEvents(1, 1)[0]; e.GetPaused() == nil || e.GetPaused().Over {
			t.Errorf("an attached player is told %v", e)
		}
		s.lead(1) // its node has not heard of the pause
		time.Sleep(time.Hour)
		s.wantLeft(1, 1, true, 50*time.Minute, dozed)
		if m := s.listed(1, 2); m.State != wirepb.Match_PAUSED || m.DeadlineUnixMs != 0 {
			t.Errorf("the paused match is listed as %v", m)
		}

		more := &linkpb.MatchClocks{Revision: 2, Paused: true, AddedMs: uint64(time.Hour.Milliseconds())}
		for _, orders := range []*linkpb.MatchClocks{more, more, pause} {
			s.want(s.call(link.MethodAdoptClocks, 0, 0, 0, orders), wirepb.Code_OK)
		}
		s.create(matchSpec(2, time.Hour, 5, 6, 7, 8), false)
		if v := s.visit(2, 5); !v.Paused || v.Hand != 0 {
			t.Errorf("a match that begins during the pause: %v", v)
		}
		s.wantLeft(1, 1, true, 110*time.Minute, dozed)

		s.orders.Store(&linkpb.MatchClocks{Revision: 3, AddedMs: more.AddedMs}) // end the pause without calling the shard, which must notice by itself
		time.Sleep(maxDoze + time.Second)
		if told := s.lastEvents(1, 2); !told[0].GetPaused().GetOver() || told[1].GetProlonged() == nil {
			t.Errorf("at the end of the pause, a player is told %v", told)
		}
		s.wantDeadline(1, 2, 110*time.Minute)
		s.wantDeadline(2, 5, time.Hour)
		s.equal()
	})
}

// An archive includes the operators' clock orders: a pause's events use up event numbers, so later moves would not replay without them.
func TestOrdersReplay(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newSite(t)
		defer s.close()
		for _, orders := range []*linkpb.MatchClocks{{Revision: 1, Paused: true, AddedMs: 5000}, {Revision: 2, AddedMs: 9000}} {
			s.want(s.call(link.MethodAdoptClocks, 0, 0, 0, orders), wirepb.Code_OK)
		}
		for range 40 {
			for player := uint64(1); player <= 4; player++ {
				if s.endings(1) == 0 && s.visit(1, player).Prompt != nil {
					s.answer(1, player, "\x02")
				}
			}
			time.Sleep(time.Second)
		}
		s.results.mu.Lock()
		defer s.results.mu.Unlock()
		streams, err := table.Replay(s.results.settled[store.HandKey{Cluster: s.shards[0].cfg.Cluster, Table: tableID(1), Hand: 1}].Archive, tabletest.Game{}, nil)
		if err != nil {
			t.Fatal(err)
		}
		if !slices.ContainsFunc(streams[0], func(e table.StreamEvent) bool {
			event := new(wirepb.TableEvent)
			return proto.Unmarshal(e.Payload, event) == nil && event.GetPaused().GetOver()
		}) {
			t.Error("the replay has no pause")
		}
	})
}
