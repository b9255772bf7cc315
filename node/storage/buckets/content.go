package buckets

import (
	"bytes"
	"context"
	"crypto/md5"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"sort"
	"time"

	"golang.org/x/sync/errgroup"

	"teahouse/node/storage/buckets/sigv4"
	"teahouse/pkg/store"
	"teahouse/pkg/store/blobstore"
)

const (
	// salt is how many random bytes a piece begins with.
	salt = 16
	// pieceSize is how many bytes of an object one piece holds.
	pieceSize = 4 << 20
	// atOnce is how many pieces of an upload are stored concurrently, and keepWithin the timeout for one.
	atOnce, keepWithin = 2, time.Minute
)

// receive stores body as the only part of the upload o, which it creates unless o has an ID. The last piece is stored only once the
// whole body is verified. On failure o is deleted.
func (s *Server) receive(a *request, body io.Reader, size int64, o store.Object, p store.Part) (_ store.Object, _ store.Part, err error) {
	if size > mostObject || size > mostPart && a.claim != nil { // mostPart does not apply to operators, who restore a whole object in one request
		return o, p, errTooLarge
	}
	defer func() {
		if err != nil {
			s.abandon(a, o)
		}
	}()
	lease := s.newLease(a.r.Context(), o.ID)
	defer lease.stop()
	var puts errgroup.Group
	puts.SetLimit(atOnce)
	ctx, stop := context.WithCancelCause(a.r.Context())
	defer stop(nil)
	defer puts.Wait()
	hash := md5.New()
	for left, n := size, 0; n == 0 || left > 0; n++ {
		long := min(left, pieceSize)
		back, err := s.memory.take(ctx, a.in.Owner, salt+long)
		if err != nil {
			return o, p, err
		}
		data := make([]byte, salt+long)
		rand.Read(data[:salt])
		if _, err = io.ReadFull(body, data[salt:]); err == nil && left == long {
			if _, err = body.Read(make([]byte, 1)); err == io.EOF {
				err = nil
			}
		}
		if err != nil {
			back()
			if _, copies := body.(*content); copies { // the source is a stored object, so the fault is the cluster's and the client should retry
				return o, p, err
			}
			return o, p, cut(err)
		}
		hash.Write(data[salt:])
		if left -= long; left == 0 {
			p.Size, p.Sum = size, hash.Sum(nil)
			if err := a.checkSum(p.Sum); err != nil {
				back()
				return o, p, err
			}
		}
		if err := context.Cause(ctx); err != nil {
			back()
			return o, p, err
		}
		piece := store.Piece{Object: blobstore.Sum(data), Number: n, Size: int64(len(data))}
		o.Ends = s.cfg.Now().Add(leaseFor)
		o, p, err = s.cfg.Names.Reserve(a.detached(), o, p, piece)
		if err != nil {
			back()
			if errors.Is(err, store.ErrNotFound) {
				err = errExpired
			}
			return o, p, errors.Join(context.Cause(ctx), err)
		}
		lease.object.Store(o.ID)
		puts.Go(func() error {
			defer back()
			ctx, cancel := context.WithTimeout(ctx, keepWithin)
			defer cancel()
			err := s.cfg.Objects.Put(ctx, piece.Object, piece.Size, bytes.NewReader(data))
			if err != nil {
				stop(err)
			}
			return err
		})
	}
	if err := puts.Wait(); err != nil {
		return o, p, err
	}
	s.puts.Add(1)
	s.in.Add(size)
	return o, p, nil
}

// cut returns the error for a body that is truncated, or differs from what the client has signed.
func cut(err error) error {
	if errors.Is(err, sigv4.ErrContent) {
		return err
	}
	return fault{400, "IncompleteBody", "the body is shorter than its declared length; send it again"}
}

// content is a seekable reader of an object.
type content struct {
	s      *Server
	ctx    context.Context
	pieces []store.Piece
	starts []int64 // where in the object each piece begins
	size   int64
	at     int64
	now    io.ReadCloser // the open piece at the position at; nil = none
	failed error
}

// version identifies an object's content. The id alone does not: a database that is restored from a backup assigns ids again.
type version struct {
	id   uint64
	atMs int64
	tag  string
}

// open looks up an object's pieces and returns a reader.
func (s *Server) open(ctx context.Context, o store.Object) (*content, error) {
	pieces, err := s.places.Get(ctx, version{o.ID, o.At.UnixMilli(), o.Tag}, func(ctx context.Context, v version) ([]store.Piece, error) {
		return s.cfg.Names.Pieces(ctx, v.id)
	})
	if err != nil {
		return nil, err
	}
	return s.openPieces(ctx, o, pieces)
}

// openPieces reads o.Size bytes from pieces.
func (s *Server) openPieces(ctx context.Context, o store.Object, pieces []store.Piece) (*content, error) {
	c := &content{s: s, ctx: ctx, pieces: pieces, size: o.Size}
	end := int64(0)
	for _, p := range pieces {
		c.starts = append(c.starts, end)
		end += p.Size - salt
	}
	if end != o.Size {
		return nil, fmt.Errorf("buckets: object %d has %d bytes in its pieces, want %d", o.ID, end, o.Size)
	}
	return c, nil
}

func (c *content) Seek(offset int64, whence int) (int64, error) {
	switch whence {
	case io.SeekCurrent:
		offset += c.at
	case io.SeekEnd:
		offset += c.size
	}
	if offset < 0 || offset > c.size {
		return 0, errors.New("buckets: seek outside the object")
	}
	if offset != c.at {
		c.Close()
		c.at = offset
	}
	return offset, nil
}

func (c *content) Read(p []byte) (n int, err error) {
	for n == 0 && len(p) > 0 && c.failed == nil {
		if c.at >= c.size {
			return 0, io.EOF
		}
		if c.now == nil {
			i := sort.Search(len(c.starts), func(i int) bool { return c.starts[i] > c.at }) - 1
			if c.now, c.failed = c.s.cfg.Objects.Get(c.ctx, c.pieces[i].Object, salt+c.at-c.starts[i], -1); c.failed != nil {
				break
			}
		}
		n, err = c.now.Read(p[:min(int64(len(p)), c.size-c.at)])
		c.at += int64(n)
		c.s.out.Add(int64(n))
		if err == io.EOF {
			c.Close()
		} else if err != nil {
			c.failed = err
		}
	}
	return n, c.failed
}

// Close closes the open piece. A later Read opens the one at the current position.
func (c *content) Close() error {
	if c.now != nil {
		c.now.Close()
		c.now = nil
	}
	return nil
}
