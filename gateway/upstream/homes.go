package upstream

import (
	"maps"
	"slices"

	"teahouse/gateway/upstream/route"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// grades lists the nodes that should be no player's home. The slices are replaced, never edited.
type grades struct {
	suspect []string // the nodes to which the link is suspect
	avoided []string // see Upstream.Avoid
}

// home returns the first node on the hash ring, from a player on, among the reachable ones of the best grade.
func (g grades) home(snapshot *route.Snapshot, player game.PlayerID, reachable func(node string) bool) (node string, known bool) {
	working := func(node string) bool { return reachable(node) && !slices.Contains(g.avoided, node) }
	healthy := func(node string) bool { return working(node) && !slices.Contains(g.suspect, node) }
	for _, usable := range []func(string) bool{healthy, working, reachable} {
		if node, known = snapshot.Lookup(wirepb.Scope_SESSION, 0, player, usable); known {
			break
		}
	}
	return node, known
}

// Homes returns a function that maps a player to its home node among the linked nodes, the names of those nodes, and a number
// that rises whenever either may have changed.
func (u *Upstream) Homes() (home func(game.PlayerID) string, nodes []string, number uint64) {
	u.mu.Lock()
	defer u.mu.Unlock()
	snapshot, grades, linked := u.dispatcher.snapshot, u.dispatcher.grades, u.pool.Conns()
	home = func(player game.PlayerID) string {
		node, _ := grades.home(snapshot, player, func(node string) bool { return linked[node] != nil })
		return node
	}
	return home, slices.Sorted(maps.Keys(linked)), u.changes
}

// Avoid names the nodes that should be no player's home while another node can be. It takes ownership of the slice.
func (u *Upstream) Avoid(nodes []string) {
	u.mu.Lock()
	defer u.mu.Unlock()
	u.regradeLocked(grades{suspect: u.dispatcher.grades.suspect, avoided: nodes})
}

func (u *Upstream) regradeLocked(next grades) {
	last := u.dispatcher.grades
	if !slices.Equal(last.suspect, next.suspect) || !slices.Equal(last.avoided, next.avoided) {
		u.changes++
	}
	u.dispatcher.grades = next
}
