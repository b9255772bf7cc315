package load

import (
	"context"
	"sync"
	"time"

	"teahouse/node/coordinator"
	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/node/load/decide"
	"teahouse/node/load/size"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
)

// wantedLease keeps the highest count that any node exports right, and leaves no gap during an election or a loss of quorum. A node
// keeps its copy for this long after it has lost both the coordinator's leader and the registry. The leader, in turn, lowers the count
// only once every member that it cannot reach has been absent from the registry for as long.
const wantedLease = 30 * time.Second

// wanted is this node's copy of the number of nodes that the cluster wants, which travels with each survey. It is not read from the
// node's own replica or disk, which are out of date after a restart. The zero value is ready.
type wanted struct {
	mu      sync.Mutex
	told    *linkpb.Wanted // never modified; nil = none yet
	renewed time.Time
}

// renew extends a lease that has not run out.
func (w *wanted) renew() {
	w.mu.Lock()
	defer w.mu.Unlock()
	if time.Since(w.renewed) < wantedLease {
		w.renewed = time.Now()
	}
}

// Told stores the number of nodes that the coordinator's leader wants.
func (s *Service) Told(m *linkpb.Wanted) {
	s.wanted.mu.Lock()
	defer s.wanted.mu.Unlock()
	if m != nil { // a leader that has just started has nothing to say
		s.wanted.told, s.wanted.renewed = m, time.Now()
	}
}

// Wanted returns this node's copy of that number, or nil if it has none, or if the cluster may have lowered the count without it.
func (s *Service) Wanted() *linkpb.Wanted {
	s.wanted.mu.Lock()
	defer s.wanted.mu.Unlock()
	if time.Since(s.wanted.renewed) >= wantedLease {
		return nil
	}
	return s.wanted.told
}

// publishWanted logs the number of nodes wanted if it differs from the replicated one, and then passes it to the surveys.
func (s *Service) publishWanted(ctx context.Context, v coordinator.View, before size.State, d decide.Decisions) error {
	next := d.Wanted
	if !versions.LostNodes.At(state.Level(v.Members)) {
		next.Lost = 0
	}
	if next != before {
		m := &coordpb.NodesWanted{Count: uint32(next.Count), Floor: uint32(next.Floor), Lost: uint32(next.Lost)}
		if err := logged(ctx, func(done func(*linkpb.Response)) { s.cfg.Coordinator.SetNodesWanted(m, done) }); err != nil {
			return err
		}
	}
	demand := s.demand()
	why := size.Explain(d.Reason, demand, s.cfg.ShrinkAfter)
	if next.Count != before.Count {
		s.cfg.Logger.Info("the number of nodes wanted has changed", "nodes", next.Count, "reason", why)
	}
	s.Told(&linkpb.Wanted{Count: uint32(next.Count), Reason: string(d.Reason), Why: why, Seated: demand.Seated, Waiting: demand.Waiting})
	return nil
}
