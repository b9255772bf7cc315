package samedb

import (
	"slices"
	"time"
)

// steadyFor is how long a majority without a confirmed node must last before it overrules others. In that time the others suspend
// their databases, and each node finds out whether its own is behind.
const steadyFor = 3 * time.Second

// standing is what a node has concluded about its database.
type standing int

const (
	undecided standing = iota
	confirmed
	suspended
)

// vote describes a node that can use its database.
type vote struct {
	node     string
	standing standing
	behind   bool // the database has lost writes of that node
}

// side is a set of nodes.
type side []vote

func (s side) has(wanted standing) bool {
	return slices.ContainsFunc(s, func(v vote) bool { return v.standing == wanted })
}

func (s side) behind() bool { return slices.ContainsFunc(s, func(v vote) bool { return v.behind }) }

func (s side) names() (names []string) {
	for _, v := range s {
		names = append(names, v.node)
	}
	slices.Sort(names)
	return names
}

// poll is the result of one round.
type poll struct {
	same   side // this node, and then those that share its database
	other  side // the nodes that do not
	silent int  // the members that have not voted, apart from those whose release cannot
}

// lostWrites reports whether only this node's database is known to lack writes.
func (p poll) lostWrites() bool { return len(p.other) > 0 && p.same.behind() && !p.other.behind() }

// wins reports whether this node's database is the cluster's, as far as the votes show.
func (p poll) wins() bool {
	switch {
	case p.lostWrites(): // even a majority must not continue on an outdated copy while the original exists
		return false
	case len(p.same) != len(p.other):
		return len(p.same) > len(p.other)
	}
	onlyOtherBehind := p.other.behind() && !p.same.behind()
	return p.same.has(confirmed) && (onlyOtherBehind || !p.other.has(confirmed))
}

// judge turns polls into a standing. It reads no clock. The zero value is undecided.
type judge struct {
	standing standing
	winning  time.Time // since when it has had a majority of the members in each poll; zero = it has none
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
		j.standing = confirmed
	case doubted:
		j.standing = suspended
	}
}
