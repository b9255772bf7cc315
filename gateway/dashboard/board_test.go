package dashboard

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/gateway/upstream"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/base/latency"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// cluster is a fake implementation of Nodes.
type cluster struct {
	mu       sync.Mutex
	contacts []link.Contact
	leads    []upstream.Lead
	turns    []upstream.Turn
	answers  map[string]func() (*linkpb.Response, error) // by node; nil = the node never answers
	asked    map[string]int
	own      Own
}

func (c *cluster) change(f func()) {
	c.mu.Lock()
	defer c.mu.Unlock()
	f()
}

func (c *cluster) Contacts() (all []link.Contact) {
	c.change(func() { all = slices.Clone(c.contacts) })
	return all
}

func (c *cluster) Leads() (all []upstream.Lead) {
	c.change(func() { all = slices.Clone(c.leads) })
	return all
}

func (c *cluster) Turns(after uint64) (all []upstream.Turn) {
	c.change(func() { all = slices.Clone(c.turns[after:]) })
	return all
}

func (c *cluster) Ask(node string, _ *linkpb.Request, done func(*linkpb.Response, error)) error {
	var answer func() (*linkpb.Response, error)
	c.change(func() { c.asked[node]++; answer = c.answers[node] })
	if answer != nil {
		done(answer())
	}
	return nil
}

func (c *cluster) Call(_ *linkpb.Request, _ wirepb.Scope, done func(*linkpb.Response)) {
	done(said(&wirepb.ListReply{Queues: []*wirepb.QueueInfo{{Name: "standard", Modes: []*wirepb.ModeInfo{{Name: "xuezhan", Forming: []*wirepb.Forming{{Stake: 5, Waiting: 3}}}}}}}))
}

func said(m proto.Message) *linkpb.Response {
	payload, err := proto.Marshal(m)
	if err != nil {
		panic(err)
	}
	return &linkpb.Response{Payload: payload}
}

func says(m proto.Message) func() (*linkpb.Response, error) {
	return func() (*linkpb.Response, error) { return said(m), nil }
}

// three returns a cluster of three nodes and its Board. node-1 leads the coordinator, and node-2 leads shard 1.
func three() (*cluster, *Board) {
	group := func(id uint32, serves bool, applied uint64) *linkpb.LiveGroup {
		return &linkpb.LiveGroup{Group: id, Serves: serves, Votes: true, Applied: applied, Last: applied, Term: 2, Tables: 4 * id, Unsettled: id, Matches: 30 * id}
	}
	c := &cluster{
		asked: map[string]int{},
		leads: []upstream.Lead{{Group: 0, Node: "node-1", Term: 2}, {Group: 1, Node: "node-2", Term: 2}},
		answers: map[string]func() (*linkpb.Response, error){
			"node-1": says(&linkpb.LiveReply{
				Groups: []*linkpb.LiveGroup{group(0, true, 50), group(1, false, 5000)}, Waiting: 7, Nodes: &linkpb.NodesReply{Next: "a move"},
				Gateways: []*linkpb.LiveGateway{{Name: "gateway-1"}, {Name: "gateway-2", Clients: new(uint32(5))}},
			}),
			"node-2": says(&linkpb.LiveReply{
				Groups: []*linkpb.LiveGroup{group(0, false, 50), group(1, true, 5000)},
				Tables: []*linkpb.LiveTable{
					{Id: uint64(game.MakeTableID(1, 9)), Queue: "standard", Seats: []*linkpb.LiveSeat{{Player: 7, Name: `=<b onclick=alert(1)>"`}, {Name: "Old Zhou"}}},
					{Id: uint64(game.MakeTableID(1, 8)), Queue: "correspondence", Correspondence: true},
				},
			}),
			"node-3": says(&linkpb.LiveReply{Groups: []*linkpb.LiveGroup{group(0, false, 50), group(1, false, 10)}, Stores: &linkpb.Stores{Database: "read-only"}}),
		},
	}
	for i := range 3 {
		c.contacts = append(c.contacts, link.Contact{Name: fmt.Sprintf("node-%d", i+1), Linked: true})
	}
	return c, New(Config{
		Gateway: "gateway-1", Nodes: c,
		Own: func() (own Own) { c.change(func() { own = c.own }); return own },
		Audit: func(context.Context, uint64, int) ([]operator.Deed, error) {
			return []operator.Deed{{ID: 1, What: "hold on"}}, nil
		},
		Note:     func(context.Context, string) {},
		Settings: func() []byte { return []byte(`{"Admin":{"Listen":"127.0.0.1:0"},"Drain":5}`) },
	})
}

