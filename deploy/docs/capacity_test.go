package docs

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"teahouse/bench/load/plan"
)

// The tables of the capacity guide are what bench plan computes.
func TestCapacity(t *testing.T) {
	costs := plan.Known()
	var units, plans strings.Builder
	units.WriteString("\n| unit | cost |\n|---|---|\n")
	for _, r := range costs.Units() {
		fmt.Fprintf(&units, "| %s | %s |\n", r[0], r[1])
	}
	var all []plan.Plan
	plans.WriteString("\n| players at tables |")
	for _, players := range []int{1000, 50_000, 1_000_000} {
		p, err := plan.Make(costs, plan.Load{Players: players, Pace: 10 * time.Second, Cores: 4, Use: 0.5, RaiseLimits: true})
		if err != nil {
			t.Fatal(err)
		}
		all = append(all, p)
		fmt.Fprintf(&plans, " %d |", players)
	}
	plans.WriteString("\n|---|" + strings.Repeat("---|", len(all)) + "\n")
	for i, r := range all[0].Rows() {
		fmt.Fprintf(&plans, "| %s |", r[0])
		for _, p := range all {
			fmt.Fprintf(&plans, " %s |", p.Rows()[i][1])
		}
		plans.WriteString("\n")
	}
	plans.WriteString("| times the measured moves |")
	for _, p := range all {
		fmt.Fprintf(&plans, " %.1f |", p.Beyond)
	}
	plans.WriteString("\n")

	const file = "en/operating/capacity.md"
	generated(t, file, "units", units.String())
	generated(t, file, "plans", plans.String())
}
