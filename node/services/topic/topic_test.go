package topic

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// cluster is a set of nodes that can call each other, except for those in cut.
type cluster struct {
	nodes map[string]*Topics
	cut   map[string]bool // unreachable nodes, and broken links as the two names in order
	// carry, if set, stands for a link that is up: it decides when a request arrives, and whether its reply does.
	carry func(ctx context.Context, from, to string, deliver func()) error

	mu      sync.Mutex
	changes []string // the calls of Config.Changed
}

func newCluster(t *testing.T, names ...string) *cluster {
	c := &cluster{nodes: make(map[string]*Topics), cut: make(map[string]bool)}
	list := &linkpb.Members{Number: 1}
	for _, name := range names {
		list.Members = append(list.Members, &linkpb.Member{Name: name, Weight: 1})
	}
	for _, name := range names {
		node, err := New(Config{
			Node: name, MaxPending: 1000,
			Linked: func(other string) bool { return c.linked(name, other) },
			Ask: func(ctx context.Context, other string, req *linkpb.Request) (r *linkpb.Response, err error) {
				if !c.linked(name, other) {
					return nil, errors.New("no link")
				}
				answered := make(chan *linkpb.Response, 1)
				deliver := func() { c.nodes[other].Told(name, req, func(r *linkpb.Response) { answered <- r }) }
				if c.carry == nil {
					deliver()
				} else if err := c.carry(ctx, name, other, deliver); err != nil {
					return nil, err
				}
				return <-answered, nil
			},
			Changed: func(player game.PlayerID, doing linkpb.Doing) {
				c.mu.Lock()
				defer c.mu.Unlock()
				c.changes = append(c.changes, fmt.Sprintf("%s: %d %s", name, player, doing))
			},
		})
		if err != nil {
			t.Fatal(err)
		}
		node.SetMembers(list)
		c.nodes[name] = node
	}
	return c
}

func (c *cluster) linked(a, b string) bool {
	return !c.cut[a] && !c.cut[b] && !c.cut[min(a, b)+max(a, b)]
}

func (c *cluster) home(player uint64, but ...string) string {
	return c.nodes["a"].home(player, func(node string) bool { return !slices.Contains(but, node) })
}

// said returns and clears the recorded calls of Config.Changed.
func (c *cluster) said() []string {
	c.mu.Lock()
	defer c.mu.Unlock()
	said := c.changes
	c.changes = nil
	return said
}

// follower is a fake gateway that polls one node.
type follower struct {
	name        string
	node        *Topics
	run, number uint64
	answers     []*linkpb.FollowReply
}

func (g *follower) call(topics []string, followers ...*linkpb.Follower) {
	g.number++
	payload, _ := proto.Marshal(&linkpb.Follow{Run: g.run, Number: g.number, Topics: topics, Followers: followers})
	g.node.Follow(g.name, &linkpb.Request{Method: link.MethodFollow, Payload: payload}, func(r *linkpb.Response) {
		m := new(linkpb.FollowReply)
		if r.Code != wirepb.Code_OK || proto.Unmarshal(r.Payload, m) != nil {
			m.Anew = true
		}
		g.answers = append(g.answers, m)
	})
}

// heard returns the players and topics in the replies received since its last call.
func (g *follower) heard() (all []string) {
	for _, m := range g.answers {
		if m.Anew {
			all = append(all, "anew")
		}
		for _, told := range m.Told {
			n := new(wirepb.Notice)
			if err := proto.Unmarshal(told.Notice, n); err != nil {
				all = append(all, err.Error())
			}
			all = append(all, fmt.Sprint(told.Topic, told.Players, n.GetRenewed().GetToken()))
		}
	}
	g.answers = nil
	return all
}

func notice(text string) *wirepb.Notice {
	return &wirepb.Notice{Body: &wirepb.Notice_Renewed{Renewed: &wirepb.Renewed{Token: text}}}
}

func here(player, epoch uint64, doing linkpb.Doing) *linkpb.Follower {
	return &linkpb.Follower{Player: player, Epoch: epoch, Doing: doing}
}

