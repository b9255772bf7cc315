package objects

import (
	"bytes"
	"context"
	"errors"
	"io"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"teahouse/node/runtime/duty"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/store/blobstore"
)

const (
	// soon is the pause between a change and the next repair. Without further changes the pause doubles, up to Config.Every.
	soon = time.Second
	// share is the minimum pause after a repair, as a multiple of the repair's duration.
	share = 20
	// page is how many objects a repair lists from a node at a time.
	page = 1000
)

// Run repairs and scrubs until ctx ends.
func (s *Store) Run(ctx context.Context) error {
	if s.cfg.Disk == nil {
		return nil
	}
	var parts errgroup.Group
	parts.Go(func() error { return s.runScrubs(ctx) })
	parts.Go(func() error { return s.runRepairs(ctx) })
	return parts.Wait()
}

func (s *Store) runRepairs(ctx context.Context) error {
	for pause := soon; ; {
		timer := time.NewTimer(pause)
		select {
		case <-ctx.Done():
			timer.Stop()
			return nil
		case <-s.changed:
			timer.Stop()
			if pause > soon { // otherwise do not restart the wait, or constant changes would postpone the repair
				pause = soon
				continue
			}
			if !retry.Sleep(ctx, soon) {
				return nil
			}
		case <-timer.C:
		}
		began := time.Now()
		if err := duty.ObjectRepair.Do(ctx, s.repair); err != nil && ctx.Err() == nil {
			s.cfg.Logger.Debug("object repair failed", "error", err)
		}
		pause = max(min(2*pause, s.cfg.Every), share*time.Since(began))
	}
}

// walk iterates over a node's objects, in the order of their ids.
type walk struct {
	node    string
	page    []blobstore.Info
	after   blobstore.ID
	more    bool
	members uint64 // number of the member list that the node has used for its reply
	away    bool
}

// at reports whether the node has an object. All smaller ids must have been consumed.
func (w *walk) at(id blobstore.ID) bool { return len(w.page) > 0 && w.page[0].ID == id }

func (s *Store) fill(ctx context.Context, w *walk) {
	for len(w.page) == 0 && w.more {
		r, err := s.ask(ctx, w.node, &linkpb.Object{Verb: linkpb.Object_LIST, Id: w.after[:], Limit: page})
		if failed(w.node, r, err) != nil {
			w.away, w.more = true, false
			return
		}
		w.page, w.more, w.members = listed(r), r.More, r.Members
		if len(w.page) > 0 {
			w.after = w.page[len(w.page)-1].ID
		} else {
			w.more = false
		}
	}
}

// repair compares the members' objects, fetches those that this node should hold, and drops those that belong elsewhere.
func (s *Store) repair(ctx context.Context) error {
	l, err := s.current()
	if err != nil {
		return err
	}
	walks := make(map[string]*walk, len(l.members))
	for _, node := range l.members {
		walks[node] = &walk{node: node, more: true}
	}
	vacated := slices.DeleteFunc(slices.Clone(l.members), func(node string) bool { return !s.cfg.Vacated(node) })
	replaced := func(node string) bool { return walks[node].away && slices.Contains(vacated, node) }
	thin, failures := int64(0), s.Stats().Failed
	for {
		var next *blobstore.Info
		for _, node := range l.members {
			w := walks[node]
			s.fill(ctx, w)
			if len(w.page) > 0 && (next == nil || bytes.Compare(w.page[0].ID[:], next.ID[:]) < 0) {
				next = &w.page[0]
			}
		}
		if err := ctx.Err(); err != nil {
			return err
		}
		if next == nil {
			break
		}
		o := *next
		has := func(node string) bool {
			w := walks[node]
			return w != nil && w.at(o.ID) && (w.members == l.number || node == s.cfg.Self)
		}
		holders := l.holders(o.ID)
		here := walks[s.cfg.Self] != nil && walks[s.cfg.Self].at(o.ID)
		todo := decide(s.cfg.Self, holders, has)
		if slices.ContainsFunc(holders, replaced) {
			switch acting := l.actingHolders(o.ID, replaced); {
			case !here && slices.Contains(acting, s.cfg.Self):
				todo = fetch
			case slices.Contains(l.draining, s.cfg.Self) && len(acting) >= l.enough():
				// A dead holder must not hold up a drain, so count its substitute, which keeps its copy until all real holders have one.
				todo = decide(s.cfg.Self, acting, has)
			}
		}
		switch todo {
		case fetch:
			var from []string
			for _, node := range l.order(o.ID) {
				if node != s.cfg.Self && walks[node].at(o.ID) {
					from = append(from, node)
				}
			}
			if len(from) > 0 {
				s.fetchCopy(ctx, from, o)
			}
		case drop:
			if here || s.isBad(o.ID) {
				if err := s.drop(ctx, l, o.ID); err != nil {
					return err
				}
			}
		case nothing:
			if here && slices.ContainsFunc(holders, func(node string) bool { return !has(node) }) {
				thin++
			}
		}
		for _, w := range walks {
			if w.at(o.ID) {
				w.page = w.page[1:]
			}
		}
	}
	complete := !slices.ContainsFunc(l.members, func(node string) bool { return walks[node].away && !replaced(node) })
	s.note(func(st *Stats) {
		st.Thin = thin
		st.Passes++
		if complete && st.Failed == failures {
			s.settled = l.number
		}
	})
	return nil
}

