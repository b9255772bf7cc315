package link

import (
	"fmt"
	"net"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
)

// meet makes a link between dialer and acceptor, over a pipe; closing stop keeps the dialer silent.
func meet(t *testing.T, dialer, acceptor Config, stop <-chan struct{}) (d, a *Conn) {
	t.Helper()
	dialer.DeadAfter, acceptor.DeadAfter = 0, 0 // the default
	one, two := net.Pipe()
	d, a = ends(dialer, acceptor, &stall{one, stop, make(chan struct{})}, two, Handler{}, Handler{})
	d.start()
	a.start()
	return d, a
}

// shows checks that got equals want, and that the time since each last contact is between less and most.
func shows(t *testing.T, when string, got []Contact, less, most time.Duration, want ...Contact) {
	t.Helper()
	for i := range got {
		if since := time.Duration(got[i].SinceMS) * time.Millisecond; since < less || since > most {
			t.Errorf("%s: %s was heard %v ago, want %v to %v", when, got[i].Name, since, less, most)
		}
		got[i].SinceMS = 0
	}
	if !slices.Equal(got, want) {
		t.Errorf("%s: %+v, want %+v", when, got, want)
	}
}

func TestContactsOfANode(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var contacts Contacts
		self, other := nodeConfig(), testConfig("node-2", peer.RoleNode)
		self.Contacts = &contacts
		shows(t, "before the first link", contacts.List([]string{"node-2"}), -time.Millisecond, -time.Millisecond, Contact{Name: "node-2", Role: peer.RoleNode})
		if list := contacts.List(nil); list == nil || len(list) != 0 {
			t.Errorf("of nobody: %#v, want an empty list", list)
		}

		// Two links between the nodes, one dialed by each.
		mute := make(chan struct{})
		theirs, accepted := meet(t, other, self, mute)
		time.Sleep(3 * time.Second)
		synctest.Wait() // the links' ticks fall on this very moment
		shows(t, "idle, one way", contacts.List([]string{"node-2"}), 0, 400*time.Millisecond, Contact{Name: "node-2", Role: peer.RoleNode})
		shows(t, "no member yet", contacts.List(nil), 0, 400*time.Millisecond, Contact{Name: "node-2", Role: peer.RoleNode})
		mine, answering := meet(t, self, other, nil)
		gateway := gatewayConfig()
		gateway.Level = 13
		gate, gateHere := meet(t, gateway, self, nil)
		time.Sleep(3 * time.Second)
		synctest.Wait()
		shows(t, "idle, both ways", contacts.List([]string{"node-2"}), 0, 400*time.Millisecond,
			Contact{Name: "node-2", Role: peer.RoleNode, Linked: true}, Contact{Name: "gateway-1", Role: peer.RoleGateway, Linked: true})

		if levels := contacts.GatewayLevels(); len(levels) != 1 || levels["gateway-1"] != 13 {
			t.Errorf("the gateways' levels are %v", levels)
		}

		// One link times out. The other keeps the contact time fresh.
		close(mute)
		<-accepted.Done()
		<-theirs.Done()
		synctest.Wait()
		shows(t, "one way silent", contacts.List([]string{"node-2"}), 0, 400*time.Millisecond,
			Contact{Name: "node-2", Role: peer.RoleNode, Linked: true}, Contact{Name: "gateway-1", Role: peer.RoleGateway, Linked: true})

		// The node and the gateway lose their links. Both stay listed, and the time since contact grows.
		mine.Close()
		gate.Close()
		<-mine.Done()
		<-gateHere.Done()
		time.Sleep(5 * time.Minute)
		shows(t, "lost", contacts.List([]string{"node-2"}), 5*time.Minute, 5*time.Minute+200*time.Millisecond,
			Contact{Name: "node-2", Role: peer.RoleNode}, Contact{Name: "gateway-1", Role: peer.RoleGateway})
		shows(t, "lost and no member", contacts.List(nil), 5*time.Minute, 5*time.Minute+200*time.Millisecond, Contact{Name: "gateway-1", Role: peer.RoleGateway})
		time.Sleep(5 * time.Minute)
		shows(t, "ten minutes later", contacts.List([]string{"node-2"}), 10*time.Minute, 10*time.Minute+200*time.Millisecond,
			Contact{Name: "node-2", Role: peer.RoleNode})
		<-answering.Done()
	})
}

// Heard follows the last data received. Neither a keep-alive check nor the closing of the link counts as contact.
func TestHeard(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, n := pipePair(t, plain, Handler{})
		time.Sleep(time.Second + 10*time.Millisecond)
		if err := g.SendPush(&linkpb.Push{}); err != nil {
			t.Fatal(err)
		}
		synctest.Wait()
		at := time.Now()
		g.Close()
		<-n.Done() // between two ticks
		if late := n.Heard().Sub(at); late != 0 {
			t.Errorf("the last word was noted %v after it", late)
		}
		time.Sleep(time.Hour)
		if since := time.Since(n.Heard()); since != time.Hour {
			t.Errorf("an hour later: %v", since)
		}
	})
	synctest.Test(t, func(t *testing.T) {
		stopped := make(chan struct{})
		g, n := pipePair(t, func(nc net.Conn) net.Conn { return &stall{nc, stopped, make(chan struct{})} }, Handler{})
		time.Sleep(time.Second + 10*time.Millisecond) // on a tick, the stall would race with its heartbeat
		close(stopped)
		at := time.Now()
		<-g.Done()
		if late := g.Heard().Sub(at); late < -50*time.Millisecond || late > 50*time.Millisecond || time.Since(at) < 200*time.Millisecond {
			t.Errorf("the link ended %v after the last word, which was noted %v after it", time.Since(at), late)
		}
		<-n.Done()
	})
}

