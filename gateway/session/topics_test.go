package session

import (
	"context"
	"errors"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// fakeNodes is a single fake node, which passes the gateway's calls to the test.
type fakeNodes struct {
	calls chan followCall

	mu     sync.Mutex
	number uint64 // the version number that Homes returns
}

type followCall struct {
	*linkpb.Follow
	done func(*linkpb.Response, error)
}

func (n *fakeNodes) Homes() (func(game.PlayerID) string, []string, uint64) {
	n.mu.Lock()
	defer n.mu.Unlock()
	return func(game.PlayerID) string { return "node-1" }, []string{"node-1"}, n.number
}

func (n *fakeNodes) Ask(node string, req *linkpb.Request, done func(*linkpb.Response, error)) error {
	m := new(linkpb.Follow)
	if err := proto.Unmarshal(req.Payload, m); err != nil || node != "node-1" || req.Method != link.MethodFollow {
		return errors.New("no Follow to node-1")
	}
	n.calls <- followCall{m, done}
	return nil
}

func (c followCall) answer(m *linkpb.FollowReply) {
	payload, _ := proto.Marshal(m)
	c.done(&linkpb.Response{Payload: payload}, nil)
}

// following runs a Hub with one fake node, whose calls the test answers.
func following(t *testing.T) (*testHub, *fakeNodes) {
	nodes := &fakeNodes{calls: make(chan followCall, 64), number: 1}
	d := newTestHub(t, func(c *Config) { c.Nodes, c.SweepEvery = nodes, time.Millisecond })
	ctx, stop := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() { d.hub.Run(ctx) })
	t.Cleanup(func() { stop(); running.Wait() })
	return d.listen(), nodes
}

// heard returns the next call that reports a player, and answers the calls before it.
func (n *fakeNodes) heard(t *testing.T) followCall {
	t.Helper()
	for {
		c := receive(t, n.calls)
		if len(c.Followers) > 0 {
			return c
		}
		t.Cleanup(func() { c.done(nil, link.ErrClosed) })
	}
}

func news(token string) []byte {
	notice, _ := proto.Marshal(&wirepb.Notice{Body: &wirepb.Notice_Renewed{Renewed: &wirepb.Renewed{Token: token}}})
	return notice
}

// The gateway reports its players and their activity to the nodes, delivers the notices in the answers, and polls again at once.
func TestTopics(t *testing.T) {
	d, nodes := following(t)
	one := d.client().login(9, 4)
	c := nodes.heard(t)
	if f := c.Followers[0]; f.Player != 9 || f.Epoch != 4 || f.Doing != linkpb.Doing_IDLE || len(c.Topics) != 1 {
		t.Errorf("the node is told %v", c.Follow)
	}
	other := d.client().login(8, 5)
	c = nodes.heard(t)
	c.answer(&linkpb.FollowReply{Told: []*linkpb.Told{{Players: []uint64{9, 77}, Notice: news("for one")}, {Topic: "news", Notice: news("for all")}}})
	if n := one.notice(); n.GetRenewed().GetToken() != "for one" {
		t.Errorf("told %v", n)
	}
	for _, client := range []*testClient{one, other} {
		if n := client.notice(); n.GetRenewed().GetToken() != "for all" {
			t.Errorf("told %v", n)
		}
	}
	one.attach(table, 0)
	if c = nodes.heard(t); c.Followers[0].Doing != linkpb.Doing_PLAYING {
		t.Errorf("who is at a table is told as %v", c.Followers)
	}
	one.conn.Close()
	if c = nodes.heard(t); c.Followers[0].Player != 9 || c.Followers[0].Doing != linkpb.Doing_AWAY {
		t.Errorf("who has gone is told as %v", c.Followers)
	}
}

