package mesh

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/simnet"
	"teahouse/registry"
	"teahouse/registry/registrytest"
	"teahouse/registry/signed"
)

type cluster struct {
	*testing.T
	net *simnet.Net
	ids registrytest.Identities
}

// process is assembled as package connect does it.
type process struct {
	*signed.Registry
	mesh         *Registry
	transport    *peer.Transport
	creds        *peer.Credentials
	addr         string
	self         registry.Instance
	registration registry.Registration
	kill         func()

	mu    sync.Mutex
	lists map[string][]registry.Instance
}

func run(t *testing.T, test func(*cluster)) {
	synctest.Test(t, func(t *testing.T) { test(&cluster{T: t, net: simnet.New(1)}) })
}

func (c *cluster) must(err error) {
	c.Helper()
	if err != nil {
		c.Fatal(err)
	}
}

// start starts a node, or a gateway if the name begins with g.
func (c *cluster) start(name string, seeds ...string) *process {
	host := c.net.Start(name)
	p := &process{addr: host.Addr(7701), lists: make(map[string][]registry.Instance)}
	p.self = registry.Instance{ID: name, Name: name, Role: registry.RoleNode, LinkAddr: p.addr, Server: name + "-disk"}
	if name[0] == 'g' {
		p.self = registry.Instance{ID: name, Name: name, Role: registry.RoleGateway}
	}
	creds := c.ids.Of(c, peer.Identity{Cluster: "c", Role: p.self.Role, Name: name})
	p.creds = creds
	var err error
	p.transport, err = peer.New(peer.Config{Credentials: creds, Connect: host.Dial})
	c.must(err)
	p.mesh = New(Config{Transport: p.transport, Seeds: func(context.Context) []string { return seeds }, Known: func() map[string]string { return p.KnownNodes() }})
	p.Registry, err = signed.New(signed.Config{Registry: p.mesh, Credentials: creds})
	c.must(err)
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	p.kill = func() {
		host.Kill()
		cancel()
		p.Close()
		running.Wait()
	}
	c.Cleanup(p.kill)
	if p.self.Role == registry.RoleNode {
		ln, err := host.Listen(p.addr)
		c.must(err)
		port := p.transport.Port(ln)
		c.must(p.mesh.Serve(port))
		running.Go(func() { port.Run(ctx) })
	}
	for _, role := range []string{registry.RoleNode, registry.RoleGateway} {
		snapshots, err := p.Watch(ctx, role)
		c.must(err)
		running.Go(func() {
			for s := range snapshots {
				p.mu.Lock()
				p.lists[role] = s.Instances
				p.mu.Unlock()
			}
		})
	}
	p.registration, err = p.Register(ctx, p.self)
	c.must(err)
	return p
}

func (p *process) instances() []registry.Instance {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.Concat(p.lists[registry.RoleGateway], p.lists[registry.RoleNode])
}

// after checks what processes list after a time.
func (c *cluster) after(wait time.Duration, want string, processes ...*process) {
	c.Helper()
	time.Sleep(wait)
	for _, p := range processes {
		var names []string
		for _, i := range p.instances() {
			names = append(names, i.Name)
		}
		if got := strings.Join(names, " "); got != want {
			c.Errorf("%s lists %q, want %q", p.self.Name, got, want)
		}
	}
}

func TestOneAddressFindsAllAndMayGo(t *testing.T) {
	run(t, func(c *cluster) {
		n1 := c.start("n1")
		c.after(time.Millisecond, "n1", n1)
		n2, n3, g1 := c.start("n2", n1.addr), c.start("n3", n1.addr, "10.9.9.9:7701"), c.start("g1", n1.addr)
		c.after(100*time.Millisecond, "g1 n1 n2 n3", n1, n2, n3, g1)
		time.Sleep(2 * dialEvery)
		n1.kill()
		c.after(100*time.Millisecond, "g1 n2 n3", n2, n3, g1)
		n4 := c.start("n4", n1.addr, n3.addr)
		c.after(time.Hour, "g1 n2 n3 n4", n2, n3, n4, g1) // the entries have been signed again several times
		c.must(g1.registration.Close(c.Context()))
		c.after(time.Millisecond, "n2 n3 n4", n2, n3, n4, g1)
		for _, p := range []*process{n2, n3, n4, g1} {
			if stats := p.Stats(); stats != (signed.Stats{}) {
				c.Errorf("%s: %+v", p.self.Name, stats)
			}
			if n := p.mesh.count(func(s *source) bool { return s.peer.Name == "n3" && !s.accepted }); n != 1 && p != n3 {
				c.Errorf("%s has %d connections to n3", p.self.Name, n)
			}
		}
	})
}

