package restore

import (
	"maps"
	"slices"
	"sync"
	"time"

	"teahouse/pkg/base/retry"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

const (
	// The pause after a refusal doubles from the first of these to the second.
	firstPause, lastPause = time.Second, time.Minute
	shownFailures         = 10
	// loggedReasons bounds the distinct reasons that one restore logs. Thousands of matches may fail for the same one.
	loggedReasons = 100
)

// progress is this leader's unreplicated state of the restore.
type progress struct {
	mu       sync.Mutex
	active   bool // the start of the restore has been logged
	problem  string
	failures map[game.TableID]failure
	logged   map[string]bool // the failure reasons that have been logged
}

type failure struct {
	why   string
	count int // consecutive failures
	again time.Time
}

// Refused records why a match could not be restored. It is tried again after a pause.
func (r *Restorer) Refused(match game.TableID, why string) {
	p := &r.progress
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.failures == nil {
		p.failures, p.logged = make(map[game.TableID]failure), make(map[string]bool)
	}
	count := p.failures[match].count + 1
	p.failures[match] = failure{why, count, time.Now().Add(retry.Backoff{Min: firstPause, Max: lastPause}.After(count))}
	if !p.logged[why] && len(p.logged) < loggedReasons {
		p.logged[why] = true
		r.cfg.Logger.Error("cannot restore a correspondence match; will retry", "match", uint64(match), "why", why)
	}
}

// due returns the matches to try now, and forgets the failures of those that have been restored.
func (r *Restorer) due() []game.TableID {
	p := &r.progress
	p.mu.Lock()
	defer p.mu.Unlock()
	waiting, ordered := r.cfg.Coordinator.Unrestored()
	maps.DeleteFunc(p.failures, func(id game.TableID, _ failure) bool { return !has(waiting, id) && !has(ordered, id) })
	switch left := len(waiting) + len(ordered); {
	case left > 0 && !p.active:
		p.active = true
		r.cfg.Logger.Info("restoring correspondence matches", "matches", left)
	case left == 0 && p.active:
		p.active, p.failures, p.logged = false, nil, nil
		r.cfg.Logger.Info("no correspondence match waits for a restore any more")
	}
	now := time.Now()
	return slices.DeleteFunc(waiting, func(id game.TableID) bool { return now.Before(p.failures[id].again) })
}

func has(sorted []game.TableID, id game.TableID) bool {
	_, is := slices.BinarySearch(sorted, id)
	return is
}

// report records the outcome of a pass for Status, and returns it.
func (r *Restorer) report(err error) error {
	p := &r.progress
	p.mu.Lock()
	defer p.mu.Unlock()
	p.problem = ""
	if err != nil {
		p.problem = string([]rune(err.Error())) // the conversion makes it valid UTF-8
	}
	return err
}

// forget resets the progress when this node does not lead.
func (r *Restorer) forget() {
	p := &r.progress
	p.mu.Lock()
	defer p.mu.Unlock()
	p.active, p.problem, p.failures, p.logged = false, "", nil, nil
}

// Status returns the progress; nil = nothing is left to do, or this node does not lead.
func (r *Restorer) Status() *linkpb.Restoring {
	if !r.cfg.Leads() {
		return nil
	}
	searching := r.cfg.Coordinator.Searching()
	left := r.cfg.Coordinator.CountUnrestored()
	if !searching && left == 0 {
		return nil
	}
	p := &r.progress
	p.mu.Lock()
	defer p.mu.Unlock()
	s := &linkpb.Restoring{Waiting: uint32(left), Searching: searching, Problem: p.problem}
	if len(p.failures) == 0 {
		return s
	}
	waiting, ordered := r.cfg.Coordinator.Unrestored()
	for _, id := range slices.Sorted(maps.Keys(p.failures)) {
		if !has(waiting, id) && !has(ordered, id) {
			continue
		}
		if s.Failed++; len(s.Failures) < shownFailures {
			s.Failures = append(s.Failures, &linkpb.Restoring_Failure{Match: uint64(id), Why: p.failures[id].why})
		}
	}
	return s
}

// Stats are Status as metrics. They are 0 on a node that does not lead the coordinator.
type Stats struct {
	Waiting uint32 `json:"waiting"`
	Refused uint32 `json:"refused"` // waiting matches whose last attempt was refused
}

// Stats returns the current figures.
func (r *Restorer) Stats() Stats {
	s := r.Status()
	return Stats{s.GetWaiting(), s.GetFailed()}
}
