package state

import (
	"teahouse/node/coordinator/state/internal/players"
	"teahouse/pkg/cluster/origin"
	"teahouse/pkg/cluster/versions"
)

// One customer may have thousands of IPv6 addresses, so every limit of an address also applies to its networks; see package origin.

// networks returns those of an origin's networks whose limits are in force.
func (s *State) networks(from uint64) []origin.Network {
	if !s.env.Allows(versions.Returns) {
		return nil
	}
	return origin.Networks(from)
}

// crowdsLive reports whether one of a player's IPv6 networks has used up its share of the live tickets or tables.
func (s *State) crowdsLive(p *players.Player) bool {
	limits := s.config.Settings()
	return s.players.Crowds(p, s.live.Waiting(), limits.GetMaxTickets()) || s.players.Crowds(p, s.tables.Len(), limits.GetMaxTables())
}

// seatsFrom counts the seats of an address or network in correspondence matches, tickets and challenges.
func (s *State) seatsFrom(key uint64) int {
	return s.matches.SeatsFrom(key) + s.matchTickets.SeatsFrom(key) + s.challenges.SeatsFrom(key)
}

// crowdsMatches reports whether one of an origin's IPv6 networks has used up its share of the correspondence matches or tickets.
// asked counts the new seats by network, and free is the number of further matches that fit.
func (s *State) crowdsMatches(from uint64, asked map[uint64]int, free int) bool {
	limits, tickets := s.config.Settings(), s.matchTickets.Len()
	for _, n := range s.networks(from) {
		held := s.seatsFrom(n.Key)
		switch {
		case n.Exceeds(held+asked[n.Key], int(limits.GetMaxOriginMatches())),
			n.Crowds(held, s.matches.Len()+s.matchTickets.WaitingPrivate(), free),
			n.Crowds(s.matchTickets.SeatsFrom(n.Key), tickets, int(limits.GetMaxTickets())-tickets):
			return true
		}
	}
	return false
}
