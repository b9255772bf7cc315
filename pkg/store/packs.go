package store

import (
	"context"
	"time"
)

// Pack is an object that holds the archives of many hands, in a store outside the database.
type Pack struct {
	Object [32]byte // SHA-256 of its bytes, which is also its id
	Size   int64    // bytes
	Place  string   // a description of the store, for operators
	Made   time.Time
	Used   bool // some of its archives are still retained
}

// Unpacked is a hand whose archive is still in the database.
type Unpacked struct {
	ID       uint64 // the hand's id, as in HandLine
	Finished time.Time
}

// InPack is the byte range of a hand's archive in the unpacked content of a pack.
type InPack struct {
	ID            uint64
	Start, Length int
}

// Packs moves archives out of the database. An archive enters the database when its hand is settled, and stays until it has been
// stored in a pack. So settlement never depends on another store, and at worst an archive is stored twice.
type Packs interface {
	// Unpacked lists up to limit hands whose archives are still in the database, in order of settlement.
	Unpacked(ctx context.Context, limit int) ([]Unpacked, error)
	// Records returns the archives of such hands, by id. Those that no longer exist are omitted.
	Records(ctx context.Context, ids []uint64) (map[uint64][]byte, error)
	// Packed atomically records that archives are in a pack and removes them from the database. It skips archives that are deleted or
	// already packed. It fails with ErrReplaced if a process with a higher term has taken over deleting and packing.
	Packed(ctx context.Context, term uint64, p Pack, at []InPack) error
	// Packs lists up to limit packs whose Object is above after, in that order.
	Packs(ctx context.Context, after [32]byte, limit int) ([]Pack, error)
	// Witnessed returns a test of whether the database was the cluster's at a time, and has kept what was written then. Only for such
	// a time does the lack of a row show that an object is unused.
	Witnessed(ctx context.Context) (func(time.Time) bool, error)
	// Forget drops the record of an unused pack. term is as in Packed.
	Forget(ctx context.Context, term uint64, object [32]byte) error
}
