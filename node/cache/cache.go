// Package cache keeps in memory what nodes read of players again and again: their standing and their names.
//
//	c, err := cache.New(cache.Config{Source: store, Tell: tellOtherNodes})
//	defer c.Close()
//	p, err := c.Profile(ctx, player)
//	c.Changed(players...) // after a hand is settled, or a name has changed
//	c.Forget(players...)  // another node says so
//	c.Clear()             // a node may have said so in vain
//
// What has changed is read again from the next question on, on every node that hears of it; one that does not hear it shows the old for
// Lifetime at most. So nothing is decided by what is in here: stakes, passwords and settlements ask the database.
//
// It is bounded (Size players), and who is asked for seldom is forgotten first. node/host wires it.
package cache

import (
	"context"
	"errors"
	"time"

	"github.com/maypok86/otter/v2/stats"

	"teahouse/node/internal/memo"
	"teahouse/pkg/game"
)

// Source is where it comes from.
type Source interface {
	Profile(context.Context, game.PlayerID) (game.Profile, error)
	Names(context.Context, []game.PlayerID) (map[game.PlayerID]string, error)
}

type Config struct {
	Source Source // required
	// Tell has the other nodes forget players. It must not wait. Required.
	Tell     func([]game.PlayerID)
	Size     int           // of players, default 50,000
	Lifetime time.Duration // default 1 min
}

// Cache is safe for concurrent use.
type Cache struct {
	cfg      Config
	profiles *memo.Cache[game.PlayerID, standing]
	names    *memo.Cache[game.PlayerID, string]
	counter  *stats.Counter
}

// standing is a profile, or that there is none yet.
type standing struct {
	profile game.Profile
	found   bool
}

// Stats counts since the start of the process.
type Stats struct {
	Players int    `json:"players"` // that are in it
	Hits    uint64 `json:"hits"`
	Misses  uint64 `json:"misses"`
}

// New checks cfg.
func New(cfg Config) (*Cache, error) {
	if cfg.Source == nil || cfg.Tell == nil {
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
	c.profiles = memo.New(memo.Options[game.PlayerID, standing]{
		MaximumSize: cfg.Size, Lifetime: cfg.Lifetime, Counter: c.counter,
	})
	c.names = memo.New(memo.Options[game.PlayerID, string]{
		MaximumSize: cfg.Size, Lifetime: cfg.Lifetime, Counter: c.counter,
	})
	return c, nil
}

// Close ends the goroutines that take out what is old.
func (c *Cache) Close() error {
	c.profiles.Close()
	c.names.Close()
	return nil
}

// Profile is a player's standing, else game.ErrNotFound.
func (c *Cache) Profile(ctx context.Context, player game.PlayerID) (game.Profile, error) {
	// What is forgotten while it is read is read again.
	s, err := c.profiles.Get(ctx, player, func(ctx context.Context, player game.PlayerID) (standing, error) {
		p, err := c.cfg.Source.Profile(ctx, player)
		if errors.Is(err, game.ErrNotFound) { // newcomers look at it most
			return standing{}, nil
		}
		return standing{p, true}, err
	})
	if err == nil && !s.found {
		err = game.ErrNotFound
	}
	return s.profile, err
}

// Names returns what players are called. Who is not known is left out.
func (c *Cache) Names(ctx context.Context, players []game.PlayerID) (map[game.PlayerID]string, error) {
	return c.names.BulkGet(ctx, players, c.cfg.Source.Names)
}

// Changed has all nodes forget players.
func (c *Cache) Changed(players ...game.PlayerID) {
	c.Forget(players...)
	c.cfg.Tell(players)
}

// Forget has this node read players again.
func (c *Cache) Forget(players ...game.PlayerID) {
	for _, p := range players {
		c.profiles.Invalidate(p)
		c.names.Invalidate(p)
	}
}

// Clear forgets all.
func (c *Cache) Clear() {
	c.profiles.InvalidateAll()
	c.names.InvalidateAll()
}

// Stats returns the counters.
func (c *Cache) Stats() Stats {
	s := c.counter.Snapshot()
	return Stats{Players: c.profiles.EstimatedSize(), Hits: s.Hits, Misses: s.Misses}
}