func want(t *testing.T, what string, got []string, want ...string) {
	t.Helper()
	slices.Sort(got)
	slices.Sort(want)
	if !slices.Equal(got, want) {
		t.Errorf("%s: got %q, want %q", what, got, want)
	}
}

// A poll is answered as soon as there is a notice. Notices that arrive between polls wait for the next poll.
func TestFollow(t *testing.T) {
	c := newCluster(t, "a")
	g := &follower{name: "gateway", node: c.nodes["a"], run: 1}
	g.call([]string{Lobby})
	want(t, "at first", g.heard())
	g.node.Publish(News, notice("not followed"))
	g.node.Publish(Lobby, notice("one"))
	g.node.Publish(Lobby, notice("two"))
	g.node.Publish(Lobby, notice("three"))
	want(t, "with one call", g.heard(), "lobby[]one")
	g.call([]string{Lobby})
	want(t, "with the next one", g.heard(), "lobby[]two", "lobby[]three")
	g.call(nil, here(7, 1, linkpb.Doing_IDLE))
	g.call(nil)
	if len(g.answers) != 1 {
		t.Errorf("a later call has ended %d earlier ones, want 1", len(g.answers))
	}
}

// Each player receives a notice exactly once, whichever node sends it and whichever is the player's home node.
func TestTell(t *testing.T) {
	c := newCluster(t, "a", "b", "c")
	var gateways []*follower
	for _, node := range []string{"a", "b", "c"} {
		g := &follower{name: "gateway", node: c.nodes[node], run: 1}
		var theirs []*linkpb.Follower
		for id := range uint64(30) {
			if c.home(id) == node {
				theirs = append(theirs, here(id, 1, linkpb.Doing_PLAYING))
			}
		}
		if len(theirs) == 0 {
			t.Fatalf("%s is nobody's home", node)
		}
		g.call(nil, theirs...)
		gateways = append(gateways, g)
	}
	all := []game.PlayerID{3, 3}
	for id := range game.PlayerID(40) {
		all = append(all, id)
	}
	for name, node := range c.nodes {
		if reached := node.Tell(t.Context(), all, notice("hello")); len(reached) != 30 {
			t.Errorf("said at %s, it reached %d players, want 30", name, len(reached))
		}
		if doing := node.Here(t.Context(), all); len(doing) != 30 || doing[3] != linkpb.Doing_PLAYING {
			t.Errorf("%s finds %d players there: %v", name, len(doing), doing)
		}
		players := 0
		for _, g := range gateways {
			for _, m := range g.answers {
				for _, told := range m.Told {
					players += len(told.Players)
				}
			}
			g.answers = nil
			g.call(nil)
		}
		if players != 30 {
			t.Errorf("gateways were told for %d players, want 30", players)
		}
	}
}

// A gateway that cannot reach a player's home node uses the next on the ring. The player is found there if the home node has no entry.
func TestSecondHome(t *testing.T) {
	c := newCluster(t, "a", "b", "c")
	first := c.home(7)
	second := c.home(7, first)
	g := &follower{name: "gateway", node: c.nodes[second], run: 1}
	g.call(nil, here(7, 1, linkpb.Doing_IDLE))
	for name, node := range c.nodes {
		if reached := node.Tell(t.Context(), []game.PlayerID{7}, notice("hello")); len(reached) != 1 {
			t.Errorf("said at %s, it reached %v", name, reached)
		}
		g.call(nil)
	}
	c.cut[first] = true
	if reached := c.nodes[second].Tell(t.Context(), []game.PlayerID{7}, notice("hello")); len(reached) != 1 {
		t.Errorf("without the home node, it reached %v", reached)
	}
}

// A gateway may avoid two nodes that answer.
func TestThirdHome(t *testing.T) {
	c := newCluster(t, "a", "b", "c", "d")
	first := c.home(7)
	g := &follower{name: "gateway", node: c.nodes[c.home(7, first, c.home(7, first))], run: 1}
	g.call(nil, here(7, 1, linkpb.Doing_IDLE))
	if reached := c.nodes[first].Tell(t.Context(), []game.PlayerID{7, 8}, notice("hello")); len(reached) != 1 {
		t.Errorf("the notice has reached %v", reached)
	}
}

