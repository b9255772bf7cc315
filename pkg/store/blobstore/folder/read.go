package folder

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"os"

	"teahouse/pkg/store/blobstore"
)

// Get implements blobstore.Store. A read of the whole object is also verified against its ID.
func (s *Store) Get(ctx context.Context, id blobstore.ID, offset, length int64) (io.ReadCloser, error) {
	f, err := os.Open(s.name(id))
	if err != nil {
		return nil, notFound(err)
	}
	info, err := f.Stat()
	if err != nil || offset < 0 {
		return nil, errors.Join(err, f.Close(), fmt.Errorf("folder: object %s: invalid offset %d", id, offset))
	}
	size := content(info.Size())
	end := size
	if length >= 0 && length < size-offset {
		end = offset + length
	}
	r := &blockReader{f: f, size: size, at: min(offset, size), end: max(end, min(offset, size))}
	whole := io.Reader(&reader{ctx, r})
	if offset == 0 && end == size {
		whole = blobstore.Check(whole, id, size)
	}
	return struct {
		io.Reader
		io.Closer
	}{whole, f}, nil
}

// blockReader verifies each block's checksum before returning its bytes.
type blockReader struct {
	f             *os.File
	size, at, end int64
	buf           []byte // the last block read
	left          []byte // the part of buf not yet returned
}

func (r *blockReader) Read(p []byte) (int, error) {
	if len(r.left) == 0 {
		if r.at >= r.end {
			return 0, io.EOF
		}
		if whole := min(int64(len(p)), r.end-r.at) / block * block; r.at%block == 0 && whole > 0 {
			return r.straight(p[:whole])
		}
		if err := r.next(); err != nil {
			return 0, err
		}
	}
	n := copy(p, r.left)
	r.left = r.left[n:]
	return n, nil
}

// straight reads whole blocks directly into p.
func (r *blockReader) straight(p []byte) (int, error) {
	want := make([]byte, sum*blocks(int64(len(p))))
	_, err := r.f.ReadAt(p, r.at)
	if err == nil {
		_, err = r.f.ReadAt(want, r.size+r.at/block*sum)
	}
	if err != nil {
		return 0, fmt.Errorf("%w: %w", blobstore.ErrDamaged, err)
	}
	for done := 0; done < len(p); done += block {
		if checksum(p[done:done+block]) != binary.BigEndian.Uint32(want[done/block*sum:]) {
			return 0, fmt.Errorf("%w: checksum mismatch in the block at offset %d", blobstore.ErrDamaged, r.at+int64(done))
		}
	}
	r.at += int64(len(p))
	return len(p), nil
}

func (r *blockReader) next() error {
	number := r.at / block
	begin := number * block
	stop := min(begin+block, r.size)
	if r.buf == nil {
		r.buf = make([]byte, min(block, r.size))
	}
	b := r.buf[:stop-begin]
	var want [sum]byte
	_, err := r.f.ReadAt(b, begin)
	if err == nil {
		_, err = r.f.ReadAt(want[:], r.size+number*sum)
	}
	if err != nil {
		return fmt.Errorf("%w: %w", blobstore.ErrDamaged, err) // a disk error or a truncated file
	}
	if checksum(b) != binary.BigEndian.Uint32(want[:]) {
		return fmt.Errorf("%w: checksum mismatch in the block at offset %d", blobstore.ErrDamaged, begin)
	}
	r.left = b[r.at-begin : min(stop, r.end)-begin]
	r.at = min(stop, r.end)
	return nil
}
