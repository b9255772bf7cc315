// Package folder stores objects as files, for the processes of one host.
//
//	store, err := folder.Open(folder.Config{Dir: dir, MinFree: 256 << 20})
//
// A file is named by the object's ID. It holds the content followed by a CRC-32C of each 64 KiB block, so a range can be
// verified without reading the rest. Files are written under a temporary name, synced and renamed, so an object is never
// partial. Several processes may share a directory that has no quota.
package folder

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"golang.org/x/sys/unix"

	"teahouse/pkg/base/durable"
	"teahouse/pkg/base/keyfile"
	"teahouse/pkg/store/blobstore"
)

const (
	block = 64 << 10 // bytes that one checksum covers
	sum   = 4        // bytes of a checksum
)

// Config sets the directory and its space limits.
type Config struct {
	Dir string // created if missing, and accessible only to this user
	// MinFree is the number of bytes to leave free for other users of the file system.
	MinFree uint64
	// Quota limits the total size of the files, in bytes; 0 = no limit. It works only if one process uses the directory.
	Quota int64
	// Free returns the number of free bytes. By default it asks the file system.
	Free func() (uint64, error)
}

// Store is a blobstore.Store.
type Store struct {
	inFlight atomic.Int64 // bytes of Puts in progress, which already count against the limits
	cfg      Config

	mu    sync.Mutex // held while a file is renamed into place or removed
	usage Usage
}

// Usage is this process's count of the stored objects.
type Usage struct {
	Objects int64 `json:"objects"`
	Bytes   int64 `json:"bytes"` // total size of the files, including checksums
}

var _ blobstore.Store = (*Store)(nil)

// Open creates the directory if needed, counts its objects and removes the temporary files of killed processes.
func Open(cfg Config) (*Store, error) {
	s := &Store{cfg: cfg}
	if cfg.Free == nil {
		s.cfg.Free = s.free
	}
	if err := keyfile.Folder(cfg.Dir); err != nil {
		return nil, fmt.Errorf("folder: %w", err)
	}
	for i := range 256 {
		dir := s.subdir(byte(i))
		if err := os.Mkdir(dir, 0o700); err == nil {
			continue
		} else if !errors.Is(err, fs.ErrExist) {
			return nil, fmt.Errorf("folder: %w", err)
		}
		entries, err := os.ReadDir(dir)
		if err != nil {
			return nil, fmt.Errorf("folder: %w", err)
		}
		hasOthers := false
		for _, e := range entries {
			info, err := e.Info()
			if err != nil { // deleted concurrently
				continue
			}
			if _, err := blobstore.ParseID(e.Name()); err == nil {
				s.usage.Objects++
				s.usage.Bytes += info.Size()
			} else {
				hasOthers = true
			}
		}
		if hasOthers {
			durable.Sweep(dir, "")
		}
	}
	return s, durable.SyncFile(cfg.Dir)
}

// subdir returns the subdirectory for IDs that start with the byte first. Subdirectories avoid one huge directory.
func (s *Store) subdir(first byte) string {
	return filepath.Join(s.cfg.Dir, fmt.Sprintf("%02x", first))
}

func (s *Store) name(id blobstore.ID) string { return filepath.Join(s.subdir(id[0]), id.String()) }

func (s *Store) free() (uint64, error) {
	var f unix.Statfs_t
	err := unix.Statfs(s.cfg.Dir, &f)
	return uint64(f.Bavail) * uint64(f.Bsize), err
}

// Usage returns the current usage.
func (s *Store) Usage() Usage {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.usage
}

// Room returns ErrFull if size more bytes would exceed a limit.
func (s *Store) Room(size int64) error { return s.fits(s.inFlight.Load() + size) }

func (s *Store) fits(size int64) error {
	free, err := s.cfg.Free()
	if err != nil {
		return fmt.Errorf("folder: %w", err)
	}
	if free < s.cfg.MinFree+uint64(size) {
		return fmt.Errorf("%w: the disk has %d bytes free, and %d must stay free", blobstore.ErrFull, free, s.cfg.MinFree)
	}
	if used := s.Usage().Bytes; s.cfg.Quota > 0 && used+size > s.cfg.Quota {
		return fmt.Errorf("%w: %d bytes of %d are used", blobstore.ErrFull, used, s.cfg.Quota)
	}
	return nil
}

