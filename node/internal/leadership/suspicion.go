package leadership

import (
	"cmp"
	"slices"
)

// suspicion is why a node is suspect. A greater one is worse.
type suspicion int

const (
	healthy suspicion = iota
	recentDatabaseFault
	lostLeaderships
	slowDisk
	slowDatabase
	onProbation
)

// A path to the database is much slower than another if several probes took slowFactor times as long as that one's slowest, plus
// slowMarginMS.
const slowFactor, slowMarginMS = 2, 100

// suspects judges each replica against its peers. A symptom that most of them share counts for none, and only the worst half can be
// suspect.
func suspects(all []Replica) map[string]suspicion {
	found := make(map[string]suspicion)
	all = slices.SortedFunc(slices.Values(all), func(a, b Replica) int { return cmp.Compare(a.Name, b.Name) })
	for s := onProbation; s > healthy; s-- {
		shows := func(r Replica) bool { return r.shows(s, all) }
		if 2*count(all, shows) > len(all) {
			continue
		}
		for _, r := range all {
			if shows(r) && found[r.Name] == healthy && len(found) < len(all)/2 {
				found[r.Name] = s
			}
		}
	}
	return found
}

func (r Replica) shows(s suspicion, all []Replica) bool {
	switch s {
	case slowDisk:
		return r.Standing.SlowDisk
	case onProbation:
		return r.Standing.Probation
	case slowDatabase:
		return 2*count(all, r.muchSlowerThan) >= len(all)
	case lostLeaderships:
		return r.Standing.KeepsLosing
	}
	return r.Database.GetImpaired()
}

func (r Replica) muchSlowerThan(peer Replica) bool {
	slowest := peer.Database.GetSlowestMs()
	return slowest != 0 && r.Database.GetSlowMs() > slowFactor*slowest+slowMarginMS
}

// bySuspicion keeps leaderships from a suspect node. It takes them away only for a lasting cause: a node that has merely failed
// recently serves well, and Raft's watchdog acts on a stalled disk.
func bySuspicion(r, leader suspicion) comparison {
	switch {
	case r > leader:
		return comparison{sign: -1}
	case r < leader && leader == onProbation:
		return comparison{1, Probation}
	case r < leader && leader == slowDatabase:
		return comparison{1, SlowDatabase}
	}
	return comparison{}
}
