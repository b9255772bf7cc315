package cluster

import (
	"context"
	"encoding/json"
	"errors"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/wire/wirepb"
)

// leader is a fake coordinator leader that applies each membership change immediately.
type leader struct {
	mu     sync.Mutex
	reply  *linkpb.NodesReply
	asked  []*linkpb.Nodes // the changes requested so far
	refuse string          // a change is refused with this detail
	quick  bool            // a drain removes the node immediately
}

func (l *leader) do(f func(*leader)) {
	l.mu.Lock()
	defer l.mu.Unlock()
	f(l)
}

func (l *leader) answer(req *linkpb.Request) *linkpb.Response {
	l.mu.Lock()
	defer l.mu.Unlock()
	change := new(linkpb.Nodes)
	if err := proto.Unmarshal(req.Payload, change); err != nil || req.Method != link.MethodNodes {
		return &linkpb.Response{Id: req.Id, Code: wirepb.Code_BAD_REQUEST}
	}
	if !proto.Equal(change, new(linkpb.Nodes)) {
		l.asked = append(l.asked, change)
		if l.refuse != "" {
			return &linkpb.Response{Id: req.Id, Code: wirepb.Code_UNAVAILABLE, Detail: l.refuse}
		}
	}
	l.reply.Members.Members = slices.DeleteFunc(l.reply.Members.Members, func(m *linkpb.Member) bool {
		m.Draining = m.Draining || m.Name == change.Drain
		return m.Draining && l.quick
	})
	payload, err := proto.Marshal(l.reply)
	if err != nil {
		panic(err)
	}
	return &linkpb.Response{Id: req.Id, Payload: payload}
}

func members(names ...string) *linkpb.NodesReply {
	r := &linkpb.NodesReply{Members: new(linkpb.Members)}
	for _, name := range names {
		r.Members.Members = append(r.Members.Members, &linkpb.Member{Name: name, Weight: 1})
	}
	return r
}

// led returns a fake cluster in which every node's link address points to one fake leader.
func led(t *testing.T) (fake, *Client, *leader) {
	f := newFake(t, Config{Respawn: true})
	creds, err := peer.Load(Keys(f.data).Certs("node-1"), nil)
	if err != nil {
		t.Fatal(err)
	}
	transport, err := peer.New(peer.Config{Credentials: creds})
	if err != nil {
		t.Fatal(err)
	}
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(f.data, "leader"), []byte(ln.Addr().String()), 0o600); err != nil {
		t.Fatal(err)
	}
	port := transport.Port(ln)
	l := &leader{reply: members("node-1", "node-2", "node-3")}
	ctx, cancel := context.WithCancel(context.Background())
	var serving sync.WaitGroup
	t.Cleanup(serving.Wait)
	t.Cleanup(cancel)
	serving.Go(func() { port.Run(ctx) })
	serving.Go(func() {
		link.Serve(ctx, port, link.Config{Transport: transport}, link.Handler{
			Request: func(c *link.Conn, req *linkpb.Request) { c.Respond(req.Id, l.answer(req)) },
		})
	})
	go f.control.serve()
	f.startAll()
	c, err := Open(f.cfg.State)
	if err != nil {
		t.Fatal(err)
	}
	return f, c, l
}

