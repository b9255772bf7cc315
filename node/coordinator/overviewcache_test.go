package coordinator

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

func TestListShowsWhatIsPlayed(t *testing.T) {
	edit := func(c *Config) {
		c.Queues = []state.Queue{{
			Name: "q", Stakes: []uint32{5, 1}, Hands: []uint32{2, 3},
			Modes: []state.Mode{{Name: "a", Game: "g", Rules: "{}"}, {Name: "b", Game: "h", Seats: 2}},
		}}
	}
	bubble(t, 2, edit, func(t *testing.T, cl *cluster) {
		leader, other := cl.nodes[0], cl.nodes[1]
		cl.log.lead(leader)
		p := leader.guest(t)
		reply := &wirepb.ListReply{}
		if code := leader.do(t, requestOf("queue.list", p, &wirepb.ListRequest{}), reply); code != wirepb.Code_OK {
			t.Fatal(code)
		}
		if len(reply.Queues) != 1 || len(reply.Queues[0].Modes) != 2 {
			t.Fatal(reply)
		}
		q := reply.Queues[0]
		if q.Name != "q" || !slices.Equal(q.Stakes, []uint32{5, 1}) || !slices.Equal(q.Hands, []uint32{2, 3}) || q.BotsAfterMs != 0 ||
			q.Modes[0].Seats != 4 || string(q.Modes[0].Rules) != "{}" || q.Modes[1].Game != "h" || q.Modes[1].Seats != 2 {
			t.Error(reply)
		}
		if code := other.do(t, requestOf("queue.list", p, &wirepb.ListRequest{}), reply); code != wirepb.Code_NOT_LEADER {
			t.Errorf("who does not lead: %v", code)
		}
	})
}

// listed advances the clock until the cached overview expires, and then requests the queue list.
func (s *stepped) listed() *wirepb.ListReply {
	s.t.Helper()
	s.now = s.now.Add(overviewEvery)
	return s.listedNow()
}

func (s *stepped) listedNow() *wirepb.ListReply {
	s.t.Helper()
	m := &wirepb.ListReply{}
	got := *s.ask(&linkpb.Request{Method: "queue.list", Player: 1, Epoch: 1})
	if len(got) != 1 || got[0].Code != wirepb.Code_OK || proto.Unmarshal(got[0].Payload, m) != nil {
		s.t.Fatalf("list: %v", got)
	}
	return m
}

// figures formats the modes that have players or a recent waiting time.
func figures(m *wirepb.ListReply) string {
	var lines []string
	for _, q := range m.Queues {
		for _, mode := range q.Modes {
			if mode.Waiting+mode.Playing > 0 || len(mode.Forming) > 0 {
				line := fmt.Sprintf("%s/%s waiting %d playing %d", q.Name, mode.Name, mode.Waiting, mode.Playing)
				for _, f := range mode.Forming {
					line += fmt.Sprintf(" [%d×%d: %d waiting, %d of %d", f.Stake, f.Hands, f.Waiting, f.People, mode.Seats)
					if f.WaitMs > 0 {
						line += ", known"
					}
					line += "]"
				}
				lines = append(lines, line)
			}
		}
	}
	return strings.Join(lines, "; ")
}

func TestListShowsWhoIsThere(t *testing.T) {
	s := newStepped(t, nil)
	s.lead(true)
	s.settle()
	shows := func(want string) {
		t.Helper()
		if got := figures(s.listed()); got != want {
			t.Errorf("the list shows\n%s, want\n%s", got, want)
		}
	}
	shows("")
	s.queue(3)
	shows("bench/xuezhan waiting 3 playing 0 [1×1: 3 waiting, 3 of 4]")
	s.queue(2)
	shows("bench/xuezhan waiting 1 playing 4 [1×1: 1 waiting, 1 of 4]") // matched, and its shard does not answer yet
	s.created[0].done(&linkpb.CreateTableReply{}, nil)
	s.settle()
	shows("bench/xuezhan waiting 1 playing 4 [1×1: 1 waiting, 1 of 4, known]")
	over := &linkpb.TableEnded{Table: s.created[0].Table}
	for _, seat := range s.created[0].Seats {
		over.Players = append(over.Players, seat.Player)
	}
	s.ask(requestOf("cluster.ended", nil, over))
	s.settle()
	shows("bench/xuezhan waiting 1 playing 0 [1×1: 1 waiting, 1 of 4, known]")
	got := s.ask(requestOf("queue.join", s.logins[0], &wirepb.JoinRequest{Number: 2, Queue: "standard", Mode: "gomoku", Stake: 5, Hands: 8}))
	s.settle()
	if (*got)[0].Code != wirepb.Code_OK {
		t.Fatal((*got)[0])
	}
	shows("standard/gomoku waiting 1 playing 0 [5×8: 1 waiting, 1 of 2, known]; bench/xuezhan waiting 1 playing 0 [1×1: 1 waiting, 1 of 4, known]")
}

