package link

import (
	"cmp"
	"slices"
	"sync"
	"time"

	"teahouse/pkg/peer"
)

// Bounds of what is remembered of peers without a link.
const (
	forgetAfter = 10 * time.Minute // a lost gateway
	maxLost     = 256              // per role; beyond it the one that was heard last the longest ago is forgotten
)

// Contact is what a process knows of a peer, as its status page shows it.
type Contact struct {
	Name string `json:"name" metric:"label=peer"`
	Role string `json:"role" metric:"label=role"`
	// Linked says that calls can be sent now: to a node over this process's own link to it, from
	// a gateway over its link to here.
	Linked bool `json:"linked"`
	// SinceMS are the milliseconds since anything was received from the peer, over any link, pings
	// included; -1 = never. It may be too small by what Conn.Heard is late.
	SinceMS int64 `json:"since_contact_ms"`
}

// Contacts remembers when peers were last heard; Config.Contacts has them filled in. It is safe
// for concurrent use. The zero value is ready.
type Contacts struct {
	mu    sync.Mutex
	peers map[process]*contact
}

// process tells a gateway from a node with the same name.
type process struct{ role, name string }

// contact is guarded by Contacts.mu.
type contact struct {
	links []*Conn   // that stand
	heard time.Time // over links that have ended
}

// List describes the nodes that are named and the peers that are linked; of those that are not
// linked any more, the gateways that were heard in the last ten minutes. Nodes come first, in the
// order of their names.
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

// Another reports whether a process that runs on the given server, but is not the given one (peer.Peer.Run), was heard within
// the given time over a link that stands.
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

// last needs Contacts.mu.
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
	p.links = append(p.links, l)
}

func (c *Contacts) down(l *Conn) {
	c.mu.Lock()
	defer c.mu.Unlock()
	p := c.peers[process{l.peer.Role, l.peer.Name}]
	p.heard = p.last()
	p.links = slices.DeleteFunc(p.links, func(other *Conn) bool { return other == l })
	if len(p.links) == 0 {
		c.boundLocked(l.peer.Role)
	}
}

// boundLocked forgets whom nobody asks for any more; mu is held.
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
