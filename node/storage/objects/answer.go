package objects

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/store/blobstore"
)

const (
	// maxList bounds the objects of one answer.
	maxList = 4096
	// maxUploads limits the concurrent multi-chunk uploads. One whose next chunk does not arrive within idle is aborted.
	maxUploads = 32
	idle       = 30 * time.Second
)

// upload is an object that arrives in chunks.
type upload struct {
	next uint64 // offset of the next expected chunk
	to   *io.PipeWriter
	done chan error // capacity 1
	idle *time.Timer
}

// Answer executes another node's object request on the local disk. It blocks.
func (s *Store) Answer(ctx context.Context, m *linkpb.Object) *linkpb.ObjectReply {
	out, err := s.answer(ctx, m)
	if err == nil {
		return out
	}
	fault := linkpb.ObjectReply_FAILED
	switch {
	case errors.Is(err, blobstore.ErrNotFound):
		fault = linkpb.ObjectReply_NOT_FOUND
	case errors.Is(err, blobstore.ErrFull):
		fault = linkpb.ObjectReply_FULL
	case errors.Is(err, blobstore.ErrDamaged):
		fault = linkpb.ObjectReply_DAMAGED
	}
	return &linkpb.ObjectReply{Fault: fault, Detail: err.Error()}
}

func (s *Store) answer(ctx context.Context, m *linkpb.Object) (*linkpb.ObjectReply, error) {
	if s.cfg.Disk == nil || len(m.Id) != len(blobstore.ID{}) {
		return nil, errors.New("invalid object ID, or this node stores no objects")
	}
	id := blobstore.ID(m.Id)
	switch m.Verb {
	case linkpb.Object_HEAD:
		info, err := s.cfg.Disk.Head(ctx, id)
		if err == nil && s.isBad(id) {
			err = blobstore.ErrDamaged
		}
		return &linkpb.ObjectReply{Size: uint64(info.Size), PutS: info.Modified.Unix()}, err
	case linkpb.Object_GET:
		return s.show(ctx, id, m)
	case linkpb.Object_PUT:
		err := s.take(ctx, id, m)
		if err == nil && s.cfg.Stopping() { // checked after the write, so that Secure finds every confirmed object
			err = errStopping
		}
		return &linkpb.ObjectReply{}, err
	case linkpb.Object_DELETE:
		s.keeping.Lock()
		defer s.keeping.Unlock()
		delete(s.bad, id)
		return &linkpb.ObjectReply{}, s.cfg.Disk.Delete(ctx, id)
	case linkpb.Object_LIST:
		return s.list(ctx, id, int(min(m.Limit, maxList)))
	}
	return nil, errors.New("unknown object request; the node may run an older release")
}

// show returns a part of an object. A copy that is found damaged is no longer served, and is repaired.
func (s *Store) show(ctx context.Context, id blobstore.ID, m *linkpb.Object) (*linkpb.ObjectReply, error) {
	if s.isBad(id) {
		return nil, blobstore.ErrDamaged
	}
	info, err := s.cfg.Disk.Head(ctx, id)
	if err != nil {
		return nil, err
	}
	r, err := s.cfg.Disk.Get(ctx, id, int64(min(m.Offset, uint64(info.Size))), int64(min(m.Limit, chunk)))
	if err != nil {
		return nil, err
	}
	begin := min(m.Offset, uint64(info.Size))
	data := make([]byte, min(uint64(m.Limit), chunk, uint64(info.Size)-begin))
	_, err = io.ReadFull(r, data)
	if err = errors.Join(err, r.Close()); errors.Is(err, blobstore.ErrDamaged) {
		s.found(id)
	}
	return &linkpb.ObjectReply{Size: uint64(info.Size), Data: data}, err
}

// found records that the local copy is damaged, and triggers a repair.
func (s *Store) found(id blobstore.ID) {
	s.keeping.Lock()
	known := s.bad[id]
	s.bad[id] = true
	s.keeping.Unlock()
	if !known {
		s.note(func(st *Stats) { st.Damaged++ })
		s.cfg.Logger.Error("object corrupted on disk; repairing it from other replicas", "object", id)
		s.wake()
	}
}

