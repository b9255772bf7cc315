package plan

import (
	"cmp"
	"errors"
	"fmt"
	"math"

	"teahouse/bench/report"
)

// The default limits on correspondence matches.
const (
	clusterMatches  = 200_000
	shardMatches    = 100_000
	shardMatchBytes = 512 << 20
)

// The costs of a sleeping gomoku match after 60 moves, from the manual's benchmarks. Measure does not measure them.
const (
	measuredMatches  = 200_000
	sleepingBytes    = 2400 // of memory on one replica of its shard
	coordinatedBytes = 640  // of memory on one replica of the coordinator, with its share of players who have 20 matches each
	snapshotBytes    = 1900
	restoreUS        = 90 // of CPU time, when a node starts with another build
)

// matchCosts is what the correspondence matches of one cluster take of each node.
type matchCosts struct {
	matches                 int
	memoryMB, diskMB, start float64 // start is in seconds of CPU time
}

func (l Load) checkMatches() error {
	if l.Matches < 0 || l.MaxShardMatches < 0 {
		return errors.New("plan: --matches and --max-shard-matches must be positive")
	}
	return nil
}

// matchBytes is the memory of a match on one replica. It assumes that the game's state does not compress.
func (l Load) matchBytes() float64 { return sleepingBytes + float64(l.StateBytes) }

// nodesForMatches is the number of nodes whose shards hold the matches. A shard stays while its node is down, so none is spare.
func (l Load) nodesForMatches() float64 {
	each := min(float64(cmp.Or(l.MaxShardMatches, shardMatches)), shardMatchBytes/l.matchBytes())
	return math.Ceil(float64(l.Matches) / (ShardsPerNode * math.Ceil(full*each)))
}

// matchCosts returns the matches' costs for one node, assuming that it also hosts a replica of the coordinator.
func (l Load) matchCosts(nodes int) matchCosts {
	const garbage, snapshots = 2, 3 // two snapshots are kept while the next is written
	matches := float64(l.Matches)
	held := matches * replicas / float64(nodes)
	return matchCosts{
		matches:  l.Matches,
		memoryMB: garbage * (held*l.matchBytes() + matches*coordinatedBytes) / 1e6,
		diskMB:   snapshots * held * (snapshotBytes + float64(l.StateBytes)) / 1e6,
		start:    held * restoreUS / 1e6,
	}
}

// rows returns nothing for a plan without matches.
func (c matchCosts) rows() [][3]string {
	if c.matches == 0 {
		return nil
	}
	limit := "within the default --max-matches"
	if c.matches > clusterMatches {
		limit = fmt.Sprintf("raise the nodes' --max-matches, which is %d by default", clusterMatches)
	}
	n := report.Number
	return [][3]string{
		{"correspondence matches", fmt.Sprint(c.matches), limit},
		{"their memory per node", n(c.memoryMB) + " MB", "included above"},
		{"their snapshots per node", n(c.diskMB) + " MB", fmt.Sprintf("a node reads them after an upgrade in %s s of CPU time", n(c.start))},
	}
}

// basis is the part of Plan.Basis about the matches.
func (c matchCosts) basis() string {
	if c.matches == 0 {
		return ""
	}
	text := "\nThe matches are priced asleep, after 60 moves of gomoku. Add the players who have one open to --players."
	if c.matches > measuredMatches {
		text += fmt.Sprintf(" Their number is EXTRAPOLATED to %s times the measured one.", report.Number(float64(c.matches)/measuredMatches))
	}
	return text
}
