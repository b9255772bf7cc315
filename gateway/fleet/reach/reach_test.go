package reach

import (
	"context"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/game"
	"teahouse/registry"
)

// world is a fake registry. It also holds the groups that each gateway cannot reach, and those that it diverts.
type world struct {
	mu        sync.Mutex
	entries   map[string]registry.Instance
	watches   []chan registry.Snapshot
	writes    int
	unreached map[string][]game.GroupID
	diverted  map[string]string
}

// stalled is the shard that the coordinator has declared leaderless.
const stalled = 700

type closer struct{}

func (closer) Close(context.Context) error { return nil }
func (*world) Close() error                { return nil }

func (w *world) Register(_ context.Context, i registry.Instance) (registry.Registration, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.entries[i.ID] = i
	w.writes++
	for _, c := range w.watches {
		c <- registry.Snapshot{Instances: slices.Collect(maps.Values(w.entries))}
	}
	return closer{}, i.Validate()
}

func (w *world) Watch(context.Context, string) (<-chan registry.Snapshot, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.watches = append(w.watches, make(chan registry.Snapshot, 100))
	return w.watches[len(w.watches)-1], nil
}

func (w *world) start(t *testing.T, name string) {
	e, err := Register(t.Context(), Config{
		Registry: w, Instance: registry.Instance{ID: name, Name: name, Role: registry.RoleGateway}, Logger: slog.New(slog.DiscardHandler),
		Unreached: func() []game.GroupID {
			w.mu.Lock()
			defer w.mu.Unlock()
			return slices.Clone(w.unreached[name])
		},
		Stalled: func(g game.GroupID) bool { return g == stalled },
		Divert: func(groups []game.GroupID, newcomers bool) {
			w.mu.Lock()
			defer w.mu.Unlock()
			w.diverted[name] = fmt.Sprint(groups, newcomers)
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { e.Close(context.Background()) })
}

func TestWhoIsDiverted(t *testing.T) {
	type groups = []game.GroupID
	var many groups
	for g := range game.GroupID(500) {
		many = append(many, g)
	}
	const nobody = "[] false"
	synctest.Test(t, func(t *testing.T) {
		w := &world{entries: map[string]registry.Instance{"older": {Name: "older"}}, diverted: map[string]string{}}
		w.start(t, "a")
		w.start(t, "b")
		for _, step := range []struct {
			name     string
			a, b     groups
			seconds  time.Duration
			ofA, ofB string
			writes   int
		}{
			{"an election", groups{1}, groups{1}, 1, nobody, nobody, 0},
			{"no leader anywhere", groups{1}, groups{1}, 60, nobody, nobody, 2},
			{"one hears of the new leader first", groups{1}, nil, 4, nobody, nobody, 1},
			{"and the other one never", groups{1}, nil, 2, "[1] true", nobody, 0},
			{"each lacks another group", groups{1, 3}, groups{3, 11}, 6, "[1] false", "[11] false", 2},
			{"one lacks more than the other", groups{1, 3}, groups{3}, 6, "[1] true", nobody, 1},
			{"an outdated entry claims a stalled shard", groups{stalled}, nil, 60, nobody, nobody, 3},
			{"more than an entry holds", many, many, 60, nobody, nobody, 3},
			{"mended", nil, nil, 1, nobody, nobody, 2},
		} {
			w.mu.Lock()
			w.unreached, w.writes = map[string]groups{"a": step.a, "b": step.b}, 0
			w.mu.Unlock()
			time.Sleep(step.seconds * time.Second)
			synctest.Wait()
			if w.diverted["a"] != step.ofA || w.diverted["b"] != step.ofB || w.writes != step.writes {
				t.Errorf("%s: diverted %v, %d entries written", step.name, w.diverted, w.writes)
			}
		}
	})
}

func TestOnlyPeersThatTakeClientsCount(t *testing.T) {
	const stays, diverts = "[] false", "[1] true"
	synctest.Test(t, func(t *testing.T) {
		w := &world{entries: map[string]registry.Instance{}, diverted: map[string]string{}, unreached: map[string][]game.GroupID{"a": {1}}}
		w.start(t, "a")
		for i, step := range []struct {
			accepting string
			seconds   time.Duration
			want      string
		}{
			{"false", 60, stays}, {"true", 4, stays}, {"false", 1, stays}, {"true", 4, stays}, {"true", 2, diverts},
			{"false", 1, stays}, {"", 6, diverts}, {"standby", 6, diverts},
		} {
			w.Register(t.Context(), registry.Instance{ID: "b", Name: "b", Meta: map[string]string{metaKey: none, failedKey: none, "accepting": step.accepting}})
			time.Sleep(step.seconds * time.Second)
			synctest.Wait()
			w.mu.Lock()
			if got := w.diverted["a"]; got != step.want {
				t.Errorf("step %d: %s, want %s", i, got, step.want)
			}
			w.mu.Unlock()
		}
	})
}

func TestOneGoodCheckDoesNotResetTheCount(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := &world{entries: map[string]registry.Instance{}, diverted: map[string]string{}}
		w.start(t, "a")
		w.start(t, "b")
		after := func(d time.Duration, unreached ...game.GroupID) string {
			w.mu.Lock()
			w.unreached = map[string][]game.GroupID{"a": unreached}
			w.mu.Unlock()
			time.Sleep(d)
			synctest.Wait()
			return w.diverted["a"]
		}
		got := fmt.Sprint([]string{after(4*time.Second, 1), after(time.Second), after(2*time.Second, 1), after(5 * time.Second), after(4*time.Second, 1)})
		if got != "[[] false [] false [1] true [] false [] false]" {
			t.Error(got)
		}
	})
}
