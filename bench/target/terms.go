package target

import (
	"context"
)

// Terms are the newest Raft terms of the cluster's groups, by group; empty where
// nobody can be asked.
func (t Target) Terms(ctx context.Context) map[uint32]uint64 {
	ctx, cancel := context.WithTimeout(ctx, lookTimeout)
	defer cancel()
	newest := make(map[uint32]uint64)
	for _, status := range t.Statuses(ctx) {
		for _, g := range status.Replicas {
			newest[g.Group] = max(newest[g.Group], g.Term)
		}
	}
	return newest
}

// Elections is how many terms began between two looks, nil if nobody could be
// asked. A leadership that was given away counts too.
func Elections(before, after map[uint32]uint64) *int {
	if len(before) == 0 || len(after) == 0 {
		return nil
	}
	n := 0
	for group, term := range after {
		if old, known := before[group]; known && term > old {
			n += int(term - old)
		}
	}
	return &n
}
