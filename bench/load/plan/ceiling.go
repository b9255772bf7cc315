package plan

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math"

	"teahouse/bench/report"
)

// Default limits on database connections.
const (
	nodeConnections   = 16  // a node's --db-connections
	serverConnections = 151 // max_connections of MySQL and MariaDB
)

// ceiling is the largest population with which the coordinator has been measured, and what it cost.
type ceiling struct {
	Players     int     `json:"players"`
	LeaderCores float64 `json:"leader_cores"`
	PeakMiB     float64 `json:"voter_peak_mib"` // highest resident memory of any voter
}

func knownCeiling() ceiling {
	var runs struct {
		Large ceiling `json:"coordinator_large"`
	}
	if err := json.Unmarshal(figures, &runs); err != nil {
		panic(err) // embedded data, which a test parses
	}
	return runs.Large
}

// tablesPerCluster is the number of tables beyond which the load is split over several clusters.
func (l Load) tablesPerCluster(c ceiling) int {
	if l.RaiseLimits {
		return cmp.Or(l.MaxTables, c.Players/4)
	}
	return cmp.Or(l.MaxTables, ClusterTables)
}

// players is the number of players in one cluster.
func (p Plan) players() int { return (p.Load.Players-1)/p.Clusters + 1 }

// ceilingShare is one cluster's population as a multiple of the measured one.
func (p Plan) ceilingShare() float64 { return float64(p.players()) / float64(p.ceiling.Players) }

// settings lists the limits that have to differ from their defaults.
func (p Plan) settings() (all []string) {
	limit := func(flag string, chosen, needed, fitsDefault int) {
		if chosen == 0 && needed > fitsDefault {
			chosen = withHeadroom(needed)
		}
		if chosen != 0 {
			all = append(all, fmt.Sprintf("every node: --%s %d", flag, chosen))
		}
	}
	limit("max-tables", p.Load.MaxTables, p.Tables, full*ClusterTables)
	limit("max-matches", 0, p.matches.matches, clusterMatches)
	// The plan adds nodes rather than exceed a shard's limits.
	limit("max-shard-tables", p.Load.MaxShardTables, 0, 0)
	limit("max-shard-matches", p.Load.MaxShardMatches, 0, 0)
	if connections := p.Nodes * nodeConnections; connections > serverConnections {
		all = append(all, fmt.Sprintf("MySQL or MariaDB: max_connections = %d", withHeadroom(connections)))
	}
	return all
}

func withHeadroom(needed int) int { return int(math.Ceil(float64(needed) / full)) }

func (p Plan) coordinatorRow() [3]string {
	cores := p.ceilingShare() * p.ceiling.LeaderCores
	megabytes := p.ceilingShare() * p.ceiling.PeakMiB * (1 << 20) / 1e6
	amount := fmt.Sprintf("%s cores, %s MB", report.Number(cores), report.Number(megabytes))
	total := fmt.Sprintf("for the seated players; any node may be a voter, and then uses %s cores and %s MB in all",
		report.Number(p.NodeCores+cores), report.Number(p.NodeMB+megabytes))
	if p.NodeCores+cores > float64(p.Load.Cores)*p.Load.Use {
		total += ", which EXCEEDS --use; increase --cores"
	}
	return [3]string{"coordinator", amount, total}
}

// coordinatorBasis is the part of Plan.Basis about the coordinator.
func (p Plan) coordinatorBasis() string {
	text := fmt.Sprintf("\nThe coordinator was measured with %d players in ten-minute rounds, with stand-ins for gateways and shards.", p.ceiling.Players)
	if p.ceilingShare() > 1 {
		text += fmt.Sprintf(" Its load is EXTRAPOLATED to %s times that.", report.Number(p.ceilingShare()))
	}
	return text
}
