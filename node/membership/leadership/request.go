package leadership

import "slices"

// Links is how well a replica's own links have held. Its leader cannot see that, because a lossy or flapping link looks healthy whenever
// it has just returned.
type Links struct {
	Timely    bool            // a quorum answers its pings in time
	Pausing   bool            // its own process keeps being paused, so a transfer would be slow and would not last
	Returning bool            // it has been cut off from the coordinator's leader, and that link is not proven yet
	Voters    []Link          // to each voter of the group, including itself
	Gateways  map[string]Link // of those that are up
}

// Link is the state of one link.
type Link struct {
	Up      bool
	Suspect bool // it has kept breaking
	Proven  bool // it has held for a while since its last break
}

// Asks reports whether a follower should request the leadership: for a gateway that cannot rely on the leader, or else ("") as the
// preferred leader. The leader then applies Decide.
func Asks(r Replica, links Links, gateway string) bool {
	if gateway != "" {
		return links.serveGateway(gateway)
	}
	s := r.Standing
	able := !s.Incompatible && !s.CutOff && !s.SlowDisk
	flaps := func(l Link) bool { return l.Suspect && !l.Proven }
	linksHold := links.Timely && !links.Pausing && !links.Returning && !links.quorumNeeds(flaps)
	return r.Preferred && able && linksHold
}

// serveGateway reports whether a leadership that moves for a gateway's sake would stay. Suspect links will do if no other gateway with a
// proven link could take the players.
func (links Links) serveGateway(gateway string) bool {
	for name, l := range links.Gateways {
		if name != gateway && l.Proven {
			return links.Gateways[gateway].Proven && !links.quorumNeeds(func(l Link) bool { return l.Suspect })
		}
	}
	return true
}

// quorumNeeds reports whether the replica reaches a quorum only over links that are in doubt.
func (links Links) quorumNeeds(inDoubt func(Link) bool) bool {
	sound := count(links.Voters, func(l Link) bool { return l.Up && !inDoubt(l) })
	return slices.ContainsFunc(links.Voters, inDoubt) && 2*sound <= len(links.Voters)
}
