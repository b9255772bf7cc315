// Package cache keeps players' profiles and names in memory, because nodes read them repeatedly.
//
//	c, err := cache.New(cache.Config{Profile: db.Results.Profile, Names: db.Standings.Names, Tell: tellOtherNodes})
//	defer c.Close()
//	p, err := c.Profile(ctx, player)
//	c.Changed(players...) // after a hand is settled, or a name has changed
//	c.Forget(players...)  // on another node's invalidation
//	c.Clear()             // if invalidations may have been lost
//
// After a change, every node that receives the invalidation reads the player again. A node that misses it serves the old value for
// at most Lifetime. So no decision relies on the cache: stakes, passwords and settlements use the database.
//
// It holds up to Size players, and evicts the least used first. node/host wires it.
package cache

import (
	"context"
	"errors"
	"time"

	"github.com/maypok86/otter/v2/stats"

	"teahouse/node/runtime/memo"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

type Config struct {
	// Profile and Names read the database. Required.
	Profile func(context.Context, game.PlayerID) (store.Profile, error)
	Names   func(context.Context, []game.PlayerID) (map[game.PlayerID]string, error)
	// Tell invalidates players on the other nodes. It must not block. Required.
	Tell     func([]game.PlayerID)
	Size     int           // limit on cached players; default 50,000
	Lifetime time.Duration // default 1 min
}

// Cache is safe for concurrent use.
type Cache struct {
	cfg      Config
	profiles *memo.Cache[game.PlayerID, cachedProfile]
	names    *memo.Cache[game.PlayerID, string]
	counter  *stats.Counter
}

// cachedProfile is a cached profile, or the cached fact that the player has none yet.
type cachedProfile struct {
	profile store.Profile
	found   bool
}

// Stats holds the cache's size, and its hits and misses since the process started.
type Stats struct {
	Players int    `json:"players"` // currently cached profiles
	Hits    uint64 `json:"hits"`
	Misses  uint64 `json:"misses"`
}

// New validates cfg and returns an empty cache.
func New(cfg Config) (*Cache, error) {
	if cfg.Profile == nil || cfg.Names == nil || cfg.Tell == nil {
		return nil, errors.New("cache: source and tell are required")
	}
	if cfg.Size < 0 || cfg.Lifetime < 0 {
		return nil, errors.New("cache: size and lifetime must not be negative")
	}
	if cfg.Size == 0 {
		cfg.Size = 50_000
	}
	if cfg.Lifetime == 0 {
		cfg.Lifetime = time.Minute
	}
	c := &Cache{cfg: cfg, counter: stats.NewCounter()}
	c.profiles = memo.New(memo.Options[game.PlayerID, cachedProfile]{
		MaximumSize: cfg.Size, Lifetime: cfg.Lifetime, Counter: c.counter,
	})
	c.names = memo.New(memo.Options[game.PlayerID, string]{
		MaximumSize: cfg.Size, Lifetime: cfg.Lifetime, Counter: c.counter,
	})
	return c, nil
}

// Close stops the goroutines that remove expired entries.
func (c *Cache) Close() error {
	c.profiles.Close()
	c.names.Close()
	return nil
}

// Profile returns a player's profile, or store.ErrNotFound.
func (c *Cache) Profile(ctx context.Context, player game.PlayerID) (store.Profile, error) {
	// An entry that is invalidated while it loads is loaded again.
	s, err := c.profiles.Get(ctx, player, func(ctx context.Context, player game.PlayerID) (cachedProfile, error) {
		p, err := c.cfg.Profile(ctx, player)
		if errors.Is(err, store.ErrNotFound) { // cached too, because new players ask most often
			return cachedProfile{}, nil
		}
		return cachedProfile{p, true}, err
	})
	if err == nil && !s.found {
		err = store.ErrNotFound
	}
	return s.profile, err
}

// Names returns the names of players. Unknown players are omitted.
func (c *Cache) Names(ctx context.Context, players []game.PlayerID) (map[game.PlayerID]string, error) {
	return c.names.BulkGet(ctx, players, c.cfg.Names)
}

// Changed invalidates players on all nodes.
func (c *Cache) Changed(players ...game.PlayerID) {
	c.Forget(players...)
	c.cfg.Tell(players)
}

// Forget invalidates players on this node.
func (c *Cache) Forget(players ...game.PlayerID) {
	for _, p := range players {
		c.profiles.Invalidate(p)
		c.names.Invalidate(p)
	}
}

// Clear empties the cache.
func (c *Cache) Clear() {
	c.profiles.InvalidateAll()
	c.names.InvalidateAll()
}

// Stats returns the counters.
func (c *Cache) Stats() Stats {
	s := c.counter.Snapshot()
	return Stats{Players: c.profiles.EstimatedSize(), Hits: s.Hits, Misses: s.Misses}
}