// Settled reports whether this node has fetched every object that it should hold under the member list with this number.
func (s *Store) Settled(members uint64) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.settled >= members
}

// fetchCopy fetches a copy of an object to this node.
func (s *Store) fetchCopy(ctx context.Context, from []string, o blobstore.Info) {
	err := s.cfg.Disk.Room(o.Size)
	if err == nil {
		var r io.ReadCloser
		if r, err = s.get(ctx, from, o.ID, 0, -1); err == nil {
			err = errors.Join(s.storeCopy(ctx, o.ID, o.Size, &slow{s, ctx, r}), r.Close())
		}
	}
	if err == nil {
		err = s.cfg.Disk.SetModified(o.ID, o.Modified)
	}
	if err != nil {
		s.note(func(st *Stats) { st.Failed++ })
		s.cfg.Logger.Debug("cannot fetch an object yet", "object", o.ID, "error", err)
		return
	}
	s.note(func(st *Stats) { st.Fetched++ })
}

// drop deletes the local copy, unless the member list has changed since l.
func (s *Store) drop(ctx context.Context, l *layout, id blobstore.ID) error {
	s.keeping.Lock()
	defer s.keeping.Unlock()
	if s.layout != l {
		return errors.New("the member list changed")
	}
	if err := s.cfg.Disk.Delete(ctx, id); err != nil {
		return err
	}
	delete(s.bad, id)
	s.note(func(st *Stats) { st.Dropped++ })
	return nil
}

// slow is a reader that is limited to Config.Rate.
type slow struct {
	s   *Store
	ctx context.Context
	r   io.Reader
}

func (r *slow) Read(p []byte) (int, error) {
	n, err := r.r.Read(p[:min(len(p), chunk)])
	if wait := r.s.limit.WaitN(r.ctx, n); wait != nil {
		return n, wait
	}
	return n, err
}

func (s *Store) runScrubs(ctx context.Context) error {
	for pause := min(time.Hour, s.cfg.ScrubEvery); retry.Sleep(ctx, pause); pause = s.cfg.ScrubEvery { // the first is early, so that a node that restarts daily scrubs too
		if err := duty.ObjectScrub.Do(ctx, s.scrub); err != nil && ctx.Err() == nil {
			s.cfg.Logger.Warn("cannot scrub objects", "error", err)
		}
	}
	return nil
}

// scrub reads all local objects, because corruption on a disk shows only when the data is read.
func (s *Store) scrub(ctx context.Context) error {
	for after := (blobstore.ID{}); ; {
		list, err := s.cfg.Disk.List(ctx, after, page)
		if err != nil || len(list) == 0 {
			return err
		}
		for _, o := range list {
			r, err := s.cfg.Disk.Get(ctx, o.ID, 0, -1)
			if err != nil { // it was deleted meanwhile
				continue
			}
			_, err = io.Copy(io.Discard, &slow{s, ctx, r})
			if err = errors.Join(err, r.Close()); errors.Is(err, blobstore.ErrDamaged) {
				s.found(o.ID)
			} else if err != nil {
				return err
			}
			s.note(func(st *Stats) { st.Scrubbed++ })
		}
		after = list[len(list)-1].ID
	}
}

// Keeps reports whether a node has any objects. A node should have none before it is decommissioned.
func (s *Store) Keeps(ctx context.Context, node string) (bool, error) {
	r, err := s.ask(ctx, node, &linkpb.Object{Verb: linkpb.Object_LIST, Id: make([]byte, len(blobstore.ID{})), Limit: 1})
	if err = failed(node, r, err); err != nil {
		return false, err
	}
	return len(r.Objects) > 0, nil
}
