package link

import (
	"cmp"
	"slices"
	"sync"
	"time"

	"teahouse/pkg/base/retry"
	"teahouse/pkg/cluster/peer"
)

// Limits on remembering peers that have no link.
const (
	forgetAfter = 10 * time.Minute // how long a gateway without a link stays listed
	maxLost     = 256              // per role; beyond it the longest-silent peer is forgotten
)

// Contact describes a peer for the status endpoint.
type Contact struct {
	Name string `json:"name" metric:"label=peer"`
	Role string `json:"role" metric:"label=role"`
	// Linked reports whether calls can be sent now: to a node over a link that this process dialed, or from a gateway over
	// a link that the gateway dialed.
	Linked bool `json:"linked"`
	// SinceMS is the time in ms since anything was received from the peer on any link, including pings; -1 = never. It may be
	// too small by the delay of Conn.Heard.
	SinceMS int64 `json:"since_contact_ms"`
}

// Contacts records when each peer was last heard from. Links update it if it is set in Config.Contacts. It is safe for
// concurrent use. The zero value is ready.
type Contacts struct {
	mu    sync.Mutex
	peers map[process]*contact
}

// process identifies a peer. A gateway and a node may have the same name.
type process struct{ role, name string }

// contact holds one peer's open links and last contact. It is guarded by Contacts.mu.
type contact struct {
	links []*Conn   // open links
	heard time.Time // last contact on links that have ended

	run     uint64 // the peer's newest process; a restart is no fault of the link
	faults  retry.Damper
	faulted time.Time

	displaced uint64       // the process before run
	returns   retry.Damper // of displaced processes

	broken   bool      // a link of that process has ended, and no other has come up since
	relinked time.Time // when one last came up after that
}

// sameFault is the time within which the breaks and delays of a peer's links count as one fault.
const sameFault = time.Second

func (p *contact) fault() {
	if now := time.Now(); now.Sub(p.faulted) >= sameFault {
		p.faulted = now
		p.faults.Fault(now)
	}
}

// Unsteady reports whether the links between this node and another keep breaking, or keep delaying its pings.
func (c *Contacts) Unsteady(node string) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	p := c.peers[process{peer.RoleNode, node}]
	return p != nil && p.faults.Holds(time.Now())
}

// Relinked reports whether a link to a peer's current process has come back after a break within the given time.
func (c *Contacts) Relinked(role, name string, within time.Duration) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	p := c.peers[process{role, name}]
	return p != nil && time.Since(p.relinked) < within
}

// DuplicateGateways returns the names under which two gateway processes keep connecting in turn.
func (c *Contacts) DuplicateGateways() (names []string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for id, p := range c.peers {
		if id.role == peer.RoleGateway && p.returns.Holds(time.Now()) {
			names = append(names, id.name)
		}
	}
	return names
}

func (c *Contacts) late(l *Conn) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if p := c.peers[process{l.peer.Role, l.peer.Name}]; p != nil {
		p.fault()
	}
}

// List describes the named nodes, all linked peers, and the unlinked gateways that were heard from in the last ten minutes.
// Nodes come first, in the order of their names.
func (c *Contacts) List(nodes []string) []Contact {
	now := time.Now()
	c.mu.Lock()
	defer c.mu.Unlock()
	list := []Contact{}
	for _, name := range nodes {
		if c.peers[process{peer.RoleNode, name}] == nil {
			list = append(list, Contact{Name: name, Role: peer.RoleNode, SinceMS: -1})
		}
	}
	for who, p := range c.peers {
		since := now.Sub(p.last())
		wanted := len(p.links) > 0 || who.role == peer.RoleNode && slices.Contains(nodes, who.name) || who.role == peer.RoleGateway && since < forgetAfter
		if !wanted {
			continue
		}
		linked := slices.ContainsFunc(p.links, func(l *Conn) bool { return l.dialed == (who.role == peer.RoleNode) })
		list = append(list, Contact{Name: who.name, Role: who.role, Linked: linked, SinceMS: since.Milliseconds()})
	}
	slices.SortFunc(list, func(a, b Contact) int {
		return cmp.Or(cmp.Compare(b.Role, a.Role), cmp.Compare(a.Name, b.Name))
	})
	return list
}

// GatewayLevels returns the highest cluster level that each linked gateway supports; 0 = it has reported none. During a hot
// restart, the new process counts.
func (c *Contacts) GatewayLevels() map[string]uint32 {
	c.mu.Lock()
	defer c.mu.Unlock()
	levels := make(map[string]uint32)
	for who, p := range c.peers {
		if who.role == peer.RoleGateway && len(p.links) > 0 {
			levels[who.name] = p.links[len(p.links)-1].level.Load()
		}
	}
	return levels
}

// Another reports whether a process with this Raft server id, other than the one with this run (peer.Peer.Run), has an open
// link and was heard from within the given time.
func (c *Contacts) Another(server string, run uint64, within time.Duration) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, p := range c.peers {
		for _, l := range p.links {
			if l.peer.Server == server && l.peer.Run != run && time.Since(l.Heard()) < within && l.Err() == nil {
				return true
			}
		}
	}
	return false
}

// last returns the time of the latest contact. The caller holds Contacts.mu.
func (p *contact) last() time.Time {
	last := p.heard
	for _, l := range p.links {
		if heard := l.Heard(); heard.After(last) {
			last = heard
		}
	}
	return last
}

func (c *Contacts) up(l *Conn) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.peers == nil {
		c.peers = make(map[process]*contact)
	}
	who := process{l.peer.Role, l.peer.Name}
	p := c.peers[who]
	if p == nil {
		p = new(contact)
		c.peers[who] = p
	}
	if p.run != l.peer.Run {
		if p.displaced == l.peer.Run {
			p.returns.Fault(time.Now())
		}
		p.displaced = p.run
		p.run, p.faults = l.peer.Run, retry.Damper{}
		p.broken, p.relinked = false, time.Time{}
	}
	if p.broken {
		p.broken, p.relinked = false, time.Now()
	}
	p.links = append(p.links, l)
}

func (c *Contacts) down(l *Conn) {
	c.mu.Lock()
	defer c.mu.Unlock()
	p := c.peers[process{l.peer.Role, l.peer.Name}]
	p.heard = p.last()
	p.fault()
	p.broken = p.broken || l.peer.Run == p.run
	p.links = slices.DeleteFunc(p.links, func(other *Conn) bool { return other == l })
	if len(p.links) == 0 {
		c.boundLocked(l.peer.Role)
	}
}

// boundLocked applies forgetAfter and maxLost to the unlinked peers of a role. The caller holds mu.
func (c *Contacts) boundLocked(role string) {
	lost, oldest := 0, process{}
	for who, p := range c.peers {
		if len(p.links) > 0 || who.role != role {
			continue
		}
		if role == peer.RoleGateway && time.Since(p.heard) >= forgetAfter {
			delete(c.peers, who)
			continue
		}
		lost++
		if lost == 1 || p.heard.Before(c.peers[oldest].heard) {
			oldest = who
		}
	}
	if lost > maxLost {
		delete(c.peers, oldest)
	}
}
