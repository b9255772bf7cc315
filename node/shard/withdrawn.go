package shard

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"teahouse/node/shard/state"
	"teahouse/pkg/game"
)

// A release withdraws a game version by lacking it, as in a rollback or when a game is removed. While a live table of that version is
// open, a node with that release is not ready, and the nodes that still have the version are not safe to stop. That holds up a rolling
// deploy. If a deploy replaces all replicas regardless, the leader holds the table, so that the operator can put the version back.

// withdrawnGrace is how long a leader holds a live table of a withdrawn version before it voids the table.
const withdrawnGrace = 10 * time.Minute

// isLive reports whether a table is no correspondence match, and still needs its game.
func isLive(f state.Facts) bool { return !f.Match && !f.Over }

// newest returns the newest version of a game that this node plays; 0 = none.
func (c *Config) newest(name string) uint32 {
	if g := c.Games[name]; g != nil {
		return g.Version()
	}
	return 0
}

// withdraws reports whether this node lacks a version.
func (c *Config) withdraws(v gameVersion) bool { return c.newest(v.name) < v.version }

// LiveTables describes the open live tables of the versions that match, or returns "" if there are none.
func (s *Shard) LiveTables(match func(name string, version uint32) bool) string {
	s.known.mu.RLock()
	defer s.known.mu.RUnlock()
	var all []string
	for v, tables := range s.known.live {
		if match(v.name, v.version) {
			all = append(all, fmt.Sprintf("%s version %d (%d open)", v.name, v.version, tables))
		}
	}
	slices.Sort(all)
	return strings.Join(all, ", ")
}

// Withdrawn describes the open live tables whose game version this node lacks, or returns "".
func (s *Shard) Withdrawn() string {
	return s.LiveTables(func(name string, version uint32) bool { return s.cfg.withdraws(gameVersion{name, version}) })
}

// heldTables counts the tables that Withdrawn describes.
func (s *Shard) heldTables() (n int) {
	s.known.mu.RLock()
	defer s.known.mu.RUnlock()
	for v, tables := range s.known.live {
		if s.cfg.withdraws(v) {
			n += tables
		}
	}
	return n
}

// holds reports whether a table is one that Withdrawn describes.
func (s *Shard) holds(id game.TableID) bool {
	s.known.mu.RLock()
	defer s.known.mu.RUnlock()
	f := s.known.facts(id)
	return isLive(f) && s.cfg.withdraws(gameVersion{f.Game, f.Version})
}
