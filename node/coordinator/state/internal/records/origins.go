package records

import "teahouse/pkg/cluster/origin"

// CountOrigin adds n to the counts of a client address hash (origin) and of each of its IPv6 networks.
func CountOrigin(counts map[uint64]int, from uint64, n int) {
	Count(counts, from, n)
	for _, network := range origin.Networks(from) {
		Count(counts, network.Key, n)
	}
}
