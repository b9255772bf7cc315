package token

import (
	"context"
	"io/fs"
	"log/slog"
	"os"
	"sync/atomic"
	"time"
)

// followEvery is how often Follow checks a file for changes.
const followEvery = 2 * time.Second

// keys holds the keys of a key file; there is at least one.
type keys[K any] struct {
	now  atomic.Pointer[[]K]
	path string // "" = not loaded from a file
	read func() ([]K, error)
	seen fs.FileInfo // the file's state at the last read; owned by Follow
}

func (k *keys[K]) get() []K { return *k.now.Load() }

func fixed[K any](key K) *keys[K] {
	k := new(keys[K])
	k.now.Store(&[]K{key})
	return k
}

func load[K any](path string, read func() ([]K, error)) (*keys[K], error) {
	k := &keys[K]{path: path, read: read}
	k.seen, _ = os.Stat(path) // before the read, so that a change in between causes a reload
	all, err := read()
	if err != nil {
		return nil, err
	}
	k.now.Store(&all)
	return k, nil
}

// follow reads the file again when it has changed, until ctx ends.
func (k *keys[K]) follow(ctx context.Context, log *slog.Logger) {
	if k.path == "" {
		return
	}
	tick := time.NewTicker(followEvery)
	defer tick.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		}
		info, err := os.Stat(k.path)
		if err != nil || same(info, k.seen) {
			continue // the file is unchanged, or may be missing while it is replaced
		}
		k.seen = info
		all, err := k.read()
		if err != nil {
			log.Error("cannot reload the token keys; the previous keys stay in use", "error", err)
			continue
		}
		k.now.Store(&all)
		log.Info("keys were read again", "file", k.path, "keys", len(all))
	}
}

func same(a, b fs.FileInfo) bool {
	return b != nil && os.SameFile(a, b) && a.Size() == b.Size() && a.ModTime().Equal(b.ModTime()) && a.Mode() == b.Mode()
}

// Follow reloads the key whenever its file changes, until ctx is done. An unusable key is logged, and the
// previous one stays in use. One call covers all Signers derived with For.
func (s *Signer) Follow(ctx context.Context, log *slog.Logger) { s.key.follow(ctx, log) }

// Follow reads the keys again whenever their file changes, as for a Signer.
func (v *Verifier) Follow(ctx context.Context, log *slog.Logger) { v.key.follow(ctx, log) }
