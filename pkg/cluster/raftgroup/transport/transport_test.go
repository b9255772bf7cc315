package transport

import (
	"context"
	"encoding/binary"
	"errors"
	"io"
	"log/slog"
	"net"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"

	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/simnet"
	"teahouse/pkg/cluster/versions"
)

const (
	timeout = 500 * time.Millisecond
	port    = 7000
)

// server is a Transport on a simulated host, which answers every request with success unless it refuses appends.
type server struct {
	*Transport
	process *simnet.Process
	stuck   atomic.Bool // drops the data on the first connection that this server dialed
	refuses atomic.Bool
	asked   atomic.Pointer[Request] // the latest request

	claims   atomic.Pointer[[]Claim] // what the server's beats claim
	answered sync.Map                // the latest Progress for each Claim
}

func serve(t *testing.T, n *simnet.Net, name string, speaks versions.Range) *server {
	s := &server{process: n.Start(name)}
	s.claims.Store(new([]Claim))
	var dialled atomic.Int32
	proven := claim(t, peer.RoleNode, strings.TrimSuffix(name, "-0f"), name, s.process, func(c net.Conn) net.Conn {
		if dialled.Add(1) == 1 {
			return stuck{c, &s.stuck}
		}
		return c
	})
	l, err := s.process.Listen(s.process.Addr(port))
	if err != nil {
		t.Fatal(err)
	}
	peers := Addressed{proven, proven.Port(l), func(id ServerID) (string, bool) { return n.Start(string(id)).Addr(port), true }}
	s.Transport = New(Config{Peers: peers, Versions: speaks, Timeout: timeout, Logger: slog.New(slog.DiscardHandler), Handler: Handler{
		Broken:   func(ServerID) {},
		Claims:   func(ServerID) []Claim { return *s.claims.Load() },
		Claimed:  func(c Claim) Progress { return Progress{Follows: true, LastIndex: uint64(c.Group), Commit: c.Term} },
		Answered: func(_ ServerID, c Claim, p Progress) { s.answered.Store(c, p) },
		Request: func(r Request) {
			s.asked.Store(&r)
			if _, is := r.Command.(*raft.AppendEntriesRequest); is {
				r.Answer(&raft.AppendEntriesResponse{Success: !s.refuses.Load()}, nil)
				return
			}
			r.Answer(nil, nil)
		},
	}})
	s.Start()
	var running sync.WaitGroup
	running.Go(func() { peers.Port.Run(t.Context()) })
	t.Cleanup(func() { s.Close(); running.Wait() })
	return s
}

func claim(t *testing.T, role, name, id string, p *simnet.Process, wrap func(net.Conn) net.Conn) *peer.Transport {
	proven, err := peer.New(peer.Config{
		Claim: peer.Identity{Cluster: "test", Role: role, Name: name}, Server: id,
		Connect: func(ctx context.Context, addr string) (net.Conn, error) {
			c, err := p.Dial(ctx, addr)
			if err == nil && wrap != nil {
				c = wrap(c)
			}
			return c, err
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	return proven
}

// stuck is a connection whose bytes get lost while a switch is on.
type stuck struct {
	net.Conn
	on *atomic.Bool
}

func (c stuck) Write(b []byte) (int, error) {
	if c.on.Load() {
		return len(b), nil
	}
	return c.Conn.Write(b)
}

// runs lets time pass, also on the server's clock.
func (s *server) runs(d time.Duration) {
	for ; d > 0; d -= timeout / 10 {
		time.Sleep(timeout / 10)
		s.Tick(timeout/10, timeout/10)
	}
}

func hungUp(c net.Conn) bool {
	defer c.Close()
	c.SetReadDeadline(time.Now().Add(time.Minute))
	_, err := c.Read(make([]byte, 1))
	return errors.Is(err, io.EOF)
}

// A call fails if a different server answers at the address, and a peer without a server id is refused.
func TestServersHaveIDs(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := simnet.New(1)
		s, other := serve(t, n, "a-0f", versions.Raft()), n.Start("other")
		_, err := claim(t, peer.RoleNode, "b", "b-0f", other, nil).Dial(t.Context(), s.protocol, s.process.Addr(port), peer.Target{Server: "somebody-else"})
		if !errors.Is(err, peer.ErrRefused) {
			t.Errorf("another server answered: %v", err)
		}
		c, err := claim(t, peer.RoleGateway, "gateway-1", "", other, nil).Dial(t.Context(), s.protocol, s.process.Addr(port), peer.Target{})
		if err != nil || !hungUp(c) {
			t.Errorf("a gateway is heard: %v", err)
		}
	})
}

// A peer that violates the protocol loses its connection, and nothing else happens.
func TestGarbage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := simnet.New(1)
		a, b := serve(t, n, "a-0f", versions.Raft()), serve(t, n, "b-0f", versions.Raft())
		mallory := claim(t, peer.RoleNode, "mallory", "mallory-0f", n.Start("mallory"), nil)
		head := func(n uint32, kind byte) []byte {
			b := append(binary.BigEndian.AppendUint32(nil, n), kind)
			return append(b, make([]byte, headLen-1)...)
		}
		for name, frame := range map[string][]byte{
			"oversize": head(maxFrame+1, kindAppend), "undersize": head(headLen-1, kindAppend),
			"kind": head(headLen, 99), "body": head(headLen, kindAppend),
		} {
			c, err := mallory.Dial(t.Context(), a.protocol, a.process.Addr(port), peer.Target{Server: "a-0f"})
			if err != nil {
				t.Fatal(err)
			}
			if c.Write(frame); !hungUp(c) {
				t.Errorf("%s: the connection goes on", name)
			}
			if err := b.Peer("a-0f").TimeoutNow(1, timeout, nil); err != nil {
				t.Errorf("after %s: %v", name, err)
			}
		}
	})
}

