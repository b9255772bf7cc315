package raftstore

import (
	"io"

	"github.com/cockroachdb/pebble/v2"
)

// database is the part of pebble.DB that the stores use. No field or method of a store may name Pebble's DB, Batch or Iterator:
// the compiler would generate Pebble's generic code again in every package that can reach the store's type.
type database interface {
	Get(key []byte) ([]byte, io.Closer, error)
	AsyncFlush() (<-chan struct{}, error)
	Close() error
	newBatch() batch
	// iterate covers the keys from lower up to, but not including, upper.
	iterate(lower, upper []byte) (iterator, error)
}

// batch is the part of pebble.Batch that the stores use.
type batch interface {
	Set(key, value []byte, _ *pebble.WriteOptions) error
	SetDeferred(keyLen, valueLen int) *pebble.DeferredBatchOp
	Delete(key []byte, _ *pebble.WriteOptions) error
	DeleteRange(start, end []byte, _ *pebble.WriteOptions) error
	LogData(data []byte, _ *pebble.WriteOptions) error
	Empty() bool
	Commit(*pebble.WriteOptions) error
	Close() error
}

// iterator is the part of pebble.Iterator that the stores use.
type iterator interface {
	First() bool
	Next() bool
	Valid() bool
	Key() []byte
	Value() []byte
	Error() error
	Close() error
}

type pebbleDatabase struct{ *pebble.DB }

func (d pebbleDatabase) newBatch() batch { return d.NewBatch() }

func (d pebbleDatabase) iterate(lower, upper []byte) (iterator, error) {
	return d.NewIter(&pebble.IterOptions{LowerBound: lower, UpperBound: upper})
}
