package reach

import (
	"slices"
	"strconv"
	"strings"

	"teahouse/pkg/game"
	"teahouse/registry"
)

// failedGroups returns the groups that another gateway is known not to reach at all.
func (e *entry) failedGroups(other registry.Instance) string {
	known := other.Meta[failedKey]
	if known != "" && e.cfg.CutOff != nil && e.cfg.CutOff() {
		return none
	}
	return known
}

// suspect reports whether this gateway reaches a group, but over a suspect link.
func (e *entry) suspect(g game.GroupID) bool { return e.lacks[g] > 0 && e.failed[g] == 0 }

// servesBetter reports whether a group's clients would be better off at another gateway. A suspect one is better than one that has
// failed. Only a healthy one, which does not share its faults, is better than a suspect one.
func (e *entry) servesBetter(other registry.Instance, g game.GroupID) bool {
	accepts := other.Meta[acceptingKey] != "false"
	if e.suspect(g) {
		common, _ := strconv.Atoi(other.Meta[commonKey]) // 0 if the key is missing
		return accepts && reaches(other.Meta[metaKey], g) && common < e.worst
	}
	wouldAccept := accepts || other.Meta[fallbackKey] == "true"
	return wouldAccept && reaches(e.failedGroups(other), g)
}

// needed reports whether this gateway must keep the clients of a suspect group. Suspicion takes at most half of the gateways out of
// use, the first by name.
func (e *entry) needed(g game.GroupID, others []registry.Instance) bool {
	out := 1
	for _, other := range others {
		suspect := !reaches(other.Meta[metaKey], g) && reaches(e.failedGroups(other), g)
		if suspect && other.Name < e.cfg.Instance.Name {
			out++
		}
	}
	return e.suspect(g) && 2*out > len(others)+1
}

// surpassedBy reports whether another gateway serves a diverted group better, and no group worse. Two gateways never surpass each
// other, so at least one accepts new clients.
func (e *entry) surpassedBy(other registry.Instance, diverted []game.GroupID) bool {
	return slices.ContainsFunc(diverted, func(g game.GroupID) bool {
		noWorse := !e.suspect(g) || e.lacks.covers(other.Meta[metaKey])
		return noWorse && e.servesBetter(other, g) && e.failed.covers(e.failedGroups(other))
	})
}

// covers reports whether every group in a word has a streak.
func (s streaks) covers(word string) bool {
	return word == none || !slices.ContainsFunc(strings.Split(word, ","), func(number string) bool {
		g, err := strconv.ParseUint(number, 10, 32)
		return err != nil || s[game.GroupID(g)] == 0
	})
}