// A notice that is sent right after a login must find the player. No sweep runs after the first here.
func TestLoginIsReportedBeforeItsReply(t *testing.T) {
	nodes := &fakeNodes{calls: make(chan followCall, 64), number: 1}
	d := newTestHub(t, func(c *Config) { c.Nodes = nodes }).listen()
	d.hub.tellNodes(nil)
	<-nodes.calls
	reported := func(login *wirepb.LoginReply) []*linkpb.Follower {
		c := d.client()
		c.hello()
		c.call("auth.guest", 0, &wirepb.GuestRequest{})
		receive(t, d.up.calls).answer(wirepb.Code_OK, login)
		c.reply(wirepb.Code_OK)
		if len(nodes.calls) == 0 {
			return nil
		}
		return (<-nodes.calls).Followers
	}
	if f := reported(&wirepb.LoginReply{Player: 9, Epoch: 4}); len(f) != 1 || f[0].Player != 9 || f[0].Epoch != 4 || f[0].Doing != linkpb.Doing_IDLE {
		t.Errorf("the node is told %v", f)
	}
	if f := reported(&wirepb.LoginReply{Player: 8, Epoch: 5, Table: uint64(table)}); len(f) != 1 || f[0].Doing != linkpb.Doing_PLAYING {
		t.Errorf("a player that returns to a table is reported as %v", f)
	}
}

// A sweep may see a session between its login and the report of that login.
func TestLoginThatASweepHasReportedIsNotRepeated(t *testing.T) {
	nodes := &fakeNodes{calls: make(chan followCall, 64), number: 1}
	d := newTestHub(t, func(c *Config) { c.Nodes = nodes }).listen()
	d.client().login(9, 4)
	sessions := d.hub.all()
	d.hub.tellNodes(sessions)
	nodes.heard(t)
	d.hub.reportLogin(sessions[0])
	if len(nodes.calls) > 0 {
		t.Errorf("the node is told again: %v", (<-nodes.calls).Followers)
	}
}

// After a failed call all players are reported again, and those that were reported before get the notice Missed.
func TestTopicsAnew(t *testing.T) {
	d, nodes := following(t)
	one := d.client().login(9, 4)
	first := nodes.heard(t)
	first.done(nil, link.ErrClosed)
	if n := one.notice(); n.GetMissed() == nil {
		t.Errorf("told %v", n)
	}
	if again := nodes.heard(t); again.Run == first.Run || again.Followers[0].Player != 9 {
		t.Errorf("after a broken link the node is told %v", again.Follow)
	}
}

// Missed notices are spread over several sweeps, so that thousands of clients do not reload their state at once.
func TestMissedInTurns(t *testing.T) {
	h := newTestHub(t, nil).hub
	for id := range game.PlayerID(2*missedAtOnce + 1) {
		h.topics.missed[id+1] = true
	}
	for _, left := range []int{missedAtOnce + 1, 1, 0} {
		if h.tellMissed(); len(h.topics.missed) != left {
			t.Errorf("%d have not been told, want %d", len(h.topics.missed), left)
		}
	}
}

// countingNodes is a single fake node that checks the sequence numbers of the calls.
type countingNodes struct {
	mu          sync.Mutex
	last, wrong uint64
}

func (n *countingNodes) Homes() (func(game.PlayerID) string, []string, uint64) { return nil, nil, 0 }

func (n *countingNodes) Ask(_ string, req *linkpb.Request, _ func(*linkpb.Response, error)) error {
	m := new(linkpb.Follow)
	if err := proto.Unmarshal(req.Payload, m); err != nil {
		return err
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	if m.Number != n.last+1 {
		n.wrong++
	}
	n.last = m.Number
	return nil
}

// Calls must be sent in order although both Hub.sweep and Hub.hear make them, because a wrong sequence number resets the node's state.
func TestFollowsAreSentInOrder(t *testing.T) {
	nodes := new(countingNodes)
	hub := newTestHub(t, func(c *Config) { c.Nodes = nodes }).hub
	hub.topics.book.Homes(func(game.PlayerID) string { return "node-1" })
	var asking sync.WaitGroup
	for player := range game.PlayerID(4) {
		asking.Go(func() {
			for epoch := range uint64(3000) {
				hub.topics.mu.Lock()
				hub.topics.book.Set(player+1, epoch, linkpb.Doing_IDLE)
				hub.topics.mu.Unlock()
				hub.askNode("node-1")
			}
		})
	}
	asking.Wait()
	if nodes.wrong > 0 || nodes.last == 0 {
		t.Errorf("%d of %d calls came out of turn", nodes.wrong, nodes.last)
	}
}
