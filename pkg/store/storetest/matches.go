// Package storetest has fakes of the storage contracts. Only tests and simulations import it.
package storetest

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"sync"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// Matches is a store.Checkpoints and store.MatchResults in memory, for one cluster. It is safe for concurrent use.
type Matches struct {
	mu      sync.Mutex
	latest  map[game.TableID]store.Checkpoint // newest checkpoint of each match, kept after the match finishes
	results map[game.TableID]store.MatchResult
	seen    map[seenMatch]bool
	turns   []store.Turn
	known   map[turnKey]bool
}

type seenMatch struct {
	player game.PlayerID
	match  game.TableID
}

type turnKey struct {
	table  game.TableID
	seat   int
	prompt uint64
}

// NewMatches returns an empty store.
func NewMatches() *Matches {
	return &Matches{
		latest: make(map[game.TableID]store.Checkpoint), results: make(map[game.TableID]store.MatchResult),
		seen: make(map[seenMatch]bool), known: make(map[turnKey]bool),
	}
}

// Turns returns the stored turns, each once, in the order of their arrival.
func (m *Matches) Turns() []store.Turn {
	m.mu.Lock()
	defer m.mu.Unlock()
	return slices.Clone(m.turns)
}

// SaveMatches implements store.Checkpoints.
func (m *Matches) SaveMatches(_ context.Context, _ string, checkpoints []store.Checkpoint, turns []store.Turn) (superseded []game.TableID, err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, c := range checkpoints {
		if !m.finished(c.Match) && c.Changes > m.latest[c.Match].Changes {
			m.latest[c.Match] = c
		}
		if m.latest[c.Match].Table != c.Table {
			superseded = append(superseded, c.Table)
		}
	}
	for _, t := range turns {
		if key := (turnKey{t.Table, t.Seat, t.Prompt}); !m.known[key] && !m.finished(t.Match) && !slices.Contains(superseded, t.Table) {
			m.known[key], m.turns = true, append(m.turns, t)
		}
	}
	return superseded, nil
}

func (m *Matches) finished(id game.TableID) bool {
	_, is := m.results[id]
	return is
}

// FinishMatch implements store.Checkpoints.
func (m *Matches) FinishMatch(_ context.Context, _ string, r store.MatchResult) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if !m.finished(r.Match) {
		m.results[r.Match] = r
	}
	return nil
}

// OpenMatches implements store.Checkpoints.
func (m *Matches) OpenMatches(_ context.Context, _ string, after game.TableID, limit int) (open []store.Checkpoint, err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, id := range slices.Sorted(maps.Keys(m.latest)) {
		if c := m.latest[id]; id > after && !m.finished(id) && len(open) < limit {
			c.State = nil
			open = append(open, c)
		}
	}
	return open, nil
}

// Checkpoint implements store.Checkpoints.
func (m *Matches) Checkpoint(_ context.Context, _ string, id game.TableID) (store.Checkpoint, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if c, ok := m.latest[id]; ok && !m.finished(id) {
		return c, nil
	}
	return store.Checkpoint{}, store.ErrNotFound
}

func (m *Matches) unseen(player game.PlayerID, id game.TableID) bool {
	return player != 0 && slices.Contains(m.results[id].Players, player) && !m.seen[seenMatch{player, id}]
}

// UnseenMatches implements store.MatchResults.
func (m *Matches) UnseenMatches(_ context.Context, player game.PlayerID, limit int) (results []store.MatchResult, err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for id, r := range m.results {
		if r.View = nil; m.unseen(player, id) {
			results = append(results, r)
		}
	}
	slices.SortFunc(results, func(a, b store.MatchResult) int {
		return cmp.Or(b.Ended.Compare(a.Ended), cmp.Compare(b.Match, a.Match))
	})
	return results[:min(len(results), limit)], nil
}

// UnseenMatch returns one of a player's unseen results with its View, or store.ErrNotFound.
func (m *Matches) UnseenMatch(_ context.Context, player game.PlayerID, id game.TableID) (store.MatchResult, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if !m.unseen(player, id) {
		return store.MatchResult{}, store.ErrNotFound
	}
	return m.results[id], nil
}

// SeeMatch implements store.MatchResults.
func (m *Matches) SeeMatch(_ context.Context, player game.PlayerID, id game.TableID) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.unseen(player, id) {
		m.seen[seenMatch{player, id}] = true
	}
	return nil
}

// LeaveMatch implements store.Checkpoints. It stores nothing.
func (*Matches) LeaveMatch(context.Context, string, store.MatchExit) error { return nil }