// run runs a Board in a synctest bubble until f returns.
func run(t *testing.T, f func(c *cluster, b *Board)) {
	synctest.Test(t, func(t *testing.T) {
		c, b := three()
		ctx, cancel := context.WithCancel(t.Context())
		done := make(chan error, 1)
		go func() { done <- b.Run(ctx) }()
		synctest.Wait()
		f(c, b)
		cancel()
		if err := <-done; err != nil {
			t.Error(err)
		}
	})
}

func after(d time.Duration) { time.Sleep(d); synctest.Wait() }

func look(b *Board) { b.note(func(*story) { b.seen = time.Now().Add(time.Hour) }) }

func does(t *testing.T, v View, node string) (all []string) {
	t.Helper()
	i := slices.IndexFunc(v.Nodes, func(n Node) bool { return n.Name == node })
	if i < 0 {
		t.Fatalf("%s is not shown", node)
	}
	for _, g := range v.Nodes[i].Groups {
		all = append(all, g.Does)
	}
	return all
}

func TestView(t *testing.T) {
	run(t, func(c *cluster, b *Board) {
		c.change(func() { c.own.Clients = 3 })
		after(time.Second)
		v := b.View()
		for node, want := range map[string][]string{"node-1": {leads, follows}, "node-2": {follows, leads}, "node-3": {follows, behind}} {
			if got := does(t, v, node); !slices.Equal(got, want) {
				t.Errorf("%s %q, want %q", node, got, want)
			}
		}
		if len(v.Gateways) != 2 || v.Gateways[0].Clients != 3 || v.Gateways[1].Clients != 5 || v.Next != "a move" || len(v.Tables) != 1 || v.Tables[0].Node != "node-2" {
			t.Errorf("%+v", v)
		}
		if v.Nodes[0].DatabaseProblem != "" || v.Nodes[2].DatabaseProblem != "read-only" || v.Nodes[2].RedisProblem != "" {
			t.Errorf("%+v", v.Nodes)
		}
		if s := b.after(0)[0]; s.Clients != 8 && s.Clients != 5 || s.Tables != 4 || s.Unsettled != 1 || s.Waiting != 7 {
			t.Errorf("%+v", s)
		}
		if s := b.after(0)[0]; s.Matches != 30 || len(v.Matches) != 1 || v.Matches[0].Queue != "correspondence" {
			t.Errorf("%d matches, listed as %+v", s.Matches, v.Matches)
		}
		// A dead node is shown as down, with its last figures. The new leader is taken from the gateway's routes before any node reports
		// it.
		c.change(func() {
			c.contacts[1].Linked = false
			c.leads[1] = upstream.Lead{Group: 1, Node: "node-3", Term: 3}
		})
		v = b.View()
		if got := does(t, v, "node-2"); !slices.Equal(got, []string{down, down}) {
			t.Errorf("a dead node %q", got)
		}
		if got := v.Nodes[1].Tables; got != 0 {
			t.Errorf("a dead node leads %d tables", got)
		}
		if got := does(t, v, "node-3"); !slices.Equal(got, []string{follows, leads}) {
			t.Errorf("its successor %q", got)
		}
		if v.Gateways[0].Down != "node-2" {
			t.Errorf("%+v", v.Gateways)
		}
	})
}

// A gateway that has lost all its links is shown as silent, and later drops off the list.
func TestSilentGateway(t *testing.T) {
	run(t, func(c *cluster, b *Board) {
		look(b)
		c.change(func() {
			c.answers["node-1"] = says(&linkpb.LiveReply{Gateways: []*linkpb.LiveGateway{{Name: "gateway-1"}}})
		})
		after(5 * time.Second)
		if v := b.View(); len(v.Gateways) != 2 || v.Gateways[0].SilentMS != 0 || v.Gateways[1].SilentMS < 3000 {
			t.Errorf("%+v", v.Gateways)
		}
		after(remembered)
		if v := b.View(); len(v.Gateways) != 1 {
			t.Errorf("%+v", v.Gateways)
		}
	})
}