// Small requests bypass a stuck bulk link over the control link, but only for a while. The stuck link is then closed and redialed.
func TestControlLink(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := simnet.New(1)
		a, _ := serve(t, n, "a-0f", versions.Raft()), serve(t, n, "b-0f", versions.Raft())
		p := a.Peer("b-0f")
		p.Kick()
		a.runs(timeout)
		a.stuck.Store(true)
		appended := make(chan error, 1)
		go func() {
			appended <- p.Append(1, &raft.AppendEntriesRequest{Term: 1, PrevLogEntry: 1}, new(raft.AppendEntriesResponse), nil)
		}()
		synctest.Wait()
		beat := func() error { return p.Heartbeat(1, 1, new(raft.AppendEntriesResponse), timeout/10, nil) }
		if err := beat(); err != nil {
			t.Errorf("behind an entry: %v", err)
		}
		if a.runs(timeout); beat() == nil {
			t.Error("heartbeats keep a leader in place whose entries do not arrive")
		}
		a.runs(4 * timeout)
		closed := len(appended) == 1 && a.Counters().SilentLinks == 1 && beat() == nil
		if !closed {
			t.Error("a dead link stays")
		}
	})
}

// One beat carries the claims of all groups, and each gets its own answer. A peer without beats is only pinged.
func TestBeat(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := simnet.New(1)
		a, _ := serve(t, n, "a-0f", versions.Raft()), serve(t, n, "b-0f", versions.Raft())
		p := a.Peer("b-0f")
		p.Kick()
		a.runs(timeout + timeout/10)
		claims := []Claim{{0, 7}, {3, 8}, {4, 7}}
		a.claims.Store(&claims)
		a.runs(timeout / 5)
		for _, c := range claims {
			if got, _ := a.answered.Load(c); got != (Progress{Follows: true, LastIndex: uint64(c.Group), Commit: c.Term}) {
				t.Errorf("%+v: %+v", c, got)
			}
		}
		if sent := a.Counters().Heartbeats; sent != 1 || p.RoundTrip() == 0 {
			t.Errorf("%d beats, a round trip of %v", sent, p.RoundTrip())
		}
	})
}

// Beats alone find a stuck bulk link, and their claims count as unanswered when it closes.
func TestBeatsTestTheBulkLink(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := simnet.New(1)
		a, _ := serve(t, n, "a-0f", versions.Raft()), serve(t, n, "b-0f", versions.Raft())
		a.claims.Store(&[]Claim{{1, 1}})
		a.Peer("b-0f").Kick()
		a.runs(timeout)
		a.stuck.Store(true)
		a.runs(5 * timeout)
		if got, _ := a.answered.Load(Claim{1, 1}); a.Counters().SilentLinks != 1 || got != (Progress{}) {
			t.Errorf("%d links closed, and the last answer is %+v", a.Counters().SilentLinks, got)
		}
	})
}

// Gone is true only if the link has broken and the peer's address refuses connections.
func TestGone(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := simnet.New(1)
		a, b := serve(t, n, "a-0f", versions.Raft()), serve(t, n, "b-0f", versions.Raft())
		p := a.Peer("b-0f")
		p.Kick()
		if a.runs(timeout); p.Gone() {
			t.Error("who is connected is gone")
		}
		if b.Cut("a-0f"); p.Gone() {
			t.Error("who listens is gone")
		}
		p.Kick()
		a.runs(timeout)
		b.process.Kill()
		if began := time.Now(); !p.Gone() || time.Since(began) > time.Millisecond {
			t.Errorf("the dead are not gone after %v", time.Since(began))
		}
	})
}

