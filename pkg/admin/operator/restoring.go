package operator

import (
	"fmt"
	"slices"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

// Restoring is the progress of bringing correspondence matches back from their checkpoints.
type Restoring struct {
	Waiting   int              `json:"waiting"`           // matches without a table, including the failed ones
	Failed    int              `json:"failed"`            // matches whose last restore attempt was refused
	Failures  []RestoreFailure `json:"failures"`          // the first ten, by id
	Searching bool             `json:"searching"`         // the database scan is not finished, so more matches may be waiting
	Problem   string           `json:"problem,omitempty"` // why the restore makes no progress
}

// RestoreFailure says why a match cannot be restored. The cluster keeps its checkpoint and tries again.
type RestoreFailure struct {
	Match game.TableID `json:"match,string"`
	Why   string       `json:"why"`
}

// Loss is the effect of declaring a shard lost.
type Loss struct {
	Voided   int `json:"voided"`   // live tables, and correspondence matches without a checkpoint
	Restored int `json:"restored"` // correspondence matches that have a checkpoint
}

func newRestoring(m *linkpb.Restoring) *Restoring {
	if m == nil {
		return nil
	}
	r := &Restoring{Waiting: int(m.Waiting), Failed: int(m.Failed), Failures: []RestoreFailure{}, Searching: m.Searching, Problem: m.Problem}
	for _, f := range m.Failures {
		r.Failures = append(r.Failures, RestoreFailure{game.TableID(f.Match), f.Why})
	}
	return r
}

// String describes the progress in one line.
func (r *Restoring) String() string {
	text := fmt.Sprintf("restoring correspondence matches: %d left, of which %d failed", r.Waiting, r.Failed)
	if r.Searching {
		text += "; still reading the database"
	}
	if r.Problem != "" {
		text += "; held up: " + r.Problem
	}
	return text
}

// unrestored describes the progress of restoring matches, or returns "" if no more can be restored without the operator.
func (n Nodes) unrestored() string {
	r := n.Restoring
	if r == nil || r.Waiting == r.Failed || n.restoreBlocked() {
		return ""
	}
	return r.String()
}

// restoreBlocked reports whether restoring matches may have to wait until another leaderless shard is declared lost too. That is so
// only if no shard works.
func (n Nodes) restoreBlocked() bool {
	leaderless := slices.ContainsFunc(n.Shards, func(s Shard) bool { return s.Leader == "" })
	working := slices.ContainsFunc(n.Shards, func(s Shard) bool { return s.Group != 0 && s.Leader != "" && !s.Retiring })
	return leaderless && !working
}
