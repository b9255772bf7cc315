package directory

import (
	"cmp"
	"context"
	"encoding/binary"
	"fmt"
	"maps"
	"os"
	"slices"
	"sync"
	"time"

	"teahouse/node/runtime/duty"
	"teahouse/pkg/base/durable"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

const (
	// maxBlocks limits a node's copy to 32 MB, and maxChanges the changes between two reads.
	maxBlocks, maxChanges = 2_000_000, 100_000
	blocksPage            = 1000
	// The database is read every rereadAfter plus rereadPerBlock for each block, so that a long list causes no more load than a short
	// one. savePerBlock spaces the writes of the file likewise.
	rereadAfter, rereadPerBlock, savePerBlock = 30 * time.Second, 200 * time.Microsecond, 10 * time.Microsecond
	// blockSize is the size of a block in the file, which holds all of them in order: two ids, in big-endian order.
	blockSize = 16
)

// BlockStore lists all blocks.
type BlockStore interface {
	// BlocksAfter returns up to limit blocks that follow after, in order of player and other.
	BlocksAfter(ctx context.Context, after store.Block, limit int) ([]store.Block, error)
}

// KnownBlocks is a node's copy of all blocks between players, which applies when a lookup in the database fails. Every node keeps
// one, also on disk, because any may restart or become the coordinator's leader during an outage. It is safe for concurrent use.
type KnownBlocks struct {
	store BlockStore
	file  string
	wake  chan struct{}

	readAt, savedAt time.Time // used only by Run

	mu      sync.Mutex
	known   bool
	all     []store.Block          // sorted; replaced, never changed
	changes map[store.Block]change // override all
	noted   int                    // the number of the last change
	unsaved bool
}

// change is a block that a player has set or lifted.
type change struct {
	on     bool
	number int
}

// NewKnownBlocks returns the copy that the file holds, if there is one.
func NewKnownBlocks(db BlockStore, file string) *KnownBlocks {
	k := &KnownBlocks{store: db, file: file, wake: make(chan struct{}, 1), changes: make(map[store.Block]change)}
	k.wake <- struct{}{}
	data, err := os.ReadFile(file)
	if err != nil || len(data)%blockSize != 0 {
		return k // the blocks are unknown until the database answers
	}
	for b := range slices.Chunk(data, blockSize) {
		k.all = append(k.all, store.Block{Player: game.PlayerID(binary.BigEndian.Uint64(b)), Other: game.PlayerID(binary.BigEndian.Uint64(b[8:]))})
	}
	k.known = slices.IsSortedFunc(k.all, compareBlocks)
	return k
}

// compareBlocks orders ids as the database does, which stores them as signed numbers.
func compareBlocks(a, b store.Block) int {
	return cmp.Or(cmp.Compare(int64(a.Player), int64(b.Player)), cmp.Compare(int64(a.Other), int64(b.Other)))
}

// Has reports whether a block was last known to be set. known is false if this node has no copy.
func (k *KnownBlocks) Has(b store.Block) (has, known bool) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if c, changed := k.changes[b]; changed {
		return c.on, k.known
	}
	_, has = slices.BinarySearchFunc(k.all, b, compareBlocks)
	return has, k.known
}

// By returns the players that a player was last known to block. known is false if this node has no copy.
func (k *KnownBlocks) By(player game.PlayerID) (others []game.PlayerID, known bool) {
	k.mu.Lock()
	defer k.mu.Unlock()
	first, _ := slices.BinarySearchFunc(k.all, store.Block{Player: player, Other: store.FirstBlock.Player}, compareBlocks)
	for _, b := range k.all[first:] {
		if b.Player != player {
			break
		}
		if _, changed := k.changes[b]; !changed {
			others = append(others, b.Other)
		}
	}
	for b, c := range k.changes {
		if b.Player == player && c.on {
			others = append(others, b.Other)
		}
	}
	slices.Sort(others)
	return others, k.known
}

// Note records a change that the database has stored. A node that is not told learns of it at its next read.
func (k *KnownBlocks) Note(b store.Block, on bool) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if _, changed := k.changes[b]; !changed && len(k.changes) >= maxChanges {
		return
	}
	k.noted++
	k.changes[b] = change{on, k.noted}
	k.unsaved = true
	select {
	case k.wake <- struct{}{}:
	default:
	}
}

// Run keeps the copy and its file current until ctx ends.
func (k *KnownBlocks) Run(ctx context.Context) error {
	return duty.Poll{Job: duty.Blocks, Every: 5 * time.Second, Wake: k.wake, Step: k.step}.Run(ctx)
}

func (k *KnownBlocks) step(ctx context.Context) error {
	saveErr := k.save() // before the read, which may wait for the database
	if err := k.read(ctx); err != nil {
		return err
	}
	return cmp.Or(saveErr, k.save())
}

// read replaces the copy with the database's blocks, if that is due.
func (k *KnownBlocks) read(ctx context.Context) error {
	k.mu.Lock()
	noted, count := k.noted, len(k.all)
	k.mu.Unlock()
	if time.Since(k.readAt) < rereadAfter+time.Duration(count)*rereadPerBlock {
		return nil
	}
	all := make([]store.Block, 0, count)
	for after := store.FirstBlock; len(all) <= maxBlocks; after = all[len(all)-1] {
		page, err := k.store.BlocksAfter(ctx, after, blocksPage)
		if err != nil {
			return err
		}
		all = append(all, page...)
		if len(page) < blocksPage {
			break
		}
	}
	k.readAt = time.Now()

	k.mu.Lock()
	defer k.mu.Unlock()
	k.unsaved = k.unsaved || !k.known || len(k.changes) > 0 || !slices.Equal(all, k.all)
	k.all, k.known = all, len(all) <= maxBlocks
	maps.DeleteFunc(k.changes, func(_ store.Block, c change) bool { return c.number <= noted })
	if !k.known {
		os.Remove(k.file) // it would pass for complete after a restart
		return fmt.Errorf("there are more than %d blocks", maxBlocks)
	}
	return nil
}

// save writes the file, if that is due.
func (k *KnownBlocks) save() error {
	k.mu.Lock()
	if !k.known || !k.unsaved || time.Since(k.savedAt) < time.Duration(len(k.all))*savePerBlock {
		k.mu.Unlock()
		return nil
	}
	stored, changes := k.all, maps.Clone(k.changes)
	k.unsaved = false
	k.mu.Unlock()

	all := slices.DeleteFunc(slices.Clone(stored), func(b store.Block) bool { return changes[b].number != 0 })
	for b, c := range changes {
		if c.on {
			all = append(all, b)
		}
	}
	slices.SortFunc(all, compareBlocks)
	data := make([]byte, 0, len(all)*blockSize)
	for _, b := range all {
		data = binary.BigEndian.AppendUint64(data, uint64(b.Player))
		data = binary.BigEndian.AppendUint64(data, uint64(b.Other))
	}
	err := durable.Replace(k.file, data, 0o600)
	k.savedAt = time.Now()

	k.mu.Lock()
	defer k.mu.Unlock()
	k.unsaved = k.unsaved || err != nil
	return err
}
