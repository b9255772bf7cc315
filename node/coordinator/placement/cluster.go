package placement

import (
	"cmp"
	"encoding/binary"
	"slices"

	"github.com/cespare/xxhash/v2"
)

// Member is a node.
type Member struct {
	Name     string
	Zone     string // failure domain; "" = not known
	Weight   int    // share of replicas and leaderships; 0 = 1
	Draining bool   // must end up without replicas
	Fit      bool   // responsive and up to date, so it may get replicas and leaderships
	Starting bool   // not fit yet, but has just joined or is catching up
	Failed   bool   // unfit for longer than the grace period
	Halted   bool   // unfit because a replica has halted
	Stopping bool   // unfit because it is stopping, or has stopped gracefully
	Newcomer bool   // has joined recently, and has led no live table yet

	Probation Cause // why it is on probation; "" = it is not. Its replicas then move away, and it gets new ones only as a last resort
}

// Shard is a Raft group of tables, with the nodes that are assigned to host it.
type Shard struct {
	ID       uint32   // 1 and above
	Replicas []string // names of members; the first is the preferred leader
	Filling  []string // the members in Replicas that are not in the Raft group yet
	Moving   bool     // its group does not have exactly these replicas yet
	Retiring bool     // gets no new tables
	Ending   bool     // gets no new tables, permanently
	Tables   int      // including Matches
	Matches  int      // correspondence matches

	Leaderless bool     // has had no leader for longer than an election takes, so its members cannot change
	Broken     []string // replicas that have failed, although their nodes respond
	Barred     []string // nodes whose replica was Broken recently: they get this shard only as a last resort
	Problem    string   // why one of its replicas is not in sync; "" = all are

	Overloads []string // the members that its leadership would make too busy; evening out the counts does not give it to them
}

// Cluster is what the planner needs to know.
type Cluster struct {
	Members  []Member // the order does not matter
	Voters   []string // names of the members that vote in the coordinator's group
	Votes    int      // the wanted number of voters; if 0 or above the number of members, func Voters decides
	Electing bool     // the group does not have exactly these voters yet
	Shards   []Shard  // the order does not matter
	Last     uint32   // id of the newest shard, even if that is closed: ids are never reused
	Led      int      // wanted number of shards per member
	Replicas int      // replicas per shard; a smaller cluster has fewer

	Replacing string // member whose new disk is receiving its replicas; "" = none
}

// Replicas assigns a group to nodes.
type Replicas struct {
	Group uint32   // 0 = the coordinator, and Nodes are its voters; Cluster.Last+1 = a new shard
	Nodes []string // the first is the preferred leader
}

// Step is the planner's next action. Apart from Why, at most one field is set.
type Step struct {
	Replicas []Replicas
	Retire   uint32 // shard that gets no new tables from now on
	Restore  uint32 // retiring shard that gets tables again
	Close    uint32 // retiring shard without tables, to be closed
	Dismiss  string // draining member without replicas, to be removed
	Why      string // for the operator; in an empty step, what the planner waits for ("" = nothing)
}

// Empty reports whether there is nothing to do now.
func (s Step) Empty() bool {
	return len(s.Replicas) == 0 && s.Retire == 0 && s.Restore == 0 && s.Close == 0 && s.Dismiss == ""
}

// Voters returns how many of n nodes should vote in the coordinator's group. now is the current number of voters.
func Voters(n, now int) int {
	switch {
	case n >= 7, n == 6 && now >= 5: // hysteresis, so that one node joining and leaving changes nothing
		return 5
	default:
		return min(n, 3)
	}
}

// load is a member's number of replicas or leaderships, with its weight.
type load struct{ count, weight int }

// more compares two loads by how much one more unit would add to the weighted sum of squares.
func (l load) more(o load) int {
	return cmp.Compare((2*l.count+1)*o.weight, (2*o.count+1)*l.weight)
}

// relieves reports whether moving one unit from l to o lowers the weighted sum of squares.
func (l load) relieves(o load) bool {
	return (2*l.count-1)*o.weight > (2*o.count+1)*l.weight
}

// planner is the working state of one call of Next.
type planner struct {
	Cluster
	members map[string]Member
	stay    []string        // members that are not draining, by name
	active  []string        // the members in stay that are fit and not on probation
	reserve []string        // the members in stay that are fit, but on probation
	keeps   map[string]load // by member: its replicas
	leads   map[string]load // by member: its preferred leaderships
	filling map[string]bool // members that are receiving a replica
	moving  int             // number of shards that are moving
	copying int             // number of moving shards that are not stuck
	wanted  int             // the number of replicas that each shard should have
}

