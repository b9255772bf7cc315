package dbmonitor

import (
	"slices"
	"strings"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
)

const (
	// steadyFor is how long a majority without a confirmed node must last before it overrules others, which stop in that time.
	steadyFor = 3 * time.Second
	// lagsFor is how long a beacon that is not current may stand still. It bridges one round, such as that of a failover.
	lagsFor = roundEvery * 3 / 2
)

// sighting is what this node's database has shown of a peer's beacon. The zero value has shown nothing.
type sighting struct {
	held int64     // its value in this database
	rose time.Time // when that was last current or had risen
	at   time.Time // when it was read
	seen bool      // the database gets the peer's writes
}

// next takes in a read. A database that lags still gets new values, however late; a copy gets none.
func (s sighting) next(sent *linkpb.Beacon, held int64, now time.Time) sighting {
	risen := !s.at.IsZero() && held > s.held
	if held >= sent.Value || risen {
		s.rose = now
	}
	s.held, s.at = held, now
	s.seen = held >= sent.First && now.Sub(s.rose) < lagsFor
	return s
}

// trust is what the polls have shown a node about its database.
type trust int

const (
	undecided trust = iota
	confirmed
	suspended
)

type vote struct {
	node  string
	trust trust
}

// side is a set of nodes.
type side []vote

func (s side) has(wanted trust) bool {
	return slices.ContainsFunc(s, func(v vote) bool { return v.trust == wanted })
}

func (s side) names() string {
	var names []string
	for _, v := range s {
		names = append(names, v.node)
	}
	slices.Sort(names)
	return strings.Join(names, ", ")
}

// poll is what the members have said about one beacon.
type poll struct {
	sent   *linkpb.Beacon
	doubts uint64 // Monitor.doubts when it began

	same   side // this node, and then those that share its database
	other  side // the nodes that do not
	lost   side // the nodes whose writes this node's database has lost
	silent int  // the members without a vote, apart from those whose release has none
	missed bool // this node's database lacks the last beacon of a silent member
}

// count takes in a reply. A node whose database is behind has no vote, so that even a majority on an outdated copy stops nobody else.
func (p *poll) count(node string, r *linkpb.BeaconReply, shares bool) {
	v := vote{node: node}
	switch {
	case r.Confirmed:
		v.trust = confirmed
	case r.Suspended:
		v.trust = suspended
	}
	switch {
	case r.Behind && shares:
		p.lost = append(p.lost, v)
	case r.Behind:
		p.silent++
	case shares:
		p.same = append(p.same, v)
	default:
		p.other = append(p.other, v)
	}
}

// wins reports whether this node's database is the cluster's, as far as the votes show.
func (p poll) wins() bool {
	if len(p.same) != len(p.other) {
		return len(p.same) > len(p.other)
	}
	return p.same.has(confirmed) && !p.other.has(confirmed)
}

// judge decides from polls how far the node trusts its database. It reads no clock. The zero value is undecided.
type judge struct {
	trust   trust
	winning time.Time // since when it has had a majority of the members in each poll; zero = it has none
}

func (j *judge) decide(p poll, now time.Time) {
	majority := p.wins() && len(p.same) > len(p.other)+p.silent
	switch {
	case !majority:
		j.winning = time.Time{}
	case j.winning.IsZero():
		j.winning = now
	}
	// A suspended node on this side has met others, which may only be silent now.
	doubted := len(p.other) > 0 || p.silent > 0 && p.same.has(suspended)
	proven := majority && (!doubted || now.Sub(j.winning) >= steadyFor)
	switch {
	case proven, p.wins() && p.same.has(confirmed):
		j.trust = confirmed
	case doubted:
		j.trust = suspended
	}
}
