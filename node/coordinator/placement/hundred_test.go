package placement

import (
	"fmt"
	"testing"
)

// BenchmarkHundredNodes lets one node join a cluster of a hundred, and another one leave, in three zones. It reports the planner's steps, and how
// evenly replicas are spread afterwards.
func BenchmarkHundredNodes(b *testing.B) {
	w := grown(b, 100, "a", "b", "c")
	w.rest(b, 10_000)
	var joins, leaves, turns int
	for b.Loop() {
		turns++
		name := fmt.Sprintf("more-%d", turns)
		w.Members = append(w.Members, Member{Name: name, Zone: "a", Fit: true})
		joins += w.rest(b, 1000)
		w.member(name).Draining = true
		leaves += w.rest(b, 1000)
	}
	least, most := w.spread(keeps)
	b.ReportMetric(float64(joins)/float64(turns), "steps/join")
	b.ReportMetric(float64(leaves)/float64(turns), "steps/leave")
	b.ReportMetric(float64(most)/float64(max(least, 1)), "max/min-replicas")
}