func TestPartitionsHeal(t *testing.T) {
	run(t, func(c *cluster) {
		n1 := c.start("n1")
		n2, n3, g1 := c.start("n2", n1.addr), c.start("n3", n1.addr), c.start("g1", n1.addr)
		time.Sleep(2 * dialEvery)
		cut := simnet.Line{Break: simnet.Vanish}
		c.net.Between("n1", "n3", cut)
		c.after(time.Minute, "g1 n1 n2 n3", n1, n2, n3, g1)

		for _, other := range []string{"n2", "g1"} {
			c.net.Between(other, "n3", cut)
		}
		c.after(silenceLimit+time.Second, "g1 n1 n2", n1, n2, g1)
		c.after(time.Hour, "n3", n3)

		c.net.Between("g1", "n1", cut)
		c.net.Between("g1", "n2", cut)
		time.Sleep(time.Minute)
		if len(g1.instances()) == 0 || g1.Stats().Problem != "unreachable" || n3.Stats().Degraded {
			c.Errorf("a gateway that is cut off lists %v, with %+v", g1.instances(), g1.Stats())
		}
		c.net.Mend()
		c.after(5*time.Second, "g1 n1 n2 n3", n1, n2, n3, g1)
	})
}

func TestSeedsUniteStrangers(t *testing.T) {
	run(t, func(c *cluster) {
		later, own := c.net.Start("n2").Addr(7701), c.net.Start("n1").Addr(7701)
		n1, g1 := c.start("n1", own, later), c.start("g1", later)
		c.after(time.Minute, "n1", n1)
		c.after(0, "", g1)
		c.must(n1.registration.Close(c.Context()))
		if n1.Stats().Problem == "" {
			c.Error("a node that has neither registered nor met another takes the cluster for empty")
		}
		_, err := n1.Register(c.Context(), n1.self)
		c.must(err)
		n2 := c.start("n2")
		c.after(seedEvery+2*dialEvery, "g1 n1 n2", n1, n2, g1)
	})
}

func TestNewerEntryWinsOnEveryPath(t *testing.T) {
	run(t, func(c *cluster) {
		n1 := c.start("n1")
		n2, n3, g1 := c.start("n2", n1.addr), c.start("n3", n1.addr), c.start("g1", n1.addr)
		time.Sleep(2 * dialEvery)
		c.net.Set("n3", "n2", simnet.Line{Delay: time.Second})
		for i := range 5 {
			n3.self.Meta = map[string]string{"zone": fmt.Sprint(i)}
			replaced := n3.registration
			var err error
			n3.registration, err = n3.Register(c.Context(), n3.self)
			c.must(err)
			c.must(replaced.Close(c.Context()))
			time.Sleep(100 * time.Millisecond)
			for _, p := range []*process{n1, n2, g1} {
				if got := p.instances()[3]; !got.Equal(n3.self) || p.Stats().Outdated != 0 {
					c.Errorf("%s has %v, with %+v", p.self.Name, got, p.Stats())
				}
			}
		}
	})
}

func TestProcessRegistersOnlyItself(t *testing.T) {
	own := registry.Instance{ID: "g1", Name: "g1", Role: registry.RoleGateway}
	for name, c := range map[string]struct {
		sends []registry.Instance
		stays bool
	}{
		"itself":          {[]registry.Instance{own}, true},
		"another name":    {[]registry.Instance{{ID: "g2", Name: "g2", Role: registry.RoleGateway}}, false},
		"another id":      {[]registry.Instance{{ID: "g2", Name: "g1", Role: registry.RoleGateway}}, false},
		"another role":    {[]registry.Instance{{ID: "g1", Name: "g1", Role: registry.RoleNode}}, false},
		"a server":        {[]registry.Instance{{ID: "g1", Name: "g1", Role: registry.RoleGateway, Server: "x"}}, false},
		"an invalid form": {[]registry.Instance{{ID: "g1", Name: "g1", Role: registry.RoleGateway, LinkAddr: "x"}}, false},
	} {
		run(t, func(cl *cluster) {
			n1, g1 := cl.start("n1"), cl.start("g1")
			conn, err := g1.transport.Dial(cl.Context(), protocol, n1.addr, peer.Target{})
			cl.must(err)
			defer conn.Close()
			all := make(entries)
			for _, i := range c.sends {
				all[entry{Instance: i}.key()] = entry{Instance: i, Written: 1}
			}
			ctx, cancel := context.WithTimeout(cl.Context(), time.Minute)
			defer cancel()
			send(ctx, conn, func() (entries, <-chan struct{}) { return all, nil })
			s, _ := n1.mesh.snapshot(registry.RoleGateway)
			if stays := ctx.Err() != nil; stays != c.stays || (len(s.Instances) == 1) != c.stays {
				cl.Errorf("%s: the connection stays: %t, and the node lists %v", name, stays, s.Instances)
			}
		})
	}
}

