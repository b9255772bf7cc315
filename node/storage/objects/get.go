package objects

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"slices"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/store/blobstore"
)

// sources lists the nodes to ask for an object, in order. This node comes first, because it needs no network.
func (s *Store) sources(id blobstore.ID) ([]string, error) {
	l, err := s.current()
	if err != nil {
		return nil, err
	}
	order := l.order(id)
	if i := slices.Index(order, s.cfg.Self); i > 0 {
		order = slices.Insert(slices.Delete(order, i, i+1), 0, s.cfg.Self)
	}
	return order, nil
}

// first asks the nodes in turn, and returns the first successful reply and its node. The error is ErrNotFound only if all say so.
func (s *Store) first(ctx context.Context, from []string, m *linkpb.Object) (*linkpb.ObjectReply, string, error) {
	var why []error
	for _, node := range from {
		r, err := s.ask(ctx, node, m)
		if err = failed(node, r, err); err == nil {
			return r, node, nil
		}
		if ctx.Err() != nil {
			return nil, "", ctx.Err()
		}
		if err != blobstore.ErrNotFound {
			why = append(why, err)
		}
	}
	if len(why) == 0 {
		return nil, "", blobstore.ErrNotFound
	}
	return nil, "", fmt.Errorf("objects: no node can serve object %x: %w", m.Id, errors.Join(why...))
}

// Head implements blobstore.Store.
func (s *Store) Head(ctx context.Context, id blobstore.ID) (blobstore.Info, error) {
	from, err := s.sources(id)
	if err != nil {
		return blobstore.Info{}, err
	}
	r, _, err := s.first(ctx, from, &linkpb.Object{Verb: linkpb.Object_HEAD, Id: id[:]})
	if err != nil {
		return blobstore.Info{}, err
	}
	return blobstore.Info{ID: id, Size: int64(r.Size), Modified: time.Unix(r.PutS, 0)}, nil
}

// Get implements blobstore.Store.
func (s *Store) Get(ctx context.Context, id blobstore.ID, offset, length int64) (io.ReadCloser, error) {
	from, err := s.sources(id)
	if err != nil {
		return nil, err
	}
	if s.cfg.Disk != nil && from[0] == s.cfg.Self && !s.isBad(id) {
		if r, err := s.cfg.Disk.Get(ctx, id, offset, length); err == nil {
			return &own{s: s, ctx: ctx, from: from[1:], id: id, at: offset, length: length, r: r}, nil
		}
	}
	return s.get(ctx, from, id, offset, length)
}

// own reads this node's copy directly. If that fails, as when it is damaged, it continues from the other nodes' copies.
type own struct {
	s          *Store
	ctx        context.Context
	from       []string // the other nodes to ask
	id         blobstore.ID
	at, length int64
	r          io.ReadCloser
	others     bool
}

func (r *own) Read(p []byte) (int, error) {
	n, err := r.r.Read(p)
	r.at += int64(n)
	if r.length >= 0 {
		r.length -= int64(n)
	}
	if err == nil || err == io.EOF || n > 0 || r.others || r.ctx.Err() != nil {
		return n, err
	}
	if errors.Is(err, blobstore.ErrDamaged) {
		r.s.found(r.id)
	}
	rest, failed := r.s.get(r.ctx, r.from, r.id, r.at, r.length)
	if failed != nil {
		return 0, errors.Join(err, failed)
	}
	r.r.Close()
	r.r, r.others = rest, true
	return r.r.Read(p)
}

func (r *own) Close() error { return r.r.Close() }

func (s *Store) get(ctx context.Context, from []string, id blobstore.ID, offset, length int64) (io.ReadCloser, error) {
	if offset < 0 {
		return nil, fmt.Errorf("objects: object %s: invalid offset %d", id, offset)
	}
	r := &parts{s: s, ctx: ctx, from: from, id: id, at: offset, end: math.MaxInt64}
	if length >= 0 && length < math.MaxInt64-offset {
		r.end = offset + length
	}
	if err := r.next(); err != nil { // also checks that the object exists
		return nil, err
	}
	if offset == 0 && r.end == r.size {
		return io.NopCloser(blobstore.Check(r, id, r.size)), nil
	}
	return io.NopCloser(r), nil
}

// parts reads an object chunk by chunk from any node that has it, and fails over to the next node.
type parts struct {
	s             *Store
	ctx           context.Context
	from          []string
	id            blobstore.ID
	size, at, end int64
	left          []byte
}

func (r *parts) next() error {
	m := &linkpb.Object{Verb: linkpb.Object_GET, Id: r.id[:], Offset: uint64(r.at), Limit: uint32(min(chunk, r.end-r.at))}
	reply, node, err := r.s.first(r.ctx, r.from, m)
	if err != nil {
		return err
	}
	if i := slices.Index(r.from, node); i > 0 { // from now on, try this node before the others
		r.from = slices.Insert(slices.Delete(slices.Clone(r.from), i, i+1), 0, node)
	}
	r.size = int64(reply.Size)
	r.end = min(r.end, r.size)
	r.left = reply.Data
	r.at += int64(len(reply.Data))
	if len(reply.Data) == 0 && r.at < r.end {
		return fmt.Errorf("objects: %s returned no data for object %s", node, r.id)
	}
	return nil
}

func (r *parts) Read(p []byte) (int, error) {
	if len(r.left) == 0 {
		if r.at >= r.end {
			return 0, io.EOF
		}
		if err := r.next(); err != nil {
			return 0, err
		}
	}
	n := copy(p, r.left)
	r.left = r.left[n:]
	return n, nil
}
