package tickets

import (
	"cmp"
	"slices"

	"teahouse/node/coordinator/match"
	"teahouse/node/coordinator/state/internal/env"
	"teahouse/pkg/game"
)

// A correspondence queue prefers opponents that share no open match. Tickets arrive one at a time, so a preference among those that
// wait would not be enough: a pairing that repeats opponents is also held back, to let another player arrive.
const (
	repeatAfterMs = 10_000 // minimum delay of a pairing that repeats opponents, counted from its newest ticket
	// repeatWithinMs is the longest delay of a pairing that repeats opponents, while a widening rating window is about to admit a new one.
	repeatWithinMs = 10 * 60_000
	// neighbours is how many tickets on each side, by rating, are searched for new opponents.
	neighbours = 32
)

// pairer runs the matcher on a correspondence queue, whose tickets have one player each.
type pairer struct {
	settings match.Settings
	unixMs   uint64
	matches  map[uint64][]game.TableID // by ticket: its player's open matches, sorted
	tickets  map[uint64]match.Ticket
	newAt    map[uint64]uint64 // by ticket: when its window admits new opponents; 0 = never
	plan     match.Plan
}

// PlanOpponents is Plan for a correspondence queue. matchesOf returns a player's open matches, sorted.
func PlanOpponents(list []*Ticket, unixMs uint64, settings match.Settings, matchesOf func(game.PlayerID) []game.TableID) match.Plan {
	p := &pairer{
		settings: settings, unixMs: unixMs,
		matches: make(map[uint64][]game.TableID), tickets: make(map[uint64]match.Ticket), newAt: make(map[uint64]uint64),
	}
	for _, t := range list {
		p.matches[t.ID] = matchesOf(t.Players[0])
	}
	all := Present(list)
	if plain := match.Run(all, unixMs, p.settings); !slices.ContainsFunc(plain.Tables, p.repeats) {
		return plain
	}
	p.pairRest(p.pairNew(all))
	return p.plan
}

// areOpponents reports whether the players of two tickets share an open match.
func (p *pairer) areOpponents(a, b uint64) bool {
	return slices.ContainsFunc(p.matches[a], func(id game.TableID) bool {
		_, shared := slices.BinarySearch(p.matches[b], id)
		return shared
	})
}

// repeats reports whether two players of a table share an open match.
func (p *pairer) repeats(table match.Table) bool {
	for i, a := range table.Tickets {
		if slices.ContainsFunc(table.Tickets[:i], func(b uint64) bool { return p.areOpponents(a, b) }) {
			return true
		}
	}
	return false
}

func (p *pairer) wakeAt(unixMs uint64) { p.plan.NextMs = env.Earlier(p.plan.NextMs, unixMs) }

func byRating(a, b match.Ticket) int {
	return cmp.Or(cmp.Compare(a.Rating, b.Rating), cmp.Compare(a.ID, b.ID))
}

// pairNew lets each ticket, oldest first, choose among new opponents only. It returns the tickets that are left.
func (p *pairer) pairNew(oldestFirst []match.Ticket) (left []match.Ticket) {
	withoutBots := p.settings
	withoutBots.BotsAfterMs = 0 // any person is preferred to a bot
	left = slices.SortedFunc(slices.Values(oldestFirst), byRating)
	for _, t := range oldestFirst {
		p.tickets[t.ID] = t
	}
	for _, t := range oldestFirst {
		at, waits := slices.BinarySearchFunc(left, t, byRating)
		if !waits {
			continue
		}
		near := left[max(0, at-neighbours):min(len(left), at+neighbours+1)]
		plan := match.Run(p.company(t, near), p.unixMs, withoutBots)
		p.newAt[t.ID] = plan.NextMs
		p.wakeAt(plan.NextMs)
		for _, table := range plan.Tables {
			p.plan.Tables = append(p.plan.Tables, table)
			for _, id := range table.Tickets {
				i, _ := slices.BinarySearchFunc(left, p.tickets[id], byRating)
				left = slices.Delete(left, i, i+1)
			}
		}
	}
	return left
}

// company returns a ticket and the closest ones by rating that could fill its table, of which no two share an open match.
func (p *pairer) company(t match.Ticket, near []match.Ticket) []match.Ticket {
	distance := func(other match.Ticket) int64 { return max(other.Rating-t.Rating, t.Rating-other.Rating) }
	closestFirst := func(a, b match.Ticket) int {
		return cmp.Or(cmp.Compare(distance(a), distance(b)), cmp.Compare(a.ID, b.ID))
	}
	company := []match.Ticket{t}
	for _, other := range slices.SortedFunc(slices.Values(near), closestFirst) {
		clashes := func(member match.Ticket) bool { return member.ID == other.ID || p.areOpponents(member.ID, other.ID) }
		if len(company) < p.settings.Seats && !slices.ContainsFunc(company, clashes) {
			company = append(company, other)
		}
	}
	return company
}

// pairRest pairs the tickets that have found no new opponents, and holds back the tables that repeat some.
func (p *pairer) pairRest(left []match.Ticket) {
	rest := match.Run(left, p.unixMs, p.settings)
	p.wakeAt(rest.NextMs)
	for _, table := range rest.Tables {
		if until := p.heldUntil(table); until > p.unixMs {
			p.wakeAt(until)
		} else {
			p.plan.Tables = append(p.plan.Tables, table)
		}
	}
}

// heldUntil returns the Unix time from which a table may start.
func (p *pairer) heldUntil(table match.Table) uint64 {
	if !p.repeats(table) {
		return 0
	}
	var newest uint64
	for _, id := range table.Tickets {
		newest = max(newest, p.tickets[id].JoinedMs)
	}
	until := newest + repeatAfterMs
	for _, id := range table.Tickets {
		if at := p.newAt[id]; at <= newest+repeatWithinMs {
			until = max(until, at)
		}
	}
	return until
}