func TestChangesAreThrottled(t *testing.T) {
	run(t, func(c *cluster) {
		n1 := c.start("n1")
		g1 := c.start("g1", n1.addr)
		for i := range 10 * changesAtOnce {
			time.Sleep(10 * time.Millisecond)
			g1.self.Meta = map[string]string{"n": fmt.Sprint(i)}
			_, err := g1.Register(c.Context(), g1.self)
			c.must(err)
		}
		if s, _ := n1.mesh.snapshot(registry.RoleGateway); s.Index > changesAtOnce+5 {
			c.Errorf("the node has taken %d changes", s.Index)
		}
		time.Sleep(4 * time.Minute)
		if got := n1.instances()[0]; !got.Equal(g1.self) {
			c.Errorf("in the end the node has %v", got)
		}
	})
}

func TestRevokedNodeIsDropped(t *testing.T) {
	run(t, func(c *cluster) {
		n1 := c.start("n1")
		n2, g1 := c.start("n2", n1.addr), c.start("g1", n1.addr)
		time.Sleep(2 * dialEvery)
		links, err := peer.New(peer.Config{Credentials: g1.creds}) // revocations reach only the transport of the links
		c.must(err)
		links.Revoke([]string{n2.creds.Serial()})
		time.Sleep(time.Minute)
		if n := g1.mesh.count(func(s *source) bool { return s.peer.Name == "n2" }); n != 0 {
			c.Errorf("%d connections to the revoked node", n)
		}
	})
}

func TestConnectionsOfOneNameAreLimited(t *testing.T) {
	run(t, func(c *cluster) {
		n1, g1 := c.start("n1"), c.start("g1")
		for range maxPerName + 5 {
			conn, err := g1.transport.Dial(c.Context(), protocol, n1.addr, peer.Target{})
			c.must(err)
			defer conn.Close()
			synctest.Wait()
		}
		if n := n1.mesh.count(func(*source) bool { return true }); n != maxPerName {
			c.Errorf("%d connections", n)
		}
		n1.mesh.change(func() {
			for range maxPerRole {
				n1.mesh.sources[&source{peer: peer.Identity{Role: peer.RoleGateway}, accepted: true}] = struct{}{}
			}
		})
		n2 := c.start("n2", n1.addr)
		c.start("g2", n1.addr)
		c.after(time.Second, "n1 n2", n1, n2) // gateways cannot crowd out a node
		n1.Close()
		if _, err := n1.mesh.Register(c.Context(), n1.self); err == nil {
			c.Error("a closed registry registers")
		}
	})
}

func TestPeerThatDoesNotReadIsDropped(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		own, other := net.Pipe()
		defer other.Close()
		began := time.Now()
		send(t.Context(), own, func() (entries, <-chan struct{}) { return nil, nil })
		if time.Since(began) != silenceLimit {
			t.Errorf("after %v", time.Since(began))
		}
	})
}

func TestNodesListIsChecked(t *testing.T) {
	node, valid := source{peer: peer.Identity{Role: peer.RoleNode, Name: "n"}}, entry{Instance: registry.Instance{ID: "g", Name: "g", Role: registry.RoleGateway}}
	if !node.mayReport(valid, maxListed-1) || node.mayReport(valid, maxListed) || node.mayReport(entry{}, 0) {
		t.Error("a node may list too much, too little, or an invalid entry")
	}
	own := entry{Instance: registry.Instance{ID: "n", Name: "n", Role: registry.RoleNode, Server: "n-disk"}}
	if node.accepted = true; !node.mayReport(own, 0) || node.mayReport(own, 1) {
		t.Error("a node may not register exactly one entry")
	}
	run(t, func(c *cluster) {
		if _, err := c.start("n1").mesh.Watch(c.Context(), "dealer"); err == nil {
			c.Error("an unknown role can be watched")
		}
	})
}

type recording struct {
	net.Conn
	io.Reader
}

func (r recording) Read(p []byte) (int, error)    { return r.Reader.Read(p) }
func (recording) SetReadDeadline(time.Time) error { return nil }

func FuzzReceive(f *testing.F) {
	f.Add([]byte(`{"Put":{"Instance":{"ID":"g","Name":"g","Role":"gateway"},"Written":1}}` + "\n\n" + `{"Remove":"gateway/g/"}` + "\n\n"))
	f.Fuzz(func(t *testing.T, input []byte) {
		from := source{peer: peer.Identity{Role: peer.RoleGateway, Name: "g"}, accepted: true}
		receive(recording{Reader: bytes.NewReader(input)}, from.mayReport, func(all entries) {
			for _, e := range all {
				if len(all) > 1 || e.Instance.Name != "g" || e.Instance.Role != peer.RoleGateway {
					t.Errorf("a gateway has registered %v", all)
				}
			}
		})
	})
}
