package records

import "teahouse/pkg/origin"

// CountOrigin is Count for an origin and for each of its networks.
func CountOrigin(counts map[uint64]int, from uint64, n int) {
	Count(counts, from, n)
	for _, network := range origin.Networks(from) {
		Count(counts, network.Key, n)
	}
}