// A game that some member does not know is not offered.
func TestListLeavesOutWhatCannotBePlayed(t *testing.T) {
	s := newStepped(t, nil)
	s.lead(true)
	s.settle()
	s.ask(requestOf("cluster.join", nil, &linkpb.Join{
		Name: "node-2", Server: "node-2.disk", Versions: &linkpb.Versions{MinLevel: 1, MaxLevel: newest, Games: []*linkpb.GameVersion{{Name: "mahjong", Newest: 1}}},
	}))
	s.settle()
	for _, q := range s.listed().Queues {
		if len(q.Modes) != 2 || slices.ContainsFunc(q.Modes, func(m *wirepb.ModeInfo) bool { return m.Game == "gomoku" }) {
			t.Errorf("queue %s offers %v", q.Name, q.Modes)
		}
	}
}

// However many clients ask, the queues are scanned at most once a second, and the reply is encoded once.
func TestListIsCheap(t *testing.T) {
	s := newStepped(t, nil)
	s.lead(true)
	s.settle()
	s.queue(3)
	s.now = s.now.Add(overviewEvery)
	before := s.c.Counts()
	var wg sync.WaitGroup
	payloads := make([][]byte, 1000)
	for i := range payloads {
		wg.Go(func() {
			s.c.Handle("gw-1", &linkpb.Request{Method: "queue.list", Player: 1}, func(r *linkpb.Response) { payloads[i] = r.Payload })
		})
	}
	wg.Wait()
	for _, p := range payloads {
		if len(p) == 0 || &p[0] != &payloads[0][0] {
			t.Fatal("an answer of its own")
		}
	}
	if after := s.c.Counts(); after.Lists-before.Lists != 1000 || after.Overviews-before.Overviews != 1 {
		t.Errorf("%d lists asked, the queues looked through %d times", after.Lists-before.Lists, after.Overviews-before.Overviews)
	}
	s.now = s.now.Add(overviewEvery - 1)
	s.listedNow()
	s.now = s.now.Add(1)
	s.listedNow()
	if n := s.c.Counts().Overviews - before.Overviews; n != 2 {
		t.Errorf("looked through %d times, want once more after a second", n)
	}
}

// When the cluster level rises, the leader rewrites its settings with the fields that the old level lacked. None of these fields is
// in the log before.
func TestSettingsFollowTheLevel(t *testing.T) {
	s := newStepped(t, func(c *Config) {
		c.Birth = func() Birth { return Birth{Cluster: "c1", Members: members("node-1", "node-2", "node-3")} }
	})
	var written []*coordpb.Settings // the settings in TookOver commands
	run := func() {
		t.Helper()
		for range 20 {
			for len(s.proposed) > 0 {
				for _, c := range commandsOf(t, s.proposed[0].data) {
					if m := c.GetTookOver(); m != nil {
						written = append(written, m.GetSettings())
					}
				}
				s.land(nil)
			}
			s.now = s.now.Add(50 * time.Millisecond)
			s.step()
		}
	}
	lists := func(m *coordpb.Settings) (n int) {
		for _, q := range m.GetQueues() {
			n += len(q.GetStakes()) + len(q.GetHands())
		}
		return n
	}
	s.lead(true)
	run()
	if len(written) != 2 || lists(written[0]) != 0 || lists(written[1]) == 0 {
		t.Fatalf("from level 1 to the base level: %v", written)
	}
	for _, n := range []string{"node-1", "node-2", "node-3"} {
		s.ask(requestOf("cluster.join", nil, &linkpb.Join{Name: n, Server: n + ".disk", Versions: levels(1, newest)}))
	}
	run()
	s.c.Raise(newest, nil, func(r *linkpb.Response) {
		if r.Code != wirepb.Code_OK {
			t.Error(r)
		}
	})
	s.step()
	run()
	if len(written) != 3 || lists(written[2]) == 0 {
		t.Fatalf("raised: %v", written)
	}
	s.lead(false)
	s.lead(true)
	run()
	if len(written) != 4 || !proto.Equal(written[2], written[3]) {
		t.Fatalf("the next leadership: %v", written)
	}
}

func TestQueueWithUnratedBots(t *testing.T) {
	traits := map[string]game.Traits{"declared": {Policy: &game.Policy{BotStrengths: []game.Strength{game.Weak}}}}
	cfg := Config{Games: []string{"declared", "random"}, Traits: func(name string) game.Traits { return traits[name] }}
	for _, c := range []struct {
		game           string
		seats          uint32
		alone, unrated bool
	}{
		{"random", 2, true, true},
		{"random", 2, false, false},
		{"random", 1, true, false},
		{"declared", 2, true, false},
		{"unknown", 2, true, false},
	} {
		q := &wirepb.QueueInfo{Alone: c.alone, Modes: []*wirepb.ModeInfo{{Game: c.game, Seats: c.seats}}}
		if got := cfg.alwaysSeatsUnratedBots(q); got != c.unrated {
			t.Errorf("%+v: got %t", c, got)
		}
	}
}