// TestAdd: new nodes run like the others, come back when they die, and have names that were never used.
func TestAdd(t *testing.T) {
	t.Parallel()
	f, c, l := led(t)
	l.do(func(l *leader) { l.reply = members("node-1", "node-2", "node-3", "node-4", "node-5", "node-6") })
	names, err := c.Add(t.Context(), 2, "b")
	if err != nil || !slices.Equal(names, []string{"node-4", "node-5"}) {
		t.Fatalf("%v, %v", names, err)
	}
	for _, name := range names {
		if p := f.process(name); !p.Runs() || p.Role != roleNode {
			t.Errorf("%+v", p)
		}
	}
	f.mu.Lock()
	old, _ := f.findLocked("node-1")
	added, _ := f.findLocked("node-5")
	same := added.spec
	f.mu.Unlock()
	if same.Expect != 0 || same.Zone != "b" {
		t.Errorf("it is started with %+v", same)
	}
	same.Name, same.Expect, same.Zone, same.Log.File = old.spec.Name, old.spec.Expect, old.spec.Zone, old.spec.Log.File
	if a, b := asJSON(t, same), asJSON(t, old.spec); a != b {
		t.Errorf("a new node is started with %s, an old one with %s", a, b)
	}
	pid := f.process("node-4").PID
	if err := syscall.Kill(pid, syscall.SIGKILL); err != nil {
		t.Fatal(err)
	}
	f.until("node-4", func(c *child) bool { return c.condition() == serving && c.pid() != pid })

	refused := func(name string, taken *linkpb.NodesReply) {
		t.Helper()
		l.do(func(l *leader) { l.reply = taken })
		if err := os.WriteFile(filepath.Join(f.data, name+".refuse"), nil, 0o600); err != nil {
			t.Fatal(err)
		}
		if _, err := c.Add(t.Context(), 1, ""); err == nil || !strings.Contains(err.Error(), "told to refuse") {
			t.Errorf("%s refuses: %v", name, err)
		}
	}
	refused("node-6", members("node-1"))
	if p := f.process("node-6"); p.Name != "" {
		t.Errorf("it is still there: %+v", p)
	}
	refused("node-7", members("node-1", "node-7"))
	if p := f.process("node-7"); p.Name == "" {
		t.Error("the cluster has taken node-7, which nobody can start any more")
	}
	if _, err := c.Add(t.Context(), MaxNodes, ""); err == nil {
		t.Error("there is no bound")
	}
	l.do(func(l *leader) { l.reply = members("node-8") })
	if names, err := c.Add(t.Context(), 1, ""); err != nil || names[0] != "node-8" {
		t.Errorf("the next one is %v, %v", names, err)
	}
}

// TestDrainedNodeEnds: a node that has left the cluster does not count as down, and its data is deleted.
func TestDrainedNodeEnds(t *testing.T) {
	t.Parallel()
	f, c, l := led(t)
	if err := f.Kill("node-2", syscall.SIGKILL); err != nil {
		t.Fatal(err)
	}
	leave := f.pipe("node-2.leave")
	f.startAll()
	if _, err := c.Drain(t.Context(), &linkpb.Nodes{Drain: "node-2"}); err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	gone := make(chan error, 1)
	go func() { gone <- c.AwaitGone(ctx, "node-2", nil) }()
	l.do(func(l *leader) { l.reply = members("node-1", "node-3") })
	leave()
	if err := <-gone; err != nil {
		t.Fatal(err)
	}
	f.forgotten("node-2")
	if err := c.Start(t.Context(), "node-2"); err == nil {
		t.Error("it is started again")
	}
	f.startAll() // must not report the drained node as missing
}

// TestDeadNodeIsReleased: the supervisor removes a dead node from its process list only once the node is no longer a member.
func TestDeadNodeIsReleased(t *testing.T) {
	t.Parallel()
	f, c, l := led(t)
	for _, name := range []string{"node-2", "node-3"} {
		if err := f.Kill(name, syscall.SIGKILL); err != nil {
			t.Fatal(err)
		}
		f.is(name, down)
		if _, err := c.Drain(t.Context(), &linkpb.Nodes{Drain: name, Dead: true, Shrink: true}); err != nil {
			t.Fatal(err)
		}
	}
	l.do(func(l *leader) { l.reply = members("node-1", "node-3") })
	if err := c.AwaitGone(t.Context(), "node-2", nil); err != nil {
		t.Fatal(err)
	}
	f.forgotten("node-2")
	f.until("node-3", func(c *child) bool { return !c.releasing })
	if err := c.AwaitGone(t.Context(), "node-3", nil); err == nil || !strings.Contains(err.Error(), "stays") {
		t.Errorf("it was to stay: %v", err)
	}
	if err := c.Start(t.Context(), "node-3"); err != nil {
		t.Error(err)
	}
}

// TestRefusedDrain: the coordinator's error message reaches the caller, and nothing changes.
func TestRefusedDrain(t *testing.T) {
	t.Parallel()
	f, c, l := led(t)
	l.do(func(l *leader) { l.refuse = "two nodes cannot keep three replicas" })
	if _, err := c.Drain(t.Context(), &linkpb.Nodes{Drain: "node-2"}); err == nil || !strings.Contains(err.Error(), "two nodes cannot keep three replicas") {
		t.Errorf("%v", err)
	}
	f.until("node-2", func(c *child) bool { return !c.releasing })
	f.is("node-2", serving)
}

