package buckets

import (
	"context"
	"errors"
	"time"

	"teahouse/node/runtime/duty"
	"teahouse/pkg/store"
)

const (
	// sweepEvery is how often the leading node looks for expired objects.
	sweepEvery = 10 * time.Second
	// sweepAtOnce is how many objects one query returns.
	sweepAtOnce = 100
)

// Run deletes expired objects while this node leads, until ctx ends. Two leaders at once do no harm: a deleted object is never needed again.
func (s *Server) Run(ctx context.Context) error {
	leads := func() bool {
		_, leading := s.cfg.Leads()
		return leading
	}
	return duty.Poll{
		Job: duty.ObjectExpiry, Every: sweepEvery, Leads: leads, Step: s.Sweep,
		Failed: func(err error) {
			s.cfg.Logger.Warn("cannot reclaim the space of deleted objects; retrying", "error", err)
		},
	}.Run(ctx)
}

// Sweep deletes the objects that have expired.
func (s *Server) Sweep(ctx context.Context) error {
	// Uploads come first, because deleting pieces fails while a node is down, which is when that node's uploads expire.
	if err := s.expireUploads(ctx); err != nil {
		return err
	}
	for {
		ended, err := s.cfg.Names.EndedObjects(ctx, s.cfg.Now(), sweepAtOnce)
		if err != nil || len(ended) == 0 {
			return err
		}
		for _, o := range ended {
			if err := s.sweep(ctx, o); err != nil && !errors.Is(err, store.ErrNotFound) && !errors.Is(err, store.ErrReplaced) {
				return err
			}
		}
	}
}

func (s *Server) sweep(ctx context.Context, o store.Object) error {
	if !o.Gone { // downloads may be in progress: keep the pieces for the grace period
		return s.cfg.Names.Remove(ctx, o, s.cfg.Now().Add(grace))
	}
	pieces, err := s.cfg.Names.Pieces(ctx, o.ID)
	if err != nil {
		return err
	}
	const few = 100
	for {
		some := pieces[:min(few, len(pieces))]
		for _, p := range some {
			if err := s.delete1(ctx, p); err != nil {
				return err
			}
		}
		if err := s.cfg.Names.ForgetPieces(ctx, o.ID, some); err != nil {
			return err
		}
		s.deleted.Add(int64(len(some)))
		if pieces = pieces[len(some):]; len(pieces) == 0 {
			return nil
		}
	}
}

func (s *Server) delete1(ctx context.Context, p store.Piece) error {
	ctx, cancel := context.WithTimeout(ctx, keepWithin)
	defer cancel()
	return s.cfg.Objects.Delete(ctx, p.Object)
}
