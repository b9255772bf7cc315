// Package plan estimates the resources for a number of players: nodes, gateways, CPU, memory, network, disk and database.
//
//	p, err := plan.Make(plan.Known(), plan.Load{Players: 10_000, Pace: 10 * time.Second, Cores: 4, Use: 0.5})
//	p.Print(os.Stdout)
//
// It scales measured unit costs (costs.json, made by Measure) and reports how far it extrapolates. The nodes' costs are measured at
// two loads, because moves share Raft rounds. Found takes the costs of any game from the result of package find instead.
// Only bench, and the test of the guide for operators, import it.
package plan

import (
	_ "embed"
	"encoding/json"
	"errors"
	"fmt"

	"teahouse/bench/load/find"
	"teahouse/bench/report"
	"teahouse/pkg/base/textfile"
)

// Costs are medians of several rounds. Per-move costs include a share of all other work: heartbeats, matching and settlement.
type Costs struct {
	Run       report.Run `json:"run"`
	Rounds    int        `json:"rounds"`
	Players   int        `json:"players"` // in each round
	MovesPerS float64    `json:"moves_per_s"`
	Queue     string     `json:"queue"` // "" = bench

	GatewayMoveUS  float64 `json:"gateway_us_per_move"` // CPU time
	NodesMoveUS    float64 `json:"nodes_us_per_move"`   // all nodes together; each table has three replicas
	DatabaseMoveUS float64 `json:"database_us_per_move"`
	ClientUS       float64 `json:"gateway_us_per_client_second"` // CPU time per second for an idle client

	GatewayIdle  float64 `json:"gateway_idle_cores"` // cores that one process uses without players
	NodeIdle     float64 `json:"node_idle_cores"`
	DatabaseIdle float64 `json:"database_idle_cores"`

	GatewayMB  float64 `json:"gateway_mb"`            // memory of an idle process
	NodeMB     float64 `json:"node_mb"`               // memory of a node after some play
	DatabaseMB float64 `json:"database_mb"`           // memory of the database after some play
	ClientKB   float64 `json:"gateway_kb_per_client"` // memory per client over TLS
	TableKB    float64 `json:"nodes_kb_per_table"`    // memory per table, on all nodes together

	GatewayBytes float64 `json:"gateway_bytes_per_move"` // per move: in and out, to clients and nodes
	RaftBytes    float64 `json:"raft_bytes_per_move"`    // per move: sent between nodes
	LogBytes     float64 `json:"log_bytes_per_move"`     // per move: written by all nodes
	Syncs        float64 `json:"log_syncs_per_move"`     // per move: disk syncs by all nodes; fewer at a higher load
	Entries      float64 `json:"log_entries_per_move"`   // per move: log entries, counted on one replica of each group

	Batched Batched `json:"batched"` // zero = not measured

	// Small and Large are load tests with leader changes; zero = not measured.
	Small Trial `json:"small,omitzero"`
	Large Trial `json:"large,omitzero"`

	MovesPerHand   float64 `json:"moves_per_hand"`
	QueriesPerHand float64 `json:"queries_per_hand"`
	ArchiveBytes   float64 `json:"archive_bytes_per_hand"`

	crowd       Trial   // set only in the built-in costs
	found       *found  // set only by Found
	idleQueries float64 // per second, of all nodes; set only during Measure
}

//go:embed costs.json
var known []byte

// figures is written by ".ci/long figures". It has Small and Large, the coordinator's ceiling, and the manual's other figures.
//
//go:embed figures.json
var figures []byte

// Known returns the built-in costs.
func Known() Costs {
	var c Costs
	if err := errors.Join(json.Unmarshal(known, &c), json.Unmarshal(figures, &c)); err != nil {
		panic(err) // embedded data, which a test parses
	}
	c.crowd = knownCrowd()
	return c
}

// Read loads the costs that bench plan --measure or bench swarm --find has saved. nodes is that of Found.
func Read(file string, nodes int) (c Costs, err error) {
	text, err := textfile.Read(file, 64<<20)
	if err != nil {
		return c, err
	}
	read := func(v any) error { return textfile.JSON(file, text, v, textfile.JSONOptions{AllowUnknown: true}) }
	var keys map[string]json.RawMessage
	if err := read(&keys); err != nil {
		return c, err
	}
	if find.IsResult(keys) {
		var r find.Result
		if err := read(&r); err != nil {
			return c, err
		}
		c, err = Found(r, nodes)
		if err != nil {
			return c, fmt.Errorf("%s: %w", file, err)
		}
		return c, nil
	}
	if err := read(&c); err != nil {
		return c, err
	}
	if c.NodesMoveUS <= 0 || c.GatewayMoveUS <= 0 || c.MovesPerHand <= 0 {
		return c, fmt.Errorf("%s contains no costs: create the file with bench swarm --find --json FILE, or bench plan --measure --json FILE", file)
	}
	return c, nil
}
