package target

import (
	"context"
)

// Terms returns the newest Raft term of each group. It is empty if no node answers.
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

// Elections returns how many terms began between two results of Terms, or nil if either is empty.
// Leadership transfers count too.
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