// A node that hangs, fails or sends a malformed reply affects only its own figures.
func TestBadNodes(t *testing.T) {
	run(t, func(c *cluster, b *Board) {
		c.change(func() {
			c.answers["node-1"] = func() (*linkpb.Response, error) { return &linkpb.Response{Payload: []byte("\xff\xffgarbage")}, nil }
			c.answers["node-2"] = nil
			c.answers["node-3"] = func() (*linkpb.Response, error) { return nil, errors.New("link closed") }
			c.asked = map[string]int{}
		})
		look(b)
		after(time.Minute)
		if c.asked["node-2"] != 1 {
			t.Errorf("a node that hangs was asked %d times", c.asked["node-2"])
		}
		if n := c.asked["node-1"]; n < 50 || n > 61 {
			t.Errorf("node-1 was asked %d times in a minute", n)
		}
		v := b.View()
		if v.Nodes[0].Why == "" || v.Nodes[0].OldMS < 59_000 || v.Nodes[2].Why == "" || !slices.Equal(does(t, v, "node-1"), []string{leads, follows}) {
			t.Errorf("%+v", v.Nodes)
		}
	})
}

// While no operator is watching, nodes are polled rarely. The history stays within its limit.
func TestIdle(t *testing.T) {
	run(t, func(c *cluster, b *Board) {
		after(time.Hour)
		if n := c.asked["node-1"]; n < 300 || n > 400 {
			t.Errorf("nobody looks, and a node was asked %d times in an hour", n)
		}
		all := b.after(0)
		if len(all) != history || all[0].Number != all[history-1].Number-history+1 {
			t.Errorf("%d samples from %d on", len(all), all[0].Number)
		}
	})
}

func TestRates(t *testing.T) {
	run(t, func(c *cluster, b *Board) {
		var took latency.Histogram
		for range 99 {
			took.Observe(100 * time.Microsecond)
		}
		took.Observe(30 * time.Millisecond)
		c.change(func() { c.own = Own{Calls: 100, Resent: 3, Took: took.Snapshot()} })
		after(time.Second)
		after(time.Second)
		s := b.after(0)
		if s[0].Calls != 100 || s[0].Resent != 3 || s[0].P50US < 64 || s[0].P50US > 128 || s[0].P99US > 128 || s[1].Calls != 0 || s[1].P99US != 0 {
			t.Errorf("%+v", s)
		}
	})
}

// The event list measures the durations of a fault with this gateway's clock alone.
func TestStory(t *testing.T) {
	run(t, func(c *cluster, b *Board) {
		now := time.Now()
		b.note(func(s *story) { s.killing(now, "node-2", Own{Resent: 10}) })
		at := func(ms int) time.Time { return now.Add(time.Duration(ms) * time.Millisecond) }
		c.change(func() {
			c.turns = []upstream.Turn{
				{Number: 1, At: at(8), Kind: upstream.LinkLost, Node: "node-2", Without: []game.GroupID{1, 2}, Resent: 10},
				{Number: 2, At: at(14), Kind: upstream.NewLead, Node: "node-3", Group: 2, Term: 8, Gap: 6 * time.Millisecond, Resent: 10},
				{Number: 3, At: at(15), Kind: upstream.NewLead, Node: "node-3", Group: 1, Term: 6, Gap: 7 * time.Millisecond, Resent: 13},
				{Number: 4, At: at(900), Kind: upstream.LinkBack, Node: "node-2"},
			}
		})
		after(time.Second)
		var got []string
		for _, h := range b.View().Events {
			got = append(got, fmt.Sprintf("%s %s %d %d %d", h.Kind, h.Node, h.TookUS/1000, h.Groups, h.Resent))
		}
		want := []string{"link back node-2 0 0 0", "settled  15 0 3", "new leader node-3 7 0 0", "new leader node-3 6 0 0", "link lost node-2 8 2 0", "killed node-2 0 0 0"}
		if !slices.Equal(got, want) {
			t.Errorf("%q, want %q", got, want)
		}
		for range 3 * kept {
			b.note(func(s *story) { s.add(time.Now(), Happening{}) })
		}
		if len(b.story.lines) != kept || len(b.View().Events) != shown {
			t.Errorf("%d lines are kept, %d shown", len(b.story.lines), len(b.View().Events))
		}
	})
}

