// Package blobstore defines the object store: immutable blobs, addressed by the SHA-256 of their content.
//
//	id := blobstore.Sum(data)
//	err := store.Put(ctx, id, int64(len(data)), bytes.NewReader(data))
//	data, err = blobstore.Read(ctx, store, id, most)
//
// Three implementations pass one suite (blobstoretest): a local directory, S3, and the cluster's own disks (node/storage/objects).
// A store has no names or owners: the caller that puts an object must remember its ID and delete it. An ID's content never
// changes, so writers cannot conflict, which keeps the implementations small.
//
// There are no transactions and no ordering guarantees. Any package may import this one; only packages that choose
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
	// ErrDamaged means that the content does not match the ID. Retrying is safe.
	ErrDamaged = errors.New("blobstore: the content does not match its SHA-256 ID")
	// ErrFull means that a space limit is reached. Reads and deletes still work.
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

// Info is an object's metadata.
type Info struct {
	ID       ID
	Size     int64
	Modified time.Time // time of the last Put, by the store's clock, accurate to a second
}

// Store stores objects. Implementations are safe for concurrent use. They report transient failures with errors other than
// ErrNotFound, ErrDamaged and ErrFull.
type Store interface {
	// Put stores the next size bytes of content. If they do not match id, it stores nothing and returns ErrDamaged. Once it
	// returns nil, the object survives a power failure. Put is idempotent, and repairs a damaged copy.
	Put(ctx context.Context, id ID, size int64, content io.Reader) error
	// Get reads up to length bytes from offset, or to the end if length is negative. If it detects damage, the reader fails with
	// ErrDamaged. The caller must close the reader, which also fails once ctx is done.
	Get(ctx context.Context, id ID, offset, length int64) (io.ReadCloser, error)
	Head(ctx context.Context, id ID) (Info, error)
	// Delete removes an object. Deleting a missing object succeeds.
	Delete(ctx context.Context, id ID) error
	// List returns at most limit objects with IDs above after, in ID order. The zero ID starts at the beginning.
	List(ctx context.Context, after ID, limit int) ([]Info, error)
}

// Read returns a whole object, or an error if it is larger than most bytes.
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

// Check returns a reader of the next size bytes of content. It withholds the final read until it has verified the hash, and
// fails with ErrDamaged on a mismatch, so a caller that reads to the end never accepts wrong content.
func Check(content io.Reader, id ID, size int64) io.Reader {
	return &checked{content: content, id: id, left: size, hash: sha256.New()}
}

type checked struct {
	content io.Reader
	id      ID
	left    int64
	hash    hash.Hash
	end     error // final result of Read; nil until then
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