func (s *Store) isBad(id blobstore.ID) bool {
	s.keeping.RLock()
	defer s.keeping.RUnlock()
	return s.bad[id]
}

// storeCopy stores a whole copy, and clears its damaged mark.
func (s *Store) storeCopy(ctx context.Context, id blobstore.ID, size int64, content io.Reader) error {
	if err := s.cfg.Disk.Put(ctx, id, size, content); err != nil {
		return err
	}
	s.keeping.Lock()
	delete(s.bad, id)
	s.keeping.Unlock()
	return nil
}

// take stores one chunk of an object. Most objects have only one.
func (s *Store) take(ctx context.Context, id blobstore.ID, m *linkpb.Object) error {
	end := m.Offset + uint64(len(m.Data))
	if len(m.Data) > chunk || end > m.Size || end < m.Size && len(m.Data) == 0 {
		return errors.New("malformed object chunk")
	}
	if uint64(len(m.Data)) == m.Size {
		return s.storeCopy(ctx, id, int64(m.Size), bytes.NewReader(m.Data))
	}
	u, err := s.part(id, m)
	if err != nil {
		return err
	}
	if _, err := u.to.Write(m.Data); err != nil || end == m.Size {
		u.to.Close()
		s.forget(m.Upload)
		return <-u.done
	}
	u.idle.Reset(idle)
	return nil
}

// part finds the upload that a chunk belongs to, or starts it.
func (s *Store) part(id blobstore.ID, m *linkpb.Object) (*upload, error) {
	if m.Offset == 0 {
		if err := s.cfg.Disk.Room(int64(m.Size)); err != nil {
			return nil, err
		}
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	u := s.uploads[m.Upload]
	if m.Offset != 0 || u != nil {
		if u == nil || u.next != m.Offset {
			return nil, fmt.Errorf("the chunk at offset %d is out of order", m.Offset)
		}
		u.next += uint64(len(m.Data))
		return u, nil
	}
	if len(s.uploads) == maxUploads {
		return nil, errors.New("too many object transfers in progress")
	}
	from, to := io.Pipe()
	u = &upload{next: uint64(len(m.Data)), to: to, done: make(chan error, 1)}
	u.idle = time.AfterFunc(idle, func() {
		s.forget(m.Upload)
		to.CloseWithError(errors.New("timed out waiting for the next chunk"))
	})
	s.uploads[m.Upload] = u
	go func() { // ends with the last chunk, or at the idle timeout
		err := s.storeCopy(context.Background(), id, int64(m.Size), from)
		from.CloseWithError(errors.Join(err, io.ErrClosedPipe))
		u.done <- err
	}()
	return u, nil
}

func (s *Store) forget(upload uint64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if u := s.uploads[upload]; u != nil {
		u.idle.Stop()
		delete(s.uploads, upload)
	}
}

// list returns a page of this node's intact objects, and the number of the member list that the node uses.
func (s *Store) list(ctx context.Context, after blobstore.ID, limit int) (*linkpb.ObjectReply, error) {
	s.keeping.RLock()
	defer s.keeping.RUnlock()
	out := new(linkpb.ObjectReply)
	if s.layout != nil && !s.cfg.Stopping() {
		out.Members = s.layout.number
	}
	for len(out.Objects) == 0 { // if all objects of a page are damaged, continue with the next page
		page, err := s.cfg.Disk.List(ctx, after, limit)
		if err != nil || len(page) == 0 {
			return out, err
		}
		out.More = len(page) == limit
		for _, o := range page {
			if !s.bad[o.ID] {
				out.Objects = append(out.Objects, &linkpb.ObjectReply_Listed{Id: o.ID[:], Size: uint64(o.Size), PutS: o.Modified.Unix()})
			}
		}
		after = page[len(page)-1].ID
	}
	return out, nil
}

func listed(r *linkpb.ObjectReply) (page []blobstore.Info) {
	for _, o := range r.GetObjects() {
		if len(o.Id) == len(blobstore.ID{}) {
			page = append(page, blobstore.Info{ID: blobstore.ID(o.Id), Size: int64(o.Size), Modified: time.Unix(o.PutS, 0)})
		}
	}
	return page
}
