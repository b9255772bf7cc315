package objects

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"slices"
	"sync"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/store/blobstore"
)

// Put implements blobstore.Store. The first chunk goes to nodes in ring order until enough accept it; the rest go to the same nodes.
func (s *Store) Put(ctx context.Context, id blobstore.ID, size int64, content io.Reader) error {
	l, err := s.current()
	if err != nil {
		return err
	}
	return s.put(ctx, id, size, content, l.order(id), l.copies(), l.enough())
}

// put stores want copies of an object on the first nodes of order that take it. It fails with fewer than enough.
func (s *Store) put(ctx context.Context, id blobstore.ID, size int64, content io.Reader, order []string, want, enough int) error {
	source := blobstore.Check(content, id, size)
	next, upload := order, rand.Uint64()
	var takers []string
	var why []error
	for offset := int64(0); ; {
		part := make([]byte, min(chunk, size-offset))
		if _, err := io.ReadFull(source, part); err != nil {
			return err
		}
		if offset+int64(len(part)) == size { // the read after the last byte verifies the content against the id
			if _, err := source.Read(make([]byte, 1)); err != io.EOF {
				return err
			}
		}
		m := &linkpb.Object{Verb: linkpb.Object_PUT, Id: id[:], Offset: uint64(offset), Size: uint64(size), Upload: upload, Data: part}
		if offset == 0 {
			for len(takers) < want && len(next) > 0 {
				n := min(want-len(takers), len(next))
				took, refused := s.send(ctx, next[:n], m)
				takers, why, next = append(takers, took...), append(why, refused...), next[n:]
			}
		} else {
			var refused []error
			takers, refused = s.send(ctx, takers, m)
			why = append(why, refused...)
		}
		if len(takers) < enough {
			return fmt.Errorf("objects: only %d of %d nodes stored object %s, need %d: %w", len(takers), len(order), id, enough, errors.Join(why...))
		}
		if offset += int64(len(part)); offset == size {
			if len(why) > 0 {
				s.wake()
			}
			return nil
		}
	}
}

// send sends one request to several nodes concurrently. It returns the nodes that have accepted it, and the others' errors.
func (s *Store) send(ctx context.Context, to []string, m *linkpb.Object) (took []string, refused []error) {
	errs := make([]error, len(to))
	var wg sync.WaitGroup
	for i, node := range to {
		wg.Go(func() {
			r, err := s.ask(ctx, node, m)
			errs[i] = failed(node, r, err)
		})
	}
	wg.Wait()
	for i, node := range to {
		if errs[i] == nil {
			took = append(took, node)
		} else {
			refused = append(refused, errs[i])
		}
	}
	return took, refused
}

// Delete implements blobstore.Store. All members must confirm, or a repair would restore the object from one that was unreachable.
func (s *Store) Delete(ctx context.Context, id blobstore.ID) error {
	l, err := s.current()
	if err != nil {
		return err
	}
	if _, refused := s.send(ctx, l.members, &linkpb.Object{Verb: linkpb.Object_DELETE, Id: id[:]}); len(refused) > 0 {
		return fmt.Errorf("objects: deletion needs every node to confirm: %w", errors.Join(refused...))
	}
	return nil
}

// List implements blobstore.Store. The list is complete while fewer members are unreachable than a write needs copies.
func (s *Store) List(ctx context.Context, after blobstore.ID, limit int) ([]blobstore.Info, error) {
	l, err := s.current()
	if err != nil || limit <= 0 {
		return nil, err
	}
	answers := make([]*linkpb.ObjectReply, len(l.members))
	errs := make([]error, len(l.members))
	var wg sync.WaitGroup
	for i, node := range l.members {
		wg.Go(func() {
			r, err := s.ask(ctx, node, &linkpb.Object{Verb: linkpb.Object_LIST, Id: after[:], Limit: uint32(min(limit, maxList))})
			answers[i], errs[i] = r, failed(node, r, err)
		})
	}
	wg.Wait()
	away := 0
	found := make(map[blobstore.ID]blobstore.Info)
	end := blobstore.ID(bytes.Repeat([]byte{0xff}, len(blobstore.ID{}))) // beyond the end of a truncated page, the merged list would be incomplete
	for i, r := range answers {
		if errs[i] != nil {
			away++
			continue
		}
		page := listed(r)
		for _, o := range page {
			if old, there := found[o.ID]; !there || o.Modified.After(old.Modified) {
				found[o.ID] = o
			}
		}
		if r.More && len(page) > 0 {
			if last := page[len(page)-1].ID; bytes.Compare(last[:], end[:]) < 0 {
				end = last
			}
		}
	}
	if away >= l.enough() {
		return nil, fmt.Errorf("objects: %d of %d nodes did not list their objects: %w", away, len(l.members), errors.Join(errs...))
	}
	list := make([]blobstore.Info, 0, len(found))
	for _, o := range found {
		if bytes.Compare(o.ID[:], end[:]) <= 0 {
			list = append(list, o)
		}
	}
	slices.SortFunc(list, func(a, b blobstore.Info) int { return bytes.Compare(a.ID[:], b.ID[:]) })
	return list[:min(len(list), limit)], nil
}
