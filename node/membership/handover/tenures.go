package handover

import (
	"sync"
	"time"

	"teahouse/pkg/base/retry"
	"teahouse/pkg/game"
)

// tenures notices a preferred leader that keeps losing its leadership, as behind links that fail every few seconds. Such a node looks
// healthy in between, and each return would cost the group's players another election. The zero value is ready.
type tenures struct {
	mu     sync.Mutex
	groups map[game.GroupID]*tenure
}

type tenure struct {
	leading bool
	losses  retry.Damper
}

// observe records a check of a shard whose preferred leader is this node. A suspect node stays so while its links are not steady.
func (t *tenures) observe(group game.GroupID, leading, steady bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.groups == nil {
		t.groups = make(map[game.GroupID]*tenure)
	}
	if t.groups[group] == nil {
		t.groups[group] = new(tenure)
	}
	g, now := t.groups[group], time.Now()
	lost := g.leading && !leading
	stillSuspect := !steady && g.losses.Holds(now)
	if lost || stillSuspect {
		g.losses.Fault(now)
	}
	g.leading = leading
}

// forget drops the record of a shard that prefers another leader.
func (t *tenures) forget(group game.GroupID) {
	t.mu.Lock()
	defer t.mu.Unlock()
	delete(t.groups, group)
}

// keepsLosing reports whether this node keeps losing the leadership of any shard.
func (t *tenures) keepsLosing() bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, g := range t.groups {
		if g.losses.Holds(time.Now()) {
			return true
		}
	}
	return false
}