// The operator client keeps a known certificate revocation when a later reply has no member list.
func TestRevokedStaysRevoked(t *testing.T) {
	t.Parallel()
	f, c, l := led(t)
	thief, err := peer.Load(Keys(f.data).Certs("node-2"), nil)
	if err != nil {
		t.Fatal(err)
	}
	signature, err := thief.Sign("test", nil)
	if err != nil {
		t.Fatal(err)
	}
	own, err := peer.Load(Keys(f.data).Certs(operatorName), nil)
	if err != nil {
		t.Fatal(err)
	}
	state, err := c.State(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	links, err := state.Operator()
	if err != nil {
		t.Fatal(err)
	}
	if links.Transport, err = peer.New(peer.Config{Credentials: own}); err != nil {
		t.Fatal(err)
	}
	if _, err := own.Check("test", nil, signature); err != nil {
		t.Fatalf("before it is revoked: %v", err)
	}
	l.do(func(l *leader) {
		l.reply.Members.Revoked, l.refuse = []*linkpb.Certificate{{Serial: thief.Serial()}}, "no"
	})
	ended, end := context.WithCancel(t.Context())
	end()
	for _, q := range []struct {
		after  string
		ctx    context.Context
		change *linkpb.Nodes
		fails  bool
	}{
		{"the list", t.Context(), nil, false},
		{"a refusal", t.Context(), &linkpb.Nodes{Drain: "node-3"}, true},
		{"no answer", ended, nil, true},
	} {
		if _, err := links.Nodes(q.ctx, q.change); (err != nil) != q.fails {
			t.Fatalf("%s: %v", q.after, err)
		}
		if _, err := own.Check("test", nil, signature); !errors.Is(err, peer.ErrStranger) {
			t.Errorf("after %s: %v", q.after, err)
		}
	}
}

// TestScale: the newest nodes are drained first, one at a time. Shards lose replicas only if too few nodes remain.
func TestScale(t *testing.T) {
	t.Parallel()
	f, c, l := led(t)
	l.do(func(l *leader) { l.reply, l.quick = members("node-1", "node-2", "node-3", "node-4"), true })
	if _, err := c.Add(t.Context(), 1, ""); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"node-2", "node-3", "node-4"} { // these fake nodes would not exit when drained
		if err := f.Kill(name, syscall.SIGKILL); err != nil {
			t.Fatal(err)
		}
	}
	if came, left, err := c.Scale(t.Context(), 4, "", nil); err != nil || len(came)+len(left) != 0 {
		t.Errorf("nothing was to be done: %v, %v, %v", came, left, err)
	}
	if _, left, err := c.Scale(t.Context(), 1, "", nil); err != nil || !slices.Equal(left, []string{"node-4", "node-3", "node-2"}) {
		t.Errorf("%v, %v", left, err)
	}
	want := []*linkpb.Nodes{{Drain: "node-4"}, {Drain: "node-3", Shrink: true}, {Drain: "node-2", Shrink: true}}
	l.do(func(l *leader) {
		if !slices.EqualFunc(l.asked, want, func(a, b *linkpb.Nodes) bool { return proto.Equal(a, b) }) {
			t.Errorf("the cluster was asked for %v", l.asked)
		}
	})
	for _, name := range []string{"node-4", "node-3"} {
		f.forgotten(name)
	}
	for _, n := range []int{0, MaxNodes + 1} {
		if _, _, err := c.Scale(t.Context(), n, "", nil); err == nil {
			t.Errorf("%d nodes are no error", n)
		}
	}
}

func (f fake) forgotten(name string) {
	f.Helper()
	if p := f.process(name); p.Name != "" {
		f.Errorf("it is on the list: %+v", p)
	}
	for _, folder := range []string{filepath.Join(f.data, name), Keys(f.data).Certs(name)} {
		if _, err := os.Stat(folder); !os.IsNotExist(err) {
			f.Errorf("%s is still there: %v", folder, err)
		}
	}
	kept, err := readRoster(f.data, 0)
	if err != nil || slices.ContainsFunc(kept.Nodes, func(n rosterNode) bool { return n.name() == name }) {
		f.Errorf("the next start has %+v, %v", kept, err)
	}
}

func asJSON(t *testing.T, v any) string {
	t.Helper()
	text, err := json.Marshal(v)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}