func TestLookupOfAPlayerIsBounded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, "a", "b", "c", "d", "e", "f")
		calls := 0
		c.carry = func(_ context.Context, _, _ string, deliver func()) error {
			calls++
			deliver()
			return nil
		}
		if here := c.nodes[c.home(7)].Here(t.Context(), []game.PlayerID{7}); len(here) != 0 || calls != maxHomes-1 {
			t.Errorf("%d calls have found %v", calls, here)
		}
		g := &follower{name: "gateway", node: c.nodes[c.home(7)], run: 1}
		g.call(nil, here(7, 1, linkpb.Doing_IDLE))
		calls = 0
		if here := g.node.Here(t.Context(), []game.PlayerID{7}); len(here) != 1 || calls != 0 {
			t.Errorf("at the player's home node, %d further calls have found %v", calls, here)
		}
	})
}

// A relay reports at once that its own call has failed, so that the lookup moves on to the next node.
func TestRelayReportsAFailure(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, "a", "b", "c")
		home := c.home(7)
		c.carry = func(_ context.Context, _, to string, deliver func()) error {
			if to == home {
				return io.EOF
			}
			deliver()
			return nil
		}
		for _, node := range c.nodes {
			go func() { _ = node.Run(t.Context()) }()
		}
		g := &follower{name: "gateway", node: c.nodes[c.home(7, home)], run: 1}
		g.call(nil, here(7, 1, linkpb.Doing_IDLE))
		began := time.Now()
		if here := g.node.Here(t.Context(), []game.PlayerID{7}); len(here) != 1 || time.Since(began) > 0 {
			t.Errorf("after %v, online: %v", time.Since(began), here)
		}
	})
}

// With any one link broken, a notice from any node reaches a player once, whichever node the gateway has reported the player to.
func TestBrokenLinkBetweenNodes(t *testing.T) {
	names := []string{"a", "b", "c", "d"}
	for _, broken := range []string{"ab", "ac", "ad", "bc", "bd", "cd"} {
		for dead := range 3 { // nodes at the start of the player's part of the ring
			synctest.Test(t, func(t *testing.T) {
				c := newCluster(t, append(names, "e")...)
				c.cut[broken] = true
				var gone []string
				for range dead {
					gone = append(gone, c.home(7, gone...))
					c.cut[gone[len(gone)-1]] = true
				}
				for _, node := range c.nodes {
					go func() { _ = node.Run(t.Context()) }()
				}
				g := &follower{name: "gateway", node: c.nodes[c.home(7, gone...)], run: 1}
				g.call(nil, here(7, 1, linkpb.Doing_IDLE))
				for name, node := range c.nodes {
					if c.cut[name] {
						continue
					}
					reached := node.Tell(t.Context(), []game.PlayerID{7, 8}, notice("hello"))
					if !slices.Equal(reached, []game.PlayerID{7}) {
						t.Errorf("without %s and %v, a notice from %s has reached %v", broken, gone, name, reached)
					}
					g.call(nil)
					want(t, "from "+name, g.heard(), "[7]hello")
				}
			})
		}
	}
}

