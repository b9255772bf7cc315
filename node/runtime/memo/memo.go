// Package memo is the bounded in-memory cache of a node's services: a typed view of one otter cache type.
//
//	names := memo.New(memo.Options[game.PlayerID, string]{MaximumSize: 1000})
//	name, err := names.Get(ctx, player, load)
//
// Do not use otter directly. The compiler generates several megabytes of code for each instantiation
// of its Cache, and again in every package that can reach the type, which multiplies their build time.
package memo

import (
	"context"
	"time"

	"github.com/maypok86/otter/v2"
	"github.com/maypok86/otter/v2/stats"
)

// Options need either MaximumSize, or MaximumWeight and Weigher.
type Options[K comparable, V any] struct {
	MaximumSize   int
	MaximumWeight uint64
	Weigher       func(K, V) uint32
	Lifetime      time.Duration  // since an entry was written; 0 = unlimited. A cache with a lifetime must be closed.
	Counter       *stats.Counter // counts hits and misses; may be nil
}

// Cache is a bounded map that is safe for concurrent use. When it is full, the least used entries are evicted.
type Cache[K comparable, V any] struct{ untyped }

// untyped hides the otter type from importers.
type untyped interface {
	GetIfPresent(key any) (any, bool)
	Set(key, value any) (any, bool)
	ComputeIfAbsent(key any, create func() (any, bool)) (any, bool)
	Get(ctx context.Context, key any, load otter.Loader[any, any]) (any, error)
	BulkGet(ctx context.Context, keys []any, load otter.BulkLoader[any, any]) (map[any]any, error)
	Invalidate(key any) (any, bool)
	InvalidateAll()
	EstimatedSize() int
	StopAllGoroutines() bool
}

// New panics if the options contradict each other.
func New[K comparable, V any](o Options[K, V]) *Cache[K, V] {
	erased := Options[any, any]{MaximumSize: o.MaximumSize, MaximumWeight: o.MaximumWeight, Lifetime: o.Lifetime, Counter: o.Counter}
	if o.Weigher != nil {
		erased.Weigher = func(key, value any) uint32 { return o.Weigher(key.(K), value.(V)) }
	}
	return &Cache[K, V]{newUntyped(erased)}
}

//go:noinline
func newUntyped(o Options[any, any]) untyped {
	options := &otter.Options[any, any]{MaximumSize: o.MaximumSize, MaximumWeight: o.MaximumWeight, Weigher: o.Weigher}
	if o.Lifetime > 0 {
		options.ExpiryCalculator = otter.ExpiryWriting[any, any](o.Lifetime)
	}
	if o.Counter != nil {
		options.StatsRecorder = o.Counter
	}
	return otter.Must(options)
}

// GetIfPresent returns a key's cached value, if there is one. It never loads.
func (c *Cache[K, V]) GetIfPresent(key K) (V, bool) {
	found, ok := c.untyped.GetIfPresent(key)
	value, _ := found.(V)
	return value, ok
}

// Set adds or replaces an entry.
func (c *Cache[K, V]) Set(key K, value V) { c.untyped.Set(key, value) }

// GetOrCreate calls create, which must be quick, if the key is absent.
func (c *Cache[K, V]) GetOrCreate(key K, create func() V) V {
	value, _ := c.ComputeIfAbsent(key, func() (any, bool) { return create(), false })
	return value.(V)
}

// Get loads an absent key once, however many callers wait for it. Errors are not cached.
func (c *Cache[K, V]) Get(ctx context.Context, key K, load func(context.Context, K) (V, error)) (V, error) {
	found, err := c.untyped.Get(ctx, key, otter.LoaderFunc[any, any](func(ctx context.Context, _ any) (any, error) { return load(ctx, key) }))
	value, _ := found.(V)
	return value, err
}

// BulkGet is Get for several keys. Keys that load leaves out are left out of the result.
func (c *Cache[K, V]) BulkGet(ctx context.Context, keys []K, load func(context.Context, []K) (map[K]V, error)) (map[K]V, error) {
	found, err := c.untyped.BulkGet(ctx, convert[any](keys), otter.BulkLoaderFunc[any, any](func(ctx context.Context, absent []any) (map[any]any, error) {
		loaded, err := load(ctx, convert[K](absent))
		return convertMap[any, any](loaded), err
	}))
	return convertMap[K, V](found), err
}

// Invalidate removes an entry. A load of it that is in progress is not cached.
func (c *Cache[K, V]) Invalidate(key K) { c.untyped.Invalidate(key) }

// Close stops the goroutine that removes expired entries.
func (c *Cache[K, V]) Close() { c.StopAllGoroutines() }

func convert[To, From any](from []From) []To {
	to := make([]To, len(from))
	for i, v := range from {
		to[i] = any(v).(To)
	}
	return to
}

func convertMap[K comparable, V any, FromK comparable, FromV any](from map[FromK]FromV) map[K]V {
	to := make(map[K]V, len(from))
	for k, v := range from {
		to[any(k).(K)] = any(v).(V)
	}
	return to
}
