package directory

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// blockTable is the database's blocks.
type blockTable struct {
	mu     sync.Mutex
	rows   []store.Block
	down   bool
	during func() // runs once, after a page has been read
}

func (b *blockTable) edit(f func()) {
	b.mu.Lock()
	defer b.mu.Unlock()
	f()
}

func (b *blockTable) BlocksAfter(_ context.Context, after store.Block, limit int) ([]store.Block, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.down {
		return nil, errors.New("down")
	}
	page := slices.DeleteFunc(slices.Clone(b.rows), func(row store.Block) bool { return compareBlocks(row, after) <= 0 })
	if b.during != nil {
		b.during()
		b.during = nil
	}
	return page[:min(limit, len(page))], nil
}

// fullPool fails every lookup.
type fullPool struct{}

func (fullPool) Submit(func()) error { return errors.New("full") }

// between describes the blocks that a failed lookup finds between two players.
func between(k *KnownBlocks, caller, other game.PlayerID) (found string) {
	Challenges{Pool: fullPool{}, Known: k}.Parties(caller, []game.PlayerID{other}, nil, func(p []*coordpb.ChallengeParty, err error) {
		switch {
		case err == nil:
			found = "no error"
		case p == nil:
			found = "unknown"
		case p[1].Blocks:
			found = "is blocked"
		case p[1].Blocked:
			found = "blocks"
		}
	})
	return found
}

func TestLastKnownBlocks(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		db, file := &blockTable{down: true}, filepath.Join(t.TempDir(), "blocks.bin")
		for player := range game.PlayerID(2 * blocksPage) {
			db.rows = append(db.rows, store.Block{Player: 10 + player, Other: 1})
		}
		k := NewKnownBlocks(db, file)
		go k.Run(t.Context())
		want := func(when string, caller, other game.PlayerID, found string) {
			t.Helper()
			time.Sleep(6 * time.Second)
			for name, copy := range map[string]*KnownBlocks{"running": k, "restarted": NewKnownBlocks(db, file)} {
				if got := between(copy, caller, other); got != found {
					t.Errorf("%s, a %s node finds that %d %q %d, want %q", when, name, caller, got, other, found)
				}
				var blocked []game.PlayerID
				if found == "blocks" {
					blocked = append(blocked, other)
				}
				if got, known := copy.By(caller); !slices.Equal(got, blocked) || known == (found == "unknown") {
					t.Errorf("%s, a %s node lists %v for %d, known: %v", when, name, got, caller, known)
				}
			}
		}
		want("before the first read", 1, 2, "unknown")

		db.edit(func() {
			db.down = false
			db.during = func() { k.Note(store.Block{Player: 2, Other: 3}, true) }
		})
		want("after it", 1, 9+2*blocksPage, "is blocked")
		want("after it", 1, 2, "")
		want("with a block that the read has missed", 2, 3, "blocks")

		db.edit(func() { db.down = true })
		k.Note(store.Block{Player: 10, Other: 1}, false)
		time.Sleep(time.Hour)
		want("after an unblock", 10, 1, "")
		want("in a long outage", 11, 1, "blocks")

		db.edit(func() { db.down, db.rows = false, []store.Block{{Player: 10, Other: 1}} })
		want("after changes that the node was not told", 10, 1, "blocks")
		want("after changes that the node was not told", 11, 1, "")

		if err := os.Truncate(file, blockSize-1); err != nil {
			t.Fatal(err)
		}
		if got := between(NewKnownBlocks(db, file), 10, 1); got != "unknown" {
			t.Errorf("a damaged file gives %q", got)
		}
	})
}
