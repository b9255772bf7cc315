// Package blobstore is the contract of the object store: bytes that never change, under the SHA-256 of themselves.
//
//	id := blobstore.Sum(data)
//	err := store.Put(ctx, id, int64(len(data)), bytes.NewReader(data))
//	data, err = blobstore.Read(ctx, store, id, most)
//
// Three implementations pass one suite (blobstoretest): a folder of one host, S3, and the cluster's own disks (node/objects).
// A store knows no names and no owners: who puts something keeps its id, and deletes it. Nothing is ever written over, so there is nothing
// that two could disagree about; that is what makes a store small.
//
// It is no database: it has neither transactions nor an order of events. Anybody may import the contract; only packages that choose
// technologies import an implementation.
package blobstore

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"hash"
	"io"
	"time"
)

var (
	// ErrNotFound means that the store has no such object.
	ErrNotFound = errors.New("blobstore: no such object")
	// ErrDamaged means that the bytes are not those that the id names. None of them is lost by asking again.
	ErrDamaged = errors.New("blobstore: the content does not match its SHA-256 ID")
	// ErrFull means that a bound on space is reached: what is there can be read and deleted.
	ErrFull = errors.New("blobstore: the store is full")
)

// ID is the SHA-256 of an object's bytes.
type ID [sha256.Size]byte

// Sum is the id of data.
func Sum(data []byte) ID { return sha256.Sum256(data) }

// ParseID is the inverse of String.
func ParseID(text string) (id ID, err error) {
	if len(text) != 2*len(id) {
		return id, fmt.Errorf("blobstore: an ID must have %d hexadecimal digits", 2*len(id))
	}
	if _, err = hex.Decode(id[:], []byte(text)); err != nil || id.String() != text {
		return ID{}, errors.New("blobstore: an ID may contain only 0-9 and a-f")
	}
	return id, nil
}

func (id ID) String() string { return hex.EncodeToString(id[:]) }

// Info is what a store knows of an object.
type Info struct {
	ID       ID
	Size     int64
	Modified time.Time // when it was put last, by the store's clock, to the second
}

// Store keeps objects. Implementations are safe for concurrent use. What they cannot do now and may do later is any other error than those above.
type Store interface {
	// Put keeps the next size bytes of content, which must be those of id, else it is ErrDamaged and nothing is kept. When it returns nil
	// the object outlives a power cut. To repeat it does no harm, and mends a damaged copy.
	Put(ctx context.Context, id ID, size int64, content io.Reader) error
	// Get reads length bytes from offset on, or all from there if length is below zero; what lies behind the end is left out. Damage is found
	// before it is handed out: the reader fails with ErrDamaged instead. The reader must be closed, and ends with ctx.
	Get(ctx context.Context, id ID, offset, length int64) (io.ReadCloser, error)
	Head(ctx context.Context, id ID) (Info, error)
	// Delete forgets an object; one that is not there counts as forgotten.
	Delete(ctx context.Context, id ID) error
	// List returns at most limit objects with ids above after, in their order; the zero ID comes before all.
	List(ctx context.Context, after ID, limit int) ([]Info, error)
}

// Read returns a whole object of at most so many bytes.
func Read(ctx context.Context, s Store, id ID, most int64) ([]byte, error) {
	r, err := s.Get(ctx, id, 0, -1)
	if err != nil {
		return nil, err
	}
	data, err := io.ReadAll(io.LimitReader(r, most+1))
	if err = errors.Join(err, r.Close()); err == nil && int64(len(data)) > most {
		err = fmt.Errorf("blobstore: object %s has more than %d bytes", id, most)
	}
	if err != nil {
		return nil, err
	}
	return data, nil
}

// Check returns a reader of the next size bytes of content. It holds the last ones back until it knows that all are those of id, and fails with
// ErrDamaged instead: so whoever waits for the end never takes wrong bytes for an object.
func Check(content io.Reader, id ID, size int64) io.Reader {
	return &checked{content: content, id: id, left: size, hash: sha256.New()}
}

type checked struct {
	content io.Reader
	id      ID
	left    int64
	hash    hash.Hash
	end     error // how it has ended; nil = it has not
}

func (c *checked) Read(p []byte) (n int, err error) {
	if c.end != nil || len(p) == 0 {
		return 0, c.end
	}
	if c.left > 0 {
		n, err = c.content.Read(p[:min(int64(len(p)), c.left)])
		c.hash.Write(p[:n])
		c.left -= int64(n)
	}
	switch {
	case c.left > 0 && err == io.EOF:
		c.end = fmt.Errorf("%w: %d bytes are missing", ErrDamaged, c.left)
		return n, c.end
	case c.left > 0:
		return n, err
	case ID(c.hash.Sum(nil)) != c.id:
		c.end = ErrDamaged
		return 0, c.end
	}
	c.end = io.EOF
	if n == 0 {
		return 0, io.EOF
	}
	return n, nil
}
