package objects

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"teahouse/pkg/store/blobstore"
)

var errStopping = errors.New("the node is stopping")

// Secure prepares this node's stop: it copies each object that none of the staying members has to one of them. Config.Stopping
// must hold from before the call until the stop.
func (s *Store) Secure(ctx context.Context, staying []string) error {
	l, err := s.current()
	if err != nil || len(staying) == 0 { // nothing can be copied
		return nil
	}
	if len(staying) == len(l.members)-1 && s.Settled(l.number) && s.Stats().Thin == 0 {
		return nil // the last repair has found all copies, and each later write has made two
	}
	own := &walk{node: s.cfg.Self, more: true}
	others := make([]*walk, len(staying))
	for i, node := range staying {
		others[i] = &walk{node: node, more: true}
	}
	said := false
	for s.fill(ctx, own); len(own.page) > 0; s.fill(ctx, own) {
		o := own.page[0]
		own.page = own.page[1:]
		if slices.ContainsFunc(others, func(w *walk) bool { return s.seek(ctx, w, o.ID) }) {
			continue
		}
		if !said {
			said = true
			s.cfg.Logger.Info("not stopping until the nodes that stay have a copy of each object")
		}
		to := slices.DeleteFunc(l.order(o.ID), func(node string) bool { return !slices.Contains(staying, node) })
		if err := s.giveCopy(ctx, o, to); err != nil {
			return fmt.Errorf("no node that stays has a copy of an object: %w", err)
		}
	}
	if own.away {
		return errors.New("cannot list this node's objects")
	}
	return nil
}

// seek skips the objects before id, and reports whether the node has that one.
func (s *Store) seek(ctx context.Context, w *walk, id blobstore.ID) bool {
	for s.fill(ctx, w); len(w.page) > 0 && slices.Compare(w.page[0].ID[:], id[:]) < 0; s.fill(ctx, w) {
		w.page = w.page[1:]
	}
	return w.at(id)
}

// giveCopy stores a local object on the first of these nodes that takes it. A copy that is deleted or damaged is not worth a wait.
func (s *Store) giveCopy(ctx context.Context, o blobstore.Info, to []string) error {
	r, err := s.cfg.Disk.Get(ctx, o.ID, 0, -1)
	if err == nil {
		err = errors.Join(s.put(ctx, o.ID, o.Size, r, to, 1, 1), r.Close())
	}
	if errors.Is(err, blobstore.ErrNotFound) || errors.Is(err, blobstore.ErrDamaged) {
		return nil
	}
	return err
}