// Calls must fail once Close has begun. Close waits for the calling goroutines, and would otherwise deadlock.
func TestCallsEndWithTheTransport(t *testing.T) {
	for _, connected := range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			n := simnet.New(1)
			a, _ := serve(t, n, "a-0f", versions.Raft()), serve(t, n, "b-0f", versions.Raft())
			p := a.Peer("b-0f")
			if connected {
				p.Kick()
				a.runs(timeout)
			}
			a.Go(func() {
				<-a.Done()
				for range 3 { // before the link is gone, and after
					p.Append(1, new(raft.AppendEntriesRequest), new(raft.AppendEntriesResponse), nil)
					time.Sleep(timeout)
				}
				if p.Append(1, new(raft.AppendEntriesRequest), new(raft.AppendEntriesResponse), nil) == nil {
					t.Error("a closed transport has sent")
				}
			})
			a.Close()
		})
	}
}

// Each entry here exceeds a new peer's send window, and so is a part of its own.
func TestAppendInParts(t *testing.T) {
	for refuses, parts := range map[bool]uint64{false: 2, true: 1} {
		synctest.Test(t, func(t *testing.T) {
			n := simnet.New(1)
			a, b := serve(t, n, "a-0f", versions.Raft()), serve(t, n, "b-0f", versions.Raft())
			b.refuses.Store(refuses)
			p, data := a.Peer("b-0f"), make([]byte, 2*minShare)
			req := &raft.AppendEntriesRequest{Term: 3, PrevLogEntry: 4, PrevLogTerm: 1, Entries: []*raft.Log{{Index: 5, Term: 2, Data: data}, {Index: 6, Term: 3, Data: data}}}
			var resp raft.AppendEntriesResponse
			if _, _, err := p.QueueAppend(1, req, &resp); !errors.Is(err, errConnClosed) {
				t.Errorf("queued without a connection: %v", err)
			}
			if err := p.Append(1, req, &resp, nil); err != nil || resp.Success == refuses || a.Counters().Appends != parts {
				t.Fatalf("%d parts, want %d: %+v, %v", a.Counters().Appends, parts, resp, err)
			}
			if last := b.asked.Load().Command.(*raft.AppendEntriesRequest); last.PrevLogEntry != 3+parts || last.PrevLogTerm != parts || len(last.Entries) != 1 {
				t.Errorf("the last part is %+v", last)
			}
			req.PrevLogEntry--
			if err := p.Append(1, req, &resp, nil); err == nil {
				t.Error("entries are sent that do not follow the previous one")
			}
		})
	}
}

// A voter of release 0.10.0 refuses a survey only if its leader's term is later. Any leader must count if the sender knows none.
func TestSurveyWithoutALeaderHasNoTerm(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := simnet.New(1)
		a, b := serve(t, n, "a-0f", versions.Raft()), serve(t, n, "b-0f", versions.Raft())
		for lost, term := range map[ServerID]uint64{"": 0, "c-0f": 7} {
			_, _ = a.Peer("b-0f").Survey(1, Survey{Lost: lost, Term: 7}, timeout, nil) // this server answers with no position
			if got := b.asked.Load().Command.(*Survey); *got != (Survey{lost, term}) {
				t.Errorf("%+v, want the term %d", got, term)
			}
		}
	})
}

// Only the servers that are connected, looked up or dialed keep their clients.
func TestDepartedServersAreForgotten(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := simnet.New(1)
		a := serve(t, n, "a-0f", versions.Raft())
		serve(t, n, "linked-0f", versions.Raft())
		for _, id := range []ServerID{"left-1", "left-2", "linked-0f"} {
			a.Peer(id).Kick()
		}
		time.Sleep(2 * dialTimeout)
		linked, asked, awaited := a.Peer("linked-0f"), a.Peer("asked"), a.Peer("awaited")
		for range 4 {
			a.Peer("asked")
			awaited.Kick()
			a.swept -= forgetEvery // as if that time had passed
			a.runs(2 * dialTimeout)
		}
		if len(a.peers) != 3 || a.peers["linked-0f"] != linked || a.peers["asked"] != asked || a.peers["awaited"] != awaited {
			t.Errorf("the clients are %v", a.peers)
		}
	})
}
