package leadership

import (
	"cmp"
	"maps"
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

// symptoms returns the worst symptom of each replica. One that most of them share counts for none.
func symptoms(all []Replica) map[string]suspicion {
	found := make(map[string]suspicion)
	for _, r := range all {
		found[r.Name] = healthy
		for s := healthy + 1; s <= onProbation; s++ {
			shows := func(r Replica) bool { return r.shows(s, all) }
			if shows(r) && 2*count(all, shows) <= len(all) {
				found[r.Name] = s
			}
		}
	}
	return found
}

// suspects returns the symptoms that count. Those that take leaderships away always do. The others only keep leaderships away, and
// do so only from the worst half of the replicas.
func suspects(symptoms map[string]suspicion) map[string]suspicion {
	worstFirst := func(a, b string) int { return cmp.Or(cmp.Compare(symptoms[b], symptoms[a]), cmp.Compare(a, b)) }
	found := make(map[string]suspicion)
	for i, name := range slices.SortedFunc(maps.Keys(symptoms), worstFirst) {
		if symptoms[name] >= slowDatabase || i < len(symptoms)/2 {
			found[name] = symptoms[name]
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