func newPlanner(c Cluster) *planner {
	p := &planner{
		Cluster: c, members: make(map[string]Member), keeps: make(map[string]load), leads: make(map[string]load),
		filling: make(map[string]bool),
	}
	for _, m := range c.Members {
		m.Weight = max(1, m.Weight)
		p.members[m.Name] = m
		p.keeps[m.Name], p.leads[m.Name] = load{weight: m.Weight}, load{weight: m.Weight}
		if !m.Draining {
			p.stay = append(p.stay, m.Name)
		}
	}
	slices.Sort(p.stay)
	p.active = slices.DeleteFunc(slices.Clone(p.stay), func(name string) bool { return !p.fit(name) })
	for _, name := range p.stay {
		if p.members[name].Fit && !p.fit(name) {
			p.reserve = append(p.reserve, name)
		}
	}
	p.Shards = slices.Clone(c.Shards)
	slices.SortFunc(p.Shards, func(a, b Shard) int { return cmp.Compare(a.ID, b.ID) })
	for _, s := range p.Shards {
		for i, name := range s.Replicas {
			p.add(p.keeps, name, 1)
			if i == 0 && !(s.Retiring && s.Matches > 0) { // a retiring shard with matches may linger for weeks without live tables, so it does not count
				p.add(p.leads, name, 1)
			}
		}
		if p.moving += truth(s.Moving); p.stuck(s) {
			continue
		}
		p.copying += truth(s.Moving)
		for _, name := range s.Filling {
			p.filling[name] = true
		}
	}
	p.wanted = min(c.Replicas, len(p.stay))
	return p
}

func (p *planner) add(to map[string]load, name string, n int) {
	l := to[name]
	l.count += n
	l.weight = max(1, l.weight)
	to[name] = l
}

// stays reports whether a node is a member that is not draining.
func (p *planner) stays(name string) bool {
	m, ok := p.members[name]
	return ok && !m.Draining
}

// fit reports whether a member may get replicas and leaderships.
func (p *planner) fit(name string) bool {
	return p.stays(name) && p.members[name].Fit && p.members[name].Probation == ""
}

// enough reports whether enough members are fit to host a shard, including those on probation.
func (p *planner) enough() bool { return len(p.active)+len(p.reserve) >= p.wanted }

// hosts reports whether any group has a replica assigned to a member.
func (p *planner) hosts(name string) bool {
	return p.keeps[name].count > 0 || slices.Contains(p.Voters, name)
}

// clashes counts the pairs of nodes that share a zone.
func (p *planner) clashes(nodes []string) (n int) {
	for i, a := range nodes {
		for _, b := range nodes[:i] {
			if zone := p.members[a].Zone; zone != "" && zone == p.members[b].Zone {
				n++
			}
		}
	}
	return n
}

// best returns the fit member that should host a shard beside others, or "".
func (p *planner) best(s Shard, others []string) string { return p.bestOf(p.active, s, others) }

// bestOrReserve is best, but returns a member on probation if there is no other.
func (p *planner) bestOrReserve(s Shard, others []string) string {
	return cmp.Or(p.best(s, others), p.bestOf(p.reserve, s, others))
}

// successor returns the member that should take over a node's replica, or "". It picks one on probation only if the node has failed.
func (p *planner) successor(s Shard, name string) string {
	if p.failed(name) {
		return p.bestOrReserve(s, without(s.Replicas, name))
	}
	return p.best(s, without(s.Replicas, name))
}

// bestOf prefers a candidate that is not barred, then a zone that none of the others is in, then the fewest replicas.
func (p *planner) bestOf(candidates []string, s Shard, others []string) string {
	var best string
	for _, name := range candidates {
		if slices.Contains(others, name) || slices.Contains(s.Broken, name) {
			continue
		}
		if best == "" || cmp.Or(
			truth(slices.Contains(s.Barred, name))-truth(slices.Contains(s.Barred, best)),
			p.clashes(append(slices.Clone(others), name))-p.clashes(append(slices.Clone(others), best)),
			p.keeps[name].more(p.keeps[best]),
			cmp.Compare(preference(s.ID, name), preference(s.ID, best)),
		) < 0 {
			best = name
		}
	}
	return best
}

// leader chooses a shard's preferred leader among nodes: a fit one if possible, then the one that leads the fewest; "" if nodes is empty.
func (p *planner) leader(nodes []string) string {
	var best string
	for _, name := range nodes {
		if best == "" || p.fit(name) && !p.fit(best) || p.fit(name) == p.fit(best) && p.leads[name].more(p.leads[best]) < 0 {
			best = name
		}
	}
	return best
}

// preference is a hash that breaks ties, so that consecutive shards get different nodes.
func preference(shard uint32, name string) uint64 {
	return xxhash.Sum64(append(binary.BigEndian.AppendUint32(nil, shard), name...))
}

// led returns nodes with name, which must be one of them, moved to the front as the preferred leader.
func led(nodes []string, name string) []string {
	out := []string{name}
	for _, n := range nodes {
		if n != name {
			out = append(out, n)
		}
	}
	return out
}

func without(nodes []string, name string) []string {
	return slices.DeleteFunc(slices.Clone(nodes), func(n string) bool { return n == name })
}