// The loss of a link and the new leaders are reported over different connections. In any order, a kill gets exactly one settled event.
func TestStoryInEveryOrder(t *testing.T) {
	const groups = 3
	now := time.Now()
	for early := range groups + 1 { // number of new leaders that are reported before the lost link
		var s story
		s.killing(now, "node-2", Own{Resent: 10})
		last := upstream.Turn{At: now, Resent: 10}
		var turns []upstream.Turn
		next := func(turn upstream.Turn) {
			turn.At, turn.Resent = last.At.Add(time.Millisecond), last.Resent+turn.Resent
			turns, last = append(turns, turn), turn
		}
		lost := upstream.Turn{Kind: upstream.LinkLost, Node: "node-2"}
		for group := range game.GroupID(groups) {
			if int(group) < early {
				next(upstream.Turn{Kind: upstream.NewLead, Node: "node-1", Group: group, Resent: 1})
			} else {
				lost.Without = append(lost.Without, group)
			}
		}
		next(lost)
		for i, group := range lost.Without {
			next(upstream.Turn{Kind: upstream.NewLead, Node: "node-1", Group: group, Gap: time.Duration(i+1) * time.Millisecond, Resent: 1})
		}
		s.follow(turns)
		end := slices.IndexFunc(s.lines, func(h Happening) bool { return h.Kind == settled })
		if end != len(s.lines)-1 || s.lines[end].Resent != groups || s.lines[end].TookUS != last.At.Sub(now).Microseconds() {
			t.Errorf("%d early: %+v", early, s.lines)
		}
	}
}

// The nodes of a very large cluster are polled in rotation, and the view stays small.
func TestHuge(t *testing.T) {
	run(t, func(c *cluster, b *Board) {
		c.change(func() {
			c.contacts, c.leads, c.asked = nil, nil, map[string]int{}
			for i := range 100 {
				name := fmt.Sprintf("node-%d", i+1)
				c.contacts = append(c.contacts, link.Contact{Name: name, Linked: true})
				m := new(linkpb.LiveReply)
				for group := range uint32(64) {
					m.Groups = append(m.Groups, &linkpb.LiveGroup{Group: group, Serves: int(group) == i, Votes: true})
				}
				c.answers[name] = says(m)
			}
		})
		look(b)
		after(time.Minute)
		for name, n := range c.asked {
			if n < 10 || n > 13 {
				t.Errorf("%s was asked %d times in a minute, want every 5 s", name, n)
			}
		}
		text, err := json.Marshal(b.View())
		if err != nil || len(text) > 1<<20 || len(c.asked) != 100 {
			t.Errorf("%d nodes, %d bytes, %v", len(c.asked), len(text), err)
		}
	})
}

// A fault is settled once every group has a leader again, except closed groups, which never will.
func TestClosedGroupsAreNotWaitedFor(t *testing.T) {
	var s story
	s.follow([]upstream.Turn{{Number: 1, Kind: upstream.LinkLost, Node: "node-1", Without: []game.GroupID{3, 4}}})
	s.closed([]upstream.Lead{{Group: 4}})
	s.follow([]upstream.Turn{{Number: 2, At: time.Now(), Kind: upstream.NewLead, Group: 4, Node: "node-2", Gap: time.Millisecond}})
	if last := s.lines[len(s.lines)-1]; last.Kind != settled || last.TookUS != 1000 {
		t.Errorf("the last line is %+v", last)
	}
}

func TestCorrespondenceQueuesAreMarked(t *testing.T) {
	modes := []*wirepb.ModeInfo{{Name: "gomoku"}}
	rows := queues(&wirepb.ListReply{Queues: []*wirepb.QueueInfo{{Modes: modes}}, Correspondence: []*wirepb.QueueInfo{{Modes: modes}}})
	if len(rows) != 2 || rows[0].Correspondence || !rows[1].Correspondence {
		t.Errorf("%+v", rows)
	}
}
