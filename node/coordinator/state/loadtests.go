package state

import (
	"slices"

	"teahouse/node/coordinator/match"
	"teahouse/node/coordinator/state/internal/env"
	"teahouse/node/coordinator/state/internal/queueconfig"
	"teahouse/node/coordinator/state/internal/tickets"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// planApart pairs the guests of load tests and the other players of a queue separately. Any client can be such a guest, and a round
// with one counts for no real player.
func (s *State) planApart(key queueconfig.Key, waiting []*tickets.Ticket, plan func([]*tickets.Ticket) match.Plan) match.Plan {
	separates := s.env.Allows(versions.LoadTestsApart) && key.Queue != store.LoadTestQueue && key.Queue != queueconfig.Private
	if !separates || !slices.ContainsFunc(waiting, s.ofLoadTest) {
		return plan(waiting)
	}
	var people, guests []*tickets.Ticket
	for _, t := range waiting {
		if s.ofLoadTest(t) {
			guests = append(guests, t)
		} else {
			people = append(people, t)
		}
	}
	first, second := plan(people), plan(guests)
	return match.Plan{Tables: append(first.Tables, second.Tables...), NextMs: env.Earlier(first.NextMs, second.NextMs)}
}

// ofLoadTest reports whether one of a ticket's players is the guest of a load test.
func (s *State) ofLoadTest(t *tickets.Ticket) bool {
	return slices.ContainsFunc(t.Players, func(id game.PlayerID) bool { return store.IsLoadTest(s.players.Get(id).Name) })
}