// Over a link that is up but does not work, a notice arrives once and within a second.
func TestPoorLinkBetweenNodes(t *testing.T) {
	for name, link := range map[string]func(ctx context.Context, deliver func()) error{
		"breaks before the request": func(context.Context, func()) error { return io.EOF },
		"breaks before the reply":   func(_ context.Context, deliver func()) error { deliver(); return io.EOF },
		"holds the reply":           func(ctx context.Context, deliver func()) error { deliver(); <-ctx.Done(); return ctx.Err() },
		"holds the request": func(ctx context.Context, deliver func()) error {
			time.AfterFunc(5*time.Second, deliver)
			<-ctx.Done()
			return ctx.Err()
		},
	} {
		synctest.Test(t, func(t *testing.T) {
			c := newCluster(t, "a", "b", "c")
			home := c.home(7)
			sender := c.home(7, home)
			c.carry = func(ctx context.Context, from, to string, deliver func()) error {
				if from == sender && to == home {
					return link(ctx, deliver)
				}
				deliver()
				return nil
			}
			for _, node := range c.nodes {
				go func() { _ = node.Run(t.Context()) }()
			}
			g := &follower{name: "gateway", node: c.nodes[home], run: 1}
			g.call(nil, here(7, 1, linkpb.Doing_IDLE))
			for range 2 {
				began := time.Now()
				if reached := c.nodes[sender].Tell(t.Context(), []game.PlayerID{7}, notice("hello")); len(reached) != 1 || time.Since(began) > time.Second {
					t.Errorf("%s: after %v, the notice has reached %v", name, time.Since(began), reached)
				}
				g.call(nil)
				time.Sleep(6 * time.Second)
				g.call(nil)
				want(t, name, g.heard(), "[7]hello")
			}
		})
	}
}

// A slow link still counts if no other node can relay.
func TestSlowLinkWithoutARelay(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, "a", "b", "c")
		home := c.home(7)
		sender := c.nodes[c.home(7, home)]
		ask := sender.cfg.Ask
		sender.cfg.Ask = func(ctx context.Context, node string, req *linkpb.Request) (*linkpb.Response, error) {
			if node != home {
				return &linkpb.Response{Code: wirepb.Code_UNAVAILABLE}, nil
			}
			time.Sleep(time.Second)
			if ctx.Err() != nil {
				return nil, ctx.Err()
			}
			return ask(ctx, node, req)
		}
		g := &follower{name: "gateway", node: c.nodes[home], run: 1}
		g.call(nil, here(7, 1, linkpb.Doing_IDLE))
		if here := sender.Here(t.Context(), []game.PlayerID{7}); len(here) != 1 {
			t.Errorf("online: %v", here)
		}
	})
}

func TestRecentNoticesAreBounded(t *testing.T) {
	var r recentNotices
	for id := range uint64(3 * maxRecentNotices) {
		if !r.add(id) || r.add(id) || r.add(id-min(id, maxRecentNotices)) {
			t.Fatalf("at id %d, a notice is lost or repeated", id)
		}
	}
	if held := len(r.newer) + len(r.older); held > 2*maxRecentNotices {
		t.Errorf("%d ids are held", held)
	}
}

// Whatever a list has shown, the last report is the truth.
func TestReportsCorrectLists(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, "a")
		node := c.nodes["a"]
		go func() { _ = node.Run(t.Context()) }()
		g := &follower{name: "gateway", node: node, run: 1}
		report := func(epoch uint64, doing linkpb.Doing) { g.call(nil, here(7, epoch, doing)) }
		list := func() { node.Here(t.Context(), []game.PlayerID{7}) }
		expect := func(what string, reports ...string) {
			t.Helper()
			time.Sleep(10 * time.Second)
			synctest.Wait()
			want(t, what, c.said(), reports...)
		}
		report(1, linkpb.Doing_IDLE)
		list()
		report(1, linkpb.Doing_AWAY)
		expect("a short visit", "a: 7 AWAY")
		report(2, linkpb.Doing_IDLE)
		expect("a login", "a: 7 IDLE")
		report(2, linkpb.Doing_AWAY)
		list()
		report(3, linkpb.Doing_IDLE)
		expect("a short absence", "a: 7 IDLE")
		list()
		report(3, linkpb.Doing_WAITING)
		report(3, linkpb.Doing_IDLE)
		expect("a change that no list has shown")
		report(3, linkpb.Doing_PLAYING)
		expect("a table", "a: 7 PLAYING")
		report(3, linkpb.Doing_PLAYING)
		expect("the next table", "a: 7 PLAYING")
		report(4, linkpb.Doing_PLAYING)
		expect("a reconnect at that table")
		node.Repeat(7)
		node.Repeat(8)
		expect("after failed announcements", "a: 7 PLAYING", "a: 8 AWAY")
		if players := node.Stats().Players; players != 1 {
			t.Errorf("%d players are tracked, want 1", players)
		}
	})
}