// The latest contact on either of a peer's two links counts, whichever link closes last.
func TestNewestContactCounts(t *testing.T) {
	for _, staleLast := range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			var contacts Contacts
			stale := &Conn{peer: peer.Peer{Identity: peer.Identity{Name: "node-2", Role: peer.RoleNode}}, born: time.Now()}
			time.Sleep(time.Second)
			fresh := &Conn{peer: stale.peer, born: time.Now()}
			contacts.up(stale)
			contacts.up(fresh)
			first, last := stale, fresh
			if staleLast {
				first, last = fresh, stale
			}
			contacts.down(first)
			contacts.down(last)
			time.Sleep(time.Second)
			if list := contacts.List([]string{"node-2"}); list[0].SinceMS != 1000 {
				t.Errorf("stale last: %t: %+v", staleLast, list)
			}
		})
	}
}

// When peers keep connecting under new names, Contacts retains only a limited number of them, the most recent.
func TestContactsAreBounded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var contacts Contacts
		visit := func(name, role string) {
			l := &Conn{peer: peer.Peer{Identity: peer.Identity{Name: name, Role: role}}, born: time.Now()}
			contacts.up(l)
			contacts.down(l)
			time.Sleep(time.Second)
		}
		visit("node-2", peer.RoleNode)
		for i := range 2 * maxLost {
			visit(fmt.Sprintf("gateway-%d", i), peer.RoleGateway)
		}
		if n := len(contacts.peers); n > maxLost+1 {
			t.Errorf("%d are remembered", n)
		}
		list := contacts.List([]string{"node-2"})
		if list[0].Name != "node-2" || list[0].SinceMS < 0 || len(list) != maxLost+1 {
			t.Errorf("%d in the list, first %+v", len(list), list[0])
		}
		if !slices.ContainsFunc(list, func(c Contact) bool { return c.Name == fmt.Sprintf("gateway-%d", 2*maxLost-1) }) {
			t.Error("the newest is not among them")
		}
		time.Sleep(forgetAfter)
		visit("gateway-last", peer.RoleGateway)
		if n := len(contacts.peers); n != 2 {
			t.Errorf("%d are remembered when all but one gateway have been away for long", n)
		}
	})
}

func TestLinksBetweenNodesBecomeUnsteady(t *testing.T) {
	for name, c := range map[string]struct {
		restarts, want bool
	}{"breaks": {false, true}, "restarts": {true, false}} {
		synctest.Test(t, func(t *testing.T) {
			own := nodeConfig()
			own.Contacts = new(Contacts)
			for i := range uint64(3) {
				if own.Contacts.Unsteady("node-2") {
					t.Errorf("%s: unsteady after %d faults", name, i)
				}
				for range 2 { // one link in each direction
					one, two := net.Pipe()
					d, a := ends(testConfig("node-2", peer.RoleNode), own, one, two, Handler{}, Handler{})
					if c.restarts {
						a.peer.Run = i
					}
					d.start()
					a.start()
					d.Close()
					<-a.Done()
				}
				time.Sleep(sameFault)
			}
			if own.Contacts.Unsteady("node-2") != c.want {
				t.Errorf("%s: unsteady = %v", name, !c.want)
			}
		})
	}
}

// delayed holds each write back.
type delayed struct {
	net.Conn
	by time.Duration
}

func (d delayed) Write(p []byte) (int, error) {
	time.Sleep(d.by)
	return d.Conn.Write(p)
}

func TestLatePingsMakeALinkUnsteady(t *testing.T) {
	for by, want := range map[time.Duration]bool{450 * time.Millisecond: false, 850 * time.Millisecond: true} {
		synctest.Test(t, func(t *testing.T) {
			own, other := nodeConfig(), testConfig("node-2", peer.RoleNode)
			own.Contacts, own.DeadAfter, other.DeadAfter = new(Contacts), 0, 0
			one, two := net.Pipe()
			d, a := ends(other, own, delayed{one, by}, two, Handler{}, Handler{})
			d.start()
			a.start()
			time.Sleep(10 * time.Second)
			if own.Contacts.Unsteady("node-2") != want || a.Err() != nil {
				t.Errorf("pings %v apart: unsteady = %v, %v", by, !want, a.Err())
			}
			d.Close()
			<-d.Done()
			<-a.Done()
		})
	}
}

func TestDuplicateGateways(t *testing.T) {
	for runs, want := range map[string]int{"ababa": 1, "abcde": 0, "aaaaa": 0} {
		var contacts Contacts
		for _, run := range runs {
			contacts.up(&Conn{peer: peer.Peer{Identity: peer.Identity{Name: "gateway-1", Role: peer.RoleGateway}, Run: uint64(run)}})
		}
		if names := contacts.DuplicateGateways(); len(names) != want {
			t.Errorf("processes %s: %v", runs, names)
		}
	}
}