// Put implements blobstore.Store.
func (s *Store) Put(ctx context.Context, id blobstore.ID, size int64, content io.Reader) error {
	whole := size + sum*blocks(size)
	arrived := sync.OnceFunc(func() { s.inFlight.Add(-whole) })
	defer arrived()
	if err := s.fits(s.inFlight.Add(whole)); err != nil {
		return err
	}
	place := func(from, to string) error {
		if err := ctx.Err(); err != nil {
			return err
		}
		s.mu.Lock()
		defer s.mu.Unlock()
		before, there := os.Stat(to)
		if err := os.Rename(from, to); err != nil {
			return err
		}
		if there == nil {
			s.usage.Bytes -= before.Size()
			s.usage.Objects--
		}
		s.usage.Bytes += whole
		s.usage.Objects++
		arrived()
		return nil
	}
	err := durable.Put(s.name(id), 0o600, place, func(f io.Writer) error {
		return write(f, blobstore.Check(&reader{ctx, content}, id, size), size)
	})
	if errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT) {
		return fmt.Errorf("%w: %w", blobstore.ErrFull, err)
	}
	return err
}

// reader fails once its context is done.
type reader struct {
	ctx context.Context
	io.Reader
}

func (r *reader) Read(p []byte) (int, error) {
	if err := r.ctx.Err(); err != nil {
		return 0, err
	}
	return r.Reader.Read(p)
}

// write writes the content, then the checksums of its blocks.
func write(f io.Writer, content io.Reader, size int64) error {
	sums := make([]byte, 0, sum*min(blocks(size), 1<<10))
	buf := make([]byte, min(block, size+1))
	for {
		n, err := io.ReadFull(content, buf)
		if n > 0 {
			sums = binary.BigEndian.AppendUint32(sums, checksum(buf[:n]))
			if _, err := f.Write(buf[:n]); err != nil {
				return err
			}
		}
		switch err {
		case nil:
		case io.EOF, io.ErrUnexpectedEOF:
			_, err = f.Write(sums)
			return err
		default:
			return err
		}
	}
}

func checksum(b []byte) uint32 { return crc32.Checksum(b, crc32.MakeTable(crc32.Castagnoli)) }

func blocks(size int64) int64 { return (size + block - 1) / block }

// content returns the object's size, given the size of its file including checksums.
func content(file int64) int64 { return max(0, file-sum*((file+block+sum-1)/(block+sum))) }

// Head implements blobstore.Store.
func (s *Store) Head(_ context.Context, id blobstore.ID) (blobstore.Info, error) {
	info, err := os.Stat(s.name(id))
	if err != nil {
		return blobstore.Info{}, notFound(err)
	}
	return blobstore.Info{ID: id, Size: content(info.Size()), Modified: info.ModTime()}, nil
}

// SetModified gives a copy of an object the time of its original, by which a sweep judges whether the database should know it.
func (s *Store) SetModified(id blobstore.ID, at time.Time) error {
	if err := os.Chtimes(s.name(id), time.Time{}, at); err != nil {
		return notFound(err)
	}
	return nil
}

func notFound(err error) error {
	if errors.Is(err, fs.ErrNotExist) {
		return blobstore.ErrNotFound
	}
	return fmt.Errorf("folder: %w", err)
}

// Delete implements blobstore.Store.
func (s *Store) Delete(_ context.Context, id blobstore.ID) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	info, err := os.Stat(s.name(id))
	if err == nil {
		err = os.Remove(s.name(id))
	}
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil
	case err != nil:
		return fmt.Errorf("folder: %w", err)
	}
	s.usage.Objects--
	s.usage.Bytes -= info.Size()
	return nil
}

// List implements blobstore.Store.
func (s *Store) List(ctx context.Context, after blobstore.ID, limit int) (list []blobstore.Info, err error) {
	for i := int(after[0]); i < 256; i++ {
		entries, err := os.ReadDir(s.subdir(byte(i)))
		if err = errors.Join(err, ctx.Err()); err != nil {
			return nil, fmt.Errorf("folder: %w", err)
		}
		for _, e := range entries { // sorted by name
			if len(list) >= limit {
				return list, nil
			}
			id, err := blobstore.ParseID(e.Name())
			if err != nil || e.Name() <= after.String() {
				continue
			}
			if info, err := e.Info(); err == nil { // otherwise it was just deleted
				list = append(list, blobstore.Info{ID: id, Size: content(info.Size()), Modified: info.ModTime()})
			}
		}
	}
	return list, nil
}