// Changed reports players going online and offline, but not a short absence, a change of gateway or an older session.
func TestChanged(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, "a")
		node := c.nodes["a"]
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		go func() { _ = node.Run(ctx) }()
		settle := func(d time.Duration) { time.Sleep(d); synctest.Wait() }

		one := &follower{name: "one", node: node, run: 1}
		two := &follower{name: "two", node: node, run: 2}
		one.call(nil, here(7, 1, linkpb.Doing_IDLE), here(8, 1, linkpb.Doing_IDLE))
		settle(sweepEvery)
		want(t, "come", c.said(), "a: 7 IDLE", "a: 8 IDLE")
		one.call(nil, here(7, 1, linkpb.Doing_AWAY))
		settle(time.Second)
		two.call(nil, here(7, 2, linkpb.Doing_IDLE))
		one.call(nil, here(7, 1, linkpb.Doing_PLAYING))
		settle(10 * time.Second)
		want(t, "with another gateway", c.said())
		node.Unlinked("two")
		settle(time.Second)
		want(t, "a moment after a gateway's death", c.said())
		settle(5 * time.Second)
		want(t, "later", c.said(), "a: 7 AWAY")
		one.call(nil, &linkpb.Follower{Player: 8, Epoch: 1, Moved: true})
		settle(10 * time.Second)
		want(t, "moved to another home", c.said())
		if s := node.Stats(); s.Players != 0 || s.Gateways != 1 {
			t.Errorf("what is left: %+v", s)
		}
	})
}

// A gateway that stops polling, or polls out of sequence, must subscribe again. Its queue never exceeds MaxPending.
func TestAnew(t *testing.T) {
	c := newCluster(t, "a")
	g := &follower{name: "gateway", node: c.nodes["a"], run: 1}
	g.number = 4
	g.call([]string{Lobby})
	want(t, "unknown run", g.heard(), "anew")
	g.run, g.number = 2, 0
	g.call([]string{Lobby})
	g.node.Publish(Lobby, notice("one"))
	want(t, "known run", g.heard(), "lobby[]one")
	for range 200 {
		g.node.Publish(Lobby, notice("and so on"))
	}
	if s := g.node.Stats(); s.Dropped == 0 {
		t.Errorf("nothing was dropped beyond the bound: %+v", s)
	}
	if bytes := g.node.gateways["gateway"].bytes; bytes > 1000 {
		t.Errorf("%d bytes wait", bytes)
	}
	g.call([]string{Lobby})
	want(t, "after a long silence", g.heard(), "anew")
}

// A key counts as accepted once every gateway that reports its keys has listed it.
func TestAcceptedKeys(t *testing.T) {
	node := newCluster(t, "node-1").nodes["node-1"]
	number := make(map[string]uint64)
	follow := func(gateway string, topics ...string) {
		t.Helper()
		number[gateway]++
		payload, err := proto.Marshal(&linkpb.Follow{Run: 5, Number: number[gateway], Topics: topics})
		if err != nil {
			t.Fatal(err)
		}
		node.Follow(gateway, &linkpb.Request{Payload: payload}, func(*linkpb.Response) {})
	}
	for _, step := range []struct {
		what string
		do   func()
		want bool
	}{
		{"no gateway", func() {}, true},
		{"one that does not say", func() { follow("old", News) }, true},
		{"one that accepts another key", func() { follow("a", News, link.TopicKey+"1") }, false},
		{"it accepts both", func() { follow("a", News, link.TopicKey+"1", link.TopicKey+"2") }, true},
		{"another one does not", func() { follow("b", link.TopicKey+"1") }, false},
		{"that one is gone", func() { node.Unlinked("b") }, true},
	} {
		if step.do(); node.Accepted("2") != step.want {
			t.Errorf("%s: accepted is %t", step.what, !step.want)
		}
	}
}
